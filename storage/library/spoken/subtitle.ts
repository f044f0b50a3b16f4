// Books and episodes keep a subtitle in the tag where songs keep their version, which the scanner adds to the title.
// The announced title stays as it is, because an edit of it would otherwise lapse (replaced-tags.ts).
import type { FileDescription } from '../../../lib/music/song.ts';
import { isAudiobookGenre } from '../../../lib/playback/resumable.ts';
import { titleWithVersion } from '../names.ts';

/** The title to show for a file. @param genres the file's genres after any edit */
export function titleWithoutSubtitle({ tags, details }: FileDescription, genres = tags.genre): string {
  if (details.trackVersion === '' || !genres.some(isAudiobookGenre)) return tags.title;

  const suffix = titleWithVersion('', details.trackVersion);
  return (suffix !== '' && tags.title.endsWith(suffix) && tags.title.slice(0, -suffix.length)) || tags.title;
}
