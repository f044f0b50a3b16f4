// Works out the corrections with which a person splits a song or an album into versions, or merges two into one. A
// correction is an edited tag of one file: `recording` for a song, and `edition` for an album.
import { groupBy } from '../../lib/collections/group-by.ts';
import { PeerError } from '../../lib/errors.ts';
import { contentId, isId, type SongId } from '../../lib/ids.ts';
import { type LibrarySong, withVersions } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import {
  type GroupingField,
  labelOf,
  mergedAs,
  mergeKeyOf,
  splitAs,
  withFormerLabels,
} from '../../storage/library/manual-grouping.ts';
import { plainName } from '../../lib/music/names.ts';
import { COLUMN } from '../../storage/library/table/columns.ts';
import { inPlayingOrder } from '../../storage/library/track-order.ts';

/** A song or an album, with all its encodings. */
export interface Grouped {
  readonly field: GroupingField;
  readonly songs: readonly LibrarySong[];
  /** The correction that each of them is to get. */
  readonly correctionOf?: (song: LibrarySong) => string;
}

/** @throws PeerError NOT_FOUND */
export function groupOf(library: Library, id: string): Grouped {
  const songs = isId(id)
    ? library.recordings.tracksOf(id as SongId).flatMap((track) => library.song(track) ?? [])
    : inPlayingOrder(library.album(id)?.songs ?? []);
  if (songs.length === 0) throw new PeerError('NOT_FOUND', 'there is no such song or album');
  return { field: isId(id) ? 'recording' : 'edition', songs: songs.flatMap(withVersions) };
}

/** Whether somebody has split or merged the song or album by hand. */
export const isEdited = ({ field, songs }: Grouped): boolean =>
  songs.some(({ albumTags }) => labelOf(albumTags[field]) || mergeKeyOf(albumTags[field]));

/** The correction of each encoding. Undefined removes it. */
export const correctionsOf = ({ field, songs, correctionOf }: Grouped): [SongId, string | undefined][] =>
  songs.map((song) => [
    song.id,
    withFormerLabels(correctionOf?.(song), field === 'edition' ? song.albumTags.edition : undefined),
  ]);

/** The parts that can be split off: each audio of a song, or each folder and format of an album. */
export function partsOf({ field, songs }: Grouped): [LibrarySong, ...LibrarySong[]][] {
  const parts = groupBy(songs, (song) =>
    field === 'recording' ? song.storedId : `${song.cell(COLUMN.folder)} ${song.format.codec}`,
  );
  return [...parts.values()];
}

/** @param part any song of the part that is split off @throws PeerError BAD_USAGE */
export function split(whole: Grouped, { part, name }: { readonly part: SongId; readonly name: string }): Grouped {
  const { field } = whole;
  const songs = partsOf(whole).find((some) => some.some(({ id }) => id === part));
  if (!songs || songs.length === whole.songs.length)
    throw new PeerError('BAD_USAGE', 'choose one of several parts to split off');
  if (plainName(labelOf(songs[0].albumTags[field])) === plainName(name))
    throw new PeerError('BAD_USAGE', 'the new version needs another name');
  // The other files get a correction too, or those in the same folder would follow the part that is split off.
  return {
    ...whole,
    correctionOf: (song) => (songs.includes(song) ? splitAs(name) : (song.albumTags[field] ?? splitAs(''))),
  };
}

/** Merges two songs or two albums. A merged album keeps the name and artist of `id`.
 *  @throws PeerError BAD_USAGE, NOT_FOUND */
export function merged(library: Library, { id, other }: { readonly id: string; readonly other: string }): Grouped {
  const one = groupOf(library, id);
  const two = groupOf(library, other);
  const first = one.songs[0] as LibrarySong;
  if (one.field !== two.field || two.songs.includes(first))
    throw new PeerError('BAD_USAGE', 'choose two different songs, or two different albums');
  const keyOf = (song: LibrarySong): string => {
    if (one.field === 'recording') return contentId('merged', first.id);
    const { album = '', albumArtist } = library.correctionOf(song.id) ?? {};
    return [first.albumCredit.text, first.album?.of.name, album, albumArtist ?? []].flat().join('\n');
  };
  return { field: one.field, songs: [...one.songs, ...two.songs], correctionOf: (song) => mergedAs(keyOf(song)) };
}
