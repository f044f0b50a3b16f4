// What a machine keeps in the network that it is in, and in networks that it has left: their shares of the bound, and for how long.
import { mkdtemp, open, readdir, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { NETWORK_HASH_BYTES } from '../../../../lib/crypto/network-key.ts';
import { type PayloadId, randomId, type SongId } from '../../../../lib/ids.ts';
import { CHUNK_BYTES } from '../../../../lib/limits.ts';
import { wholeDiskBytes } from '../../../../storage/cache/entry.ts';
import { chunksName } from '../../../../storage/cache/folder.ts';
import { moveNetworkCache, NetworkCache, type NetworkCacheOptions, sweepNetworkCaches } from '../../../../storage/cache/network-cache.ts';
import { copyCaches, moveCaches } from '../../../../storage/cache/move-caches.ts';
import { ABANDONED_MS, type Fate } from '../../../../storage/cache/other-caches.ts';
import { TRANSCODED } from '../../../../storage/cache/transcoded-songs.ts';
import { openDatabase } from '../../../../storage/database.ts';
import { OpenFiles } from '../../../../storage/open-files.ts';
import { fillCache, madeSong, type MadeSong } from '../../../fixtures/made-song.ts';

const SONG_BYTES = 3 * CHUNK_BYTES;
const EACH = wholeDiskBytes(SONG_BYTES);
const DAY_MS = 86_400_000;
const songs = (count: number): MadeSong[] => Array.from({ length: count }, () => madeSong(SONG_BYTES));
const payloadsOf = (made: readonly MadeSong[]): PayloadId[] => made.map(({ payload }) => payload).sort();
const fatesOf = (made: readonly MadeSong[], fate: Fate = 'spare') => new Map(made.map(({ payload }) => [payload, fate]));

async function machine(t: Test) {
  const data = await mkdtemp(join(tmpdir(), 'network-cache-'));
  const folder = join(data, 'cache');
  const [database, files] = [await openDatabase(data), new OpenFiles()];
  const told: string[] = [];
  const optionsFor = (bytesMax: number): NetworkCacheOptions => ({ data, bytesMax, database, files, log: (event, facts) => told.push(`${event} ${facts['payload'] ?? facts['what']}`) });
  const caches: NetworkCache[] = [];
  t.teardown(async () => {
    for (const cache of caches) await cache.close();
    await files.close();
    await database.close();
    await rm(data, { recursive: true });
  });
  const enter = async (network: string, bytesMax = 100 * EACH): Promise<NetworkCache> => {
    const cache = await NetworkCache.open(network, optionsFor(bytesMax));
    caches.push(cache);
    return cache;
  };
  /** Leaves these songs there, each used a day after the one before. */
  const leave = async (network: string, made: readonly MadeSong[], agoMs = 0): Promise<void> => {
    const cache = await enter(network);
    for (const song of made) t.ok(await fillCache(cache.chunks, song));
    await cache.close();
    const setUsed = (name: string, ms: number): Promise<void> => utimes(join(folder, network, name), new Date(), new Date(Date.now() - ms));
    for (const [i, { payload }] of made.entries()) await setUsed(chunksName(payload), agoMs + (made.length - i) * DAY_MS);
    await setUsed('used', agoMs);
  };
  const left = async (network: string): Promise<string[]> =>
    (await readdir(join(folder, network)).catch(() => [])).filter((name) => name.endsWith('.chunks')).map((name) => name.slice(0, -'.chunks'.length)).sort();
  return { folder, told, optionsFor, enter, leave, left };
}

t.test('the caches of all networks together keep the bound, and that of today has half of it at least', async (t) => {
  const { enter, leave } = await machine(t);
  await leave('one', songs(2));
  await leave('two', songs(1));
  const room = async (network: string, bytesMax: number): Promise<number> => {
    const cache = await enter(network, bytesMax);
    await cache.close();
    return cache.chunks.bytesMax;
  };
  t.equal(await room('three', 10 * EACH), 7 * EACH);
  t.equal(await room('one', 10 * EACH), 9 * EACH, 'its own counts in its own');
  t.equal(await room('three', 4 * EACH), 2 * EACH);
});

t.test('a start with a smaller bound lets nothing go before it is known what is the last', async (t) => {
  const { enter, leave } = await machine(t);
  const [last, free] = songs(2) as [MadeSong, MadeSong];
  await leave('one', [last, free]);
  const cache = await enter('one', EACH);
  t.equal(cache.chunks.songs, 2);
  t.notOk(await fillCache(cache.chunks, madeSong(100)));
  cache.chunks.judgeWith((payload) => (payload === last.payload ? 'last' : 'free'));
  t.strictSame(cache.chunks.payloads(), [last.payload]);
});

t.test('a song that rots in many places is told of once', async (t) => {
  const { folder, told, enter } = await machine(t);
  const made = songs(2);
  const cache = await enter('one');
  for (const song of made) {
    await fillCache(cache.chunks, song);
    const file = await open(join(folder, 'one', chunksName(song.payload)), 'r+');
    for (const index of [0, 2]) await file.write(Buffer.alloc(9), 0, 9, 4_096 + index * CHUNK_BYTES);
    await file.close();
  }
  for (const { payload } of made) for (const index of [0, 1, 2]) await cache.chunks.read(payload, index);
  t.strictSame(told, made.map(({ payload }) => `damaged ${payload}`));
});

t.test('a cache that nobody came back to for thirty days goes; of the others what was used least recently, until they take half of the bound', async (t) => {
  const { folder, optionsFor, leave, left } = await machine(t);
  const [today, last, away] = [songs(1), songs(2), songs(4)];
  await leave('today', today, 2 * ABANDONED_MS);
  await leave('last', last);
  await leave('away', away, ABANDONED_MS - DAY_MS);
  const gone = songs(2);
  await leave('gone', gone, ABANDONED_MS + DAY_MS);
  const fates = new Map(Object.entries({ today, last, away, gone }).map(([network, made]) => [network, fatesOf(made)]));
  const sweep = (count: number, ...staying: string[]): Promise<void> => sweepNetworkCaches({ network: 'today', fates, left: new Set(staying) }, optionsFor(2 * count * EACH), Date.now());
  await sweep(6);
  t.same((await readdir(folder)).sort(), ['away', 'last', 'today']);
  t.strictSame([await left('last'), await left('away')], [payloadsOf(last), payloadsOf(away)]);
  await sweep(4);
  t.strictSame(await left('away'), payloadsOf(away.slice(2)));
  await sweep(1, 'last');
  t.strictSame([await left('last'), await left('away')], [payloadsOf(last), []], 'whoever has just left one may be back in a moment');
  await sweep(0);
  t.strictSame([await left('last'), await left('today')], [[], payloadsOf(today)]);
});

t.test('a cache that was left keeps its last copies, however old or large it is', async (t) => {
  const { optionsFor, leave, left } = await machine(t);
  const [last, unjudged, deleted, spare] = songs(4) as [MadeSong, MadeSong, MadeSong, MadeSong];
  await leave('away', [last, unjudged, deleted, spare]);
  const fates = new Map([['away', new Map([...fatesOf([last], 'last'), ...fatesOf([deleted], 'trash'), ...fatesOf([spare])])]]);
  await sweepNetworkCaches({ network: 'today', fates }, optionsFor(0), Date.now());
  t.strictSame(await left('away'), payloadsOf([last, unjudged, deleted]));
  await sweepNetworkCaches({ network: 'today', fates }, optionsFor(0), Date.now() + 2 * ABANDONED_MS);
  t.strictSame(await left('away'), payloadsOf([last, unjudged]));
});

t.test('moving caches to another disk never replaces a whole copy with a newer part of it', async (t) => {
  const { folder, optionsFor, enter, leave } = await machine(t);
  const network = 'a'.repeat(2 * NETWORK_HASH_BYTES);
  const [song, other] = songs(2) as [MadeSong, MadeSong];
  const disk = `${folder}-disk`;
  await leave(network, [song]);
  await moveCaches(folder, disk);
  await utimes(join(disk, network, chunksName(song.payload)), 0, 0);
  // While the disk is unplugged, the song is played in part.
  const standIn = await enter(network);
  await fillCache(standIn.chunks, song, [2]);
  await fillCache(standIn.chunks, other);
  await standIn.close();
  await copyCaches(folder, disk);
  await moveCaches(folder, disk);
  const moved = await NetworkCache.open(network, { ...optionsFor(9 * EACH), folder: disk });
  t.strictSame(moved.chunks.completed().sort(), payloadsOf([song, other]));
  await moved.close();
});

t.test('moving caches to another disk leaves unrelated files where they are', async (t) => {
  const { folder, leave } = await machine(t);
  const [network, disk] = ['a'.repeat(2 * NETWORK_HASH_BYTES), `${folder}-disk`];
  await leave(network, songs(1));
  await writeFile(join(folder, 'notes.txt'), 'not a cache');
  await moveCaches(folder, disk);
  t.strictSame([await readdir(folder).catch(() => []), await readdir(disk)], [['notes.txt'], [network]]);
});

t.test('of a cache that was left, transcoded songs go first', async (t) => {
  const { folder, optionsFor, leave, left } = await machine(t);
  const away = songs(1);
  await leave('away', away);
  await writeFile(join(folder, 'away', `song${TRANSCODED}`), Buffer.alloc(EACH));
  await sweepNetworkCaches({ network: 'today', fates: new Map([['away', fatesOf(away)]]) }, optionsFor(2 * EACH), Date.now());
  t.strictSame(await left('away'), payloadsOf(away));
  t.notOk((await readdir(join(folder, 'away'))).some((name) => name.endsWith(TRANSCODED)));
});

t.test('with another key music and pins come along, and of a song under both keys the part stays that has more of it', async (t) => {
  const { told, folder, optionsFor, enter, leave, left } = await machine(t);
  const [pinned, here, there] = songs(3) as [MadeSong, MadeSong, MadeSong];
  const song = randomId<SongId>();
  for (const [network, whole, part] of [['one', here, there], ['two', there, here]] as const) {
    await leave(network, network === 'one' ? [pinned, whole] : [whole]);
    const cache = await enter(network);
    if (network === 'one') await cache.pins.pin(song, pinned.payload);
    await fillCache(cache.chunks, part, [1]);
    await cache.close();
  }
  for (let i = 0; i < 2; i++) t.ok(await moveNetworkCache({ from: 'one', to: 'two' }, optionsFor(9 * EACH)));
  t.ok(await moveNetworkCache({ from: 'two', to: 'two' }, optionsFor(9 * EACH)));
  t.strictSame([await readdir(folder), await left('two')], [['two'], payloadsOf([pinned, here, there])]);
  const cache = await enter('two');
  t.equal(cache.chunks.completed().length, 3);
  t.strictSame([...cache.pins.pins], [[song, pinned.payload]]);
  t.strictSame(told, []);
});
