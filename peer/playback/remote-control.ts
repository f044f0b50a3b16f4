// Turns an update of a queue into changes of the shared data. Taking a device away from another queue pauses that
// queue where it is. Where playback starts, and which places are saved, is decided in lib/playback/playhead.ts.
import type { QueueUpdate } from '../../lib/api/playback.ts';
import type { DeviceId, SongId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import { inserted, newEntryId } from '../../lib/music/queue-edits.ts';
import type { Millis } from '../../lib/time.ts';
import { beganAtMs } from '../../lib/playback/follower.ts';
import { firstIndex, playableIn } from '../../lib/playback/next.ts';
import { type Cause, latenessOf, movePlayhead, placeLeft } from '../../lib/playback/playhead.ts';
import type { Place } from '../../lib/playback/progress.ts';
import { hasPlace } from '../../lib/playback/resumable.ts';
import type { Start } from '../../lib/playback/start.ts';
import { NORMAL_SPEED } from '../../lib/playback/speed.ts';
import { isStationId } from '../../lib/playback/station-id.ts';
import { type NamedProfile, PARTY, type Profile } from '../user-data/base/profile.ts';
import {
  NO_SOURCE,
  type OwnedQueue,
  type Queue,
  type QueueChange,
  type QueueState,
  type Sounding,
} from '../user-data/queues/queue.ts';
import { withOneTurnEach } from './added-songs.ts';
import { type Contents, editedContents, isEndless, withFeedback } from './edit-queue.ts';
import { otherPeopleAfter, type OthersContext } from './other-people.ts';
import { devicesOf, type QueuePosition, positionAt, queuesByDevice, speedOf } from './position.ts';
import { type Press, type PressContext, updateFor } from './presses.ts';
import type { QueuePlaces } from './queue-places.ts';
import { nextIndexIn, type QueueRules } from './skip-rules.ts';
import { sleepAfter } from './sleep-timer.ts';

/** Times that differ by less are the same. */
const SAME_MS: Millis = 1;
/** The fields of an update that count as pressing a button. The others only edit the list. */
const PRESSES = [
  ...(['songs', 'entry', 'index', 'ended', 'positionMs', 'placeAtMs'] as const),
  ...(['playing', 'devices', 'repeat', 'sleep', 'speed'] as const),
];

const EMPTY: Queue = {
  entries: [],
  songs: [],
  index: 0,
  positionMs: 0,
  playing: false,
  source: NO_SOURCE,
  at: 0,
  isComplete: true,
};

export interface UpdateContext extends OthersContext, PressContext {
  readonly lamport: Lamport;
  readonly nameOf: (profile: Profile) => string;
  /** Collects the places that the update saves. */
  readonly places: QueuePlaces;
  /** The first songs of a radio or library shuffle that the update starts. */
  readonly first?: Contents | undefined;
}

export interface Owner {
  readonly who: NamedProfile;
  readonly device: DeviceId;
}

/** An update that this computer has made from a request may say why it changes the entry. A `press` stands for a whole
 *  update, which is worked out in the queue's turn. With `isSent`, its songs come from someone else than the queue's
 *  owner, and play regardless of the owner's limit. */
export type ResolvedUpdate = QueueUpdate & {
  readonly cause?: Cause;
  readonly press?: Press;
  readonly isSent?: boolean;
};

const currentOf = ({ entries, index }: Contents): number | undefined => entries[index]?.id;

/** The update to apply when a device reports that it has played its song to the end and stopped. There may still be a
 *  next song, because one can be added at the last moment. */
function afterEnd(queue: Queue, { who }: Owner, rules: QueueRules): ResolvedUpdate {
  const next = nextIndexIn(queue, rules);
  const sleeps = queue.sleep?.kind === 'song';
  // At the end, a queue goes back to its first song, but a party stays on its last and waits for another.
  const index = next ?? (who.profile === PARTY.profile ? queue.index : firstIndex(queue.entries, rules));
  return {
    index,
    cause: next === undefined ? 'end' : 'next',
    ...((sleeps || next === undefined) && { playing: false }),
    ...(sleeps && { sleep: {} }),
  };
}

/** A radio learns from a song of its choice that the listener leaves in its first half. */
function afterSkip(contents: Contents, before: Queue, place: QueuePosition, moment: UpdateContext): Contents {
  const { lengthOf, rules } = moment;
  const { radio } = contents.source;
  const left = before.entries[before.index];
  if (radio === undefined || left?.reason === undefined || left.reason.kind === 'start') return contents;
  const isNext = currentOf(contents) === before.entries[nextIndexIn(before, rules, { isAsked: true }) ?? -1]?.id;
  if (!isNext || place.positionMs >= (lengthOf(left.song) ?? 0) / 2) return contents;
  return { ...contents, source: { ...contents.source, radio: withFeedback(radio, { skip: left.song }) } };
}

/** `isRenewed` marks a long recording or book whose devices store the position every minute, and doesn't pass to other
 *  devices. The speed applies only to books, and new `songs` reset it. */
function renewalAndSpeed(
  update: QueueUpdate,
  before: Sounding | undefined,
  { song, devices }: { readonly song: SongId | undefined; readonly devices: readonly DeviceId[] },
  { places }: UpdateContext,
): Pick<Sounding, 'isRenewed' | 'speed'> {
  const recording = places.recordingOf(song);
  if (!hasPlace(recording)) return {};

  const staysRenewed = before?.isRenewed === true && before.devices.join() === devices.join();
  const isRenewed = staysRenewed || devices.some((device) => device === update.renewedBy);

  const speed = update.speed ?? (update.songs ? undefined : before?.speed) ?? NORMAL_SPEED;
  return { isRenewed, speed: recording?.kind === 'long' ? NORMAL_SPEED : speed };
}

const isPick = ({ index, entry }: QueueUpdate): boolean => index !== undefined || entry !== undefined;

function causeOf(update: ResolvedUpdate, isOtherSong: boolean): Cause {
  if (update.cause) return update.cause;
  if (update.songs) return isPick(update) ? 'pick in list' : 'list';
  // A device that moves on by itself says nothing about `playing`.
  if (isPick(update)) return update.playing === undefined && update.positionMs !== undefined ? 'report' : 'pick';
  return isOtherSong ? 'next' : 'none';
}

/** Moves a list to where playback starts. A book that continues in a file which the list lacks brings its files along. */
function atStart(contents: Contents, start: Start, playing: boolean): Contents & { readonly positionMs: Millis } {
  const { index, positionMs, elsewhere } = start;
  if (!elsewhere || !playing) return { ...contents, index, positionMs };

  const first = newEntryId();
  const parts = elsewhere.parts.map(({ id }, i) => ({ id: first + i, song: id as SongId, isAdded: false }));
  const { entries } = inserted(contents, parts, { place: 'next' });
  return { ...contents, entries, index: contents.index + 1, positionMs: elsewhere.positionMs };
}

const withoutRepeat = ({ sounding }: Queue): Pick<Queue, 'sounding'> => ({
  sounding: sounding && { ...sounding, repeat: 'off' },
});

/** The queue after an update, and the place that it has reached. @param own the queue before it, if there was one */
function updated(
  update: ResolvedUpdate,
  own: OwnedQueue | undefined,
  { who, device }: Owner,
  moment: UpdateContext,
): { readonly after: QueueState; readonly reached?: Place | undefined } {
  const { lamport, now, lengthOf, first, places, rules } = moment;
  const before = own?.queue ?? EMPTY;
  const place = positionAt(before, now, lengthOf);
  const edited = editedContents(before, update, { now: Math.round(now), first, rules, places, isSent: update.isSent });
  const inTurn = withOneTurnEach(edited, before, update, moment);
  const asked = { positionMs: update.positionMs, isPick: isPick(update) };
  const { list: contents, positionMs: askedMs } = places.inListedFiles(who.profile, inTurn, asked);

  const isOtherSong = currentOf(contents) !== currentOf(before);
  // Repeat one would keep a radio on its first song.
  const startsEndless = update.source !== undefined && isEndless(contents.source);
  if (own && !isOtherSong && PRESSES.every((field) => update[field] === undefined))
    return { after: { ...before, ...contents, ...(startsEndless && withoutRepeat(before)) } };

  const canPlay = playableIn(before, rules);
  const hasRunOut =
    isOtherSong &&
    update.remove !== undefined &&
    update.songs === undefined &&
    before.entries.slice(before.index).every((entry) => update.remove?.includes(entry.id) || !canPlay(entry));
  const playing = update.playing ?? (place.playing && !hasRunOut);
  const { sounding } = before;

  const playhead = places.playheadOf(before, place);
  const cause = hasRunOut ? 'end' : causeOf(update, isOtherSong);
  // The position at which other music starts says nothing about whether the previous one was heard.
  const isPositionHeard = update.positionMs !== undefined && (!isOtherSong || cause === 'report');
  const isReported = isPositionHeard || update.cause !== undefined;
  const { reached, entries, ...start } = movePlayhead(
    {
      ...playhead,
      isHeard: playhead.isHeard || (isReported && !sounding?.isMovedByOthers),
      keepsPosition: own?.isUnsaved || (sounding?.isMovedByOthers && moment.isBySomeoneElse),
    },
    {
      list: contents,
      cause,
      positionMs: askedMs,
      playing,
      lateByMs: latenessOf(update, now),
    },
    places.of(who.profile),
  );

  const { positionMs, ...started } = atStart({ ...contents, entries }, start, playing);
  const song = started.entries[started.index]?.song;
  const devices = update.devices ?? (own ? devicesOf(own) : [device]);

  const after = {
    ...(update.playing === undefined ? started : afterSkip(started, before, place, moment)),
    positionMs: isStationId(song) ? 0 : Math.max(0, Math.round(positionMs)),
    playing,
    app: before.app,
    sounding: {
      devices,
      chosen: update.devices ? lamport + 1 : (sounding?.chosen ?? lamport + 1),
      placeAt: playing ? (update.placeAtMs ?? now) : now,
      repeat: update.repeat ?? (startsEndless ? undefined : sounding?.repeat) ?? 'off',
      pressed: update.ifBeganAtMs === undefined ? lamport + 1 : (sounding?.pressed ?? 1),
      ...renewalAndSpeed(update, sounding, { song, devices }, moment),
    },
  };
  return { after: { ...after, sleep: sleepAfter(update, before, after, moment) }, reached };
}

/** The changes that an update causes: to the owner's queue, and to other playing queues that lose devices through it.
 *  @throws PeerError BAD_USAGE, NOT_FOUND, TOO_LARGE */
export function changesFor(
  asked: ResolvedUpdate,
  owner: Owner,
  all: readonly OwnedQueue[],
  moment: UpdateContext,
): readonly QueueChange[] {
  const { now, lengthOf } = moment;
  const own = all.find((one) => one.profile === owner.who.profile && one.device === owner.device);
  const before = own?.queue ?? EMPTY;
  const { playing, positionMs } = positionAt(before, now, lengthOf);

  // These two fields name the playback that an update is about. If the queue has moved on since, it is ignored.
  const { ifBeganAtMs, ended } = asked;
  const began = beganAtMs({ positionMs, placeAtMs: now, speed: speedOf(before) });
  if (ifBeganAtMs !== undefined && !(playing && Math.abs(began - ifBeganAtMs) < SAME_MS)) return [];
  if (ended !== undefined && ended !== currentOf(before)) return [];

  const pressed = asked.press ? updateFor(asked.press, before, moment) : asked;
  const update = ended === undefined ? pressed : afterEnd(before, owner, moment.rules);
  // The other queues pause first, because one of them may have the place at which this one starts.
  const others = queuesLosingDevices(update, own, all).map(([one, taken]) => withoutDevices(one, taken, moment));

  const { after, reached } = updated(update, own, owner, moment);
  const sounding = after.sounding && { ...after.sounding, ...otherPeopleAfter(update, { before: own, after }, moment) };
  if (reached && !sounding?.isMovedByOthers) moment.places.of(owner.who.profile).progress?.add(reached);
  return [{ ...owner, queue: { ...after, sounding }, moved: update.move?.entry }, ...others];
}

/** The other playing queues that an update takes devices from, each with those devices. */
function queuesLosingDevices(
  { devices }: QueueUpdate,
  own: OwnedQueue | undefined,
  all: readonly OwnedQueue[],
): (readonly [OwnedQueue, ReadonlySet<DeviceId>])[] {
  if (devices === undefined) return [];

  const followed = queuesByDevice(all);
  const taken = new Set([...(own ? devicesOf(own).filter((id) => followed.get(id) === own) : []), ...devices]);
  const others = all.filter((one) => one !== own && one.queue.playing && devicesOf(one).some((id) => taken.has(id)));
  // Nobody has heard a queue whose devices were all following others.
  const isHeard = (one: OwnedQueue): boolean => devicesOf(one).some((id) => followed.get(id) === one);
  return others.map((one) => [isHeard(one) ? one : { ...one, queue: { ...one.queue, playing: false } }, taken]);
}

/** Takes devices out of a queue. It keeps playing on its other devices, and pauses if it has none left.
 *  @param lateByMs how long ago they left, which is the moment that `now` names */
export function withoutDevices(
  { profile, device, queue, ...rest }: OwnedQueue,
  taken: ReadonlySet<DeviceId>,
  { now, lengthOf, nameOf, places }: Pick<UpdateContext, 'lengthOf' | 'nameOf' | 'now' | 'places'>,
  lateByMs?: Millis,
): QueueChange {
  const devices = devicesOf({ profile, device, queue, ...rest });
  const left = devices.filter((id) => !taken.has(id));
  const position = positionAt(queue, now, lengthOf);
  const { index, positionMs, playing } = position;

  const place = placeLeft(places.playheadOf(queue, position), { isLeaving: false });
  if (place) places.of(profile).progress?.add({ ...place, lateByMs });
  return {
    who: { profile, name: nameOf(profile) },
    device,
    queue: {
      ...queue,
      index,
      positionMs: Math.max(0, Math.round(positionMs)),
      playing: playing && left.length > 0,
      sounding: {
        devices: left,
        chosen: queue.sounding?.chosen ?? 1,
        placeAt: now,
        repeat: queue.sounding?.repeat ?? 'off',
        pressed: queue.sounding?.pressed ?? 1,
        speed: queue.sounding?.speed ?? NORMAL_SPEED,
        lentTo: queue.sounding?.lentTo,
        isMovedByOthers: queue.sounding?.isMovedByOthers,
      },
    },
  };
}
