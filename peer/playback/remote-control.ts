// Turns an update of a queue into changes of the shared data. Taking a device away from another queue pauses that
// queue where it is.
import type { QueueUpdate } from '../../lib/api/playback.ts';
import { PeerError } from '../../lib/errors.ts';
import type { DeviceId, SongId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import type { Millis } from '../../lib/time.ts';
import { beganAtMs } from '../../lib/playback/follower.ts';
import { NORMAL_SPEED } from '../../lib/playback/speed.ts';
import { isStationId } from '../../lib/playback/station-id.ts';
import { type NamedProfile, PARTY, type Profile } from '../user-data/base/profile.ts';
import {
  NO_SOURCE,
  type OwnedQueue,
  type Queue,
  type QueueChange,
  type QueueState,
  type Sleep,
  type Sounding,
} from '../user-data/queues/queue.ts';
import { type Contents, editedContents, withFeedback } from './edit-queue.ts';
import { otherPeopleAfter, type OthersContext } from './other-people.ts';
import {
  devicesOf,
  indexAfter,
  type LengthOf,
  type QueuePosition,
  positionAt,
  queuesByDevice,
  speedOf,
} from './position.ts';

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

export interface UpdateContext extends OthersContext {
  readonly lamport: Lamport;
  readonly nameOf: (profile: Profile) => string;
  /** Where the queue's owner left a long recording; 0 for other songs. */
  readonly resumeAt: (song: SongId) => Millis;
  readonly isResumable: (song: SongId) => boolean;
  readonly isBook: (song: SongId) => boolean;
  /** The first songs of a radio or library shuffle that the update starts. */
  readonly first?: Contents | undefined;
}

export interface Owner {
  readonly who: NamedProfile;
  readonly device: DeviceId;
}

const currentOf = ({ entries, index }: Contents): number | undefined => entries[index]?.id;

/** The update to apply when a device reports that it has played its song to the end and stopped. There may still be a
 *  next song, because one can be added at the last moment. */
function afterEnd(queue: Queue, { who }: Owner, lengthOf: LengthOf): QueueUpdate {
  const next = indexAfter(queue, lengthOf);
  const sleeps = queue.sleep?.kind === 'song';
  // At the end, a queue goes back to its first song, but a party stays on its last and waits for another.
  const index = next ?? (who.profile === PARTY.profile ? queue.index : 0);
  return {
    index,
    positionMs: 0,
    ...((sleeps || next === undefined) && { playing: false }),
    ...(sleeps && { sleep: {} }),
  };
}

/** The sleep timer after an update. @param entry the id of the entry that is current afterwards */
function sleepAfter(update: QueueUpdate, before: Queue, entry: number | undefined, now: Millis): Sleep | undefined {
  const endOfSong = entry === undefined ? undefined : ({ kind: 'song', entry } as const);
  if (update.sleep) {
    const { afterMs, afterSong } = update.sleep;
    if (afterSong) return endOfSong;
    return afterMs === undefined ? undefined : { kind: 'at', at: Math.round(now + afterMs) };
  }
  const { sleep } = before;
  // A device that moves on by itself says nothing about `playing`. A listener who skips wants to hear the new song out.
  if (sleep?.kind === 'song') return update.playing === undefined && update.remove === undefined ? sleep : endOfSong;
  const hasExpiredUnheard = sleep !== undefined && sleep.at <= now && !before.playing;
  return hasExpiredUnheard ? undefined : sleep;
}

/** A radio learns from a song of its choice that the listener leaves in its first half. */
function afterSkip(contents: Contents, before: Queue, place: QueuePosition, lengthOf: LengthOf): Contents {
  const { radio } = contents.source;
  const left = before.entries[before.index];
  if (radio === undefined || left?.reason === undefined || left.reason.kind === 'start') return contents;
  const isNext = currentOf(contents) === before.entries[before.index + 1]?.id;
  if (!isNext || place.positionMs >= (lengthOf(left.song) ?? 0) / 2) return contents;
  return { ...contents, source: { ...contents.source, radio: withFeedback(radio, { skip: left.song }) } };
}

/** `isRenewed` marks a long recording or book whose devices store the position every minute, and doesn't pass to other
 *  devices. The speed applies only to books, and new `songs` reset it. */
function renewalAndSpeed(
  update: QueueUpdate,
  before: Sounding | undefined,
  { song, devices }: { readonly song: SongId | undefined; readonly devices: readonly DeviceId[] },
  { isResumable, isBook }: UpdateContext,
): Pick<Sounding, 'isRenewed' | 'speed'> {
  if (song === undefined || !isResumable(song)) return {};

  const staysRenewed = before?.isRenewed === true && before.devices.join() === devices.join();
  const isRenewed = staysRenewed || devices.some((device) => device === update.renewedBy);

  const speed = update.speed ?? (update.songs ? undefined : before?.speed) ?? NORMAL_SPEED;
  return { isRenewed, speed: isBook(song) ? speed : NORMAL_SPEED };
}

/** The queue after an update. @param own the queue before it, if there was one */
function updated(
  update: QueueUpdate,
  own: OwnedQueue | undefined,
  device: DeviceId,
  moment: UpdateContext,
): QueueState {
  const { lamport, now, lengthOf, first } = moment;
  const before = own?.queue ?? EMPTY;
  const place = positionAt(before, now, lengthOf);
  const contents = editedContents(before, update, { now: Math.round(now), first });
  const isOtherSong = currentOf(contents) !== currentOf(before);
  if (own && !isOtherSong && PRESSES.every((field) => update[field] === undefined)) return { ...before, ...contents };

  const isJump = isOtherSong || [update.songs, update.index, update.entry].some((field) => field !== undefined);
  const hasRunOut =
    isOtherSong &&
    update.remove !== undefined &&
    before.entries.slice(before.index).every(({ id }) => update.remove?.includes(id));
  const song = contents.entries[contents.index]?.song;
  const startMs = song === undefined ? 0 : moment.resumeAt(song);
  const { sounding } = before;
  const devices = update.devices ?? (own ? devicesOf(own) : [device]);
  if (update.sleep?.afterSong && isStationId(song))
    throw new PeerError('BAD_USAGE', 'a station never ends; set the sleep timer in minutes');
  return {
    ...(update.playing === undefined ? contents : afterSkip(contents, before, place, lengthOf)),
    positionMs: isStationId(song)
      ? 0
      : Math.max(0, Math.round(update.positionMs ?? (isJump ? startMs : place.positionMs))),
    playing: update.playing ?? (place.playing && !hasRunOut),
    sleep: sleepAfter(update, { ...before, playing: place.playing }, currentOf(contents), now),
    app: before.app,
    sounding: {
      devices,
      chosen: update.devices ? lamport + 1 : (sounding?.chosen ?? lamport + 1),
      placeAt: update.placeAtMs ?? now,
      repeat: update.repeat ?? sounding?.repeat ?? 'off',
      pressed: update.ifBeganAtMs === undefined ? lamport + 1 : (sounding?.pressed ?? 1),
      ...renewalAndSpeed(update, sounding, { song, devices }, moment),
    },
  };
}

/** The changes that an update causes: to the owner's queue, and to other playing queues that lose devices through it.
 *  @throws PeerError BAD_USAGE, NOT_FOUND, TOO_LARGE */
export function changesFor(
  asked: QueueUpdate,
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

  const update = ended === undefined ? asked : afterEnd(before, owner, lengthOf);
  const after = updated(update, own, owner.device, moment);
  const sounding = after.sounding && { ...after.sounding, ...otherPeopleAfter(update, { before: own, after }, moment) };
  const changed = { ...owner, queue: { ...after, sounding }, moved: update.move?.entry };
  if (update.devices === undefined) return [changed];

  const followed = queuesByDevice(all);
  const taken = new Set([...(own ? devicesOf(own).filter((id) => followed.get(id) === own) : []), ...update.devices]);
  const others = all.filter((one) => one !== own && one.queue.playing && devicesOf(one).some((id) => taken.has(id)));
  return [changed, ...others.map((one) => withoutDevices(one, taken, moment))];
}

/** Takes devices out of a queue. It keeps playing on its other devices, and pauses if it has none left. */
export function withoutDevices(
  { profile, device, queue, ...rest }: OwnedQueue,
  taken: ReadonlySet<DeviceId>,
  { now, lengthOf, nameOf }: Pick<UpdateContext, 'lengthOf' | 'nameOf' | 'now'>,
): QueueChange {
  const devices = devicesOf({ profile, device, queue, ...rest });
  const left = devices.filter((id) => !taken.has(id));
  const { index, positionMs, playing } = positionAt(queue, now, lengthOf);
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
