// How much of a song counts as heard.
import t from 'tap';
import { ListeningTime } from '../../../lib/music/listened.ts';

const listened = new ListeningTime();

t.test('a song that plays is heard, also while nobody looks', async (t) => {
  listened.from(0, 100);
  t.equal(listened.to(0.25, 100.25), 0.25);
  t.equal(listened.to(60.25, 160.25), 60, 'a page that was held up');
});

t.test('jumps are not heard', async (t) => {
  listened.from(0, 100);
  t.equal(listened.to(90, 100.25), 0, 'forward');
  t.equal(listened.to(20, 100.5), 0, 'back');
  t.equal(listened.to(20.25, 100.75), 0.25);
});

t.test('a pause gives nobody the time to jump to the end', async (t) => {
  listened.from(0, 100);
  listened.to(10, 110);
  // Four minutes later somebody goes on near the end.
  listened.from(235, 350);
  t.equal(listened.to(235.25, 350.25), 0.25);
  t.equal(listened.to(240, 355), 4.75);
});
