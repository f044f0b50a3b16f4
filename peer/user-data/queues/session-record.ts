// The register with a queue's playback state, in the format that releases before 0.3 read and write. They take its songs
// for the whole queue. For this version the songs are only a window onto the list, which has registers of its own.
//
// `session/<profile>/<device>` -> [[song 16, …], index, position ms, playing, wall ms, name of the app or null,
//   [wall ms again, [device 16, …], Lamport time of their choice, house ms of the position, repeat, Lamport time of the
//   last press] or null, hints at the picked tracks (queue-tracks.ts) or null, cursor or null, sleep timer or null, …]
// cursor: [list id, Lamport time of the list, its length, position of its first song, current entry, index of that
//   entry in the list, its index in the window, length of the window, checksum of the window]
// sleep timer: ['at', house ms, Lamport time of the change], ['song', entry, Lamport time] or ['off', 0, Lamport time]
import { REPEATS } from '../../../lib/api/playback.ts';
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import { contentId, type DeviceId, idToBytes, type SongId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { QUEUE_DEVICES_MAX, QUEUE_SONGS_MAX, QUEUE_WINDOW_SONGS_MAX, TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { EntryId } from '../../../lib/music/queue-edits.ts';
import { compareStamps, type Value } from '../../../lib/protocol/operation.ts';
import type { Millis, WallClock } from '../../../lib/time.ts';
import { readable, type Winners } from '../base/merge.ts';
import { isPosition, type Position } from '../playlists/position.ts';
import type { Sleep, Sounding } from './queue.ts';

/** Names one version of a queue's stored list. */
export interface ListRef {
  readonly id: number;
  readonly stamp: Lamport;
  readonly length: number;
  /** Position of the song that was playing when the list was stored. */
  readonly start: Position;
}

/** Relates the window to the list. Older versions pass it on unchanged, which shows what they did to the window. */
export interface Cursor {
  readonly list: ListRef;
  readonly entry: EntryId;
  readonly index: number;
  readonly window: { readonly index: number; readonly length: number; readonly checksum: number };
}

export interface SessionRecord {
  readonly songs: readonly SongId[];
  readonly index: number;
  readonly positionMs: Millis;
  readonly playing: boolean;
  readonly at: WallClock;
  readonly app?: string | undefined;
  readonly sounding?: Sounding | undefined;
  readonly hints?: Uint8Array | undefined;
  /** Undefined if `songs` is the whole queue. */
  readonly cursor?: Cursor | undefined;
  readonly sleep?: Sleep | undefined;
  /** When the timer was last set or turned off. */
  readonly sleepChanged?: Lamport | undefined;
  /** Elements that a newer version wrote. An edit keeps them. */
  readonly rest: readonly unknown[];
}

const check = checker('BAD_OPERATION');

export const checksumOf = (songs: readonly SongId[]): number =>
  Number.parseInt(contentId('queue', songs.join()).slice(0, 8), 16);

/** An earlier version keeps the elements that it does not know. They count only beside the time they were written
 *  at. */
const encodeSounding = ({ devices, chosen, placeAt, repeat, pressed }: Sounding, at: WallClock): unknown[] => [
  at,
  devices.map(idToBytes),
  chosen,
  placeAt,
  REPEATS.indexOf(repeat),
  pressed,
];

function decodeSounding(value: unknown, at: WallClock): Sounding | undefined {
  if (value === null) return undefined;
  const [writtenAt, devices, chosen, placeAt, repeat, pressed = chosen] = check.list(value, 5);
  if (writtenAt !== at) return undefined;
  const ids = check.list(devices).map((device) => check.id<DeviceId>(device));
  if (ids.length > QUEUE_DEVICES_MAX) check.fail('too many devices');
  if (typeof placeAt !== 'number' || !Number.isFinite(placeAt)) check.fail('a time');
  return {
    devices: ids,
    chosen: check.lamport(chosen),
    placeAt: placeAt as number,
    repeat: REPEATS[check.count(repeat)] ?? 'off',
    pressed: check.lamport(pressed),
  };
}

const encodeCursor = ({ list, entry, index, window }: Cursor): unknown[] => [
  ...[list.id, list.stamp, list.length, list.start],
  ...[entry, index, window.index, window.length, window.checksum],
];

function decodeCursor(value: unknown): Cursor | undefined {
  if (!Array.isArray(value)) return undefined;
  const [id, stamp, length, start, entry, index, windowIndex, windowLength, checksum] = check.list(value, 9);
  if (!isPosition(start) || check.count(length) > 2 * QUEUE_SONGS_MAX) return check.fail('a list');
  return {
    list: { id: check.count(id), stamp: check.lamport(stamp), length: length as number, start },
    entry: check.count(entry),
    index: check.count(index),
    window: { index: check.count(windowIndex), length: check.count(windowLength), checksum: check.count(checksum) },
  };
}

function encodeSleep({ sleep, sleepChanged = 0 }: SessionRecord): unknown[] | null {
  if (sleep) return [sleep.kind, sleep.kind === 'at' ? sleep.at : sleep.entry, sleepChanged];
  return sleepChanged > 0 ? ['off', 0, sleepChanged] : null;
}

function decodeSleep(value: unknown): Pick<SessionRecord, 'sleep' | 'sleepChanged'> {
  const [kind, number, changed = 0] = Array.isArray(value) ? value : [];
  const sleepChanged = check.count(changed) || undefined;
  if (kind === 'at') return { sleep: { kind, at: check.count(number) }, sleepChanged };
  return { sleep: kind === 'song' ? { kind, entry: check.count(number) } : undefined, sleepChanged };
}

export function encodeSession(record: SessionRecord): Value {
  const { songs, index, positionMs, playing, at, app, sounding, hints, cursor, rest } = record;
  const further = [
    app ?? null,
    sounding ? encodeSounding(sounding, at) : null,
    hints ?? null,
    cursor ? encodeCursor(cursor) : null,
    encodeSleep(record),
    ...rest,
  ];
  while (further.at(-1) === null) further.pop();
  return encode([songs.map(idToBytes), index, positionMs, playing, at, ...further]);
}

/** @throws PeerError BAD_OPERATION */
export function decodeSession(value: Value): SessionRecord {
  const elements = decodeTuple(value, 5);
  const [ids, index, positionMs, playing, wall, app = null, sounding = null, hints, cursor, sleep, ...rest] = elements;
  const songs = check.list(ids).map((song) => check.id<SongId>(song));
  if (songs.length > QUEUE_WINDOW_SONGS_MAX || check.count(index) >= Math.max(1, songs.length)) check.fail('a queue');
  if (typeof playing !== 'boolean') check.fail('playing');
  const at = check.count(wall);
  return {
    songs,
    index: index as number,
    positionMs: check.count(positionMs),
    playing: playing as boolean,
    at,
    app: app === null ? undefined : check.text(app, TAG_CHARACTERS_MAX),
    sounding: decodeSounding(sounding, at),
    hints: hints instanceof Uint8Array ? hints : undefined,
    cursor: decodeCursor(cursor),
    ...decodeSleep(sleep),
    rest,
  };
}

const compareLists = (a: ListRef, b: ListRef): number => a.stamp - b.stamp || a.id - b.id;

/** The timer merges by itself, or it would be lost when a speaker starts the next song at the same moment. A timer
 *  that has run out is different: if its pause loses against the next song, it has to stay and fire again. */
function withLatestSleep(winner: SessionRecord, records: readonly SessionRecord[]): SessionRecord {
  const { sleep, sleepChanged } = records
    .filter((record) => record.sleep !== undefined || record.playing)
    .reduce((latest, record) => ((record.sleepChanged ?? 0) > (latest.sleepChanged ?? 0) ? record : latest), winner);
  return { ...winner, sleep, sleepChanged };
}

/** The record that counts. It belongs to the latest list, because the pages of earlier lists get overwritten. Among
 *  those the latest press wins: a device that corrects its position may not have heard of that press yet. */
export function mergeSessions(winners: Winners): SessionRecord | undefined {
  const records: SessionRecord[] = [];
  for (const { value } of winners.toSorted((a, b) => compareStamps(b, a))) {
    if (value === null) break;
    const record = readable(value, decodeSession);
    if (record) records.push(record);
  }
  const lists = records[0]?.cursor ? records.flatMap(({ cursor }) => cursor?.list ?? []) : [];
  const list = lists.sort(compareLists).at(-1);
  const candidates = records.filter(({ cursor }) => list === undefined || cursor?.list.id === list.id);
  if (candidates[0]?.sounding === undefined) return candidates[0];
  const pressed = Math.max(...candidates.map(({ sounding }) => sounding?.pressed ?? 0));
  const winner = candidates.find(({ sounding }) => sounding?.pressed === pressed);
  return winner && withLatestSleep(winner, records);
}
