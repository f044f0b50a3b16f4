// The register with a queue's playback state, in the format that releases before 0.3 read and write. They take its songs
// for the whole queue. For this version the songs are only a window onto the list, which has registers of its own.
// merge-sessions.ts chooses among the records that different computers wrote.
import { REPEATS } from '../../../lib/api/playback.ts';
import { contentId, type DeviceId, type PeerId, type SongId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { QUEUE_DEVICES_MAX, QUEUE_SONGS_MAX, QUEUE_WINDOW_SONGS_MAX, TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { EntryId } from '../../../lib/music/queue-edits.ts';
import type { Repeat } from '../../../lib/playback/next.ts';
import { NORMAL_SPEED, SPEED_MAX, SPEED_MIN } from '../../../lib/playback/speed.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { valueOf } from '../../../lib/records/values.ts';
import type { Millis, WallClock } from '../../../lib/time.ts';
import { profileField } from '../base/profile.ts';
import { type Position, positionField } from '../playlists/position.ts';
import type { Sleep, Sounding } from './queue.ts';

/** Names one version of a queue's stored list. */
export interface ListRef {
  readonly id: number;
  readonly stamp: Lamport;
  readonly length: number;
  /** Position of the song that was playing when the list was stored. */
  readonly start: Position;
}

/** Relates the window to the list. Older versions pass the cursor on unchanged, so comparing it with the window shows
 *  what they did. */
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
  /** The devices that play the queue, and their timing. */
  readonly sounding?: Sounding | undefined;
  /** Two bytes for each song, which tell from which album it was picked (queue-tracks.ts). */
  readonly hints?: Uint8Array | undefined;
  /** Undefined if `songs` is the whole queue. */
  readonly cursor?: Cursor | undefined;
  readonly sleep?: Sleep | undefined;
  /** When the timer was last set or turned off. */
  readonly sleepChanged?: Lamport | undefined;
  /** The computer that wrote it. This isn't stored, but comes from the operation. */
  readonly writer?: PeerId;
  /** Elements that a newer version wrote. An edit keeps them. */
  readonly rest: readonly unknown[];
}

export const checksumOf = (songs: readonly SongId[]): number =>
  Number.parseInt(contentId('queue', songs.join()).slice(0, 8), 16);

/** A newer version may know other ways to repeat. */
const repeatField: codec.Codec<Repeat> = {
  encode: (repeat) => REPEATS.indexOf(repeat),
  decode: (wire) => REPEATS[codec.check.count(wire)] ?? 'off',
};

/** A newer version may know other speeds. */
const speedField: codec.Codec<number> = {
  encode: (speed) => speed,
  decode: (wire) => Math.min(SPEED_MAX, Math.max(SPEED_MIN, codec.number.decode(wire))),
};

/** The playback of an audiobook or another long recording. `isRenewed` says that its devices store the position every
 *  minute. Releases up to 0.8 drop this when they rewrite the record. */
const LONG_RECORDING = codec.tuple({ isRenewed: codec.boolean, speed: speedField });

/** The devices that play the queue, and their timing. */
const SOUNDING = codec.tuple({
  /** Repeats the record's wall time. */
  writtenAt: codec.count,
  devices: codec.list(codec.binaryId<DeviceId>(), { most: QUEUE_DEVICES_MAX }),
  /** When the devices were chosen. A device follows the queue that chose it last. */
  chosen: codec.lamport,
  /** The time on the shared clock at which the song was at `positionMs`. */
  placeAt: codec.number,
  repeat: repeatField,
  /** When someone last pressed a button. Without it, choosing the devices counts as the last press. */
  pressed: codec.withDefault<Lamport | undefined>(codec.lamport, undefined),
  longRecording: codec.lenient(LONG_RECORDING),
  lentTo: codec.lenient(codec.list(profileField, { most: QUEUE_DEVICES_MAX })),
  isMovedByOthers: codec.lenient(codec.boolean),
});

/** Empty fields at the end are left out. */
function trimmed(elements: readonly unknown[]): unknown[] {
  return elements.slice(0, elements.findLastIndex((element) => element !== null) + 1);
}

function encodeSounding(sounding: Sounding, writtenAt: WallClock): unknown[] {
  const { devices, isRenewed = false, speed = NORMAL_SPEED } = sounding;
  const longRecording = isRenewed || speed !== NORMAL_SPEED ? { isRenewed, speed } : undefined;
  const others = {
    lentTo: sounding.lentTo?.length ? [...sounding.lentTo] : undefined,
    isMovedByOthers: sounding.isMovedByOthers || undefined,
  };
  return trimmed(SOUNDING.encode({ ...sounding, devices: [...devices], writtenAt, longRecording, ...others }));
}

/** Every version writes the fields of `SOUNDING` from `writtenAt` to `repeat`. */
const SOUNDING_FIELDS_MIN = 5;

/** Reads only the first field of a `SOUNDING`. */
const SOUNDING_TIME = codec.tuple({ writtenAt: codec.unchecked }, { least: SOUNDING_FIELDS_MIN });

/** Reads the devices of a record that was written at the time `at`. An earlier version keeps the elements that it
 *  doesn't know when it rewrites a record, so they are ignored unless they carry that same time. */
function soundingAt(at: WallClock, wire: unknown): Sounding | undefined {
  if (wire === undefined || SOUNDING_TIME.decode(wire).writtenAt !== at) return undefined;

  const { devices, chosen, placeAt, repeat, pressed = chosen, longRecording, ...others } = SOUNDING.decode(wire);
  const { lentTo, isMovedByOthers } = others;
  return {
    devices,
    chosen,
    placeAt,
    repeat,
    pressed,
    ...longRecording,
    ...(lentTo && { lentTo }),
    ...(isMovedByOthers && { isMovedByOthers }),
  };
}

const CURSOR = codec.tuple({
  listId: codec.count,
  listStamp: codec.lamport,
  /** Each computer checks the limit before edits are merged, so a list can be longer than the limit. */
  listLength: codec.between(0, 2 * QUEUE_SONGS_MAX),
  listStart: positionField,
  /** The current entry, and its index in the list. */
  entry: codec.count,
  index: codec.count,
  windowIndex: codec.count,
  windowLength: codec.count,
  windowChecksum: codec.count,
});

const cursorField: codec.Codec<Cursor> = {
  encode: ({ list, entry, index, window }) =>
    CURSOR.encode({
      listId: list.id,
      listStamp: list.stamp,
      listLength: list.length,
      listStart: list.start,
      entry,
      index,
      windowIndex: window.index,
      windowLength: window.length,
      windowChecksum: window.checksum,
    }),
  decode(wire) {
    const cursor = CURSOR.decode(wire);
    return {
      list: { id: cursor.listId, stamp: cursor.listStamp, length: cursor.listLength, start: cursor.listStart },
      entry: cursor.entry,
      index: cursor.index,
      window: { index: cursor.windowIndex, length: cursor.windowLength, checksum: cursor.windowChecksum },
    };
  },
};

const TIMER = codec.tuple({
  /** Anything but `at` and `song` means that the timer is off. */
  kind: codec.unchecked,
  /** The time on the shared clock for `at`, and the entry for `song`. */
  end: codec.unchecked,
  changed: codec.withDefault(codec.count, 0),
  /** Missing in records of releases up to 0.9. */
  inChapterMs: codec.lenient(codec.count),
});

type Timer = codec.Decoded<typeof TIMER>;

function timerOf({ sleep, sleepChanged: changed = 0 }: SessionRecord): Timer | undefined {
  if (sleep?.kind === 'song') return { kind: 'song', end: sleep.entry, changed, inChapterMs: sleep.inChapterMs };
  if (sleep) return { kind: 'at', end: sleep.at, changed, inChapterMs: undefined };
  return changed > 0 ? { kind: 'off', end: 0, changed, inChapterMs: undefined } : undefined;
}

function sleepOf({ kind, end, inChapterMs }: Timer): Sleep | undefined {
  if (kind === 'at') return { kind, at: codec.count.decode(end) };
  if (kind !== 'song') return undefined;
  return { kind, entry: codec.count.decode(end), ...(inChapterMs !== undefined && { inChapterMs }) };
}

/** Reads anything but a list as a missing field. */
const ifList = <T>(field: codec.Codec<T>): codec.Codec<T | undefined> => ({
  ...codec.optional(field),
  decode: (wire) => (Array.isArray(wire) ? field.decode(wire) : undefined),
});

const SESSION_FIELDS = {
  songs: codec.list(codec.binaryId<SongId>(), { most: QUEUE_WINDOW_SONGS_MAX }),
  index: codec.count,
  positionMs: codec.count,
  playing: codec.boolean,
  at: codec.count,
  app: codec.optional(codec.text(TAG_CHARACTERS_MAX)),
  /** A `SOUNDING`, which `soundingAt` checks. */
  sounding: codec.optional(codec.unchecked),
  hints: codec.optional(codec.checked((wire) => (wire instanceof Uint8Array ? wire : undefined))),
  cursor: ifList(cursorField),
  timer: ifList({ ...TIMER, encode: (timer: Timer) => trimmed(TIMER.encode(timer)) }),
};

const KNOWN_FIELDS = codec.tuple(SESSION_FIELDS);

export const SESSION = valueOf<SessionRecord>({
  encode(record) {
    const { songs, sounding, at, app, hints, cursor, rest } = record;
    const known = KNOWN_FIELDS.encode({
      ...record,
      songs: [...songs],
      app,
      sounding: sounding && encodeSounding(sounding, at),
      hints,
      cursor,
      timer: timerOf(record),
    });
    return trimmed([...known, ...rest]);
  },
  decode(wire) {
    const { sounding, timer, ...known } = KNOWN_FIELDS.decode(wire);
    if (known.index >= Math.max(1, known.songs.length)) codec.check.fail('a queue');
    return {
      ...known,
      sounding: soundingAt(known.at, sounding),
      sleep: timer && sleepOf(timer),
      sleepChanged: timer?.changed || undefined,
      rest: codec.check.list(wire).slice(Object.keys(SESSION_FIELDS).length),
    };
  },
});
