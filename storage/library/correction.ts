// Tag corrections, which apply to the whole network. The library shows the corrected tags, and files aren't modified.
import type { SongId } from '../../lib/ids.ts';
import { TAG_VALUES_MAX } from '../../lib/limits.ts';
import { genresIn } from '../../lib/music/genre-list.ts';
import type { FileDescription, Tags } from '../../lib/music/song.ts';
import { splitDisc } from '../../lib/music/names.ts';
import { albumsOfTags, titleWithVersion } from './names.ts';
import { labelOf, type ManualGrouping, mergeKeyOf } from './manual-grouping.ts';
import { hasLapsed } from './replaced-tags.ts';
import { titleWithoutSubtitle } from './spoken/subtitle.ts';
import { withBookDetails } from './spoken/book-details.ts';

export type Correction = ManualGrouping &
  Partial<
    Pick<Tags, 'title' | 'artist' | 'album' | 'track' | 'year'> & {
      /** Id of a picture. */ readonly cover: string;
      /** Replaces all genres; empty for none. */ readonly genre: string;
      /** An imported date added, in milliseconds. It counts if it is earlier than the file's. */ readonly added: number;
      /** For the fields that can lapse, the fingerprints of the tags that they replaced. */
      readonly replaced: Readonly<Record<string, readonly string[]>>;
    }
  >;

/** When, and for which field and album, a correction was made. */
export interface CorrectionOrigin {
  readonly field?: string;
  readonly at: number;
  /** The stable id of the entry. Releases before 0.3 don't record it. */
  readonly madeFor?: SongId | undefined;
}

/** The corrections that belong to a song. */
export interface CorrectionScope {
  /** The ids under which they may be stored. */
  readonly ids: readonly SongId[];
  /** An audio's own id is shared by all albums with that audio, so some corrections under it belong to others. */
  includes(id: SongId, origin: CorrectionOrigin): boolean;
}

/** The source of corrections. */
export interface Corrections {
  /** The newest correction of each field within the scope. */
  of(scope: CorrectionScope): Correction | undefined;
  /** Resolves when `of` includes everything that was written so far. */
  settled?(): Promise<void>;
}

/** Drops the fields that have lapsed, because the tag that they replaced has been changed since (replaced-tags.ts). */
function withoutLapsed({ replaced, ...fields }: Correction, files: readonly FileDescription[]): Correction {
  if (!replaced) return fields;
  return Object.fromEntries(Object.entries(fields).filter(([field]) => !hasLapsed(field, replaced[field], files)));
}

/** Whether the album artist comes from a tag with an unusual name. Releases up to 0.9 didn't read those, so
 *  an edit of the artist was also an edit of the album's, and album ids were made from the songs' artists. */
const hasWeakAlbumArtist = ({ details: { guessed, compilation } }: FileDescription): boolean =>
  guessed.includes('albumArtist') && !guessed.includes('album') && !compilation;

/** A file's description with a correction applied. @param others the entry's further files */
export function corrected(
  file: FileDescription,
  correction: Correction | undefined,
  others: readonly FileDescription[] = [],
): FileDescription & ManualGrouping {
  if (correction === undefined) {
    const title = titleWithoutSubtitle(file);
    return title === file.tags.title ? file : { ...file, tags: { ...file.tags, title } };
  }

  const { cover, genre, added, recording, edition, ...fields } = withoutLapsed(correction, [file, ...others]);
  const { tags: before, details } = file;
  const [albumArtist = '', merged, editedBefore] = mergeKeyOf(edition).split('\n');
  // An edit of the album's name overrules a merge, unless it is older.
  const album = merged && (fields.album === editedBefore ? merged : (fields.album ?? merged));

  const tags = {
    ...before,
    ...fields,
    ...(album && { album, albumArtist, disc: splitDisc(before.album).disc || before.disc }),
  };
  if (genre !== undefined) tags.genre = [...new Set(genresIn(genre))].slice(0, TAG_VALUES_MAX);
  tags.title = titleWithVersion(fields.title ?? titleWithoutSubtitle(file, tags.genre), labelOf(recording));
  // The album artist was the same as the song's artist, so it changes too.
  if (!album && fields.artist !== undefined && before.albumArtist === before.artist) tags.albumArtist = fields.artist;
  else if (!album && fields.artist !== undefined && hasWeakAlbumArtist(file)) tags.albumArtist = '';

  const isMoved =
    tags.album !== before.album || tags.albumArtist !== before.albumArtist || tags.artist !== before.artist;
  const inferred = hasWeakAlbumArtist(file) ? albumsOfTags({ ...tags, albumArtist: '' }) : [];
  return {
    ...file,
    recording,
    edition,
    tags,
    details: {
      ...(genre === undefined ? details : withBookDetails({ ...before, genre: tags.genre }, details)),
      ...(cover !== undefined && { cover: { id: cover, place: 'tags' as const } }),
      ...(added !== undefined && { addedMs: Math.min(added, details.addedMs) }),
      ...(isMoved && { formerAlbums: [...albumsOfTags(before), ...inferred, ...details.formerAlbums] }),
      ...(fields.artist !== undefined && {
        artists: [],
        albumArtists: [],
        artistSorts: [],
        albumArtistSorts: [],
        musicBrainz: { ...details.musicBrainz, artists: [], albumArtists: [] },
      }),
      ...(album &&
        albumArtist !== before.albumArtist && {
          albumArtists: [],
          albumArtistSorts: [],
          musicBrainz: { ...details.musicBrainz, albumArtists: [] },
        }),
      guessed: details.guessed.filter((field) => !(field in fields)),
      sort: {
        ...details.sort,
        ...(fields.title !== undefined && { title: '' }),
        ...(fields.artist !== undefined && { artist: '', albumArtist: '' }),
        ...(fields.album !== undefined && { album: '' }),
      },
    },
  };
}

/** The scope of all corrections that are stored under one id. */
export const everythingUnder = (id: SongId): CorrectionScope => ({ ids: [id], includes: () => true });
