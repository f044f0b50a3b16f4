// The picture for whatever has no cover: a record. Apps ask for a cover everywhere, and show errors without one. It is
// drawn here, because apps take JPEG and PNG but not the SVG of the web page.
import { squarePng } from '../../lib/pictures/png.ts';

/** The placeholder's cover id in music apps. */
export const NO_COVER = 'co-none';

const SIDE = 300;
/** The record's hole, label and disc. Each radius is a share of the picture's side. */
const SHADES: readonly (readonly [radius: number, shade: number])[] = [
  [0.03, 0x20],
  [0.17, 0xb0],
  [0.47, 0x38],
];
const BACKGROUND = 0x20;

let drawn: Buffer | undefined;

export function placeholder(): Buffer {
  return (drawn ??= png(SIDE, (x, y) => {
    const radius = Math.hypot(x - SIDE / 2, y - SIDE / 2) / SIDE;
    return SHADES.find(([end]) => radius < end)?.[1] ?? BACKGROUND;
  }));
}

/** A square PNG in shades of grey. */
function png(side: number, shadeAt: (x: number, y: number) => number): Buffer {
  // Each row starts with PNG's filter byte, which stays 0.
  const rows = Buffer.alloc(side * (side + 1));
  for (let y = 0; y < side; y++) for (let x = 0; x < side; x++) rows[y * (side + 1) + 1 + x] = shadeAt(x, y);
  return squarePng(side, 'grey', rows);
}
