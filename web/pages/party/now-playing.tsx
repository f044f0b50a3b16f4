// The party's current song, and whether it is playing or paused.
import type { SongJson } from '../../../lib/api/songs.ts';
import { Button } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { canSync } from '../../state/player/devices.ts';
import { artistOf } from '../../components/names.ts';
import { SongTitle } from '../../components/song-names.tsx';
import { listenAlong } from '../../state/player/play-there.ts';
import { queueSync } from '../../state/player/moves.ts';
import { act } from './act.ts';
import { isAtParty, party } from '../../state/player/party.ts';
import { mayChange, partyQueue } from './control.ts';
import { Resume } from './resume.tsx';
import { partyPage as words } from '../../locales/later-texts.ts';
import { party as partyWords } from '../../locales/texts.ts';

function Follow() {
  const queue = partyQueue.value;
  if (queue === undefined || isAtParty.value || !mayChange.value) return null;
  return (
    <div class="party-follow line wrap">
      {canSync(queue.devices) && (
        <Button icon="speaker" onClick={() => act(listenAlong(queue))}>
          {words.listenAlong}
        </Button>
      )}
      <Button onClick={() => act(queueSync.control(queue))}>{words.control}</Button>
    </div>
  );
}

export function NowPlaying({ song }: { readonly song: SongJson }) {
  const { isPaused } = party.value;
  const state = isPaused ? partyWords.paused : words.plays;
  return (
    <section class={`party-playing night ${isPaused ? 'paused' : ''}`} aria-label={state}>
      <Cover id={song.cover} name={song.album || song.title} pixels={320} />
      <div class="party-playing-names">
        <p class="party-state" role="status">
          {state}
        </p>
        <h2 dir="auto">
          <SongTitle song={song} />
        </h2>
        <p class="soft cut" dir="auto">
          {artistOf(song)}
        </p>
      </div>
      {isPaused ? <Resume /> : <Follow />}
    </section>
  );
}
