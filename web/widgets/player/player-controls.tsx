// Play, Previous and Next, with Shuffle and Repeat for music, or steps back and forward for a book.
import { IconButton, RoundButton } from '../../components/controls.tsx';
import { common, player as words } from '../../locales/texts.ts';
import { canShuffle, cycleRepeat, toggleShuffle } from '../../state/player/modes.ts';
import { hasMusic, pressPlay } from '../../state/player/any-music.ts';
import './player-controls.css';
import { current, isBook, isPlaying, queue, repeat, state } from '../../state/player/now.ts';
import * as skip from '../../state/player/skip.ts';

const REPEAT_LABELS = { off: words.repeatOff, all: words.repeatAll, one: words.repeatOne };

export const SKIP_SWIPES = {
  left: { icon: 'next', act: skip.skipForward },
  right: { icon: 'prev', act: skip.skipBack },
} as const;

export function Controls() {
  const song = current.value;
  const isEmpty = song === undefined;
  const { isShuffled, isLibrary } = queue.value.source;
  const isComing = state.value === 'loading' || state.value === 'waiting';
  return (
    <div class="player-controls">
      {isBook.value ? (
        <IconButton icon="back15" class="step" label={words.stepBack(skip.STEP_BACK_SECONDS)} onClick={skip.stepBack} />
      ) : (
        <IconButton
          icon="shuffle"
          class="more-control"
          label={common.shuffle}
          aria-pressed={isShuffled || isLibrary}
          disabled={!canShuffle()}
          onClick={toggleShuffle}
        />
      )}
      <IconButton icon="prev" class="more-control" label={words.back} disabled={isEmpty} onClick={skip.skipBack} />
      <RoundButton
        isPlaying={isPlaying.value}
        class={isComing ? 'loading' : ''}
        disabled={isEmpty && !hasMusic()}
        onClick={pressPlay}
      />
      <IconButton
        icon="next"
        class={isBook.value ? 'more-control' : ''}
        label={words.next}
        disabled={isEmpty}
        onClick={skip.skipForward}
      />
      {isBook.value && (
        <IconButton
          icon="forward30"
          class="step more-control"
          label={words.stepForward(skip.STEP_FORWARD_SECONDS)}
          onClick={skip.stepForward}
        />
      )}
      {/* A book that was put on repeat elsewhere keeps the button that turns it off. */}
      {(!isBook.value || repeat.value !== 'off') && (
        <IconButton
          icon="repeat"
          class={`more-control ${repeat.value === 'one' ? 'once' : ''}`}
          label={REPEAT_LABELS[repeat.value]}
          aria-pressed={repeat.value !== 'off'}
          disabled={isEmpty}
          onClick={cycleRepeat}
        />
      )}
    </div>
  );
}
