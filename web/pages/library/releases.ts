// Tells singles and EPs from albums.
import type { AlbumJson } from '../../../lib/api/library.ts';

/** Music shops count a release with more songs or a greater length as an album. */
const EP_SONGS_MAX = 6;
const EP_MS_MAX = 30 * 60_000;

export function isSingleOrEp({ releaseTypes = [], songs, durationMs }: AlbumJson): boolean {
  const isTagged = (type: RegExp): boolean => releaseTypes.some((one) => type.test(one));
  if (isTagged(/^(single|ep)$/i)) return true;
  return !isTagged(/^album$/i) && songs <= EP_SONGS_MAX && durationMs < EP_MS_MAX;
}
