// Queues: the songs that a person plays, the place in them, and the devices that sound. A queue is shared by all
// machines, so it outlives each of them, and any device can control it or take it over.
// The older part of the API calls queues playback sessions.
//
// `session/<profile>/<device that began it>` -> [[song 16, …], index, position ms, playing, wall ms, name of the app or
// null, [wall ms again, [device 16, …], Lamport time of their choice, house ms of the position, repeat, Lamport time of
// the last press] or null, hints at the picked tracks (queue-tracks.ts) or null, …]
import { REPEATS } from '../../lib/api/playback.ts';
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { type DeviceId, idToBytes, isId, shortId, type SongId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import { QUEUE_DEVICES_MAX, QUEUE_SONGS_MAX, TAG_CHARACTERS_MAX, VALUE_BYTES_MAX } from '../../lib/limits.ts';
import type { Operation, Value } from '../../lib/protocol/operation.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { defineKind, defineRegister } from './kind.ts';
import { newest, readable, setWithin, type Winners } from './merge.ts';
import { type NamedProfile, parseProfilePart, type Profile, profilePart } from './profile.ts';
import { toPickedSongs, toStoredSongs } from './queue-tracks.ts';
import type { Writer } from './writer.ts';

/** All that is undefined stays as it is at this moment. */
export interface Wish {
  readonly songs?: readonly SongId[] | undefined;
  readonly index?: number | undefined;
  /** The song at `index`, as far as the device knows. */
  readonly song?: SongId | undefined;
  readonly positionMs?: Millis | undefined;
  /** Time of the house's clock for the position. Default: now. */
  readonly placeAt?: Millis | undefined;
  readonly playing?: boolean | undefined;
  readonly devices?: readonly DeviceId[] | undefined;
  readonly repeat?: Repeat | undefined;
  /** Time at which the song began, as far as the device knows that corrects its place. If somebody has pressed anything
   *  meanwhile, that counts and the correction does not. */
  readonly ifBeganAt?: Millis | undefined;
}

export type Repeat = (typeof REPEATS)[number];

/** Devices that a queue sounds on, and since when. */
export interface Sounding {
  /** Devices that sound. The first one records what was played. */
  readonly devices: readonly DeviceId[];
  /** Lamport time at which somebody chose the devices. A device follows the queue that chose it last. */
  readonly chosen: Lamport;
  /** Time of the house's clock at which the song stood at `positionMs`. */
  readonly placeAt: Millis;
  readonly repeat: Repeat;
  /** Lamport time at which somebody last pressed anything. A device that corrects its place keeps it. */
  readonly pressed: Lamport;
}

export interface Queue {
  readonly songs: readonly SongId[];
  /** Index of the song that plays; 0 when the queue is empty. */
  readonly index: number;
  readonly positionMs: Millis;
  readonly playing: boolean;
  /** Wall time for people to read. Merging ignores it. */
  readonly at: WallClock;
  /** Name of the music app that saved it. */
  readonly app?: string | undefined;
  /** Undefined where a machine of an earlier version wrote last: then the queue sounds on its own device. */
  readonly sounding?: Sounding | undefined;
  /** The track hints, then elements that a newer version wrote. An edit keeps the latter. */
  readonly rest: readonly unknown[];
}

export interface QueueOwner {
  readonly profile: Profile;
  readonly device: DeviceId;
}

export type OwnedQueue = QueueOwner & { readonly queue: Queue };

type Queues = Map<Profile, Map<DeviceId, Queue>>;

const check = checker('BAD_OPERATION');

export const queueKey = ({ profile, device }: QueueOwner): string => `session/${profilePart(profile)}/${device}`;

export function parseQueueKey(key: string): QueueOwner | undefined {
  const [kind, part, device, more] = key.split('/');
  if (kind !== 'session' || !isId(device) || more !== undefined) return undefined;
  const profile = parseProfilePart(part);
  return profile === undefined ? undefined : { profile, device: device as DeviceId };
}

/** An earlier version keeps the elements that it does not know. They count only beside the time they were written
 *  at. */
const encodeSounding = (
  { devices, chosen, placeAt, repeat, pressed }: Sounding,
  at: WallClock,
): unknown[] => [at, devices.map(idToBytes), chosen, placeAt, REPEATS.indexOf(repeat), pressed];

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

export const encodeQueue = ({ songs, index, positionMs, playing, at, app, sounding, rest }: Queue): Value => {
  const further = [app ?? null, sounding ? encodeSounding(sounding, at) : null, ...rest];
  while (further.at(-1) === null) further.pop();
  return encode([songs.map(idToBytes), index, positionMs, playing, at, ...further]);
};

/** @throws PeerError BAD_OPERATION */
export function decodeQueue(value: Value): Queue {
  const elements = check.list(decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' }), 5);
  const [ids, index, positionMs, playing, wall, app = null, sounding = null, ...rest] = elements;
  const songs = check.list(ids).map((song) => check.id<SongId>(song));
  if (songs.length > QUEUE_SONGS_MAX || check.count(index) >= Math.max(1, songs.length)) check.fail('a queue');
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
    rest,
  };
}

const pressedOf = ({ value }: Operation): Lamport =>
  (value && readable(value, decodeQueue)?.sounding?.pressed) ?? 0;

/** The latest press counts, or else the latest value. A device that corrects its place may not know yet that somebody
 *  pressed something on another machine. */
function latest(winners: Winners): Queue | undefined {
  const last = newest(winners, decodeQueue)?.record;
  if (last?.sounding === undefined) return last;
  const pressed = Math.max(...winners.map(pressedOf));
  return newest(winners.filter((winner) => pressedOf(winner) === pressed), decodeQueue)?.record;
}

/** A decision of somebody about a queue. */
export type SaidQueue = Omit<Queue, 'at' | 'rest'>;

export interface QueueChange {
  readonly who: NamedProfile;
  readonly device: DeviceId;
  readonly queue: SaidQueue;
}

class QueuesOfPeople {
  readonly #writer: Writer;
  readonly #queues: () => Queues;

  constructor(writer: Writer, queues: () => Queues) {
    this.#writer = writer;
    this.#queues = queues;
  }

  /** Queues of a person, by device. */
  of(profile: Profile): ReadonlyMap<DeviceId, Queue> {
    return new Map(Array.from(this.#queues().get(profile) ?? [], ([device, queue]) => [device, this.#picked(queue)]));
  }

  /** A queue with the ids that its listener picked. Players compare them with their own, so they must come back. */
  #picked(queue: Queue): Queue {
    return { ...queue, songs: toPickedSongs(queue.songs, queue.rest[0], this.#writer.recordings) };
  }

  #encode(queue: Queue): Value {
    const { songs, hints } = toStoredSongs(queue.songs, this.#writer.recordings);
    const later = queue.rest.slice(1);
    const value = encodeQueue({ ...queue, songs, rest: [hints, ...later] });
    // A full queue with a very long app name has no room for hints.
    return value.byteLength <= VALUE_BYTES_MAX ? value : encodeQueue({ ...queue, songs, rest: [null, ...later] });
  }

  all(): readonly OwnedQueue[] {
    return [...this.#queues()].flatMap(([profile, devices]) =>
      [...devices].map(([device, queue]) => ({ profile, device, queue: this.#picked(queue) })),
    );
  }

  /** The songs that follow this one, in every queue that plays it now. */
  nextAfter(song: SongId): readonly SongId[] {
    const next = new Set<SongId>();
    const { recordings } = this.#writer;
    for (const devices of this.#queues().values()) {
      for (const queue of devices.values()) {
        if (!queue.playing) continue;
        const [current, following] = this.#picked(queue).songs.slice(queue.index, queue.index + 2);
        if (current && following && recordings.idOf(current) === recordings.idOf(song)) next.add(following);
      }
    }
    return [...next];
  }

  save(who: NamedProfile, device: DeviceId, queue: SaidQueue): Promise<Acknowledgement> {
    return this.change(() => [{ who, device, queue }]);
  }

  /** Changes queues in one step. @param decide sees the queues as they are then
   */
  change(decide: (now: Lamport) => readonly QueueChange[]): Promise<Acknowledgement> {
    return this.#writer.inTurn('queues', async () => {
      await this.#writer.settledRecordings();
      const at = this.#writer.wall();
      const changes = decide(this.#writer.lamport()).flatMap(({ who, device, queue }) => {
        const rest = this.#queues().get(who.profile)?.get(device)?.rest ?? [];
        const value = this.#encode({ ...queue, at, rest });
        return [...this.#writer.introduce(who), { key: queueKey({ profile: who.profile, device }), value }];
      });
      return this.#writer.write(changes);
    });
  }
}

export const queues = defineKind({
  registers: {
    session: defineRegister<Queues, QueueOwner>({
      parts: parseQueueKey,
      put: (data, { profile, device }, winners) =>
        setWithin(data, profile, device, latest(winners)),
      facts: (value) => {
        const { songs, index, positionMs, playing, at } = decodeQueue(value);
        return { song: songs[index] ?? null, songs: songs.length, positionMs, playing, at };
      },
      sentence: {
        needs: ['profile', 'device'],
        words: async ({ profile, device = '', song }, { event, deleted, names }) => {
          const where = `on device ${shortId(device)}`;
          if (deleted) return `${profile} ended the queue ${where}`;
          if (typeof song === 'string')
            return `${profile} ${event['playing'] === true ? 'was playing' : 'paused'} ${await names.song(song)} ${where}`;
          return `${profile} ${event['songs'] === 0 ? 'cleared' : 'changed'} the queue ${where}`;
        },
      },
    }),
  },
  empty: (): Queues => new Map(),
  actions: (writer, data) => new QueuesOfPeople(writer, data),
});
