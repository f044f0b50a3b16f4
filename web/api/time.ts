// The network clock, which devices use to play in sync.
import { compare, FollowingClock, type ClockOffset, midpoint, NEAR_MS } from '../../lib/clocks/following-clock.ts';
import { api } from './client.ts';

const clock = new FollowingClock(() => performance.now(), Date.now());

/** Network time in milliseconds, valid once `isTimed()`. */
export const networkNow = (): number => clock.now();

/** Computers' clocks drift apart by less than this fraction of the elapsed time. */
const DRIFT = 0.000_1;

/** If the page's clock is off by this much more than its possible error, one of the clocks has stopped or jumped. */
const APART_MS = 1_000;

/** The clock's greatest possible error when it was last set, and `performance.now()` at that moment. */
let set = { errorMs: Infinity, at: 0 };
const errorNow = (): number => set.errorMs + DRIFT * (performance.now() - set.at);

export const isTimed = (): boolean => set.errorMs < Infinity;

function correct({ least, most }: ClockOffset, isSmooth = false): void {
  const ms = midpoint({ least, most });
  if (isSmooth && Math.abs(ms) < NEAR_MS) clock.follow(ms);
  else clock.jump(ms);
  set = { errorMs: Math.abs(most - least) / 2, at: performance.now() };
}

/** Sets the clock from a timestamp in a response, if the round trip was short enough to improve its accuracy. */
export function applyTimeSample(houseMs: number, askedAt: number): void {
  const least = houseMs - networkNow();
  const most = least + performance.now() - askedAt;
  // On some systems the page's clock stops while the device sleeps. The house's goes back if its only computer
  // restarts after a correction of its clock.
  const isApart = Math.max(least, -most) > errorNow() + APART_MS;
  if (!isKept && (isApart || (most - least) / 2 < errorNow())) correct({ least, most });
}

const askHouse = async (): Promise<number> => (await api('GET /api/time')).houseMs;

/** Requests the network time once, for when no other response includes it. */
export async function learnTime(): Promise<void> {
  const askedAt = performance.now();
  applyTimeSample(await askHouse(), askedAt);
}

/** Whether the clock is being synchronised periodically. Single samples are ignored meanwhile. */
let isKept = false;
/** Counts the calls of keepTime(), so that the loops of earlier calls stop. */
let turns = 0;
let dueAt = 0;
/** If the clock's possible error is at least this, it jumps to the measured time instead of moving smoothly. */
const FAR_MS = 3;

/** Starts or stops synchronising the clock periodically. */
export function keepTime(isWanted: boolean): void {
  isKept = isWanted;
  turns += 1;
  if (isWanted) void keep(turns);
}

async function keep(turn: number): Promise<void> {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, Math.max(0, dueAt - performance.now())));
    const lead = turn === turns ? await compare(networkNow, askHouse).catch(() => undefined) : undefined;
    if (turn !== turns) return;
    if (lead) correct(lead, errorNow() < FAR_MS);
    dueAt = performance.now() + clock.pauseMs;
  }
}
