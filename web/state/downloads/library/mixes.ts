// Downloaded mixes in the shape of the API.
import type { MixJson } from '../../../../lib/api/recommendations.ts';
import type { Download } from '../../../storage/downloads.ts';

/** @param id the mix's key, or the id that it has today */
export function storedMix(lists: readonly Download[], id: string): MixJson | undefined {
  const list = lists.find(({ href, mix, isGone }) => href === `/mixes/${id}` || (!isGone && mix?.mix.id === id));
  if (!list?.mix) return undefined;
  const stored = new Set(list.songs.map((song) => song.id));
  return { ...list.mix, suggestions: list.mix.suggestions.filter(({ song }) => stored.has(song.id)) };
}
