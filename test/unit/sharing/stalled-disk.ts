// Playing while a music folder or the disk with the copies hangs or fails.
import { mkdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import t, { type Test } from 'tap';
import { DISK_IS_AWAY } from '../../../lib/errors.ts';
import { type PayloadId, type PeerId, randomId } from '../../../lib/ids.ts';
import { CHUNK_BYTES } from '../../../lib/limits.ts';
import { sha256 } from '../../../lib/music/content.ts';
import { PayloadReader } from '../../../peer/sharing/payload-reader.ts';
import { chunkHandlers } from '../../../peer/sharing/server.ts';
import type { ChunkLink } from '../../../peer/transport/paths.ts';
import { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import { holdGate } from '../../../storage/gate/gates.ts';
import { type FileChange, LocalFiles, type StoredFile } from '../../../storage/local-files.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import { failWith, stall } from '../../fixtures/faults/faulty-disk.ts';
import { fillCache, madeSong, type MadeSong } from '../../fixtures/made-song.ts';
import { served } from '../../fixtures/served.ts';

const newSong = (): MadeSong => madeSong(8 * CHUNK_BYTES);
const NO_EDGES = { prefix: sha256(Buffer.alloc(0)), suffix: sha256(Buffer.alloc(0)) };
const root = t.testdir();
// A simulated stall doesn't keep the process alive, as a real one does.
const alive = setInterval(() => {}, 1_000);
t.teardown(() => clearInterval(alive));

async function computer(t: Test, links: readonly ChunkLink[] = []) {
  const peer = randomId<PeerId>();
  const place = async (name: string) => {
    await mkdir(join(root, peer, name), { recursive: true });
    return holdGate(join(root, peer, name)).gate;
  };
  const nas = await place('nas');
  const usb = await place('usb');
  const backup = await place('backup');
  const own: (StoredFile & { song: MadeSong })[] = [];
  const pathsOf = async (payload: PayloadId) => own.filter(({ song }) => song.payload === payload);
  const manifestOf = async (payload: PayloadId) => (await pathsOf(payload))[0]?.song.manifest ?? null;
  const files = new OpenFiles();
  const changes = new Set<FileChange>();
  const local = new LocalFiles({ pathsOf, manifestOf, pathsOfFile: async () => [] }, files, (_, how) =>
    changes.add(how),
  );
  const cache = await ChunkCache.open(backup.folder, { bytesMax: 1e8, files });
  const providers = { holdersOf: () => links, watch: () => () => {} };
  const reader = new PayloadReader({ local, cache, providers, onLiar: () => {} });
  t.teardown(async () => {
    reader.close();
    await cache.close();
    await files.close();
  });
  return {
    nas,
    usb,
    backup,
    cache,
    changes,
    link: { peer, requestBytes: served(chunkHandlers({ local, cache })) },
    async share(song: MadeSong, { folder } = nas) {
      const path = join(folder, song.payload);
      await writeFile(path, song.bytes);
      const { size, mtimeMs } = await stat(path);
      const sizes = { sizeBytes: size, payloadBytes: size, prefixBytes: 0, suffixBytes: 0 };
      own.push({ song, path, mtimeMs, ...sizes, edgeHashes: NO_EDGES });
    },
    async plays({ payload, bytes }: MadeSong) {
      const whole = { payload, payloadBytes: bytes.byteLength, start: 0, end: bytes.byteLength };
      return (await buffer(reader.open(whole))).equals(bytes);
    },
  };
}

t.test('songs on a stalled disk play from any copy, and those without one wait for it', async (t) => {
  const other = await computer(t);
  const here = await computer(t, [other.link]);
  const guest = await computer(t, [here.link]);
  const twice = newSong();
  const spare = newSong();
  const elsewhere = newSong();
  const only = Array.from({ length: 20 }, newSong);
  for (const song of [twice, spare, elsewhere, ...only]) await here.share(song);
  await here.share(twice, here.usb);
  await fillCache(here.cache, spare);
  await other.share(elsewhere);

  const disk = stall(here.nas.folder);
  const pending = Promise.all([...only.map(guest.plays), ...only.map(here.plays)]);
  for (const song of [twice, spare, elsewhere]) t.ok(await here.plays(song));
  for (const song of [twice, spare]) t.ok(await guest.plays(song));
  t.equal(here.nas.presence, 'slow', 'nothing waited for the gate to give up');
  disk.resume();
  t.ok((await pending).every(Boolean));
  t.strictSame([...here.changes], []);
});

t.test('a song on a stalled backup disk plays from another computer', async (t) => {
  const other = await computer(t);
  const here = await computer(t, [other.link]);
  const copied = newSong();
  const only = newSong();
  await other.share(copied);
  for (const song of [copied, only]) await fillCache(here.cache, song);
  const disk = stall(here.backup.folder);
  const pending = here.plays(only);
  t.ok(await here.plays(copied));
  t.equal(here.backup.presence, 'slow');
  disk.resume();
  t.ok(await pending);
});

t.test('listeners are told that a disk is away, and its files do not count as changed', async (t) => {
  const here = await computer(t);
  const guest = await computer(t, [here.link]);
  const hung = newSong();
  const failing = newSong();
  await here.share(hung);
  await here.share(failing, here.usb);
  const faults = [stall(here.nas.folder), failWith('EIO', here.usb.folder)];
  const stop = here.nas.onChange(() => here.nas.giveUp());
  const plays = [hung, failing].flatMap((song) => [here.plays(song), guest.plays(song)]);
  await Promise.all(plays.map((play) => t.rejects(play, { code: 'SONG_UNAVAILABLE', message: DISK_IS_AWAY })));
  t.strictSame([...here.changes], ['away']);
  stop();
  for (const fault of faults) fault.resume();
  t.ok(await guest.plays(failing));
});
