// The downloaded folders. Each is stored as one list of all the songs below it, so it has no subfolders offline.
import type { FolderJson } from '../../../../lib/api/tree.ts';
import type { SongJson } from '../../../../lib/api/songs.ts';
import type { Download } from '../../../storage/downloads.ts';
import type { StoredLibrary } from './library.ts';

const TOP = '/folders';

interface StoredFolder {
  readonly folder: FolderJson;
  readonly folders: readonly FolderJson[];
  readonly ownSongs: readonly SongJson[];
  readonly allSongs: readonly SongJson[];
}

const toJson = ({ href, name, songs }: Download): FolderJson => ({
  id: href.slice(TOP.length + 1),
  name,
  songs: songs.length,
  cover: songs[0]?.cover ?? null,
});

/** @param id undefined for the top folder, which lists all the downloaded ones */
export function storedFolder({ lists }: StoredLibrary, id: string | undefined): StoredFolder | undefined {
  if (id !== undefined) {
    const list = lists.get(`${TOP}/${id}`);
    return list && { folder: toJson(list), folders: [], ownSongs: list.songs, allSongs: list.songs };
  }

  const below = [...lists.values()].filter(({ href }) => href.startsWith(`${TOP}/`));
  const ownSongs = lists.get(TOP)?.songs ?? [];
  const all = [...ownSongs, ...below.flatMap(({ songs }) => songs)];
  const allSongs = [...new Map(all.map((song) => [song.id, song])).values()];
  return { folder: toJson({ href: TOP, name: '', songs: allSongs }), folders: below.map(toJson), ownSongs, allSongs };
}
