// Recently deleted playlists. A deletion is final in the protocol, so a restored playlist gets a new id. That id is
// derived from the old one, which makes two computers that restore it at the same time create the same playlist.
//
// A deletion overwrites the playlist's own register, so its last value is saved. The items stay where they are.
import type { ItemId, PlaylistId } from '../../../lib/ids.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, oneOfPart, type PartsOf } from '../../../lib/records/keys.ts';
import { defineValue } from '../../../lib/records/values.ts';
import type { Change } from '../../replication/transaction.ts';
import { isDeleted, newest, readable, setOrDelete, type Winners } from '../base/merge.ts';
import { type Move, withField } from '../base/move.ts';
import { profileField } from '../base/profile.ts';
import type { Writer } from '../base/writer.ts';
import {
  GONE_ITEM_KEY,
  ITEM,
  ITEM_KEY,
  type ItemRecord,
  movePlaylist,
  PLAYLIST,
  PLAYLIST_KEY,
  playlistInKey,
  type PlaylistRecord,
} from './playlist-records.ts';

/** The part `playlist` holds the playlist's last value, and `when` holds a `DELETION`. */
export const DELETION_KEY = defineKey('gone', { playlist: playlistInKey, part: oneOfPart(['playlist', 'when']) });

const DELETION = defineValue({
  /** Wall time. */
  at: codec.count,
  /** Undefined if the client didn't say, as older versions never do. */
  by: codec.nullAsUndefined(profileField),
});

export type DeletionKey = PartsOf<typeof DELETION_KEY>;
export type Deletion = codec.Decoded<typeof DELETION>;

export interface DeletionRecords {
  readonly lastRecords: Map<PlaylistId, PlaylistRecord>;
  readonly deletions: Map<PlaylistId, Deletion>;
}

export const deletionChanges = (playlist: PlaylistId, record: PlaylistRecord, deletion: Deletion): Change[] => [
  { key: DELETION_KEY.of({ playlist, part: 'playlist' }), value: PLAYLIST.encode(record) },
  { key: DELETION_KEY.of({ playlist, part: 'when' }), value: DELETION.encode(deletion) },
];

/** Several computers may record one deletion. A record that names the person is preferred, then the earliest. */
export function putDeletion(all: DeletionRecords, { playlist, part }: DeletionKey, winners: Winners): void {
  if (part === 'playlist') return setOrDelete(all.lastRecords, playlist, newest(winners, PLAYLIST.decode)?.record);
  const [first] = winners
    .flatMap(({ value }) => (value && readable(value, DELETION.decode)) ?? [])
    .sort((a, b) => Number(!a.by) - Number(!b.by) || a.at - b.at || ((a.by ?? '') < (b.by ?? '') ? -1 : 1));
  setOrDelete(all.deletions, playlist, first);
}

/** The items that a deleted playlist had. They are not kept in memory. */
export async function readItems(writer: Writer, playlist: PlaylistId): Promise<Map<ItemId, ItemRecord>> {
  const winners = new Map<ItemId | undefined, Operation[]>();
  for await (const operations of writer.registers(ITEM_KEY.prefix({ playlist }))) {
    for (const operation of operations) {
      const item = ITEM_KEY.parse(operation.key)?.item;
      winners.set(item, [...(winners.get(item) ?? []), operation]);
    }
  }
  for await (const operations of writer.registers(GONE_ITEM_KEY.prefix({ playlist })))
    for (const { key } of operations) winners.delete(GONE_ITEM_KEY.parse(key)?.item);
  const items = new Map<ItemId, ItemRecord>();
  for (const [id, some] of winners)
    if (id && !isDeleted(some)) setOrDelete(items, id, newest(some, ITEM.decode)?.record);
  return items;
}

/** The playlists whose names and rules were last written before this one was deleted. */
export async function writtenBeforeDeletion(writer: Writer, deleted: PlaylistId): Promise<ReadonlySet<PlaylistId>> {
  const lastWrites = new Map<PlaylistId, number>();
  for await (const operations of writer.registers('playlist/')) {
    for (const { key, lamport } of operations) {
      const id = PLAYLIST_KEY.parse(key)?.playlist;
      if (id) lastWrites.set(id, Math.max(lamport, lastWrites.get(id) ?? 0));
    }
  }

  const deletion = lastWrites.get(deleted) ?? 0;
  return new Set([...lastWrites].flatMap(([id, lamport]) => (lamport < deletion ? id : [])));
}

export const moveDeletion: Move = (operation, to, data) => {
  const part = DELETION_KEY.parse(operation.key)?.part;
  if (part === 'playlist') return movePlaylist(operation, to, data);
  return part === 'when' ? withField(operation, DELETION, 'by', to.credit) : operation;
};
