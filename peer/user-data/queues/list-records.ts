// The registers that hold a queue's list. Their keys are reused, so years of listening add no keys and no tombstones.
// They are stored under `session/`, where releases before 0.3 know them to be listening data.
//
// `session/<profile>/<device>/songs/<page>` -> [list id, [entry, …], [song 16, …]]
// `session/<profile>/<device>/edits/<page>` -> [edit, …], the edits that this computer made
// `session/<profile>/<device>/source`       -> [list id, name, href, is shuffled, radio or null, library or null,
//                                               autoplay (only if true)]
// edit: [entry, Lamport time] removes it; [entry, Lamport time, list id, position, song 16, is added, reason or null]
//   adds or moves it
// radio: [[seed, …], far, [skipped song 16, …], wall ms, is stale]; library: [seed, last song 16 or null]
import { QUEUE_SOURCE_HREF } from '../../../lib/api/playback.ts';
import type { ReasonJson } from '../../../lib/api/recommendations.ts';
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import { idToBytes, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import type { EntryId } from '../../../lib/music/queue-edits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import { isPosition, type Position } from '../playlists/position.ts';
import type { LibraryShuffle, QueueEntry, Radio, Source } from './queue.ts';
import { readable } from '../base/merge.ts';
import type { Move } from '../base/move.ts';
import { elementsOf } from '../base/privacy-choice.ts';

/** At 26 bytes each, this many entries fit into a register. */
export const PAGE_ENTRIES = 250;

export const SOURCE_PART = 'source';
export const songsPart = (page: number): string => `songs/${page}`;
export const editsPart = (page: number): string => `edits/${page}`;
export const isEditsPart = (part: string): boolean => /^edits\/\d+$/.test(part);

export interface Edit {
  readonly id: EntryId;
  readonly stamp: Lamport;
  /** Undefined for a removal. */
  readonly placed?: { readonly list: number; readonly position: Position; readonly entry: QueueEntry } | undefined;
}

const check = checker('BAD_OPERATION');
const textOf = (value: unknown): string => check.text(value, VALUE_BYTES_MAX);

export const encodeSongs = (list: number, entries: readonly QueueEntry[]): Value =>
  encode([list, entries.map(({ id }) => id), entries.map(({ song }) => idToBytes(song))]);

/** Undefined if the page belongs to another list. @throws PeerError BAD_OPERATION */
export function decodeSongs(value: Value, list: number): readonly QueueEntry[] | undefined {
  const [listId, ids, songs] = decodeTuple(value, 3);
  if (listId !== list) return undefined;
  const bytes = check.list(songs);
  return check.list(ids).map((id, i) => ({ id: check.count(id), song: check.id<SongId>(bytes[i]), isAdded: false }));
}

function editValue({ id, stamp, placed }: Edit): unknown[] {
  if (placed === undefined) return [id, stamp];
  const { song, isAdded, reason } = placed.entry;
  return [id, stamp, placed.list, placed.position, idToBytes(song), isAdded, reason ? JSON.stringify(reason) : null];
}

export const encodeEdits = (edits: readonly Edit[]): Value => encode(edits.map(editValue));

function decodeReason(value: unknown): ReasonJson | undefined {
  if (value === null) return undefined;
  const reason = JSON.parse(textOf(value)) as ReasonJson;
  const isFlat = Object.values(reason).every((fact) => typeof fact !== 'object');
  return isFlat && typeof reason.kind === 'string' ? reason : check.fail('a reason');
}

/** @throws if the value is malformed */
export const decodeEdits = (value: Value): readonly Edit[] =>
  decodeTuple(value, 0).map((edit) => {
    const [entry, lamport, list, position, song, isAdded, reason] = check.list(edit, 2);
    const [id, stamp] = [check.count(entry), check.lamport(lamport)];
    if (list === undefined) return { id, stamp };
    if (!isPosition(position)) return check.fail('a position');
    const queued = { id, song: check.id<SongId>(song), isAdded: isAdded === true, reason: decodeReason(reason) };
    return { id, stamp, placed: { list: check.count(list), position, entry: queued } };
  });

export const encodeSource = (list: number, { name, href, isShuffled, radio, library, autoplay }: Source): Value =>
  encode([
    ...[list, name, href, isShuffled],
    radio ? [radio.from, radio.far, radio.skipped.map(idToBytes), radio.since, radio.isStale] : null,
    library ? [library.seed, library.last ? idToBytes(library.last) : null] : null,
    ...(autoplay ? [true] : []),
  ]);

/** Follows the playlists in a source's link and radio seeds, including elements that a later version has added. */
export const moveSource: Move = (operation, to) => {
  const follow = (element: unknown): unknown => {
    if (Array.isArray(element)) return element.map(follow);
    if (typeof element !== 'string') return element;
    return element.replace(/(?<=^\/playlists\/|\bpl-)[0-9a-f]{32}/g, (id) => to.newPlaylistId(id as PlaylistId) ?? id);
  };
  const elements = to.isAnotherHousehold && operation.value && readable(operation.value, elementsOf);
  return elements ? { ...operation, value: encode(elements.map(follow)) } : operation;
};

function decodeRadio(value: unknown): Radio {
  const [from, far, skipped, since, isStale] = check.list(value, 5);
  return {
    from: check.list(from).map(textOf),
    far: Math.min(100, check.count(far)),
    skipped: check.list(skipped).map((song) => check.id<SongId>(song)),
    since: check.count(since),
    isStale: isStale === true,
  };
}

function decodeLibrary(value: unknown): LibraryShuffle {
  const [seed, last] = check.list(value, 2);
  return { seed: check.count(seed), last: last === null ? undefined : check.id<SongId>(last) };
}

/** Undefined if it belongs to another list. @throws PeerError BAD_OPERATION */
export function decodeSource(value: Value, list: number): Source | undefined {
  const [listId, name, href, isShuffled, radio, library, autoplay] = decodeTuple(value, 6);
  if (listId !== list) return undefined;
  return {
    name: textOf(name),
    href: QUEUE_SOURCE_HREF.test(textOf(href)) ? (href as string) : '',
    isShuffled: isShuffled === true,
    radio: radio === null ? undefined : decodeRadio(radio),
    library: library === null ? undefined : decodeLibrary(library),
    ...(autoplay === true && { autoplay }),
  };
}
