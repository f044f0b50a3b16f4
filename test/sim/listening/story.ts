// Plays the story of one seed: random actions with pauses between them, until everything is connected again.
import { integerBetween, type Random } from '../../../lib/random.ts';
import type { Millis } from '../../../lib/time.ts';
import { chance, pick } from '../chance.ts';
import { ACTIONS, listenInApp } from './actions.ts';
import { House } from './house.ts';
import { PEOPLE, resetLibrary, WORKS } from './music.ts';
import type { Oracle } from './oracle.ts';
import type { LoadPage } from './page.ts';
import { QUEUE_ACTIONS } from './queue-actions.ts';
import type { Action, Scene } from './scene.ts';
import { inVirtualTime, Time } from './time.ts';
import { TRIP } from './trip.ts';

const ACTIONS_PER_STORY = 20;
/** Long enough for a page to notice a failure, and to find another computer. */
const SETTLE_MS: Millis = 15_000;

export interface Outcome {
  readonly seed: number;
  readonly story: readonly string[];
  /** The first broken invariant. */
  readonly fault: string | undefined;
  readonly checks: Oracle['checks'];
}

function someAction(scene: Scene, actions: readonly Action[]): Action | undefined {
  const possible = actions.filter(({ isPossible }) => isPossible(scene));
  let left = scene.random() * possible.reduce((sum, { weight }) => sum + weight, 0);
  return possible.find(({ weight }) => (left -= weight) < 0);
}

async function live(
  house: House,
  random: Random,
  { beginsWithTrip, actions }: { readonly beginsWithTrip: boolean; readonly actions: readonly Action[] },
): Promise<void> {
  const { time, computers, browsers } = house;
  const marks: Scene['marks'] = new Map();
  const someScene = (): Scene => {
    const cast = { browser: pick(random, browsers), computer: pick(random, computers), appUser: pick(random, PEOPLE) };
    return { house, random, marks, ...cast };
  };

  for (const computer of computers) house.start(computer);
  // Most works are half heard already, the first episode more recently than the second.
  for (const work of WORKS.toReversed()) {
    if (random() < 0.7) await listenInApp({ ...someScene(), appUser: 'Anna' }, work);
    await time.pass(1_000);
  }
  for (const browser of browsers) house.open(browser);
  await time.pass(SETTLE_MS);

  for (let step = 0; step < ACTIONS_PER_STORY; step += 1) {
    await house.check();
    if (house.fault) return;

    const scene = someScene();
    const action = step === 0 && beginsWithTrip && TRIP.isPossible(scene) ? TRIP : someAction(scene, actions);
    await action?.run(scene);
    await time.pass(SETTLE_MS + 1_000 * integerBetween(random, 0, random() < 0.25 ? 100 : 15));
  }
}

async function reconnect(house: House): Promise<void> {
  const { time, computers, browsers } = house;
  await house.check();
  house.note('everything is switched on and connected');
  house.setSplit(false);
  for (const computer of computers) if (!computer.isUp) house.start(computer);
  for (const browser of browsers) {
    browser.setOnline(true);
    if (!browser.web) house.open(browser);
  }

  await time.pass(SETTLE_MS);
  await house.check();
  await house.checkPlays();
  await house.queued.check();
}

export function playStory(seed: number, loadPage: LoadPage, { isVerbose = false } = {}): Promise<Outcome> {
  resetLibrary();
  const time = new Time();
  return inVirtualTime(time, chance(seed, 'product'), async () => {
    const house = new House({ seed, time, loadPage, isVerbose });
    try {
      // The other stories are mostly about books.
      const actions = seed % 4 === 0 ? [...ACTIONS, ...Object.values(QUEUE_ACTIONS)] : ACTIONS;
      // A trip needs a calm house, which is rare later on.
      await live(house, chance(seed, 'story'), { beginsWithTrip: seed % 3 === 0, actions });
      if (!house.fault) await reconnect(house);
      return { seed, story: [...house.story], fault: house.fault, checks: house.oracle.checks };
    } finally {
      for (const browser of house.browsers) browser.close({ isCrash: true });
      for (const computer of house.computers) if (computer.isUp) house.crash(computer);
      await time.pass(0);
    }
  });
}

export const describeFailure = ({ seed, story, fault }: Outcome): string =>
  [`Seed ${seed}: ${fault}`, ...story, `To replay it, run: npm run simulate -- listening ${seed} --verbose`].join('\n');
