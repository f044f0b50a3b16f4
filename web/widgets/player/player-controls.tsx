// Play, back, next, shuffle and repeat.
import { IconButton, RoundButton } from '../../components/controls.tsx';
import { common, player as words } from '../../locales/texts.ts';
import { isAtParty } from '../../state/player/party.ts';
import { hasMusic, pressPlay } from '../../state/player/any-music.ts';
import './player-controls.css';
import { current, isPlaying, queue, repeat, state } from '../../state/player/now.ts';
import { next, previous, setRepeat, setShuffled } from '../../state/player/player.ts';
import type { Repeat } from '../../state/player/queue.ts';

const REPEATS: Readonly<Record<Repeat, { readonly next: Repeat; readonly label: string }>> = {
  off: { next: 'all', label: words.repeatOff },
  all: { next: 'one', label: words.repeatAll },
  one: { next: 'off', label: words.repeatOne },
};

export function Controls() {
  const song = current.value;
  const isEmpty = song === undefined;
  const { isShuffled, isLibrary, radio } = queue.value.source;
  const isComing = state.value === 'loading' || state.value === 'waiting';
  return (
    <div class="player-controls">
      <IconButton
        icon="shuffle"
        class="more-control"
        label={common.shuffle}
        aria-pressed={isShuffled || isLibrary}
        disabled={isEmpty || isLibrary || radio !== null || isAtParty.value}
        onClick={() => setShuffled(!isShuffled)}
      />
      <IconButton icon="prev" class="more-control" label={words.back} disabled={isEmpty} onClick={previous} />
      <RoundButton
        isPlaying={isPlaying.value}
        class={isComing ? 'loading' : ''}
        disabled={isEmpty && !hasMusic()}
        onClick={pressPlay}
      />
      <IconButton icon="next" label={words.next} disabled={isEmpty} onClick={next} />
      <IconButton
        icon="repeat"
        class={`more-control ${repeat.value === 'one' ? 'once' : ''}`}
        label={REPEATS[repeat.value].label}
        aria-pressed={repeat.value !== 'off'}
        disabled={isEmpty}
        onClick={() => setRepeat(REPEATS[repeat.value].next)}
      />
    </div>
  );
}
