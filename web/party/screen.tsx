// The party on a big screen: the cover, the words in step with the sound, what comes next, and the way in.
import { useEffect } from 'preact/hooks';
import { Cover } from '../components/cover.tsx';
import { tellTrouble } from '../components/toast.tsx';
import { artistOf, titleOf } from '../library/song-names.ts';
import { Words } from '../player/lyrics.tsx';
import { control, isSame, queues } from '../player/shared-queue.ts';
import { Invitation } from './invitation.tsx';
import { isAtParty, party } from './party.ts';
import './screen.css';
import { party as words } from './words.ts';

const NEXT_SHOWN = 5;

export function PartyScreen() {
  const { queue: owner, playing, songs } = party.value;
  const queue = owner === null ? undefined : queues.value.find((one) => isSame(one, owner));
  // The words follow the player of this page, which shows the party without a sound of its own.
  useEffect(() => {
    if (queue !== undefined && !isAtParty.peek()) control(queue).catch(tellTrouble);
  }, [queue === undefined]);
  if (playing === null) {
    return (
      <section>
        <h1>{words.title}</h1>
        <p>
          <a href="/party">{words.begin}</a>
        </p>
      </section>
    );
  }
  return (
    <section class="party-screen night">
      <Cover id={playing.cover} name={playing.album || playing.title} pixels={800} />
      <div class="party-screen-song">
        <h1 dir="auto">{titleOf(playing)}</h1>
        <p dir="auto">{artistOf(playing)}</p>
        <Words song={playing} />
      </div>
      <aside>
        <h2>{words.comesNext}</h2>
        <ol>
          {songs.slice(0, NEXT_SHOWN).map(({ id, song, by }) => (
            <li key={id}>
              <b dir="auto">{song && titleOf(song)}</b>
              <span dir="auto">{by === '' ? words.byHouse : words.by(by)}</span>
            </li>
          ))}
        </ol>
        <Invitation />
      </aside>
    </section>
  );
}
