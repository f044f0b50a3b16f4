// The seek bar, which shows the played and buffered parts of the song.
import { useSignal } from '@preact/signals';
import { clock } from '../../locales/format.ts';
import { buffered, current, position } from '../../state/player/now.ts';
import { seek } from '../../state/player/player.ts';
import './seek-bar.css';
import { common, player as words } from '../../locales/texts.ts';

export function SeekBar() {
  /** The position of the thumb during a drag. The player seeks on release. */
  const held = useSignal<number | null>(null);
  if (current.value?.isStation) return <div class="seek-line is-live soft small">{common.live}</div>;
  const seconds = (current.value?.durationMs ?? 0) / 1000;
  const at = held.value ?? position.value;
  const share = (value: number): string => `${seconds > 0 ? Math.min(100, (value / seconds) * 100) : 0}%`;
  return (
    <div class="seek-line">
      <span class="number soft small">{current.value && clock(at)}</span>
      <div class="seek" style={{ '--at': share(at), '--buffered': share(buffered.value) }}>
        <input
          type="range"
          min={0}
          max={Math.max(1, Math.floor(seconds))}
          value={Math.floor(at)}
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
      <span class="number soft small">{current.value && clock(seconds)}</span>
    </div>
  );
}
