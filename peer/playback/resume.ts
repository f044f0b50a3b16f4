// Decides which recordings resume where a person stopped, and at which position.
import type { SongId } from '../../lib/ids.ts';
import { isAtEnd, LONG_MS } from '../../lib/playback/resumable.ts';
import type { Millis } from '../../lib/time.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { isAudiobook } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import { PARTY, type Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';

export const isResumable = (song: LibrarySong): boolean => song.durationMs >= LONG_MS || isAudiobook(song);

/** The position at which a song starts for a person. Ordinary songs start at 0, even if an app has bookmarked them. */
export function resumePosition(
  profile: Profile,
  id: SongId,
  { people, library }: { readonly people: Pick<People, 'bookmarks'>; readonly library: Pick<Library, 'song'> },
): Millis {
  const song = library.song(id);
  if (song === undefined || !isResumable(song) || profile === PARTY.profile) return 0;
  const positionMs = people.bookmarks.positionOf(profile, id) ?? 0;
  return isAtEnd(positionMs, song.durationMs) ? 0 : positionMs;
}
