// The computers of the house, each with its listeners, songs and roles, and the transfers between them.
import { computed } from '@preact/signals';
import type { HouseJson } from '../../lib/api/house.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { activity } from '../api/activity.ts';
import { type Computer, computers, status, statusAt } from '../api/status.ts';

export type Listener = HouseJson[number]['listeners'][number];

/** A role that a computer holds. The coordinator is elected, and assigns the other roles. */
export type Job = 'coordinator' | keyof StatusJson['roles'];
export const JOBS: readonly Job[] = ['gateway', 'coordinator', 'music', 'users', 'recommendations'];

export interface HouseComputer extends Computer {
  readonly jobs: readonly Job[];
  readonly listeners: readonly Listener[];
  /** Number of songs; undefined until they are counted. */
  readonly songs: number | undefined;
  /** Songs that no other online computer has. */
  readonly only: number;
  /** The songs counted in `only` that no backup disk or offline computer has either. */
  readonly onlyUnsafe: number;
  /** When it was heard last; 0 if that is not known. */
  readonly heardAt: number;
  /** Whether it is in another location, which has its own roles. */
  readonly isRemote: boolean;
  /** Whether other computers are connected to it while this page's computer is not. */
  readonly isUnreachable: boolean;
  /** The version of spotify-peer that it runs, if that is known. */
  readonly version: string | undefined;
}

/** A transfer of audio between two computers. */
export interface Wire {
  readonly from: string;
  readonly to: string;
  /** Whether the receiver keeps it as a copy. Otherwise it is streamed to a listener. */
  readonly isCopy: boolean;
  readonly bytesPerSecond: number;
}

export const houseComputers = computed<readonly HouseComputer[]>(() => {
  const now = status.value;
  if (now === undefined) return [];

  const activities = new Map(activity.value.map((machine) => [machine.id, machine]));
  const held = new Map(now.copies?.machines?.map((machine) => [machine.id, machine] as const));
  const members = new Map(now.members.map((member) => [member.id, member]));
  const holderOf = (job: Job): string | null =>
    job === 'coordinator' ? (now.coordinator?.id ?? null) : now.roles[job];

  const unreachable = new Map(now.unreachable?.map((member) => [member.id, member]));
  const unmet = [...unreachable.values()]
    .filter(({ id }) => !computers.value.some((computer) => computer.id === id))
    .map(({ id, name }) => ({ id, name, isOnline: false, isLocal: false }));

  return [...computers.value, ...unmet].map((computer) => ({
    ...computer,
    isRemote: members.get(computer.id)?.distant === true,
    isUnreachable: unreachable.has(computer.id),
    version: (computer.isLocal ? now.peer : members.get(computer.id))?.version ?? undefined,
    jobs: JOBS.filter((job) => holderOf(job) === computer.id),
    listeners: activities.get(computer.id)?.listeners ?? [],
    songs: held.get(computer.id)?.songs,
    only: held.get(computer.id)?.only ?? 0,
    onlyUnsafe: held.get(computer.id)?.onlyUnsafe ?? held.get(computer.id)?.only ?? 0,
    heardAt:
      now.offline?.find(({ id }) => id === computer.id)?.sinceMs ??
      statusAt - (members.get(computer.id)?.lastHeardMs ?? statusAt),
  }));
});

/** A house with one computer has no copies or roles to explain. */
export const isOnlyComputer = computed(() => houseComputers.value.length === 1);

/** The busiest first. */
export const wires = computed<readonly Wire[]>(() => {
  const known = new Set(computers.value.filter(({ isOnline }) => isOnline).map(({ id }) => id));
  return activity.value
    .flatMap(({ id, sends }) =>
      sends.map(({ to, copy, bytesPerSecond }) => ({ from: id, to, isCopy: copy, bytesPerSecond })),
    )
    .filter(({ from, to, bytesPerSecond }) => bytesPerSecond > 0 && known.has(from) && known.has(to))
    .sort((a, b) => b.bytesPerSecond - a.bytesPerSecond);
});

/** Whether sound comes out of a computer, and not only of phones that it serves. */
export const isPlayingAudio = ({ listeners }: Pick<HouseComputer, 'listeners'>): boolean =>
  listeners.some(({ here }) => here);
