// The quick run of the simulation of listening. `npm run simulate -- listening` plays any range of seeds.
import t from 'tap';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { effort } from '../../fixtures/effort.ts';
import { chance } from '../../sim/chance.ts';
import { House } from '../../sim/listening/house.ts';
import { listOf, resetLibrary } from '../../sim/listening/music.ts';
import { bundlePage } from '../../sim/listening/page.ts';
import { describeFailure, type Outcome, playStory } from '../../sim/listening/story.ts';
import { inVirtualTime, Time } from '../../sim/listening/time.ts';

/** The first few of these have hidden songs and both kinds of trips. */
const SEEDS = Array.from({ length: effort({ short: 16, long: 300 }) }, (_, i) => 21 + i);
/** These have rare turns: a new cut of a playing or paused book, computers that fail at awkward moments, a page that
 *  comes home to queued songs which its own list lacks, and songs that are queued while the computers are apart. */
const RARE_SEEDS = [338, 400, 660, 752, 1_039, 1_068, 1_132, 1_637, 1_963];

const loadPage = await bundlePage();

t.test('books continue, queues keep songs and play what they show, and plays count for who started them', async (t) => {
  const outcomes = [];
  for (const seed of [...SEEDS, ...RARE_SEEDS]) outcomes.push(await playStory(seed, loadPage));

  t.same(outcomes.filter(({ fault }) => fault).map(describeFailure), []);
  for (const kind of Object.keys(outcomes[0]!.checks) as (keyof Outcome['checks'])[])
    t.ok(
      outcomes.some(({ checks }) => checks[kind] > 0),
      `the stories have checked ${kind}`,
    );
});

t.test('an episode that ends during a failover is finished on a computer that never had its queue', async (t) => {
  resetLibrary();
  const time = new Time();
  const episodes = listOf('podcast');

  const finished = await inVirtualTime(time, chance(1, 'product'), async () => {
    const house = new House({ seed: 1, time, loadPage, isVerbose: false });
    const phone = house.browsers[0]!;
    for (const computer of house.computers) house.start(computer);
    house.open(phone);
    await time.pass(15_000);

    const first = phone.computer!;
    const second = house.computers.find((one) => one !== first)!;
    house.setSplit(true);
    phone.web.playSongs(episodes);
    await time.pass(episodes[0]!.durationMs - 500);
    house.crash(first);
    await time.pass(15_000);

    const all = await second.people((people) => people.finished.of(profileNamed(phone.person).profile));
    phone.close({ isCrash: true });
    house.crash(second);
    return all.map(({ song }) => song);
  });

  t.same(finished, [episodes[0]!.id]);
});

t.test('Play starts on the phone where it is pressed, unless that one is a remote control', async (t) => {
  resetLibrary();
  const time = new Time();

  const heard = await inVirtualTime(time, chance(1, 'product'), async () => {
    const house = new House({ seed: 1, time, loadPage, isVerbose: false });
    for (const computer of house.computers) house.start(computer);
    for (const browser of house.browsers) house.open(browser);
    await time.pass(15_000);

    const [first, second] = house.browsers.map(({ web }) => web);
    const steps = [
      () => second.setProfile('Anna'),
      () => first.playSongs(listOf('Anna')),
      second.toggle,
      second.toggle,
      first.toggle,
      second.toggle,
      () => first.setProfile('Ben'),
      () => first.playSongs(listOf('Ben')),
      () => second.setProfile('Ben'),
    ];
    const albums = [];
    for (const step of steps) {
      step();
      await time.pass(3_000);
      albums.push(house.browsers.map(({ sound }) => sound?.song?.album[0] ?? '-').join(''));
    }

    for (const browser of house.browsers) browser.close({ isCrash: true });
    for (const computer of house.computers) house.crash(computer);
    return albums;
  });

  t.same(heard.slice(0, 6), ['--', 'A-', '--', 'A-', '--', '-A']);
  t.same(heard.slice(6), ['-A', 'BA', 'B-'], "another person leaves Anna's devices alone, and stops her music here");
});

t.test('an offline book that resumes in a later part keeps the queued song, also at home', async (t) => {
  resetLibrary();
  const time = new Time();
  const book = listOf('book');
  const [single, another] = listOf('singles');

  const orders = await inVirtualTime(time, chance(1, 'product'), async () => {
    const house = new House({ seed: 1, time, loadPage, isVerbose: false });
    const phone = house.browsers[0]!;
    for (const computer of house.computers) house.start(computer);
    house.open(phone);
    await time.pass(15_000);

    const { web } = phone;
    const steps = [
      () => web.playSongs(book),
      () => web.addSongs([single], 'next', ''),
      web.toggle,
      () => phone.setOnline(false),
      () => web.setFinished(book.slice(0, 1), true, book),
      web.toggle,
      () => phone.setOnline(true),
      () => web.playSongs(book, { at: 0, seconds: 60 }),
      () => web.jump(web.queue.value.entries.at(-1).id),
      () => web.playSongs(book, { at: 0, seconds: 60 }),
      () => web.addSongs([another], 'next', ''),
      () => phone.setOnline(false),
      web.next,
      web.next,
      () => phone.setOnline(true),
    ];
    const upcoming = [];
    for (const step of steps) {
      step();
      await time.pass(20_000);
      const { entries, index } = web.queue.value;
      upcoming.push(entries.slice(index).map(({ song }: { song: { id: string } }) => song.id));
    }

    phone.close({ isCrash: true });
    for (const computer of house.computers) house.crash(computer);
    return upcoming;
  });

  const wanted = [...book.slice(1), single!].map(({ id }) => id);
  t.same(orders.slice(5, 7), [wanted, wanted]);

  const parts = book.map(({ id }) => id);
  t.same(orders.slice(-2), [parts, parts], "a song that has played doesn't return with an earlier part");
});

t.test('a page that comes home keeps what others queued, but not what it played or removed', async (t) => {
  resetLibrary();
  const time = new Time();
  const [played, removed, theirs] = listOf('singles');
  const album = listOf('Anna');

  const upcoming = await inVirtualTime(time, chance(1, 'product'), async () => {
    const house = new House({ seed: 1, time, loadPage, isVerbose: false });
    for (const computer of house.computers) house.start(computer);
    for (const browser of house.browsers) house.open(browser);
    await time.pass(15_000);

    const phone = house.browsers[0]!;
    const laptop = house.browsers[1]!;
    const steps = [
      () => laptop.web.setProfile('Anna'),
      () => phone.web.playSongs(album),
      () => phone.web.addSongs([played, removed], 'next', ''),
      () => phone.setOnline(false),
      () => laptop.web.addSongs([theirs], 'queue', ''),
      () => phone.web.next(),
      () => phone.web.playSongs(album),
      () => phone.close({ isCrash: false }),
      () => house.open(phone),
      () => phone.web.removeEntries([phone.web.queue.value.entries[phone.web.queue.value.index + 1].id]),
      () => phone.setOnline(true),
    ];
    for (const step of steps) {
      step();
      await time.pass(5_000);
    }

    const { entries, index } = phone.web.queue.value;
    for (const browser of house.browsers) browser.close({ isCrash: true });
    for (const computer of house.computers) house.crash(computer);
    return entries.slice(index, index + 3).map(({ song }: { song: { id: string } }) => song.id);
  });

  t.same(upcoming, [album[0]!.id, theirs!.id, album[1]!.id]);
});
