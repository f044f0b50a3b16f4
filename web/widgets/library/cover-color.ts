// Finds a cover's average colour, for the page behind it.
import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { urlOf } from '../../api/client.ts';
import { fetchWithFailover } from '../../api/machines.ts';
import { hueOf } from '../../components/hue.ts';
import { type Rgb, tintsOf } from './tint.ts';

const lights = signal<ReadonlyMap<string, Rgb>>(new Map());

async function look(cover: string): Promise<void> {
  const answer = await fetchWithFailover(urlOf('GET /api/covers/:id', { params: { id: cover }, query: { size: 96 } }));
  if (!answer.ok) return;

  const picture = await createImageBitmap(await answer.blob());
  const canvas = document.createElement('canvas');
  canvas.width = canvas.height = 1;
  const context = canvas.getContext('2d');
  // Otherwise the browser samples only the middle of the picture.
  if (context) context.imageSmoothingQuality = 'high';
  context?.drawImage(picture, 0, 0, 1, 1);

  const [red = 0, green = 0, blue = 0] = context?.getImageData(0, 0, 1, 1).data ?? [];
  lights.value = new Map([...lights.value, [cover, [red, green, blue]]]);
}

const cssOf = (color: Rgb): string => `rgb(${color.join(' ')})`;

function averageOf(cover: string | null | undefined): Rgb | undefined {
  const known = cover == null ? undefined : lights.value.get(cover);
  if (cover != null && known === undefined) look(cover).catch(console.warn);
  return known;
}

/** Colour of a cover. Until it is known, and without a cover, that of the drawn one. */
export function coverColor(cover: string | null | undefined, name: string): string {
  const average = averageOf(cover);
  return average ? cssOf(average) : `hsl(${hueOf(name)} 32% 40%)`;
}

/** Gives the top of the page, and its title bar, a cover's colour. */
export function usePageTint(cover: string | null | undefined): void {
  const average = averageOf(cover);
  useLayoutEffect(() => {
    if (average === undefined) return;
    const { style } = document.body;
    const tints = Object.entries(tintsOf(average));
    for (const [theme, tint] of tints) style.setProperty(`--${theme}-tint`, cssOf(tint));
    return () => {
      for (const [theme] of tints) style.removeProperty(`--${theme}-tint`);
    };
  }, [average]);
}
