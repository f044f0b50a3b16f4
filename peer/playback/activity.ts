// The playback activity that machines report to each other: where each is sending songs, who is listening through it,
// and which devices are connected to it.
// CBOR: [[[to, 1 for a copy, bytes per second]…], [[player, person, song, 1 if it plays on that machine, ms since]…],
// [[device, type, person, 1 if it plays on that machine, offset in µs or null, network speaker?]…],
// [device without audio output…]]
// A network speaker is [name, volume or null, 1 if this machine drives it, problem or null, problem code or null].
import { DEVICE_TYPES, SPEAKER_PROBLEM_CODES } from '../../lib/api/playback.ts';
import { checker } from '../../lib/check.ts';
import { type DeviceId, idToBytes, type PeerId, type SongId } from '../../lib/ids.ts';
import {
  DEVICE_NAME_CHARACTERS_MAX,
  PROFILE_CHARACTERS_MAX,
  SPEAKER_PROBLEM_CHARACTERS_MAX,
} from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';
import type { Sending } from '../sharing/sent-bytes.ts';
import type { NetworkSpeakerState, OpenDevice } from './open-devices.ts';

export interface Listener {
  /** Identifies the player. */
  readonly player: string;
  readonly person: string;
  readonly song: SongId;
  /** Whether the music plays on that machine itself, rather than on a phone that streams from it. */
  readonly isHere: boolean;
  /** The time since the player's last report. */
  readonly sinceMs: Millis;
}

export interface Activity {
  readonly sends: readonly Sending[];
  readonly listeners: readonly Listener[];
  readonly devices: readonly OpenDevice[];
}

/** A page couldn't usefully show more than this. */
const LISTENERS_MAX = 64;
const DEVICES_MAX = 64;
const PLAYER_CHARACTERS_MAX = 200;

const check = checker('BAD_MESSAGE');

export const encodeActivity = ({ sends, listeners, devices }: Activity): unknown => [
  sends.map(({ to, isCopy, bytesPerSecond }) => [idToBytes(to), Number(isCopy), bytesPerSecond]),
  listeners
    .slice(0, LISTENERS_MAX)
    .map(({ player, person, song, isHere, sinceMs }) => [player, person, idToBytes(song), Number(isHere), sinceMs]),
  devices.slice(0, DEVICES_MAX).map(({ id, type, person, isHere, offMs, network }) => {
    const offMicros = offMs === undefined ? null : Math.round(offMs * 1_000);
    const speaker = network
      ? [
          [
            network.name,
            network.volume ?? null,
            Number(network.isDriven),
            network.problem ?? null,
            network.problemCode ?? null,
          ],
        ]
      : [];
    return [idToBytes(id), DEVICE_TYPES.indexOf(type), person, Number(isHere), offMicros, ...speaker];
  }),
  devices.flatMap(({ id, lacksOutput }) => (lacksOutput ? [idToBytes(id)] : [])),
];

/** @throws PeerError BAD_MESSAGE */
export function decodeActivity(value: unknown): Activity {
  const [sends, listeners, devices, withoutOutput] = check.list(value, 4);
  const silent = new Set(check.list(withoutOutput).map((id) => check.id<DeviceId>(id)));
  return {
    sends: check.list(sends).map((sending) => {
      const [to, isCopy, bytesPerSecond] = check.list(sending, 3);
      return { to: check.id<PeerId>(to), isCopy: isCopy === 1, bytesPerSecond: check.count(bytesPerSecond) };
    }),
    listeners: check.list(listeners).map((listener) => {
      const [player, person, song, isHere, sinceMs] = check.list(listener, 5);
      return {
        player: check.text(player, PLAYER_CHARACTERS_MAX),
        person: check.text(person, 4 * PROFILE_CHARACTERS_MAX),
        song: check.id<SongId>(song),
        isHere: isHere === 1,
        sinceMs: check.count(sinceMs),
      };
    }),
    devices: check.list(devices).map((device) => {
      const [id, type, person, isHere, offMicros, speaker] = check.list(device, 4);
      return {
        id: check.id<DeviceId>(id),
        type: DEVICE_TYPES[check.count(type)] ?? 'computer',
        person: check.text(person, 4 * PROFILE_CHARACTERS_MAX),
        isHere: isHere === 1,
        offMs: typeof offMicros === 'number' ? offMicros / 1_000 : undefined,
        ...(silent.has(check.id<DeviceId>(id)) && { lacksOutput: true as const }),
        ...(speaker !== undefined && { network: parseNetworkSpeaker(speaker) }),
      };
    }),
  };
}

function parseNetworkSpeaker(value: unknown): NetworkSpeakerState {
  const [name, volume, isDriven, problem, code] = check.list(value, 4);
  const problemCode = SPEAKER_PROBLEM_CODES.find((known) => known === code);
  return {
    name: check.text(name, DEVICE_NAME_CHARACTERS_MAX),
    volume: volume === null ? undefined : Math.min(100, check.count(volume)),
    isDriven: isDriven === 1,
    problem: problem === null ? undefined : check.text(problem, SPEAKER_PROBLEM_CHARACTERS_MAX),
    ...(problemCode && { problemCode }),
  };
}
