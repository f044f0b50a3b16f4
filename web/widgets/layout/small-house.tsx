// The house in small: a window for each computer. A lit window is on, a yellow one makes sound.
import { houseComputers, isPlayingAudio } from '../../state/house-computers.ts';

const WIDTH = 124;
const HEIGHT = 54;

export function SmallHouse() {
  const all = houseComputers.value;
  const columns = all.length > 16 ? 6 : all.length > 6 ? 4 : 2;
  const rows = Math.max(3, Math.ceil(all.length / columns));
  const width = WIDTH / columns;
  const height = HEIGHT / rows;
  return (
    <svg class="small-house" viewBox="0 0 212 118" aria-hidden="true">
      <path fill="var(--ground)" d="M30 118V52H18L106 8l26 13V8h14v20l48 24h-12v66z" />
      {Array.from({ length: columns * rows }, (_, i) => {
        const computer = all[i];
        const light = !computer?.isOnline ? '#0b1a20' : isPlayingAudio(computer) ? 'var(--lamp)' : '#7d9ca4';
        const x = 44 + (i % columns) * width;
        const y = 56 + Math.floor(i / columns) * height;
        return <path key={i} fill={light} d={`M${x + 2} ${y + 2}h${width - 4}v${height - 4}h${4 - width}z`} />;
      })}
    </svg>
  );
}
