// The access that a speaker has to the queues. A web app does the same through the HTTP API.
import type { ApiEventKind } from '../../lib/api/events.ts';
import type { QueueJson, QueuePageJson } from '../../lib/api/playback.ts';
import { awakeClock } from '../../lib/awake.ts';
import { everySecond } from '../../lib/clocks/every-second.ts';
import type { DeviceId, SongId } from '../../lib/ids.ts';
import { LEVELLING_NEARBY_SONGS } from '../../lib/limits.ts';
import type { Listened } from '../../lib/music/play-time.ts';
import { type Millis, systemClock } from '../../lib/time.ts';
import type { Core } from '../core/core.ts';
import { isNetworkSpeakerId, speakerIdOf } from '../playback/open-devices.ts';
import { queuePageJson } from '../playback/queue-json.ts';
import type { ResolvedUpdate } from '../playback/remote-control.ts';
import { Viewer } from '../user-data/viewer.ts';
import { Absence } from './absence.ts';

export interface QueueControl {
  /** Call this before any speaker starts (see absence.ts). @returns a function that stops watching */
  watchForAbsence(): () => void;
  /** Calls `listener` whenever a queue, a song or a device may have changed. @returns a function that unsubscribes */
  onChange(listener: () => void): () => void;
  /** Lists a speaker of this computer as a device. @returns a function that removes it */
  connect(device: DeviceId): () => void;
  /** Undefined unless a queue is playing on the device. The page holds the entries around the current song, which
   *  volume levelling needs for this song and the next. For a network speaker, it holds no entries. */
  playingOn(device: DeviceId): Promise<QueuePageJson | undefined>;
  settingsOf(device: DeviceId): Promise<{ readonly volume?: number | undefined; readonly lateMs: Millis }>;
  update(queue: Pick<QueueJson, 'person' | 'id'>, update: ResolvedUpdate): Promise<unknown>;
  record(kind: 'plays' | 'skips', person: string, song: SongId, listened: Listened): Promise<unknown>;
  /** Reports how far the device is from the queue's position. */
  reportOffset(device: DeviceId, offMs: Millis): void;
}

/** A scan emits events constantly, and a speaker queries its output after each notification. */
const THROTTLE_MS: Millis = 500;
/** A speaker has to follow its remote control at once. */
const THROTTLE_PLAYING_MS: Millis = 30;

export function createQueueControl(core: Core): QueueControl {
  const absence = new Absence({
    remote: core.remote,
    speaker: speakerIdOf(core.id),
    clock: awakeClock(systemClock),
    onReturn: () => core.emit('playing'),
  });

  return {
    watchForAbsence() {
      absence.check();
      return everySecond(() => absence.check());
    },
    onChange: (listener) => onThrottledEvent(core, listener),
    connect: (id) => core.house.devices.open({ id, type: 'speaker', person: '', isHere: true }),
    async playingOn(device) {
      const queue = (await core.remote.queues()).find(({ devices }) => devices.includes(device));
      if (!queue?.place.playing || (await absence.isOutdated(queue))) return undefined;

      const viewer = await core.people((people) => new Viewer(people, { kind: 'unrestricted' }));
      const offset = Math.max(0, queue.place.index - LEVELLING_NEARBY_SONGS);
      const limit = isNetworkSpeakerId(device) ? 0 : 2 * (LEVELLING_NEARBY_SONGS + 1);
      return queuePageJson(core, queue, { viewer, offset, limit });
    },
    settingsOf: async (device) =>
      isNetworkSpeakerId(device) ? { lateMs: 0 } : core.people(({ devices }) => devices.get(device)),
    // A queue's `id` is the device under which it is stored.
    update: async ({ person, id }, update) =>
      core.remote.change({ who: await core.person(person), device: id as DeviceId }, update),
    record: (kind, person, song, listened) =>
      core.people(({ plays, profiles }) =>
        plays[kind === 'plays' ? 'played' : 'skipped'](profiles.named(person), song, listened),
      ),
    reportOffset: (device, offMs) => void core.house.devices.recordOffset(device, offMs),
  };
}

/** Passes the first event of a kind on at once, and merges those that follow it closely. */
function onThrottledEvent(core: Core, listener: () => void): () => void {
  const timers = new Map<ApiEventKind, NodeJS.Timeout>();
  const due = new Set<ApiEventKind>();
  function notify(kind: ApiEventKind): void {
    if (timers.has(kind)) return void due.add(kind);
    const release = (): void => {
      timers.delete(kind);
      if (due.delete(kind)) notify(kind);
    };
    timers.set(kind, setTimeout(release, kind === 'playing' ? THROTTLE_PLAYING_MS : THROTTLE_MS).unref());
    listener();
  }
  const unsubscribe = core.onEvent(({ kind }) => notify(kind));
  return () => {
    unsubscribe();
    for (const timer of timers.values()) clearTimeout(timer);
  };
}
