// Works out which listeners, speakers and alarms would be affected if one computer, called `off`, went offline.
import type { DeviceId, PeerId, SongId } from '../../lib/ids.ts';
import { isStationId } from '../../lib/playback/station-id.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Alarm } from '../user-data/alarms/alarm-records.ts';
import { dueTimes } from '../user-data/alarms/schedule.ts';
import type { Activity } from './activity.ts';
import { speakerIdOf } from './open-devices.ts';

type Activities = ReadonlyMap<PeerId, Activity>;

/** The speakers that these computers can play on. */
const speakersOf = (activities: Iterable<Activity>): ReadonlySet<DeviceId> =>
  new Set(
    [...activities]
      .flatMap(({ devices }) => devices)
      .filter(({ type, network }) => type === 'speaker' && network?.problemCode !== 'offline')
      .map(({ id }) => id),
  );

const speakersWithout = (off: PeerId, activities: Activities): ReadonlySet<DeviceId> =>
  speakersOf([...activities].flatMap(([computer, activity]) => (computer === off ? [] : [activity])));

/** The speakers that become unavailable without `off`: its own, and any that no other computer can reach. */
export function strandedSpeakers(off: PeerId, activities: Activities): readonly DeviceId[] {
  const left = speakersWithout(off, activities);
  return [...speakersOf(activities.values()).difference(left)];
}

/** The alarms that can ring now, and would have neither their speaker nor their fallback. */
export function strandedAlarms(
  off: PeerId,
  activities: Activities,
  { alarms, now }: { readonly alarms: readonly Alarm[]; readonly now: WallClock },
): readonly Alarm[] {
  const before = speakersOf(activities.values());
  const after = speakersWithout(off, activities);
  const ringsOn = (speakers: ReadonlySet<DeviceId | null>, { device, fallback }: Alarm): boolean =>
    speakers.has(device) || speakers.has(fallback);
  return alarms.filter(
    (alarm) => dueTimes(alarm, now).next !== undefined && ringsOn(before, alarm) && !ringsOn(after, alarm),
  );
}

/** Whether an alarm's speaker, and its fallback if it has one, belong to these computers. */
export function dependsOn(
  { device, fallback }: Pick<Alarm, 'device' | 'fallback'>,
  computers: readonly PeerId[],
): boolean {
  const speakers = computers.map(speakerIdOf);
  return speakers.includes(device) && speakers.includes(fallback ?? device);
}

interface Sources {
  /** The online computers that have the whole song. */
  readonly providersOf: (song: SongId) => readonly string[];
  /** Whether another computer serves the web app. */
  readonly canFailOver: boolean;
}

export interface AffectedListener {
  readonly player: string;
  readonly person: string;
  /** Whether their music would stop. */
  readonly silent: boolean;
  /** Whether their browser seems to run on the computer that goes offline. */
  readonly local: boolean;
  /** The other computers that have their song. */
  readonly from: readonly string[];
}

/** Everyone who listens through this computer, or gets their song from it. */
export function affectedListeners(
  off: PeerId,
  activities: Activities,
  { providersOf, canFailOver }: Sources,
): AffectedListener[] {
  const { sends = [], devices = [] } = activities.get(off) ?? {};
  const speakersLeft: ReadonlySet<string> = speakersWithout(off, activities);
  return [...activities].flatMap(([computer, { listeners }]) => {
    const isServed = computer === off;
    if (!isServed && !sends.some(({ to, isCopy }) => to === computer && !isCopy)) return [];
    return listeners.map(({ player, person, song, isHere }) => {
      const from = providersOf(song).filter((provider) => provider !== off);
      // Music apps and the `play` command aren't devices, and only know one address.
      const type = devices.find(({ id }) => id === player)?.type;
      const movesOn = type === 'speaker' ? speakersLeft.has(player) : type !== undefined && canFailOver;
      const silent = (from.length === 0 && !isStationId(song)) || (isServed && !movesOn);
      return { player, person, silent, local: isServed && isHere && type === 'computer', from };
    });
  });
}
