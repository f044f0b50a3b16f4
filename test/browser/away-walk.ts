// A seeded random walk of taps, link cuts, restarts and returns. After every step, what is marked as downloaded plays,
// and nothing shows as playing while silent. After every return, each change has arrived once.
import t from 'tap';
import type { Random } from '../../lib/random.ts';
import { effort, isLong, oneOf, seed, seeded } from '../fixtures/effort.ts';
import { until } from '../lab/until.ts';
import { sampleOf, watchSilence } from './away-parts/walk-silence.ts';
import { EVENTS, firstStep, returnHome, type Step, TAPS } from './away-parts/walk-steps.ts';
import { startWorld, type World } from './away-parts/walk-world.ts';
import { withChromium } from './engine-parts/browser.ts';

const ROUNDS = effort({ short: 1, long: 8 });

/** A round has every event and every tap, so that even the short walk leaves none out. */
function drawRound(random: Random): Step[] {
  const left = [...EVENTS, ...TAPS];
  return Array.from({ length: left.length }, () => left.splice(left.indexOf(oneOf(random, left)), 1)).flat();
}

async function walk(world: World): Promise<void> {
  const rounds = Array.from({ length: ROUNDS }, () => drawRound(world.random));
  for (const step of [firstStep, ...rounds.flat(), returnHome]) {
    await step(world);
    await until(
      'the player shows what is heard',
      () => sampleOf(world.phone),
      ({ playing, tones }) => playing === world.house.titleOf(tones),
    );
  }
}

t.test('downloads play and nothing is lost on a random walk', withChromium, async (t) => {
  const world = await startWorld(t, seeded(t));
  const finished = new AbortController();
  try {
    await Promise.race([walk(world), watchSilence(world.phone, finished.signal)]);
    if (world.phone.errors.length > 0) throw new Error(`the page threw ${world.phone.errors.join('\n')}`);
    t.comment(world.steps.join('; '));
    t.pass(`the invariants hold for ${world.steps.length} steps`);
  } catch (error) {
    t.fail('the invariants hold', {
      problem: (error as Error).message,
      replay: `${isLong ? 'SPOTIFY_PEER_LONG=1 ' : ''}SEED=${seed} npm test -- away-walk`,
      steps: [...world.steps],
      screen: (await world.phone.page.innerText('body').catch(String)).replaceAll(/\n+/g, ' | '),
    });
  } finally {
    finished.abort();
  }
});
