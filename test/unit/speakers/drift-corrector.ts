// Loudspeakers in virtual time, each with its own clock and its own hiccups.
import t from 'tap';
import { seededRandom } from '../../../lib/random.ts';
import { DriftCorrector } from '../../../peer/speakers/drift-corrector.ts';

/** Time between two readings. */
const TICK_MS = 200;
/** Sound that mpv has handed to the sound card already, at the old speed. */
const BUFFERED_TICKS = 2;

interface Loudspeaker {
  /** Place at the start, compared with the others. */
  readonly startMs?: number;
  /** Milliseconds that its sound card gains in a second. */
  readonly driftMs?: number;
  /** Greatest error of a reading. */
  readonly noiseMs?: number;
  /** Greatest time from a jump to its sound. */
  readonly seekMs?: number;
  /** Silence in the middle of the minute, after which the music goes on where it was. */
  readonly gapMs?: number;
  readonly minutes?: number;
}

/** Distance from the others after each reading, and how often the music jumped. */
function play({ startMs = 0, driftMs = 0, noiseMs = 0, seekMs = 10, gapMs = 0, minutes = 1 }: Loudspeaker) {
  const random = seededRandom(1);
  const keep = new DriftCorrector();
  const speeds = Array.from({ length: BUFFERED_TICKS }, () => 1);
  const distances: number[] = [];
  let distanceMs = startMs;
  let jumps = 0;
  const ticks = (minutes * 60_000) / TICK_MS;
  for (let tick = 1; tick <= ticks; tick++) {
    const speed = speeds.shift() as number;
    distanceMs += TICK_MS * (speed - 1) + (driftMs * TICK_MS) / 1_000 - (tick === ticks / 2 ? gapMs : 0);
    const atMs = tick * TICK_MS;
    const seconds = (atMs + distanceMs + noiseMs * (2 * random() - 1)) / 1_000;
    const correction = keep.correct({ should: { seconds: 0, atMs: 0 }, heard: { seconds, atMs } });
    if (correction.kind === 'jump') {
      distanceMs = correction.seconds * 1_000 - atMs - seekMs * random();
      jumps += 1;
    }
    speeds.push(correction.kind === 'jump' ? 1 : correction.speed);
    distances.push(Math.abs(distanceMs));
  }
  return { distances, jumps };
}

const SETTLED = 5_000 / TICK_MS;

t.test('a loudspeaker is in step after 5 s, and stays there though its clock is wrong', async (t) => {
  for (const startMs of [-25, 25]) {
    const { distances, jumps } = play({ startMs, driftMs: 0.5, noiseMs: 5 });
    t.ok(Math.max(...distances.slice(SETTLED)) < 10);
    t.equal(jumps, 0);
  }
});

t.test('a gap is made up by one jump', async (t) => {
  const { distances, jumps } = play({ gapMs: 400 });
  t.equal(jumps, 1);
  t.ok(distances.filter((distanceMs) => distanceMs > 30).length <= 3);
});

t.test('one wrong reading changes nothing', async (t) => {
  const keep = new DriftCorrector();
  const said = [0, 0, 900, 0, 0].map((errorMs, i) => {
    const atMs = i * TICK_MS;
    return keep.correct({ should: { seconds: 7, atMs: 0 }, heard: { seconds: 7 + (atMs + errorMs) / 1_000, atMs } });
  });
  t.strictSame(said, Array(5).fill({ kind: 'speed', speed: 1 }));
});

t.test('a machine that jumps slowly does not stutter forever', async (t) => {
  const { jumps } = play({ startMs: 1_000, seekMs: 600, minutes: 10 });
  t.ok(jumps > 0);
  t.ok(jumps < 10);
});
