// Adds readable names for the ids in the event log. Clients that show events as sentences ask for the names along with
// the events.
import { type EventJson, PEER_FIELDS } from '../../../lib/api/log.ts';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import type { ScopedCaller } from '../auth/viewers.ts';

/** Adds the names of songs, playlists, people and machines. */
export async function withEventNames(
  { core: peer, scope }: ScopedCaller,
  events: readonly EventJson[],
): Promise<readonly EventJson[]> {
  const ids = [...new Set(events.map(({ song }) => song).filter((song) => typeof song === 'string'))] as SongId[];
  const [songs, { playlists, profiles }] = await Promise.all([
    scope.songs.getMany(ids),
    peer.people((people) => ({
      playlists: new Map<unknown, string>(people.playlists.all().map(({ id, shownName }) => [id, shownName])),
      profiles: new Map<unknown, string>(people.profiles.all().map(({ profile, name }) => [profile, name])),
    })),
  ]);
  const known = new Map<unknown, (typeof songs)[number]>(ids.map((id, i) => [id, songs[i] ?? null]));
  return events.map((event) => {
    const { title: song, album, albumId } = known.get(event['song']) ?? {};
    const names: Record<string, string | null | undefined> = {
      song,
      album,
      albumId,
      playlist: playlists.get(event['playlist']),
      profile: profiles.get(event['profile']),
    };
    for (const field of PEER_FIELDS)
      if (typeof event[field] === 'string') names[field] = peer.eventLog.nameOf(event[field] as PeerId);
    return {
      ...event,
      names: Object.fromEntries(Object.entries(names).filter((entry): entry is [string, string] => Boolean(entry[1]))),
    };
  });
}
