// Looks up the songs of an album, a playlist or somebody's Liked Songs.
import type { Collection } from '../../../lib/api/copies.ts';
import type { PlaylistId, SongId } from '../../../lib/ids.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import type { People } from '../../user-data/user-data.ts';

export interface Contents {
  /** The collection's current id. Retagging an album or restoring a playlist changes it. */
  readonly id: string;
  readonly name: string;
  readonly songs: readonly SongId[];
}

export interface CollectionSources {
  readonly library: Library;
  readonly people: People;
  readonly smartLists: { songs(id: PlaylistId): Promise<readonly SongId[]> };
}

/** @returns undefined if the collection doesn't exist */
export async function contentsOf(
  { kind, id }: Collection,
  { library, people, smartLists }: CollectionSources,
): Promise<Contents | undefined> {
  switch (kind) {
    case 'album': {
      const album = library.album(id);
      return album && { id: album.id, name: album.name, songs: Array.from(album.songs, (song) => song.id) };
    }
    case 'likes': {
      const songs = people.stars.of(id as Profile).map(({ song }) => song);
      return { id, name: people.profiles.nameOf(id as Profile), songs };
    }
    case 'playlist': {
      const playlist = people.playlists.find(people.playlists.currentId(id as PlaylistId));
      if (!playlist) return undefined;
      // The rules of a newer version select nothing here.
      const songs =
        playlist.rules === null
          ? (await people.playlists.items(playlist.id)).map(({ track }) => track)
          : await smartLists.songs(playlist.id).catch(() => []);
      return { id: playlist.id, name: playlist.shownName, songs };
    }
  }
}
