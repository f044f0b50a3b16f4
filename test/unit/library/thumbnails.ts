// Where thumbnails come from, with stand-ins for the decoder and for other computers, and how they are kept on disk.
import { mkdir, readdir, readFile, rm, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { idToBytes, type PeerId, type SongId } from '../../../lib/ids.ts';
import { PIECE_BYTES_MAX, THUMBNAIL_BYTES_MAX, THUMBNAIL_REQUESTS_AT_ONCE } from '../../../lib/limits.ts';
import { pictureTypeOf } from '../../../lib/pictures/picture-type.ts';
import type { LocalCover } from '../../../peer/library/picture-file.ts';
import { placeholder } from '../../../peer/library/placeholder.ts';
import { Thumbnails, type ThumbnailsOptions } from '../../../peer/library/thumbnails.ts';
import type { ChunkLink } from '../../../peer/transport/paths.ts';
import { ThumbnailStore } from '../../../storage/cache/thumbnail-store.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';
import { until } from '../../lab/until.ts';

const COVER = 'c'.repeat(32);
const SONG = 'a'.repeat(32) as SongId;
const asker = { peer: 'b'.repeat(32) as PeerId, signal: new AbortController().signal };

/** The markers of a JPEG around some filling. */
const jpeg = (bytes: number): Buffer =>
  Buffer.concat([Buffer.from('ffd8ffc00002ffda0002', 'hex'), Buffer.alloc(bytes, 7), Buffer.from('ffd9', 'hex')]);
const WHOLE = jpeg(900);
const SHRUNK_HERE = jpeg(10);

const notRead = async (): Promise<undefined> => undefined;

type Answer = ChunkLink['requestBytes'];

function computer(
  t: Test,
  {
    holders = [],
    holds = true,
    local,
    ...options
  }: Partial<ThumbnailsOptions> & {
    readonly holders?: readonly Answer[];
    readonly holds?: boolean;
    readonly local?: LocalCover;
  } = {},
): { readonly thumbnails: Thumbnails; readonly counts: { originals: number }; readonly store: ThumbnailStore } {
  const counts = { originals: 0 };
  const store = new ThumbnailStore(temporaryFolder(t));
  t.teardown(() => store.close());
  const thumbnails = new Thumbnails({
    isWithheld: async () => false,
    network: 'home',
    store,
    decoder: { shrink: async () => SHRUNK_HERE, shrinkLocal: notRead },
    pictures: {
      holds: async () => holds,
      holdersOf: async () => holders.map((requestBytes) => ({ song: SONG, link: { peer: asker.peer, requestBytes } })),
      localCover: async () => local,
      withCover: (_, use) => ((counts.originals += 1), use(WHOLE)),
    },
    onSent: () => undefined,
    ...options,
  });
  return { thumbnails, counts, store };
}

const sending =
  (bytes: Uint8Array): Answer =>
  async (_, params) =>
    bytes.subarray((params as number[])[4]).subarray(0, PIECE_BYTES_MAX);
const refusing: Answer = () => Promise.reject(new PeerError('NOT_FOUND', 'no such cover'));

t.test('the original of a local cover is read only if the decoder makes nothing of its file', async (t) => {
  const layout = { suffix: 'mp3', prefixBytes: 0, payloadBytes: 1, suffixBytes: 0 };
  const local: LocalCover = { id: COVER, place: 'folder', songPath: 'song.mp3', layout };
  const failing = (code: 'BAD_FILE' | 'TOO_LARGE') => () => Promise.reject(new PeerError(code, 'no thumbnail'));

  for (const [shrinkLocal, picture, originals] of [
    [async () => jpeg(5), jpeg(5), 0],
    [notRead, SHRUNK_HERE, 1],
    [failing('TOO_LARGE'), placeholder(), 0],
    [failing('BAD_FILE'), WHOLE, 1],
  ] as const) {
    const { thumbnails, counts } = computer(t, { local, decoder: { shrink: async () => SHRUNK_HERE, shrinkLocal } });
    t.strictSame(await thumbnails.get(COVER, 64), picture);
    t.equal(counts.originals, originals);
  }
});

t.test('while the original is out of reach, smaller sizes are made from a stored thumbnail', async (t) => {
  const { thumbnails, store } = computer(t);
  await thumbnails.get(COVER, 600);
  const pictures = {
    holds: async () => false,
    holdersOf: async () => [],
    localCover: notRead,
    withCover: async () => null,
  };
  const decoder = { shrink: async (_: Uint8Array, side: number) => jpeg(side), shrinkLocal: notRead };
  const offline = computer(t, { store, pictures, decoder }).thumbnails;
  t.strictSame(await offline.get(COVER, 64), jpeg(64));
  t.equal(await offline.get(COVER, 1_000), null, 'browsers would keep a blurred picture forever');
  t.equal(await offline.get('d'.repeat(32), 64), null);
  t.equal(await computer(t, { store, pictures, decoder, network: 'other' }).thumbnails.get(COVER, 64), null);
});

t.test('a thumbnail is made once for each size, format and network', async (t) => {
  const { thumbnails, counts, store } = computer(t);
  await Promise.all([thumbnails.get(COVER, 96), thumbnails.get(COVER, 96)]);
  t.same(await thumbnails.get(COVER, 96), SHRUNK_HERE);
  t.equal(counts.originals, 1);
  await thumbnails.get(COVER, 320);
  await thumbnails.get(COVER, 320, { jpeg: true });
  t.equal(counts.originals, 3);
  const elsewhere = computer(t, { store, network: 'work' });
  await elsewhere.thumbnails.get(COVER, 96);
  t.equal(elsewhere.counts.originals, 1);
});

t.test('a thumbnail of several pieces comes from the first holder that can make it, and is kept', async (t) => {
  const large = jpeg(2.5 * PIECE_BYTES_MAX);
  const holder = computer(t, { decoder: { shrink: async () => large, shrinkLocal: notRead } });
  let requests = 0;
  const current: Answer = async (_, params) => ((requests += 1), (await holder.thumbnails.handle(params, asker)).bytes);
  const { thumbnails, counts } = computer(t, { holders: [refusing, current, current] });
  for (const time of ['first', 'second']) t.ok(large.equals((await thumbnails.get(COVER, 800)) as Uint8Array), time);
  t.same([requests, holder.counts.originals, counts.originals], [3, 1, 0]);
});

t.test('the original is fetched when the holder is an older release, is off or answers badly', async (t) => {
  const answers: Record<string, Answer> = {
    refusal: refusing,
    off: () => Promise.reject(new PeerError('CONNECTION_LOST', 'gone')),
    empty: sending(new Uint8Array()),
    'not a picture': sending(Buffer.from('<svg></svg>')),
    truncated: sending(jpeg(50).subarray(0, 40)),
    'too large': sending(jpeg(THUMBNAIL_BYTES_MAX)),
    'not the JPEG that was asked for': sending(Buffer.from('GIF89a, and then its pixels\0;')),
  };
  for (const [what, answer] of Object.entries(answers))
    t.same(await computer(t, { holders: [answer] }).thumbnails.get(COVER, 96, { jpeg: true }), SHRUNK_HERE, what);
});

t.test('only a few thumbnails are requested at once', async (t) => {
  const { promise: released, resolve: release } = deferred();
  let requests = 0;
  let reads = 0;
  const slow: Answer = async () => ((requests += 1), await released, jpeg(5));
  const store = { read: async () => void (reads += 1), names: async () => [], keep: async () => undefined };
  const { thumbnails } = computer(t, { holders: [slow], store });
  const all = Promise.all(Array.from({ length: 20 }, (_, i) => thumbnails.get(COVER, 100 + i)));
  await new Promise(setImmediate);
  t.same([reads, requests], [20, THUMBNAIL_REQUESTS_AT_ONCE]);
  release();
  await all;
  t.equal(requests, 20);
});

function deferred(): { readonly promise: Promise<void>; readonly resolve: () => void } {
  let resolve = (): void => {};
  const promise = new Promise<void>((settle) => (resolve = settle));
  return { promise, resolve };
}

t.test('a cover that cannot be decoded is sent whole to clients, but not kept or given to computers', async (t) => {
  const params = [idToBytes(COVER), idToBytes(SONG), 96, false, 0];
  for (const shrink of [async () => undefined, () => Promise.reject(new PeerError('BAD_FILE', 'damaged'))]) {
    const { thumbnails, counts } = computer(t, { decoder: { shrink, shrinkLocal: notRead } });
    t.equal(await thumbnails.get(COVER, 96), WHOLE);
    await t.rejects(thumbnails.handle(params, asker), { code: 'NOT_FOUND' });
    t.equal(counts.originals, 2);
  }
});

t.test('a computer gives no thumbnail of a cover that it does not provide, even a stored one', async (t) => {
  const { thumbnails } = computer(t, { holds: false });
  await thumbnails.get(COVER, 96);
  const ask = (side: unknown) => thumbnails.handle([idToBytes(COVER), idToBytes(SONG), side, false, 0], asker);
  await t.rejects(ask(96), { code: 'NOT_FOUND' });
  for (const side of [0, 1.5, '../96']) await t.rejects(ask(side), { code: 'BAD_MESSAGE' });
});

t.test('the least recently used thumbnails go when the limit is reached, also after a restart', async (t) => {
  const folder = temporaryFolder(t);
  const before = new ThumbnailStore(folder, 4.5 * 4_096);
  for (const [i, name] of ['a', 'b', 'c', 'd'].entries()) {
    await before.keep(name, WHOLE);
    await utimes(join(folder, name), 1_000 + i, 1_000 + i);
  }
  await before.close();
  const store = new ThumbnailStore(folder, 4.5 * 4_096);
  t.same(await store.read('a'), WHOLE);
  await store.keep('e', WHOLE);
  const names = async (): Promise<string> => (await readdir(folder)).sort().join('');
  await until('one has gone', names, (all) => all === 'acde');
  await store.keep('f', WHOLE);
  await store.close();
  t.equal(await names(), 'adef');
});

t.test('damaged files and an unusable or deleted folder count as missing thumbnails', async (t) => {
  const folder = join(temporaryFolder(t), 'thumbnails');
  const store = new ThumbnailStore(folder);
  t.teardown(() => store.close());
  const path = join(folder, 'a');
  const mishaps: Record<string, () => Promise<void>> = {
    empty: () => writeFile(path, ''),
    'half written': async () => writeFile(path, (await readFile(path)).subarray(0, 500)),
    damaged: async () => writeFile(path, (await readFile(path)).fill(0, 100, 101)),
    'deleted folder': () => rm(folder, { recursive: true }),
  };
  await store.keep('a', WHOLE);
  for (const [what, happen] of Object.entries(mishaps)) {
    await happen();
    t.equal(await store.read('a'), undefined, what);
    await store.keep('a', WHOLE);
    t.same(await store.read('a'), WHOLE, `${what}, and stored again`);
  }
  await mkdir(join(folder, 'b'));
  await store.keep('b', WHOLE);
  t.equal(await store.read('b'), undefined, 'a file that cannot be written');
});

t.test('a nearly full disk gets no new thumbnails, and keeps the stored ones', async (t) => {
  let freeBytes = WHOLE.byteLength;
  const store = new ThumbnailStore(temporaryFolder(t), undefined, async () => freeBytes);
  t.teardown(() => store.close());
  await store.keep('a', WHOLE);
  freeBytes = 0;
  await store.keep('b', WHOLE);
  t.same([await store.read('a'), await store.read('b')], [WHOLE, undefined]);
});

t.test('the type of a picture is that of its bytes', async (t) => {
  const types = {
    '\xff\xd8\xff\xe0': 'image/jpeg',
    '\x89PNG\r\n\x1a\n': 'image/png',
    'RIFF\n\n\n\nWEBP': 'image/webp',
    GIF89a: 'image/gif',
    '<svg>': undefined,
    'BMW service notes, 2024': undefined,
    '': undefined,
  };
  for (const [start, type] of Object.entries(types))
    t.equal(pictureTypeOf(Buffer.from(start, 'latin1')), type, type ?? 'none');
});
