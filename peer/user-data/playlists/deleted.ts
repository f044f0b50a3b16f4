// Recently deleted playlists. A deletion is final in the protocol, so a restored playlist gets a new id. That id is
// derived from the old one, which makes two computers that restore it at the same time create the same playlist.
//
// A deletion overwrites the playlist's own register, so its last value is saved. The items stay where they are.
//
// `gone/<playlist>/playlist` -> the last value of `playlist/<playlist>`
// `gone/<playlist>/when`     -> [deleted-at wall ms, profile that deleted it or null, …]
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import { isId, type ItemId, type PlaylistId } from '../../../lib/ids.ts';
import type { Operation, Value } from '../../../lib/protocol/operation.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Change } from '../../replication/transaction.ts';
import { isDeleted, newest, readable, setOrDelete, type Winners } from '../base/merge.ts';
import { type Move, withElement } from '../base/move.ts';
import { checkProfile, type Profile } from '../base/profile.ts';
import type { Writer } from '../base/writer.ts';
import {
  decodeItem,
  decodePlaylist,
  encodePlaylist,
  goneKey,
  type ItemRecord,
  parseGoneKey,
  parseItemKey,
  type PlaylistRecord,
  movePlaylist,
} from './playlist-records.ts';

export interface Deletion {
  readonly at: WallClock;
  /** Undefined if the client didn't say, as older versions never do. */
  readonly by: Profile | undefined;
}

export interface DeletionRecords {
  readonly lastRecords: Map<PlaylistId, PlaylistRecord>;
  readonly deletions: Map<PlaylistId, Deletion>;
}

export interface DeletionKey {
  readonly playlist: PlaylistId;
  readonly part: 'playlist' | 'when';
}

const check = checker('BAD_OPERATION');

export function parseDeletionKey(key: string): DeletionKey | undefined {
  const [kind, playlist, part, more] = key.split('/');
  if (kind !== 'gone' || !isId(playlist) || more !== undefined) return undefined;
  return part === 'playlist' || part === 'when' ? { playlist: playlist as PlaylistId, part } : undefined;
}

export const deletionChanges = (id: PlaylistId, record: PlaylistRecord, { at, by }: Deletion): Change[] => [
  { key: `${goneKey(id)}/playlist`, value: encodePlaylist(record) },
  { key: `${goneKey(id)}/when`, value: encode([at, by ?? null]) },
];

function decodeDeletion(value: Value): Deletion {
  const [at, by] = decodeTuple(value, 2);
  return { at: check.count(at), by: by === null ? undefined : checkProfile(by) };
}

/** Several computers may record one deletion. A record that names the person is preferred, then the earliest. */
export function putDeletion(all: DeletionRecords, { playlist, part }: DeletionKey, winners: Winners): void {
  if (part === 'playlist') return setOrDelete(all.lastRecords, playlist, newest(winners, decodePlaylist)?.record);
  const [first] = winners
    .flatMap(({ value }) => (value && readable(value, decodeDeletion)) ?? [])
    .sort((a, b) => Number(!a.by) - Number(!b.by) || a.at - b.at || ((a.by ?? '') < (b.by ?? '') ? -1 : 1));
  setOrDelete(all.deletions, playlist, first);
}

/** The items that a deleted playlist had. They are not kept in memory. */
export async function readItems(writer: Writer, playlist: PlaylistId): Promise<Map<ItemId, ItemRecord>> {
  const winners = new Map<ItemId | undefined, Operation[]>();
  for await (const operations of writer.registers(`item/${playlist}/`)) {
    for (const operation of operations) {
      const item = parseItemKey(operation.key)?.item;
      winners.set(item, [...(winners.get(item) ?? []), operation]);
    }
  }
  for await (const operations of writer.registers(`${goneKey(playlist)}/`))
    for (const { key } of operations) winners.delete(parseGoneKey(key)?.item);
  const items = new Map<ItemId, ItemRecord>();
  for (const [id, some] of winners)
    if (id && !isDeleted(some)) setOrDelete(items, id, newest(some, decodeItem)?.record);
  return items;
}

export const moveDeletion: Move = (operation, to, data) => {
  const part = parseDeletionKey(operation.key)?.part;
  if (part === 'playlist') return movePlaylist(operation, to, data);
  return part === 'when' ? withElement(operation, 1, to.credit) : operation;
};
