// A few stories of the household simulation. `npm run household` plays more, and shortens those that fail.
import t from 'tap';
import { play, storyText } from '../../household/play.ts';
import { storyOf } from '../../household/story.ts';

for (const seed of [10, 12]) {
  t.test(`nothing is lost in the household's story ${seed}`, async (t) => {
    const outcome = await play(storyOf(seed));
    t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
    t.ok(outcome.told.length >= 20, 'most of its steps happen');
  });
}
