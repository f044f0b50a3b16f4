// The seek bar, which shows the played and buffered parts of the song.
import { computed, useSignal } from '@preact/signals';
import { clock } from '../../locales/format.ts';
import { buffered, current, isBook, position, speed } from '../../state/player/now.ts';
import { seek } from '../../state/player/player.ts';
import './seek-bar.css';
import { common, player as words } from '../../locales/texts.ts';

// Whole seconds, so that the bar is drawn once a second.
const playedSeconds = computed(() => Math.floor(position.value));
const bufferedSeconds = computed(() => Math.ceil(buffered.value));

export function SeekBar() {
  /** The position of the thumb during a drag. The player seeks on release. */
  const held = useSignal<number | null>(null);
  if (current.value?.isStation) return <div class="seek-line is-live soft small">{common.live}</div>;
  const seconds = (current.value?.durationMs ?? 0) / 1000;
  const at = held.value ?? playedSeconds.value;
  const share = (value: number): string => `${seconds > 0 ? Math.min(100, (value / seconds) * 100) : 0}%`;
  return (
    <div class="seek-line">
      <span class="number soft small">{current.value && clock(at)}</span>
      <div class="seek" style={{ '--at': share(at), '--buffered': share(bufferedSeconds.value) }}>
        <input
          type="range"
          min={0}
          max={Math.max(1, Math.floor(seconds))}
          value={at}
          disabled={current.value === undefined}
          aria-label={words.position}
          aria-valuetext={words.positionOf(clock(at), clock(seconds))}
          onInput={(event) => (held.value = event.currentTarget.valueAsNumber)}
          onChange={(event) => {
            seek(event.currentTarget.valueAsNumber);
            held.value = null;
          }}
        />
      </div>
      {isBook.value ? (
        <span class="number soft small time-left" title={words.timeLeft}>
          −{clock((seconds - at) / speed.value)}
        </span>
      ) : (
        <span class="number soft small">{current.value && clock(seconds)}</span>
      )}
    </div>
  );
}
