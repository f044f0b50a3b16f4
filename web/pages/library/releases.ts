// Sorts an artist's releases into studio albums, singles and EPs, live albums and compilations.
import type { AlbumJson } from '../../../lib/api/library.ts';
import { isLiveAlbum } from '../../../lib/music/title-notes.ts';

/** Music shops count a release with more songs or a greater length as an album. */
const EP_SONGS_MAX = 6;
const EP_MS_MAX = 30 * 60_000;

export type ReleaseKind = 'albums' | 'singles' | 'live' | 'compilations';

export function kindOf({ name, releaseTypes = [], isCompilation, songs, durationMs }: AlbumJson): ReleaseKind {
  const isTagged = (type: RegExp): boolean => releaseTypes.some((one) => type.test(one));
  const isShort = songs <= EP_SONGS_MAX && durationMs < EP_MS_MAX;
  if (isTagged(/^(single|ep)$/i) || (isShort && !isTagged(/^album$/i))) return 'singles';

  // Concerts often have no type, and only their name says what they are.
  if (isTagged(/\blive\b/i) || (releaseTypes.length === 0 && isLiveAlbum(name))) return 'live';
  return isTagged(/\bcompilation\b/i) || isCompilation ? 'compilations' : 'albums';
}
