// Copies ask for several chunks at once, and fall back to single chunks when a batch isn't delivered whole.
import { stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { type PeerId, randomId } from '../../../lib/ids.ts';
import { BATCH_CHUNKS_MAX, CHUNK_BYTES } from '../../../lib/limits.ts';
import { sha256 } from '../../../lib/music/content.ts';
import { Provider } from '../../../peer/sharing/provider.ts';
import { CHUNK_METHOD, chunkParams, parseChunkParams } from '../../../peer/sharing/requests.ts';
import { chunkHandlers } from '../../../peer/sharing/server.ts';
import { SongFetch } from '../../../peer/sharing/song-fetch.ts';
import type { ChunkLink } from '../../../peer/transport/paths.ts';
import { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import { type FileChange, LocalFiles } from '../../../storage/local-files.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { madeSong } from '../../fixtures/made-song.ts';
import { served } from '../../fixtures/served.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const CHUNKS = 3 * BATCH_CHUNKS_MAX + 2;
const payloadBytes = CHUNKS * CHUNK_BYTES - 100;
const { payload, manifest, bytes: audio } = madeSong(payloadBytes);
const TAG = Buffer.from('tag');

/** A provider that has delivered chunks at this speed, with pauses between them. */
function providerAt(megabitsPerSecond: number): Provider {
  const provider = new Provider();
  for (let now = 0; now < 50_000; now += 1_000) {
    provider.asked(now);
    provider.answered(CHUNK_BYTES, now + CHUNK_BYTES / (125 * megabitsPerSecond));
  }
  return provider;
}

async function storage(t: Test) {
  const files = new OpenFiles();
  const folder = temporaryFolder(t);
  const cache = await ChunkCache.open(join(folder, 'cache'), { bytesMax: 1e8, files });
  t.teardown(() => cache.close().then(() => files.close()));
  return { folder, files, cache };
}

/** A computer whose file of the song holds these bytes. */
async function owner(t: Test, bytes = audio) {
  const { folder, files, cache } = await storage(t);
  const path = join(folder, 'song');
  await writeFile(path, Buffer.concat([TAG, bytes, TAG]));
  const { size: sizeBytes, mtimeMs } = await stat(path);
  const edgeHashes = { prefix: sha256(TAG), suffix: sha256(TAG) };
  const file = { path, sizeBytes, mtimeMs, prefixBytes: TAG.length, payloadBytes, suffixBytes: TAG.length, edgeHashes };
  const index = { pathsOf: async () => [file], pathsOfFile: async () => [], manifestOf: async () => manifest };
  const changes: FileChange[] = [];
  const local = new LocalFiles(index, files, (_, change) => changes.push(change));
  const serve = served(chunkHandlers({ local, cache }));
  const counts: number[] = [];
  const requestBytes: ChunkLink['requestBytes'] = async (method, params) => {
    counts.push(parseChunkParams(params).chunks);
    return serve(method, params);
  };
  return { peer: randomId<PeerId>(), requestBytes, changes, counts };
}

/** Fetches the song over fast links, and checks the result. @returns the providers that were caught lying */
async function fetchFrom(t: Test, links: readonly ChunkLink[], { isCopy = true } = {}): Promise<PeerId[]> {
  const { cache } = await storage(t);
  const speeds = new Map(links.map(({ peer }) => [peer, providerAt(1_000)]));
  const liars = new Set<PeerId>();
  const fetch = new SongFetch(
    { payload, payloadBytes, manifest },
    {
      providers: { holdersOf: () => links, watch: () => () => {} },
      cache,
      clock: new ManualClock(),
      providerOf: (peer) => speeds.get(peer)!,
      onLiar: (peer) => liars.add(peer),
      onHedge: () => {},
      onFetched: () => {},
    },
  );
  await fetch.fill(0, { isCopy });
  fetch.close();
  const chunks = await Promise.all(Array.from({ length: CHUNKS }, (_, index) => cache.read(payload, index)));
  t.ok(audio.equals(Buffer.concat(chunks.filter((chunk) => chunk !== null))), 'the cached song is exact');
  return [...liars];
}

t.test('batches are shorter on slower links', async (t) => {
  const sizes = [2, 20, 100, 1_000].map((speed) => providerAt(speed).batchChunks);
  t.strictSame(sizes, [1, 1, 4, BATCH_CHUNKS_MAX]);
});

t.test('a copy asks for whole batches', async (t) => {
  const source = await owner(t);
  await fetchFrom(t, [source]);
  t.strictSame(source.counts, [BATCH_CHUNKS_MAX, BATCH_CHUNKS_MAX, BATCH_CHUNKS_MAX, 2]);
});

t.test('a listener and a distant copy ask for single chunks', async (t) => {
  const source = await owner(t);
  await fetchFrom(t, [{ ...source, distant: true }]);
  await fetchFrom(t, [source], { isCopy: false });
  t.equal(Math.max(...source.counts), 1);
});

t.test('a provider that answers with single chunks sends each chunk once', async (t) => {
  const { peer, requestBytes, counts } = await owner(t);
  const single: ChunkLink = {
    peer,
    requestBytes: (method, params) => requestBytes(method, (params as unknown[]).with(3, 1)),
  };
  t.strictSame(await fetchFrom(t, [single]), []);
  t.equal(counts.length, CHUNKS);
});

t.test('the chunks of a failed batch are requested one by one', async (t) => {
  const source = await owner(t);
  const requestBytes: ChunkLink['requestBytes'] = async (method, params) => {
    if (parseChunkParams(params).chunks > 1) throw new PeerError('FILE_CHANGED', 'a bad sector');
    return source.requestBytes(method, params);
  };
  t.strictSame(await fetchFrom(t, [{ ...source, requestBytes }]), []);
});

for (const index of [0, BATCH_CHUNKS_MAX - 1]) {
  t.test(`an owner notices damage in chunk ${index} of a batch, although another computer has the song`, async (t) => {
    const damaged = Buffer.from(audio);
    damaged[index * CHUNK_BYTES + 7]! ^= 1;
    const rotten = await owner(t, damaged);
    const healthy = await owner(t);
    t.strictSame(await fetchFrom(t, [rotten, healthy]), [], 'damage is no lie');
    t.strictSame([rotten.changes, healthy.changes], [['unseen'], []]);
  });
}

const LIES = { wrong: Buffer.alloc(CHUNK_BYTES), empty: Buffer.alloc(0), overlong: audio };
for (const [kind, reply] of Object.entries(LIES)) {
  t.test(`a provider that sends ${kind} replies is caught`, async (t) => {
    const liar = { peer: randomId<PeerId>(), requestBytes: async () => reply };
    t.strictSame(await fetchFrom(t, [liar, await owner(t)]), [liar.peer]);
  });
}

t.test('a batch is limited in size, and ends with the audio', async (t) => {
  const { requestBytes, changes } = await owner(t);
  const ask = (index: number, count: number) => requestBytes(CHUNK_METHOD, chunkParams(payload, index, 'soon', count));
  t.equal((await ask(0, 1e9)).byteLength, BATCH_CHUNKS_MAX * CHUNK_BYTES);
  t.equal((await ask(CHUNKS - 1, 4)).byteLength, CHUNK_BYTES - 100);
  await t.rejects(ask(CHUNKS, 4), { code: 'NOT_FOUND' });
  await t.rejects(ask(0, -1), { code: 'BAD_MESSAGE' });
  t.strictSame(changes, []);
});
