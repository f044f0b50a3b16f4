// Finds a cover's average colour, for the glow behind it.
import { signal } from '@preact/signals';
import { urlOf } from '../../api/client.ts';
import { fetchWithFailover } from '../../api/machines.ts';
import { hueOf } from '../../components/hue.ts';

const lights = signal<ReadonlyMap<string, string>>(new Map());

async function look(cover: string): Promise<void> {
  const answer = await fetchWithFailover(urlOf('GET /api/covers/:id', { params: { id: cover }, query: { size: 96 } }));
  if (!answer.ok) return;
  const picture = await createImageBitmap(await answer.blob());
  const canvas = document.createElement('canvas');
  canvas.width = canvas.height = 1;
  const context = canvas.getContext('2d');
  context?.drawImage(picture, 0, 0, 1, 1);
  const [red, green, blue] = context?.getImageData(0, 0, 1, 1).data ?? [];
  lights.value = new Map([...lights.value, [cover, `rgb(${red} ${green} ${blue})`]]);
}

/** Colour of a cover. Until it is known, and without a cover, that of the drawn one. */
export function coverColor(cover: string | null | undefined, name: string): string {
  const known = cover == null ? undefined : lights.value.get(cover);
  if (cover != null && known === undefined) look(cover).catch(console.warn);
  return known ?? `hsl(${hueOf(name)} 32% 40%)`;
}
