// The songs that the entries of a playlist file are compared with: files on this disk by their paths, and songs of all
// machines by their tags.
import type { SongId } from '../../../../lib/ids.ts';
import type { FileDescription } from '../../../../lib/music/song.ts';
import type { FileStore } from '../../../../storage/file-store.ts';
import type { Catalog } from '../../../../storage/library/catalog.ts';
import { artistIdOf, hashOf, plainName, splitDisc } from '../../../../storage/library/names.ts';

export interface KnownSong {
  readonly song: SongId;
  readonly title: string;
  readonly artist: string;
  readonly album: string;
  readonly durationMs: number;
}

export interface KnownSongs {
  /** Paths of all music files on this disk, some at a time. */
  paths(): AsyncIterable<readonly string[]>;
  at(path: string): Promise<KnownSong | undefined>;
  /** Songs with exactly this artist and title, as `plainName` compares them. A call takes microseconds. */
  titled(tags: { readonly artist: string; readonly title: string }): readonly KnownSong[];
  /** Songs with all of these words. A call takes a millisecond. */
  search(words: string): Promise<readonly KnownSong[]>;
}

/** Songs that one search returns. The right one is among the first, or too many have that name to tell them apart. */
const SEARCHED_SONGS = 10;

const knownSong = ({ song, tags: { title, artist, album }, durationMs }: FileDescription): KnownSong => ({
  song,
  title,
  artist,
  album,
  durationMs,
});

export interface KnownSongsOptions {
  readonly files: Pick<FileStore, 'paths' | 'get'>;
  readonly catalog: Pick<Catalog, 'library' | 'search'>;
}

export async function knownSongs({ files, catalog }: KnownSongsOptions): Promise<KnownSongs> {
  const library = await catalog.library();
  return {
    paths: () => files.paths(),
    async at(path) {
      const description = (await files.get(path))?.description;
      if (!description) return undefined;
      // The same audio may be on several albums, and the path means the one in this file's tags.
      const album = plainName(splitDisc(description.tags.album).album);
      const isOnAlbum = (id: SongId): boolean => plainName(library.song(id)?.album?.text ?? '') === album;
      const song = [description.song, ...library.recordings.tracksOf(description.song)].find(isOnAlbum);
      return { ...knownSong(description), ...(song && { song }) };
    },
    titled({ artist, title }) {
      const songs: KnownSong[] = [];
      const titleHash = hashOf(plainName(title));
      for (const song of library.artist(artistIdOf(artist))?.songs ?? []) {
        if (song.titleHash === titleHash)
          songs.push({ song: song.id, title, artist, album: song.album?.text ?? '', durationMs: song.durationMs });
      }
      return songs;
    },
    async search(words) {
      const { songs } = await catalog.search(words, { limit: SEARCHED_SONGS, offset: 0 });
      // One song may have other tags on another machine.
      return songs.flatMap(({ id, shown, files }) =>
        (shown.description.excerpt ? [shown] : files).map(({ description }) => ({
          ...knownSong(description),
          song: id,
        })),
      );
    },
  };
}
