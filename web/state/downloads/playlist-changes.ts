// Creates and edits playlists while no computer is in reach. The changes wait in the outbox.
import type { PlaylistJson, Visibility } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { PeerError } from '../../../lib/errors.ts';
import { PLAYLIST_NAME_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { comparable, typedName } from '../../../lib/typed-names.ts';
import { ApiError } from '../../api/client.ts';
import { userDataChanged } from '../../api/live.ts';
import { profile } from '../../api/session.ts';
import { type Addition, type PlaylistChange, type PlaylistEdit, savedId } from '../../storage/outbox.ts';
import type { Downloader } from './downloader.ts';
import { changesTo, playlistOf, withChanges } from './library/playlists.ts';
import type { Owner } from './owner.ts';
import { sendWaiting } from './reports.ts';

const randomHex = (bytes: number): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (byte) => byte.toString(16).padStart(2, '0')).join('');

const growthOf = (edit: PlaylistEdit): number =>
  edit.kind === 'removal' ? -edit.items.length : Number(edit.kind === 'addition');

/** Returns the playlists that a computer last listed, and the downloaded ones, which include those created since. */
export async function knownPlaylists({ store, outbox }: Owner): Promise<PlaylistJson[]> {
  const downloaded = (await store.lists()).filter(({ playlist, isGone }) => playlist && !isGone).map(playlistOf);
  const listed = (await store.get('remembered', ''))?.playlists ?? [];
  const changes = outbox.playlistChanges();
  return Array.from(new Map([...downloaded, ...listed].map((one) => [savedId(one.id), one])).values(), (one) => ({
    ...one,
    songs: changesTo(one.id, changes).reduce((sum, change) => sum + growthOf(change), one.songs),
  }));
}

/** The songs that this device knows a playlist to have. */
export async function knownSongs({ store, outbox }: Owner, id: string): Promise<readonly SongJson[]> {
  const href = `/playlists/${id}`;
  return withChanges((await store.get('list', href)) ?? { href, name: '', songs: [] }, outbox.playlistChanges()).songs;
}

/** @throws if the browser's storage is full, in which case none of the edits is made */
export function editLater(
  who: Owner,
  { id, name }: PlaylistChange['playlist'],
  edits: readonly PlaylistEdit[],
): PlaylistChange[] {
  // The outbox is ordered by time, so no two changes may have the same timestamp.
  const first = Math.max(Date.now(), (who.outbox.playlistChanges().at(-1)?.at ?? 0) + 1);
  const playlist = { id: savedId(id), name, isNew: who.outbox.isUnsaved(id) };
  const changes = edits.map((edit, i) => ({ ...edit, playlist, at: first + i }));
  try {
    for (const change of changes) who.outbox.add(change);
  } catch (error) {
    withdraw(who, changes);
    throw error;
  }
  userDataChanged();
  sendWaiting();
  return changes;
}

export const additionOf = (track: SongJson): Addition => ({ kind: 'addition', item: randomHex(8), track });

export function withdraw({ outbox }: Owner, changes: readonly PlaylistChange[]): void {
  for (const change of changes) outbox.remove(change);
  userDataChanged();
}

/** @throws the error that a computer would send for this name */
function checkName(typed: string, known: readonly PlaylistJson[]): string {
  let name: string;
  try {
    name = typedName(typed, { what: 'a playlist name', charactersMax: PLAYLIST_NAME_CHARACTERS_MAX });
  } catch (error) {
    const { code, message, reason, values } = error as PeerError;
    throw Object.assign(new ApiError(400, code, message), { reason, values });
  }
  if (known.some((one) => one.owner === profile.peek() && comparable(one.name) === comparable(name)))
    throw new ApiError(409, 'EXISTS', 'this name is taken');
  return name;
}

/** Creates a playlist offline. It becomes a download, so that it is still there on the next trip.
 *  @returns its client id, which stands for it until a computer gives it an id */
export async function createLater(downloader: Downloader, typed: string, visibility?: Visibility): Promise<string> {
  const id = randomHex(16);
  const name = checkName(typed, await knownPlaylists(downloader.owner));
  const playlist = { id, name, visibility, owner: profile.peek(), createdAtMs: Date.now(), songs: 0, editable: true };
  const changes = editLater(downloader.owner, playlist, [{ kind: 'creation', visibility }]);
  await downloader.save({ href: `/playlists/${id}`, name, playlist, songs: [] }).catch((error: unknown) => {
    withdraw(downloader.owner, changes);
    throw error;
  });
  return id;
}
