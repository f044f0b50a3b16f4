// Works out the corrections with which a person splits a song or an album into versions, or merges two into one. A
// correction is an edited tag of one file: `recording` for a song, and `edition` for an album.
import { groupBy } from '../../lib/collections/group-by.ts';
import { PeerError } from '../../lib/errors.ts';
import { contentId, isId, type SongId } from '../../lib/ids.ts';
import { type LibrarySong, withVersions } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import {
  type GroupingField,
  isSplit,
  labelOf,
  mergedAs,
  mergedDiscOf,
  mergeKeyOf,
  onlyMerge,
  splitAs,
  splitKeepingMerge,
  withFormerLabels,
  withMergedDisc,
} from '../../storage/library/manual-grouping.ts';
import { plainName } from '../../lib/music/names.ts';
import { COLUMN } from '../../storage/library/table/columns.ts';
import { discOf, inPlayingOrder } from '../../storage/library/track-order.ts';
import { discsAfterMerge, volumeOf } from './merge-order.ts';

/** A song or an album, with all its encodings. */
export interface Grouped {
  readonly field: GroupingField;
  readonly songs: readonly LibrarySong[];
  /** The correction that each of them is to get. */
  readonly correctionOf?: (song: LibrarySong) => string | undefined;
}

/** @throws PeerError NOT_FOUND */
export function groupOf(library: Library, id: string): Grouped {
  const songs = isId(id)
    ? library.recordings.tracksOf(id as SongId).flatMap((track) => library.song(track) ?? [])
    : inPlayingOrder(library.album(id)?.songs ?? []);
  if (songs.length === 0) throw new PeerError('NOT_FOUND', 'there is no such song or album');
  return { field: isId(id) ? 'recording' : 'edition', songs: songs.flatMap(withVersions) };
}

const labelIn = (field: GroupingField, song: LibrarySong): string => labelOf(song.albumTags[field]);

/** The encodings that were split off a song or album which has stayed behind. */
function splitOffFrom(library: Library, { field, songs }: Grouped): LibrarySong[] {
  // A part that is split off a merged album leaves the others with just their merge, and has its own Undo.
  const stayed = songs.find(({ albumTags }) => isSplit(albumTags[field]));
  if (!stayed) return [];

  const related =
    field === 'edition'
      ? library.entriesOfNamesakes(stayed).filter((other) => other.exists && wereOnOneAlbum(library, stayed, other))
      : library.recordings
          .variantsOf(stayed.id)
          .flatMap((id) => library.song(id) ?? [])
          .flatMap(withVersions);
  return related.filter((song) => labelIn(field, song) !== '');
}

/** Two albums with one name may each have been split. A split records the album's id, except in releases up to 0.9. */
function wereOnOneAlbum(library: Library, a: LibrarySong, b: LibrarySong): boolean {
  const idsOf = (song: LibrarySong): Set<string> =>
    new Set(library.correctionOf(song.id)?.formerIds?.flatMap(({ role, id }) => (role === 'album' ? id : [])));
  const ids = idsOf(a);
  return ids.size === 0 || !ids.isDisjointFrom(idsOf(b));
}

/** Takes back a split from either of its halves, or else a merge. */
export function undone(library: Library, whole: Grouped): Grouped {
  const { field, songs } = whole;
  const isSplitOff = songs.some((song) => labelIn(field, song) !== '');
  const splitOff = isSplitOff ? songs : splitOffFrom(library, whole);
  if (splitOff.length === 0) return whole;
  return { field, songs: splitOff, correctionOf: ({ albumTags }) => onlyMerge(albumTags[field]) };
}

/** Whether somebody has split or merged the song or album by hand. */
export const isEdited = (library: Library, whole: Grouped): boolean =>
  whole.songs.some(({ albumTags }) => labelOf(albumTags[whole.field]) || mergeKeyOf(albumTags[whole.field])) ||
  splitOffFrom(library, whole).length > 0;

/** The correction of each encoding. Undefined removes it. */
export const correctionsOf = ({ field, songs, correctionOf }: Grouped): [SongId, string | undefined][] =>
  songs.map((song) => [
    song.id,
    withFormerLabels(correctionOf?.(song), field === 'edition' ? song.albumTags.edition : undefined),
  ]);

type Encodings = [LibrarySong, ...LibrarySong[]];

const folderAndFormatOf = (song: LibrarySong): string => `${song.cell(COLUMN.folder)} ${song.format.codec}`;

/** The parts that can be split off: each audio of a song, or each folder and format of an album. */
export function partsOf({ field, songs }: Grouped): Encodings[] {
  return [...groupBy(songs, (song) => (field === 'recording' ? song.storedId : folderAndFormatOf(song))).values()];
}

/** The songs of an album that can be chosen for a split: each track with all its encodings. Two files of one format in
 *  one folder may be from two albums with equal tags, so the encodings of such a track are offered one by one. */
export function choicesOf(library: Library, { field, songs }: Grouped): Encodings[] {
  if (field === 'recording') return [];
  return [...groupBy(songs, ({ id }) => library.recordings.trackOf(id)).values()].flatMap((track) =>
    new Set(track.map(folderAndFormatOf)).size < track.length ? track.map((song): Encodings => [song]) : [track],
  );
}

/** @param part any song of the part that is split off @throws PeerError BAD_USAGE */
export function split(whole: Grouped, { part, name }: { readonly part: SongId; readonly name: string }): Grouped {
  const { field } = whole;
  const songs = partsOf(whole).find((some) => some.some(({ id }) => id === part));
  if (!songs || songs.length === whole.songs.length)
    throw new PeerError('BAD_USAGE', 'choose one of several parts to split off');
  checkName(whole, name);

  // The other files get a correction too, or those in the same folder would follow the part that is split off.
  return {
    ...whole,
    correctionOf: (song) => (songs.includes(song) ? splitAs(name) : valueOfRest(song.albumTags[field])),
  };
}

/** Splits chosen songs off an album. @throws PeerError BAD_USAGE */
export function splitSongs(
  library: Library,
  whole: Grouped,
  { songs, name }: { readonly songs: readonly SongId[]; readonly name: string },
): Grouped {
  const ids = new Set(songs);
  const chosen = new Set(
    choicesOf(library, whole).flatMap((encodings) => (encodings.some(({ id }) => ids.has(id)) ? encodings : [])),
  );
  if (!ids.isSubsetOf(new Set(Array.from(chosen, ({ id }) => id))))
    throw new PeerError('BAD_USAGE', 'choose only songs of the album that you are splitting');
  if (chosen.size === whole.songs.length) throw new PeerError('BAD_USAGE', 'leave at least one song on the album');
  checkName(whole, name);

  return {
    ...whole,
    correctionOf: (song) =>
      splitKeepingMerge(chosen.has(song) ? name : labelIn('edition', song), song.albumTags.edition),
  };
}

/** The split for the half that stays behind. An undone split leaves only the names that it had. */
const valueOfRest = (value?: string): string =>
  value !== undefined && (isSplit(value) || mergeKeyOf(value) !== '') ? value : splitAs('');

function checkName({ field, songs }: Grouped, name: string): void {
  if (songs.every((song) => plainName(labelIn(field, song)) === plainName(name)))
    throw new PeerError('BAD_USAGE', 'the new version needs another name');
}

/** Merges two songs or two albums. A merged album keeps the name and artist of `id`.
 *  @throws PeerError BAD_USAGE, NOT_FOUND */
export function merged(library: Library, { id, other }: { readonly id: string; readonly other: string }): Grouped {
  const one = groupOf(library, id);
  const two = groupOf(library, other);
  const first = one.songs[0] as LibrarySong;
  if (one.field !== two.field || two.songs.includes(first))
    throw new PeerError('BAD_USAGE', 'choose two different songs, or two different albums');

  const songs = [...one.songs, ...two.songs];
  if (one.field === 'recording') return { ...one, songs, correctionOf: () => mergedAs(contentId('merged', first.id)) };

  const discs = discsAfterMerge(one.songs, two.songs);
  const hasDiscs = discs.size > 0 || songs.some(({ albumTags }) => mergedDiscOf(albumTags.edition));
  const correctionOf = (song: LibrarySong): string => {
    const { album = '', albumArtist, disc: editBefore } = library.correctionOf(song.id) ?? {};
    const merge = mergedAs([first.albumCredit.text, first.album?.of.name, album, albumArtist ?? []].flat().join('\n'));
    const disc = discs.get(song) ?? discOf(song);
    return hasDiscs ? withMergedDisc(merge, { disc, volume: volumeOf(song), editBefore }) : merge;
  };
  return { ...one, songs, correctionOf };
}
