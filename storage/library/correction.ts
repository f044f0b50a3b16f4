// Tag corrections, which apply to the whole network. The library shows the corrected tags, and files aren't modified.
import type { SongId } from '../../lib/ids.ts';
import { TAG_VALUES_MAX } from '../../lib/limits.ts';
import { genresIn } from '../../lib/music/genre-list.ts';
import type { FileDescription, Tags } from '../../lib/music/song.ts';
import { splitDisc } from '../../lib/music/names.ts';
import { type CreditEdits, withEditedCredits } from './edited-credits.ts';
import { type FormerId, idsBeforeEdits } from './former-ids/ids-before-edits.ts';
import { albumsOfTags, titleWithVersion } from './names.ts';
import { labelOf, type ManualGrouping, mergedDiscOf, mergeKeyOf } from './manual-grouping.ts';
import { hasLapsed } from './replaced-tags.ts';
import { titleWithoutSubtitle } from './spoken/subtitle.ts';
import { withBookDetails } from './spoken/book-details.ts';

export type Correction = ManualGrouping &
  Pick<CreditEdits, 'keptAlbumArtist' | 'inferredArtist'> &
  Partial<
    Pick<Tags, 'title' | 'artist' | 'albumArtist' | 'album' | 'disc' | 'track' | 'year'> & {
      /** What earlier edits have recorded. */ readonly formerIds: readonly FormerId[];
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
  /** The fingerprints of the tag that it replaced, if it can lapse. */
  readonly replaced?: readonly string[] | undefined;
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

export type CorrectedFile = FileDescription & ManualGrouping & { readonly formerIds?: readonly FormerId[] };

/** The album and album artist after a merge by hand. An edit of either overrules the merge, unless it is older. */
function mergedAlbumOf({ edition, album, albumArtist }: Correction): Pick<Correction, 'album' | 'albumArtist'> {
  const [mergedArtist = '', mergedName, albumBefore, artistBefore] = mergeKeyOf(edition).split('\n');
  if (!mergedName) return {};
  return {
    album: album === albumBefore ? mergedName : (album ?? mergedName),
    albumArtist: albumArtist === artistBefore ? mergedArtist : (albumArtist ?? mergedArtist),
  };
}

/** The disc that an edit or a merge by hand gives a song. An edit overrules the merge, unless it is older. */
function chosenDiscOf({ edition, disc }: Correction): number | undefined {
  const merged = mergedDiscOf(edition);
  return merged && (disc === undefined || disc === merged.editBefore) ? merged.disc : disc;
}

/** An ensemble or composer may stand in for a missing artist. The album had another id before one did, and the file's
 *  history only has that for the name in its tags. */
function albumsWithoutStandIn({ tags, details }: FileDescription, edited: Tags): string[] {
  const names = [...details.composers, ...details.contributors.map(({ name }) => name)];
  const hasStandIn = details.guessed.includes('artist') && names.includes(tags.artist);
  return hasStandIn && edited.album !== tags.album ? albumsOfTags({ ...edited, artist: '' }) : [];
}

/** A file's description with a correction applied. @param others the entry's further files */
export function corrected(
  file: FileDescription,
  correction: Correction | undefined,
  others: readonly FileDescription[] = [],
): CorrectedFile {
  if (correction === undefined) {
    const title = titleWithoutSubtitle(file);
    return title === file.tags.title ? file : { ...file, tags: { ...file.tags, title } };
  }

  const current = withoutLapsed(correction, [file, ...others]);
  const {
    cover,
    genre,
    added,
    recording,
    edition,
    formerIds,
    keptAlbumArtist: _,
    inferredArtist: __,
    ...fields
  } = current;
  const merged = mergedAlbumOf(current);
  const { tags: credited, details } = withEditedCredits(file, { ...current, mergedAlbumArtist: merged.albumArtist });

  const tags = { ...credited, ...fields, ...merged, albumArtist: credited.albumArtist };
  if (merged.album) tags.disc = splitDisc(file.tags.album).disc || file.tags.disc;
  const disc = chosenDiscOf(current);
  if (disc !== undefined) Object.assign(tags, { album: splitDisc(tags.album).album, disc });
  if (genre !== undefined) tags.genre = [...new Set(genresIn(genre))].slice(0, TAG_VALUES_MAX);
  tags.title = titleWithVersion(fields.title ?? titleWithoutSubtitle(file, tags.genre), labelOf(recording));

  const former = idsBeforeEdits(file, { ...file, tags }, formerIds);
  return {
    ...file,
    recording,
    edition,
    formerIds: former,
    tags,
    details: {
      ...(genre === undefined ? details : withBookDetails({ ...file.tags, genre: tags.genre }, details)),
      ...(cover !== undefined && { cover: { id: cover, place: 'tags' as const } }),
      ...(added !== undefined && { addedMs: Math.min(added, details.addedMs) }),
      formerAlbums: [
        ...former.flatMap(({ role, id }) => (role === 'album' ? id : [])),
        ...details.formerAlbums,
        ...albumsWithoutStandIn(file, tags),
      ],
      guessed: details.guessed.filter((field) => !(field in fields)),
      sort: {
        ...details.sort,
        ...(fields.title !== undefined && { title: '' }),
        ...(fields.album !== undefined && { album: '' }),
      },
    },
  };
}

/** The scope of all corrections that are stored under one id. */
export const everythingUnder = (id: SongId): CorrectionScope => ({ ids: [id], includes: () => true });
