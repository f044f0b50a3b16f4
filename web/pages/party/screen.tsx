// The party on a big screen: the cover, synced lyrics, the upcoming songs and the QR code.
import { useEffect } from 'preact/hooks';
import type { SongJson } from '../../../lib/api/songs.ts';
import { lyricsRequest } from '../../api/lyrics.ts';
import { useQuery } from '../../api/use-query.ts';
import { Cover } from '../../components/cover.tsx';
import { Icon } from '../../components/icon.tsx';
import { artistOf, headingClass, titleOf } from '../../components/names.ts';
import { Lyrics } from '../../widgets/player/lyrics.tsx';
import { queueSync } from '../../state/player/moves.ts';
import { act } from './act.ts';
import { Invitation } from './invitation.tsx';
import { PartyPage } from './party-page.tsx';
import { isAtParty, party } from '../../state/player/party.ts';
import { partyQueue } from './control.ts';
import { Resume } from './resume.tsx';
import './screen.css';
import { EntryNames } from './upcoming.tsx';
import { lookup, partyPage as words } from '../../locales/later-texts.ts';
import { party as partyWords } from '../../locales/texts.ts';

const NEXT_SHOWN = 4;

/** Renders nothing for a song without lyrics, because a room full of guests doesn't need to be told that. */
function KnownLyrics({ song }: { readonly song: SongJson }) {
  const { value: lyrics } = useQuery(
    'GET /api/songs/:id/lyrics',
    lyricsRequest(song.id, { mayLookUp: false }),
    [],
  ).value;
  if (lyrics === undefined) return null;
  return (
    <>
      <Lyrics {...lyrics} />
      {lyrics.source && <small class="soft">{lookup.lyrics.credit}</small>}
    </>
  );
}

export function PartyScreen() {
  const { playing, isPaused, songs } = party.value;
  const queue = partyQueue.value;
  // The lyrics follow this page's player, so it has to show the party's queue.
  useEffect(() => {
    if (queue !== undefined && !isAtParty.peek()) act(queueSync.control(queue));
  }, [queue === undefined]);
  if (playing === null) return <PartyPage />;
  return (
    <section class={`party-screen night ${isPaused ? 'paused' : ''}`}>
      <a class="icon-button" href="/party" aria-label={words.closeScreen} title={words.closeScreen}>
        <Icon name="close" />
      </a>
      <Cover id={playing.cover} name={playing.album || playing.title} pixels={800} />
      <div class="party-screen-song">
        <p class="party-state" role="status">
          {isPaused ? partyWords.paused : words.plays}
        </p>
        <h1 class={`huge ${headingClass(titleOf(playing))}`} dir="auto">
          {titleOf(playing)}
        </h1>
        <p class="soft" dir="auto">
          {artistOf(playing)}
        </p>
        {isPaused ? <Resume /> : <KnownLyrics song={playing} />}
      </div>
      <aside>
        <Invitation />
        {songs.length > 0 && <h2>{words.comesNext}</h2>}
        <ol>
          {songs.slice(0, NEXT_SHOWN).map((entry) => (
            <li key={entry.id}>
              <EntryNames entry={entry} />
            </li>
          ))}
        </ol>
      </aside>
    </section>
  );
}
