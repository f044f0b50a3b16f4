// Lists the extras of a backup disk, such as booklets, for a restore. Each goes into the folder that its album gets.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { type IndexedExtra, isInMusic } from '../../../storage/backup-disk/entry.ts';
import { readAsItIs } from '../../../storage/files/read-verified.ts';
import { albumKeyOf, albumsOf, pathInAlbum } from '../album-places.ts';
import type { Need } from '../need.ts';
import type { BackupPaths } from './backup-paths.ts';
import { rewrittenCopies } from './backup-copies.ts';
import type { DiskFile, FindCopy } from './disk-file.ts';

function copyOfExtra(extra: IndexedExtra, path: string): FindCopy {
  return async (signal) => ({ layout: extra, open: () => readAsItIs(path, extra, signal) });
}

/** The extras among a backup's entries, as files to restore. */
export function extraFiles(extras: readonly IndexedExtra[], paths: BackupPaths): DiskFile[] {
  const byContents = groupBy(extras, ({ file }) => file);
  return extras.flatMap((entry) => {
    const twins = byContents.get(entry.file) ?? [];
    // An extra that was edited or damaged on the disk has been written again beside it.
    if (entry.fault && twins.some(({ fault, name }) => !fault && name === entry.name)) return [];

    return {
      song: entry.key,
      name: entry.name,
      names: [],
      origins: entry.origins,
      changedMs: entry.origins[0]?.changedMs ?? 0,
      bytes: entry.bytes,
      isSong: false,
      isDeleted: !isInMusic(entry),
      copies: () => [
        ...twins.flatMap((twin) => paths.placesOf(twin).map((path) => copyOfExtra(entry, path))),
        ...rewrittenCopies([entry], paths),
      ],
    };
  });
}

export interface PlacedExtra {
  readonly file: DiskFile;
  readonly path: string;
  /** A song of its album, if the library has all of them and the restore therefore writes none. */
  readonly presentSong?: { readonly path: string; readonly bytes: number };
}

interface Selection {
  readonly withDeleted: boolean;
  readonly need: Need;
  /** The path that a song is restored to. */
  readonly pathOf: (song: DiskFile) => string;
}

/** Chooses the extras among a disk's files, and puts each in its album's folder. It is needed if the album is. */
export function extrasToRestore(files: readonly DiskFile[], { withDeleted, need, pathOf }: Selection): PlacedExtra[] {
  const wanted = files.filter(({ isDeleted }) => withDeleted || !isDeleted);
  const extras = wanted.filter(({ origins }) => origins);
  if (extras.length === 0) return [];

  const songs = wanted.flatMap((song) =>
    song.names.flatMap((name) => albumsOf(name, pathOf(song))).map(([key, folder]) => ({ key, folder, song })),
  );
  const albums = groupBy(songs, ({ key }) => key);

  return extras.flatMap((file): PlacedExtra | [] => {
    const origin = file.origins?.find((each) => albums.has(albumKeyOf(each)));
    const album = origin && albums.get(albumKeyOf(origin));
    if (!origin || !album) return { file, path: file.name };

    const path = pathInAlbum(origin, album[0].folder);
    if (album.some(({ song }) => need(song) === 'missing')) return { file, path };

    const { song } = album.find((each) => need(each.song) === 'present') ?? {};
    return song ? { file, path, presentSong: { path: pathOf(song), bytes: song.bytes } } : [];
  });
}
