// A person's recently played sources, such as albums, playlists and mixes, under their current names and as far as the
// viewer may see them.
import type { RecentSourceJson } from '../../lib/api/plays.ts';
import type { MixesJson } from '../../lib/api/recommendations.ts';
import type { PlaylistId, SongId } from '../../lib/ids.ts';
import { stationSource } from '../../lib/playback/station-id.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Library } from '../../storage/library/library.ts';
import { albumOrOthers } from '../../storage/library/other-songs.ts';
import { toAlbumJson, toArtistJson } from '../library/album-json.ts';
import { within } from '../library/libraries.ts';
import type { Scope } from '../library/scope.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { Playlist } from '../user-data/playlists/playlist.ts';
import type { People } from '../user-data/user-data.ts';
import type { Viewer } from '../user-data/viewer.ts';

interface Started {
  /** The first part of the page's path. */
  readonly section: string;
  readonly id: string;
  readonly atMs: WallClock;
}

/** The pages from which a person has started a queue since they last cleared their history, the latest first. */
export function startedBy(profile: Profile, { queues, plays, playlists }: People): Started[] {
  const { clearedAt } = plays.historyOf(profile);
  return [...queues.starts(profile)]
    .filter(([, { record }]) => record.clearedAt >= clearedAt)
    .sort(([a, x], [b, y]) => y.lamport - x.lamport || (a < b ? -1 : 1))
    .map(
      ([
        path,
        {
          record: { atMs },
        },
      ]) => {
        const [, section = '', id = ''] = path.split('/');
        return { section, id: section === 'playlists' ? playlists.currentId(id as PlaylistId) : id, atMs };
      },
    );
}

interface Lookup {
  readonly people: People;
  readonly library: Library;
  readonly viewer: Viewer;
  readonly scope: Scope;
  readonly coverOf: (playlist: Playlist) => Promise<string | null>;
  readonly isOutsideLimit: (playlist: Playlist) => Promise<boolean>;
  /** The person's mixes of today that the viewer may see. */
  readonly mixes: () => Promise<MixesJson['mixes']>;
}

async function sourceOf({ section, id }: Started, lookup: Lookup): Promise<RecentSourceJson | undefined> {
  const { people, library, viewer, scope } = lookup;
  const isListed = within(library, scope.listed);
  const href = `/${section}/${id}`;
  switch (section) {
    case 'liked':
      return { kind: 'liked', href: '/liked', name: 'Liked Songs', cover: null };
    case 'playlists': {
      const playlist = people.playlists.find(id as PlaylistId);
      if (!playlist || !viewer.seesPlaylist(playlist)) return undefined;
      if (await lookup.isOutsideLimit(playlist)) return undefined;
      return { kind: 'playlist', href, name: playlist.shownName, cover: await lookup.coverOf(playlist) };
    }
    case 'albums': {
      const found = albumOrOthers(library, id);
      if (!found || !isListed.album(found)) return undefined;
      const album = toAlbumJson(found, library, scope.limit);
      return { kind: 'album', href: `/albums/${album.id}`, name: album.name, cover: album.cover, album };
    }
    case 'artists': {
      const artist = library.artist(id);
      if (!artist || !isListed.artist(artist)) return undefined;
      const { name, cover } = toArtistJson(artist, library, scope.listed);
      return { kind: 'artist', href: `/artists/${artist.id}`, name, cover };
    }
    case 'mixes': {
      const mix = (await lookup.mixes()).find((one) => one.key === id);
      return mix && { kind: 'mix', href, name: mix.title, cover: mix.covers[0] ?? null, mix };
    }
    case 'stations': {
      const station = people.stations.get(id as SongId);
      return station && { kind: 'station', ...stationSource(station), cover: null };
    }
    default:
      return undefined;
  }
}

export async function recentSources(profile: Profile, limit: number, lookup: Lookup): Promise<RecentSourceJson[]> {
  const sources = new Map<string, RecentSourceJson>();
  for (const started of startedBy(profile, lookup.people)) {
    if (sources.size === limit) break;
    const source = await sourceOf(started, lookup);
    if (source) sources.set(source.href, source);
  }
  return [...sources.values()];
}
