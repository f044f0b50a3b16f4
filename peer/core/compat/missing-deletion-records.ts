// Needed for release 0.2 and earlier.
// Releases before 0.3 leave no record of a deleted file, so likes and playlist entries could not pass to its replacement.
// They leave none of a deleted playlist either. A computer that sees such a deletion writes the record on their behalf.
import type { PeerId } from '../../../lib/ids.ts';
import { GONE_SUFFIX, parseHoldingKey } from '../../../lib/music/song.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { Clock } from '../../../lib/time.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Members } from '../../members/members.ts';
import { recordOf } from '../../replication/deletion-records.ts';
import type { Replica } from '../../replication/replica.ts';
import { DELETION_KEY } from '../../user-data/playlists/deleted.ts';
import { PLAYLIST_KEY } from '../../user-data/playlists/playlist-records.ts';
import type { People } from '../../user-data/user-data.ts';

export interface DeletionWatcher {
  readonly self: PeerId;
  readonly clock: Pick<Clock, 'wall'>;
  readonly catalog: Pick<Catalog, 'library'>;
  readonly replica: Pick<Replica, 'write'>;
  readonly members: Pick<Members, 'supports'>;
}

/** Call this after the catalog was told about the changes. */
export async function recordDeletions(
  changes: readonly { readonly before?: Operation | undefined; readonly after: Operation }[],
  { self, clock, catalog, replica, members }: DeletionWatcher,
): Promise<void> {
  // A newer release's own records may arrive just after the deletion.
  const writesRecords = (peer: PeerId): boolean => members.supports(peer, 'deletion-records');
  const deleted = changes.flatMap(({ before, after: { origin, key, value } }) => {
    const ids = value === null && origin !== self && !writesRecords(origin) ? parseHoldingKey(key) : undefined;
    return ids && before?.value ? [{ ...ids, key, description: before.value }] : [];
  });
  if (deleted.length === 0) return;
  const library = await catalog.library();
  const records = deleted.flatMap(({ song, key, description }) => {
    // The library still knows the audio if the file was only retagged, or if somebody has written a record.
    const value = library.entry(song) ? undefined : recordOf(key, description, clock.wall());
    return value ? [{ key: key + GONE_SUFFIX, value }] : [];
  });
  if (records.length > 0) await replica.write(records);
}

/** Call this before the user data was told about the changes, while it still has the playlists. */
export async function recordDeletedPlaylists(
  changed: readonly Operation[],
  {
    people,
    replica,
  }: { readonly people: Pick<People, 'playlists'>; readonly replica: Pick<Replica, 'self' | 'write'> },
): Promise<void> {
  const deleted = changed.flatMap(
    ({ origin, key, value }) =>
      (value === null && origin !== replica.self ? PLAYLIST_KEY.parse(key)?.playlist : undefined) ?? [],
  );
  if (deleted.length === 0) return;
  const recorded = new Set(changed.map(({ key }) => DELETION_KEY.parse(key)?.playlist));
  const records = deleted.flatMap((id) => (recorded.has(id) ? [] : people.playlists.recordsFor(id)));
  if (records.length > 0) await replica.write(records);
}
