// The one story of the household simulation that CI plays. household.ts has more.
import t from 'tap';
import { play, storyText } from '../../household/play.ts';
import { storyOf } from '../../household/story.ts';

t.test('no song is lost to a visitor, a replaced disk or an interrupted restore, also after 31 days', async (t) => {
  const story = storyOf(278);
  const outcome = await play(story.slice(0, story.findIndex(({ action }) => action === 'interruptRestore') + 1));
  const text = storyText(outcome);
  t.equal(outcome.breach, null, 'no rule is broken', { story: text });
  t.match(text, /empties the trash and leaves\. Its trash listed [1-9]/);
  t.match(text, /with only the new album .* Then 31 days pass/);
  t.match(text, /killed while it restores its lost songs\. Then 31 days pass/);
});
