// Applies edits of a song's artist and album artist to a file's credits.
import type { FileDetails } from '../../lib/music/file-details.ts';
import type { FileDescription, Tags } from '../../lib/music/song.ts';
import { namesInCredit } from '../scanner/tags/credits.ts';

export interface CreditEdits {
  readonly artist?: string | undefined;
  readonly albumArtist?: string | undefined;
  /** The album's artist at the time when `artist` was edited, or empty to leave it to the file. Edits of 0.9 and earlier
   *  have none, and apply to the album artist too. */
  readonly keptAlbumArtist?: string | undefined;
  /** For an album that is spread over folders, the artist that its songs' other tags gave it before those were edited. */
  readonly inferredArtist?: string | undefined;
  /** The artist of the album that the song's own was merged into by hand. */
  readonly mergedAlbumArtist?: string | undefined;
}

/** Whether the album artist comes from a tag with an unusual name. Releases up to 0.9 didn't read those, so
 *  an edit of the artist was also an edit of the album's, and album ids were made from the songs' artists. */
export const hasWeakAlbumArtist = ({ details: { guessed, compilation } }: FileDescription): boolean =>
  guessed.includes('albumArtist') && !guessed.includes('album') && !compilation;

function albumArtistOf(file: FileDescription, { artist, albumArtist, keptAlbumArtist }: CreditEdits): string {
  const { tags } = file;
  if (albumArtist !== undefined) return albumArtist;
  if (artist === undefined) return tags.albumArtist;

  const isSameAsArtist = tags.albumArtist === tags.artist;
  const hasOwnTag = tags.albumArtist !== '' && !isSameAsArtist && !hasWeakAlbumArtist(file);
  if (hasOwnTag) return tags.albumArtist;
  if (keptAlbumArtist !== undefined) return keptAlbumArtist || tags.albumArtist;
  return isSameAsArtist ? artist : '';
}

/** The artists in an edited credit. A file may list artists that its text doesn't tell apart, as in "Ida & Bo". If the
 *  edit has only replaced one of them, the others stay. */
function namesIn(
  text: string,
  before: { readonly text: string; readonly names: readonly string[] },
): readonly string[] {
  for (const name of before.names.length > 1 ? before.names : []) {
    const at = before.text.indexOf(name);
    const start = before.text.slice(0, at);
    const end = before.text.slice(at + name.length);
    const fits = at >= 0 && text.startsWith(start) && text.endsWith(end) && text.length > start.length + end.length;
    const replacement = text.slice(start.length, text.length - end.length);
    if (fits && start + end !== '') return before.names.map((each) => (each === name ? replacement : each));
  }
  return namesInCredit(text);
}

/** A file with edited credits. It loses the sort names and MusicBrainz ids of the credits that were replaced. */
export function withEditedCredits(file: FileDescription, edits: CreditEdits): { tags: Tags; details: FileDetails } {
  const albumArtist = edits.mergedAlbumArtist ?? (albumArtistOf(file, edits) || (edits.inferredArtist ?? ''));
  const tags = { ...file.tags, artist: edits.artist ?? file.tags.artist, albumArtist };
  const isOfOlderRelease = edits.artist !== undefined && edits.keptAlbumArtist === undefined;
  let { details } = file;

  if (edits.artist !== undefined) {
    details = {
      ...details,
      artists: isOfOlderRelease ? [] : namesIn(tags.artist, { text: file.tags.artist, names: details.artists }),
      artistSorts: [],
      sort: { ...details.sort, artist: '' },
      musicBrainz: { ...details.musicBrainz, artists: [] },
    };
  }

  if (isOfOlderRelease || albumArtist !== file.tags.albumArtist) {
    const before = { text: file.tags.albumArtist, names: details.albumArtists };
    details = {
      ...details,
      albumArtists: albumArtist === edits.albumArtist ? namesIn(albumArtist, before) : [],
      albumArtistSorts: [],
      sort: { ...details.sort, albumArtist: '' },
      musicBrainz: { ...details.musicBrainz, albumArtists: [] },
    };
  }
  return { tags, details };
}
