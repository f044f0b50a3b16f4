// Random stories of marks on two computers, while the music is retagged, re-ripped, moved, edited and restored.
// test/sim/marks/oracle.ts has the rule and its allowances.
import t from 'tap';
import { effort, seed } from '../../fixtures/effort.ts';
import { failureOf } from '../../sim/marks/story.ts';

const STORIES = effort({ short: 10, long: 300 });

t.test('a mark stays on the music that was marked, and reaches no other', async (t) => {
  for (let story = seed; story < seed + STORIES; story++) {
    const failure = await failureOf(story);
    if (failure) return void t.fail(`the story of SEED=${story} fails`, { story: failure });
  }
  t.pass(`${STORIES} stories from SEED=${seed}`);
});
