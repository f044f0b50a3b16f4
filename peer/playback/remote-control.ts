// Remote control: a wish about a queue becomes changes of the shared data. Whoever takes a device away from another
// queue pauses that one where it is.
import type { DeviceId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import type { Millis } from '../../lib/time.ts';
import type { NamedProfile, Profile } from '../user-data/profile.ts';
import type { OwnedQueue, QueueChange, Wish } from '../user-data/queue.ts';
import { devicesOf, type LengthOf, placeNow, queueOfEach } from './position.ts';

/** Times that differ by less are the same. */
const SAME_MS: Millis = 1;

export interface Moment {
  readonly lamport: Lamport;
  /** Time of the house's clock. */
  readonly now: Millis;
  readonly lengthOf: LengthOf;
  readonly nameOf: (profile: Profile) => string;
}

export function changesFor(
  wish: Wish,
  { who, device }: { readonly who: NamedProfile; readonly device: DeviceId },
  all: readonly OwnedQueue[],
  { lamport, now, lengthOf, nameOf }: Moment,
): readonly QueueChange[] {
  const own = all.find((one) => one.profile === who.profile && one.device === device);
  const place = own && placeNow(own.queue, now, lengthOf);
  const { ifBeganAt } = wish;
  if (ifBeganAt !== undefined && !(place?.playing && Math.abs(now - place.positionMs - ifBeganAt) < SAME_MS)) return [];
  const followed = queueOfEach(all);
  const before = own ? devicesOf(own).filter((id) => followed.get(id) === own) : [];
  const isElsewhere = wish.songs !== undefined || wish.index !== undefined;
  const changed: QueueChange = {
    who,
    device,
    queue: {
      songs: wish.songs ?? own?.queue.songs ?? [],
      index: wish.index ?? (wish.songs ? 0 : (place?.index ?? 0)),
      positionMs: Math.max(0, Math.round(wish.positionMs ?? (isElsewhere ? 0 : (place?.positionMs ?? 0)))),
      playing: wish.playing ?? place?.playing ?? false,
      app: own?.queue.app,
      sounding: {
        devices: wish.devices ?? (own ? devicesOf(own) : [device]),
        chosen: wish.devices || !own ? lamport + 1 : (own.queue.sounding?.chosen ?? lamport + 1),
        placeAt: wish.placeAt ?? now,
        repeat: wish.repeat ?? own?.queue.sounding?.repeat ?? 'off',
        pressed: ifBeganAt === undefined ? lamport + 1 : (own?.queue.sounding?.pressed ?? 1),
      },
    },
  };
  if (wish.devices === undefined) return [changed];
  const taken = new Set([...before, ...wish.devices]);
  const others = all.filter((one) => one !== own && one.queue.playing && devicesOf(one).some((id) => taken.has(id)));
  return [changed, ...others.map((one) => without(one, taken, { now, lengthOf, nameOf }))];
}

/** The queue goes on where it still sounds. Otherwise it waits to be taken up again. */
export function without(
  { profile, device, queue, ...rest }: OwnedQueue,
  taken: ReadonlySet<DeviceId>,
  { now, lengthOf, nameOf }: Pick<Moment, 'lengthOf' | 'nameOf' | 'now'>,
): QueueChange {
  const devices = devicesOf({ profile, device, queue, ...rest });
  const left = devices.filter((id) => !taken.has(id));
  const { index, positionMs, playing } = placeNow(queue, now, lengthOf);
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
      },
    },
  };
}
