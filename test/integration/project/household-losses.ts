// Stories of the household simulation about losses. household.ts has more.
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

for (const [claim, actions] of [
  ['links to an unplugged disk lose no song', ['addComputer', 'addAlbum', 'addAlbum', 'unplugLinkedFiles']],
  ['a share that loses a third of its albums loses no song', ['setUpWithNas', 'addAlbum', 'loseAlbumsOnShare']],
] as const) {
  t.test(claim, async (t) => {
    const story = actions.map((action) => ({ action, taste: 1, isHurried: false }));
    const outcome = await play(story, { isScripted: true });
    t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
    t.match(storyText(outcome), /Missing meanwhile: [1-9]/);
  });
}
