// The household simulation's story generator and shrinker.
import t from 'tap';
import { ACTIONS } from '../../household/actions.ts';
import { shrink } from '../../household/shrink.ts';
import { choose, storyOf } from '../../household/story.ts';

const seeds = Array.from({ length: 50 }, (_, seed) => seed);

t.test('a seed always gives the same story, and other seeds give other ones', async (t) => {
  t.strictSame(storyOf(7), storyOf(7));
  t.equal(new Set(seeds.map((seed) => JSON.stringify(storyOf(seed)))).size, seeds.length);
});

t.test('stories use every action, and name no others', async (t) => {
  const used = new Set(seeds.flatMap((seed) => storyOf(seed).map(({ action }) => action)));
  t.strictSame([...used].sort(), Object.keys(ACTIONS).sort());
  const followUps = Object.values(ACTIONS).flatMap((action) => action.followUps ?? []);
  t.strictSame(
    followUps.filter((name) => !used.has(name)),
    [],
  );
});

t.test('a step keeps its choice when others drop out, and a follow-up prefers the same computer', async (t) => {
  const computers = ['attic', 'den', 'hall'].map((computer) => ({ computer }));
  const files = computers.flatMap((choice) => ['Amber', 'Birch'].map((song) => ({ ...choice, song })));
  for (const taste of seeds) {
    const chosen = choose(files, taste);
    const fewer = files.filter((file, i) => file === chosen || i % 2 === 0);
    t.strictSame([choose(fewer, taste), choose(computers, taste)?.computer], [chosen, chosen?.computer]);
  }
  t.equal(new Set(seeds.map((taste) => choose(files, taste))).size, files.length);
  t.equal(choose([], 1), undefined);
});

t.test('shrinking leaves only the steps that the failure needs', async (t) => {
  const needed = [0, 13, 14, 31, 49];
  const retry = async (steps: readonly number[]) => (needed.every((step) => steps.includes(step)) ? steps : undefined);
  t.strictSame(await shrink(seeds, { retry, hasBudget: () => true }), needed);
});

t.test('shrinking stops when its budget is used up, with the shortest story so far', async (t) => {
  let tries = 0;
  const retry = async (steps: readonly number[]) => ((tries += 1), steps.includes(0) ? steps : undefined);
  const steps = await shrink(seeds, { retry, hasBudget: () => tries < 2 });
  t.strictSame([tries, steps], [2, [...seeds.slice(0, 24), 49]]);
});
