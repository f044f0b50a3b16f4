// Records the songs that an export listed in a playlist, and recognises them in a later export. An import adds none of
// them again, so whatever the person has removed since stays removed.
import { contentId, type ItemId, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import { LISTED_PER_ENTRY, type ListedEntry, slices } from '../../user-data/imports/entries.ts';
import { nameInIds } from '../../user-data/playlists/files/match-name.ts';
import { isLiveAlbum, plainTitle } from '../../../lib/music/title-notes.ts';
import { isGenericTitle } from '../../user-data/playlists/files/store-title.ts';
import type { SavedItem } from '../../user-data/playlists/playlist-line.ts';
import type { CalledSong } from '../../user-data/playlists/playlist-records.ts';

/** An item as an export listed it. */
export interface Listed {
  /** Derived from the export's description of the song, so it changes with the song's path, album or length. */
  readonly id: ItemId;
  /** The song in the library, or its `nameId` if it was missing. Undefined in records of releases up to 0.9. */
  readonly song: SongId | undefined;
}

/** An item of the export that is being imported, with every id that an earlier import may have recorded for it. */
export interface Wanted {
  readonly ids: readonly ItemId[];
  readonly songs: readonly SongId[];
}

/** Stands in for the id of a song that the library lacks. Each album has its own "Intro" and its own live versions. */
export function nameId({ artist, title, album }: CalledSong): SongId {
  const names = [artist, plainTitle(title), isGenericTitle(title) || isLiveAlbum(album) ? album : ''];
  // A name may consist of punctuation alone.
  return contentId('listed', JSON.stringify(names.map((name) => nameInIds(name) || name)));
}

export const listedEntries = (playlist: PlaylistId, items: readonly SavedItem[]): ListedEntry[] =>
  slices(items, LISTED_PER_ENTRY / 4).map((some) => ({
    type: 'listed',
    playlist,
    ids: some.map(({ id }) => id),
    songs: some.map(({ song, tags }) => (tags ? nameId(tags) : song)),
  }));

/** The wanted items that one earlier import listed too. Each of its items stands for only one of them, so a song that a
 *  newer export lists a second time is new. */
export function listedBefore<Item extends Wanted>(wanted: readonly Item[], earlier: readonly Listed[]): Item[] {
  const wantedIds = new Set(wanted.flatMap(({ ids }) => ids));
  const earlierIds = new Set(earlier.map(({ id }) => id));

  const unclaimed = new Map<SongId, number>();
  for (const { id, song } of earlier)
    if (song && !wantedIds.has(id)) unclaimed.set(song, (unclaimed.get(song) ?? 0) + 1);

  return wanted.filter(({ ids, songs }) => {
    if (ids.some((id) => earlierIds.has(id))) return true;
    const song = songs.find((one) => unclaimed.get(one));
    if (song) unclaimed.set(song, (unclaimed.get(song) ?? 0) - 1);
    return song !== undefined;
  });
}
