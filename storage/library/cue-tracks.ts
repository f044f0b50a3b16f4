// Finds the tracks of a file's cue sheet among its holdings.
import type { FileDescription } from '../../lib/music/song.ts';
import type { Holding } from './song-view.ts';

export function cueTracksOf(holdings: readonly Holding[]): FileDescription[] {
  const all = holdings.map(({ description }) => description).filter(({ excerpt }) => excerpt);
  // Tracks that were removed from the sheet earlier have records too. The last track is the one without an end.
  const byIndex = new Map<number, FileDescription>();
  for (const track of all.sort((a, b) => (a.goneAtMs ?? Number.MAX_VALUE) - (b.goneAtMs ?? Number.MAX_VALUE)))
    byIndex.set(track.excerpt?.index ?? 0, track);
  const tracks = [...byIndex].sort(([a], [b]) => a - b).map(([, track]) => track);
  return tracks.slice(0, tracks.findIndex(({ excerpt }) => excerpt?.endFrames === null) + 1);
}
