// Decides which ffmpeg runs may work now. A run that may not is held: it isn't started, or its output isn't read, so
// that the full pipe pauses it on every operating system.
import type { Millis } from '../../../lib/time.ts';

/** A listener with less audio than this in hand is never held. */
export const LEAD_MS: Millis = 10_000;
/** A run that takes this long over one part is waiting for its input or its player, and needs no core. */
export const IDLE_MS: Millis = 1_000;
/** After this long, a held run may make one part, because clients give up on a connection that stays silent. */
export const HELD_MS_MAX: Millis = 5_000;
/** Listeners who are well ahead take turns in steps of this much audio, so that a long recording blocks nobody. */
const STEP_MS: Millis = 60_000;

/** A client's request for the output of an ffmpeg process. */
export interface Demand {
  /** Tells players apart. A player is assumed to be playing its oldest request, and to be prefetching the others. */
  readonly client: string | undefined;
  /** `stream` is played as it arrives, `file` is played once it is complete, and `download` is stored for later. */
  readonly kind: 'stream' | 'file' | 'download';
}

export interface Run {
  /** Empty if the run is only finishing for the cache. */
  readonly demands: Iterable<Demand>;
  /** Whether the run has been started, and so counts against the limit of processes. */
  readonly hasProcess: boolean;
  /** When a player would reach the end of the output so far. Undefined before the first bytes. */
  readonly dryAt: Millis | undefined;
  readonly isHeld: boolean;
  /** When the run was last held or released. */
  readonly since: Millis;
}

export interface Capacity {
  readonly cores: number;
  readonly processes: number;
}

/** Most urgent first. A listener's stream is `start` before its first bytes, `runningLow` with less than `LEAD_MS` in
 *  hand, and `ahead` otherwise. `cache` is a run without requests. */
const RANKS = ['runningLow', 'start', 'prefetchStart', 'file', 'ahead', 'prefetch', 'download', 'cache'] as const;
type Rank = (typeof RANKS)[number];

interface Claim {
  readonly rank: Rank;
  /** Orders claims of one rank. */
  readonly order: number;
  /** Whether somebody is presumably listening to this run, or waiting to. */
  readonly isListener: boolean;
}

/** @param position how many older requests the same player has */
function claimOf({ dryAt }: Run, { kind }: Demand, position: number, now: Millis): Claim {
  if (kind === 'download') return { rank: 'download', order: 0, isListener: false };
  const leadMs = dryAt === undefined ? 0 : dryAt - now;
  // A prefetch gets its first seconds early too, in case it is being played after all.
  const isUrgent = kind === 'stream' && leadMs < LEAD_MS;
  if (position > 0) return { rank: isUrgent ? 'prefetchStart' : 'prefetch', order: position, isListener: false };
  if (isUrgent) return { rank: dryAt === undefined ? 'start' : 'runningLow', order: 0, isListener: true };
  if (kind === 'file') return { rank: 'file', order: 0, isListener: true };
  return { rank: 'ahead', order: Math.floor(leadMs / STEP_MS), isListener: true };
}

const byUrgency = (a: Claim, b: Claim): number => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank) || a.order - b.order;

/** A run that serves several requests ranks as the most urgent of them. */
function ranked<R extends Run>(runs: Iterable<R>, now: Millis): (Claim & { readonly run: R })[] {
  const counts = new Map<string, number>();
  const positionOf = ({ client, kind }: Demand): number => {
    if (client === undefined || kind === 'download') return 0;
    const position = counts.get(client) ?? 0;
    counts.set(client, position + 1);
    return position;
  };

  return Array.from(runs, (run) => {
    const claims = Array.from(run.demands, (demand) => claimOf(run, demand, positionOf(demand), now));
    const { rank = 'cache', order = 0 } = claims.sort(byUrgency)[0] ?? {};
    return { run, rank, order, isListener: claims.some(({ isListener }) => isListener) };
  }).sort(byUrgency);
}

/**
 * @param runs oldest first
 * @returns `released`: the held runs that may make their next part. `blocked`: listeners for whom no process is left.
 */
export function schedule<R extends Run>(
  runs: Iterable<R>,
  { cores, processes }: Capacity,
  now: Millis,
): { readonly released: R[]; readonly blocked: R[] } {
  const claims = ranked(runs, now);
  const started = claims.filter(({ run }) => run.hasProcess);
  let freeCores = cores;
  let freeProcesses = processes - started.length;
  // Half of the processes are reserved for listeners, because a process can't be taken back.
  let freeForOthers = Math.ceil(processes / 2) - started.filter(({ isListener }) => !isListener).length;

  const released: R[] = [];
  const blocked: R[] = [];
  for (const { run, rank, isListener } of claims) {
    // Runs that are running low don't use up a core, because one with slow input would keep it for the whole song.
    if (rank === 'runningLow') {
      if (run.isHeld) released.push(run);
    } else if (!run.isHeld) {
      if (now - run.since < IDLE_MS) freeCores--;
    } else if (!run.hasProcess && (freeProcesses <= 0 || (!isListener && freeForOthers <= 0))) {
      if (isListener) blocked.push(run);
    } else if (freeCores > 0 || now - run.since >= HELD_MS_MAX) {
      released.push(run);
      freeCores--;
      if (!run.hasProcess) freeProcesses--;
      if (!run.hasProcess && !isListener) freeForOthers--;
    }
  }
  return { released, blocked };
}
