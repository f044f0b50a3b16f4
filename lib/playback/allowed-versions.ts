// Lets a client that starts songs by itself apply the peer's rule for explicit songs.
import type { SongJson } from '../api/songs.ts';
import { HTTP_SONGS_MAX } from '../limits.ts';

/** Calls `POST /api/explicit/check`. */
type Check = (ids: string[]) => Promise<readonly { readonly id: string; readonly clean: SongJson | null }[]>;

/** For each song, the one that plays in its place: itself, its clean version, or null. */
export async function allowedVersions(songs: readonly SongJson[], check: Check): Promise<(SongJson | null)[]> {
  const replaced = new Map<string, SongJson | null>();
  for (let i = 0; i < songs.length; i += HTTP_SONGS_MAX) {
    const ids = songs.slice(i, i + HTTP_SONGS_MAX).map(({ id }) => id);
    for (const { id, clean } of await check(ids)) replaced.set(id, clean);
  }
  return songs.map((song) => (replaced.has(song.id) ? (replaced.get(song.id) ?? null) : song));
}
