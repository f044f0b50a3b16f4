// Play, back, next, shuffle and repeat.
import { IconButton, RoundButton } from '../../components/controls.tsx';
import { common, player as words } from '../../locales/texts.ts';
import { canShuffle, cycleRepeat, toggleShuffle } from '../../state/player/modes.ts';
import { hasMusic, pressPlay } from '../../state/player/any-music.ts';
import './player-controls.css';
import { current, isPlaying, queue, repeat, state } from '../../state/player/now.ts';
import { next, previous } from '../../state/player/player.ts';

const REPEAT_LABELS = { off: words.repeatOff, all: words.repeatAll, one: words.repeatOne };

export const SKIP_SWIPES = { left: { icon: 'next', act: next }, right: { icon: 'prev', act: previous } } as const;

export function Controls() {
  const song = current.value;
  const isEmpty = song === undefined;
  const { isShuffled, isLibrary } = queue.value.source;
  const isComing = state.value === 'loading' || state.value === 'waiting';
  return (
    <div class="player-controls">
      <IconButton
        icon="shuffle"
        class="more-control"
        label={common.shuffle}
        aria-pressed={isShuffled || isLibrary}
        disabled={!canShuffle()}
        onClick={toggleShuffle}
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
        label={REPEAT_LABELS[repeat.value]}
        aria-pressed={repeat.value !== 'off'}
        disabled={isEmpty}
        onClick={cycleRepeat}
      />
    </div>
  );
}
