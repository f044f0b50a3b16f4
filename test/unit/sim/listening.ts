// The quick run of the simulation of listening. `npm run simulate -- listening` plays any range of seeds.
import t from 'tap';
import { effort } from '../../fixtures/effort.ts';
import { bundlePage } from '../../sim/listening/page.ts';
import { describeFailure, playStory } from '../../sim/listening/story.ts';

/** The first few of these have hidden songs and both kinds of trips. */
const SEEDS = Array.from({ length: effort({ short: 16, long: 300 }) }, (_, i) => 21 + i);

t.test('books continue, queues play what they show, and plays count for who started them', async (t) => {
  const loadPage = await bundlePage();
  const outcomes = [];
  for (const seed of SEEDS) outcomes.push(await playStory(seed, loadPage));

  t.same(outcomes.filter(({ fault }) => fault).map(describeFailure), []);
  for (const kind of ['places', 'queues', 'hidden', 'plays', 'trips', 'offers', 'cuts'] as const)
    t.ok(
      outcomes.some(({ checks }) => checks[kind] > 0),
      `the stories have checked ${kind}`,
    );
});
