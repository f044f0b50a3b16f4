// The order in which a scan reads files while people search.
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { SCAN_SEARCHES_AT_ONCE } from '../../../../lib/limits.ts';
import type { SeenFile } from '../../../../storage/scanner/folders/folder.ts';
import { ScanLanes, type ScanWait } from '../../../../storage/scanner/scan-lanes.ts';

const SONG_BYTES = 40 * 2 ** 20;

const album = (folder: string, ...titles: string[]) => titles.map((title, i) => `${folder}/0${i + 1} ${title}.mp3`);
const FILLER = album('Bo Lind/Filler', ...'abcdefghi');

/** A scan that reads one file at each `step`. It begins with the filler, and then takes the given paths in order. */
function scanOf(paths: readonly string[], tags: Record<string, string[]> = {}) {
  const read: string[] = [];
  const readAhead: string[] = [];
  let finish = (): void => undefined;

  const lanes = new ScanLanes({
    clock: { now: () => 0 },
    lanesMax: () => 1,
    read: async (files) => {
      await new Promise<void>((resolve) => (finish = resolve));
      read.push(...files.map(({ path }) => path));
      return { isDiskBound: true };
    },
    readNames: async (files) => files.map(({ path }) => (readAhead.push(path), tags[path] ?? [])),
    nameOf: String,
    onUrgency() {},
    onChange() {},
  });
  const stamp = { sizeBytes: SONG_BYTES, ctimeMs: 1, inode: 1, device: 1, disk: '', isPlaceholder: false };
  lanes.add([...FILLER, ...paths].map((path, i): SeenFile => ({ path, mtimeMs: -i, ...stamp })));

  /** @returns the files that were read meanwhile */
  const step = async (times = 1) => {
    const from = read.length;
    for (let i = 0; i < times; i++) {
      finish();
      await setImmediate();
    }
    return read.slice(from);
  };
  const search = (query: string, wait: ScanWait = 'nothing', signal = new AbortController().signal) =>
    lanes.readFirst(query, wait, signal);
  return { lanes, step, search, readAhead };
}

const SALT = album('Quay/Salt Roads', 'Sugarcane', 'Low Tide', 'Moon Light');
const CAFE = album('AC-DC/Café & Bar', 'Espresso', '月光下');

t.test('the matching file is read next, then its album, and then the scan goes on', async (t) => {
  const { step, search } = scanOf([...CAFE, ...SALT]);
  await search('low tide');

  t.strictSame(await step(5), [FILLER[0], SALT[1], SALT[0], SALT[2], FILLER[1]]);
});

t.test("paths are matched with the library's words, folding and spacings", async (t) => {
  const cases = {
    'CAFE and bar': CAFE[0],
    acdc: CAFE[0],
    月光: CAFE[1],
    'quay moonlight': SALT[2],
    'sugar cane': SALT[0],
    'salt ro': SALT[0],
    mp3: FILLER[1],
    s: FILLER[1],
    'quay espresso': FILLER[1],
  };
  for (const [query, expected] of Object.entries(cases)) {
    const { step, search } = scanOf([...CAFE, ...SALT]);
    await search(query);
    t.equal((await step(2))[1], expected, query);
  }
});

t.test('a whole name beats the many files that only contain it', async (t) => {
  const others = [1, 2, 3, 4].flatMap((n) => album(`Band ${n}/Hits`, 'Help Me', 'Helpless'));
  const wanted = album('Reeds/First', 'Help');
  const { step, search } = scanOf([...others, ...wanted]);
  await search('help');

  t.equal((await step(2))[1], wanted[0]);
});

t.test("a later search overtakes an earlier one's album, even if the earlier page asks again", async (t) => {
  const { step, search } = scanOf([...CAFE, ...SALT]);
  await search('salt roads');
  await step();
  await search('espresso');
  await search('salt roads');

  t.strictSame(await step(5), [SALT[0], ...CAFE, SALT[1], SALT[2]]);
});

t.test('a folder that is too large for an album only gives its matching files', async (t) => {
  const { step, search } = scanOf(Array.from({ length: 300 }, (_, i) => `Downloads/Song ${i}.mp3`));
  await search('song 299');

  t.strictSame(await step(3), [FILLER[0], 'Downloads/Song 299.mp3', FILLER[1]]);
});

t.test(
  "tags are read ahead for one file of each folder, and for the rest only if the path doesn't name it",
  async (t) => {
    const nameless = ['F01/ABCD.mp3', 'F01/EFGH.mp3'];
    const tags = { [SALT[0]!]: ['Sugarcane', 'Quay'], [nameless[0]!]: ['Heron'], [nameless[1]!]: ['Snipe'] };
    const { step, search, readAhead } = scanOf([...SALT, ...nameless], tags);
    await step();
    t.strictSame(readAhead.toSorted(), [FILLER[1], ...nameless, SALT[0]]);

    await search('snipe');
    t.equal((await step(2))[1], nameless[1]);
  },
);

t.test('a search waits only for a file that it has moved forward, and only until it gives up', async (t) => {
  const { lanes, step, search } = scanOf(SALT);
  t.strictSame(await search('nowhere', 'file'), []);
  t.notOk(lanes.isUrgent);

  const late = new AbortController();
  const givingUp = search('salt', 'folder', late.signal);
  const waiting = search('moon', 'file');
  await setImmediate();
  t.ok(lanes.isUrgent);

  await step(2);
  t.match(await waiting, [{ path: SALT[2] }]);
  late.abort();
  t.match(await givingUp, { length: 1 });
});

t.test('a flood of searches is cut off, and every file is still read once', async (t) => {
  const paths = Array.from({ length: 50 }, (_, i) => album(`Band ${i}/Hits`, `Song ${i}`)).flat();
  const { lanes, step, search } = scanOf(paths);
  const answers = Promise.all(paths.map((_, i) => search(`song ${i}`, 'file')));

  t.strictSame((await step(FILLER.length + paths.length)).sort(), [...FILLER, ...paths].sort());
  t.equal((await answers).flat().length, SCAN_SEARCHES_AT_ONCE);
  t.has(lanes.progress, { scanning: false, filesDone: FILLER.length + paths.length });
});
