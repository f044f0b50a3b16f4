// Adds songs to playlists while no computer is in reach. The additions wait in the outbox.
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { userDataChanged } from '../../api/live.ts';
import type { Addition } from '../../storage/outbox.ts';
import { playlistOf } from './library/playlists.ts';
import type { Owner } from './owner.ts';

const newItemId = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(8)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Every playlist that a computer last listed. Release 0.5 only stored the downloaded ones. */
export async function knownPlaylists({ store, outbox }: Owner): Promise<PlaylistJson[]> {
  const playlists =
    (await store.get('remembered', ''))?.playlists ??
    (await store.lists()).filter(({ playlist, isGone }) => playlist && !isGone).map(playlistOf);
  const additions = outbox.additions();
  return playlists.map((one) => ({
    ...one,
    songs: one.songs + additions.filter(({ playlist }) => playlist.id === one.id).length,
  }));
}

/** The songs that this device knows a playlist to have. */
export async function knownSongs({ store, outbox }: Owner, id: string): Promise<SongJson[]> {
  const list = await store.get('list', `/playlists/${id}`);
  const waiting = outbox.additions().filter(({ playlist }) => playlist.id === id);
  return [...(list?.songs ?? []), ...waiting.map(({ track }) => track)];
}

/** @throws if the browser's storage is full, in which case none of the songs is added */
export function addLater(who: Owner, { id, name }: Addition['playlist'], songs: readonly SongJson[]): Addition[] {
  // The outbox is ordered by time, so no two additions may have the same.
  const first = Math.max(Date.now(), (who.outbox.additions().at(-1)?.at ?? 0) + 1);
  const additions = songs.map((track, i): Addition => ({
    kind: 'addition',
    playlist: { id, name },
    item: newItemId(),
    track,
    at: first + i,
  }));
  try {
    for (const addition of additions) who.outbox.add(addition);
  } catch (error) {
    withdraw(who, additions);
    throw error;
  }
  userDataChanged();
  return additions;
}

export function withdraw({ outbox }: Owner, additions: readonly Addition[]): void {
  for (const addition of additions) outbox.remove(addition);
  userDataChanged();
}
