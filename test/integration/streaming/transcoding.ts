// Songs in the formats that music apps ask for: a whole peer with the ffmpeg of this machine. A script in front of it
// counts its runs and slows it down.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import * as fileSystem from 'node:fs/promises';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { delimiter, join } from 'node:path';
import { Ajv } from 'ajv';
import t, { type Test } from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { CHUNK_BYTES } from '../../../lib/limits.ts';
import { Ffmpeg } from '../../../peer/streaming/ffmpeg/ffmpeg.ts';
import { cut, targetOf } from '../../../peer/streaming/ffmpeg/formats.ts';
import { Transcoder } from '../../../peer/streaming/transcoding/transcoder.ts';
import { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import { wholeDiskBytes } from '../../../storage/cache/entry.ts';
import { TRANSCODED, type TranscodedFileSystem, TranscodedSongs } from '../../../storage/cache/transcoded-songs.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import { mp3, wav } from '../../fixtures/audio.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { fillCache, madeSong } from '../../fixtures/made-song.ts';
import { specification } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** Of each song. */
const SECONDS = 4;
const PATH = process.env['PATH'] ?? '';
const ffmpeg = PATH.split(delimiter)
  .map((folder) => join(folder, 'ffmpeg'))
  .find(existsSync);
const skip =
  process.platform === 'win32'
    ? 'the script before ffmpeg is one for a shell'
    : ffmpeg === undefined && 'ffmpeg is not installed';

/** Puts a script in front of ffmpeg. @param options that it adds @returns process ids of those that transcoded */
function watchFfmpeg(t: Test, options = ''): () => number[] {
  const watch = `case "$*" in *pipe:1) echo $$ >> "$(dirname "$0")/runs";; esac`;
  const folder = t.testdir({ ffmpeg: `#!/bin/sh\n${watch}\nexec ${ffmpeg} ${options} "$@"\n`, runs: '' });
  chmodSync(join(folder, 'ffmpeg'), 0o755);
  process.env['PATH'] = `${folder}${delimiter}${PATH}`;
  return () => readFileSync(join(folder, 'runs'), 'utf8').split('\n').filter(Boolean).map(Number);
}

type Call = (name: string, parameters: object, options?: RequestInit) => Promise<Response>;

/** A peer with a song in WAV and one in MP3. */
async function house(t: Test) {
  const folders = await home(t);
  await writeFile(join(folders.music, '-i wav; $(id).wav'), wav({ seconds: SECONDS, tags: tags('wav') }));
  await writeFile(join(folders.music, 'mp3.mp3'), await mp3({ seconds: SECONDS, frequency: 500, tags: tags('mp3') }));
  const peer = await settledPeer(t, folders, { cacheBytes: 100e6 });
  const songs = await songsOf(peer);
  const {
    value: [p = ''],
  } = await until(
    'apps have a password',
    () => peer.core.appPasswords(),
    ({ length }) => length > 0,
  );
  const call: Call = (name, parameters, init) =>
    fetch(`${peer.httpUrl}/rest/${name}?${new URLSearchParams({ u: 'anna', p, f: 'json', ...parameters })}`, init);
  return { peer, data: folders.data, call, ids: Object.fromEntries(songs.map(({ title, id }) => [title, `so-${id}`])) };
}

const bytesOf = async (answer: Response): Promise<Buffer> => Buffer.from(await answer.arrayBuffer());
interface Answered {
  readonly transcodeDecision: { readonly transcodeParams: string; readonly transcodeReason: readonly string[] };
  readonly openSubsonicExtensions: readonly { readonly name: string }[];
}

const json = async (answer: Response): Promise<Answered> =>
  ((await answer.json()) as { readonly 'subsonic-response': Answered })['subsonic-response'];

const extensions = async (call: Call): Promise<string[]> =>
  (await json(await call('getOpenSubsonicExtensions', {}))).openSubsonicExtensions.map(({ name }) => name);

function lives(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Seconds that a player hears of it. */
const secondsOf = (sound: Buffer): number => {
  const pcm = execFileSync(
    ffmpeg as string,
    ['-v', 'error', '-i', 'pipe:0', '-f', 's16le', '-ac', '1', '-ar', '8000', 'pipe:1'],
    { input: sound },
  );
  return pcm.byteLength / 16_000;
};
const isAbout = (t: Test, value: number, wanted: number, what: string): boolean =>
  t.ok(Math.abs(value - wanted) < 0.15, `${what}: ${value.toFixed(2)} s`);

t.teardown(() => (process.env['PATH'] = PATH));

t.test('music apps', { skip }, async (t) => {
  process.env['PATH'] = t.testdir();
  const {
    call,
    ids: { wav: id = '', mp3: mp3Id = '' },
    peer,
    data,
  } = await house(t);

  await t.test('without ffmpeg everybody gets the original, and apps are told why', async (t) => {
    const original = await bytesOf(await call('download', { id }));
    const wanted = { id, format: 'mp3', maxBitRate: 64, timeOffset: 3 };
    t.ok((await bytesOf(await call('stream', wanted))).equals(original));
    const body = JSON.stringify({
      directPlayProfiles: [],
      transcodingProfiles: [{ container: 'mp3', audioCodec: 'mp3' }],
    });
    const answer = await json(
      await call('getTranscodeDecision', { mediaId: id, mediaType: 'song' }, { method: 'POST', body }),
    );
    const errorReason = 'ffmpeg is not installed on this computer';
    t.match(answer, { transcodeDecision: { canDirectPlay: false, canTranscode: false, errorReason } });
    t.notOk((await extensions(call)).includes('transcodeOffset'));
  });

  // somebody installs it
  const runs = watchFfmpeg(t);

  await t.test(
    'two apps that want the same get the same bytes from one ffmpeg, and the next one gets a file with ranges',
    async (t) => {
      const before = runs().length;
      const wanted = { id, format: 'mp3', maxBitRate: 100 };
      const [one, two] = await Promise.all([call('stream', wanted), call('stream', wanted)]);
      t.equal(one.headers.get('content-type'), 'audio/mpeg');
      const whole = await bytesOf(one);
      const same = await bytesOf(two);
      t.ok(whole.equals(same));
      isAbout(t, secondsOf(whole), SECONDS, 'MP3');
      isAbout(t, whole.byteLength / 12_000, SECONDS, 'at 96 kbit/s');
      const part = await call('stream', wanted, { headers: { range: 'bytes=1000-1999' } });
      t.match(Object.fromEntries(part.headers), {
        'content-range': `bytes 1000-1999/${whole.byteLength}`,
        'content-type': 'audio/mpeg',
      });
      t.ok((await bytesOf(part)).equals(whole.subarray(1_000, 2_000)));
      t.equal(runs().length, before + 1);
      const [network = ''] = readdirSync(join(data, 'cache'));
      t.same(
        readdirSync(join(data, 'cache', network))
          .filter((name) => name.includes(TRANSCODED))
          .map((name) => name.replace(/-[0-9a-f]{8}/, '')),
        [`${id.slice(3)}.mp3-96${TRANSCODED}`],
      );
    },
  );

  await t.test('a player that begins with a part of a new song waits for the file', async (t) => {
    const part = await call('stream', { id, format: 'opus' }, { headers: { range: 'bytes=0-3' } });
    t.equal(part.status, 206);
    t.equal((await bytesOf(part)).toString(), 'OggS');
    isAbout(t, secondsOf(await bytesOf(await call('stream', { id, format: 'opus' }))), SECONDS, 'Opus');
  });

  await t.test('an estimated length is kept to the byte, with all of the song in it', async (t) => {
    const answer = await call('stream', { id, format: 'aac', estimateContentLength: 'true' });
    const sound = await bytesOf(answer);
    t.equal(sound.byteLength, Number(answer.headers.get('content-length')));
    isAbout(t, secondsOf(sound), SECONDS, 'AAC');
  });

  await t.test('what fits already is sent as it is, and begins where the player wants', async (t) => {
    const original = await bytesOf(await call('download', { id: mp3Id }));
    for (const parameters of [
      {},
      { format: 'raw', maxBitRate: 32 },
      { format: 'mp3' },
      { maxBitRate: 320 },
      { format: 'flv' },
    ])
      t.ok(
        (await bytesOf(await call('stream', { id: mp3Id, ...parameters }))).equals(original),
        JSON.stringify(parameters),
      );
    for (const parameters of [{ id }, { id: mp3Id }, { id, format: 'opus' }])
      isAbout(
        t,
        secondsOf(await bytesOf(await call('stream', { ...parameters, timeOffset: 3 }))),
        1,
        `from 3 s on ${JSON.stringify(parameters)}`,
      );
  });

  await t.test("a FLAC that starts in the middle doesn't claim the whole song's length and checksum", async (t) => {
    const encode = ['-v', 'error', '-f', 'lavfi', '-i', 'sine=d=4', join(t.testdir(), 'whole.flac')];
    execFileSync('ffmpeg', encode);
    const options = cut('flac')?.options ?? [];
    const part = execFileSync('ffmpeg', ['-v', 'error', '-ss', '3', '-i', encode.at(-1) ?? '', ...options, 'pipe:1']);
    t.ok([0, 44_100].includes(part.readUInt32BE(22)), 'the number of samples is unknown or correct');
    t.strictSame(part.subarray(26, 42), Buffer.alloc(16), 'there is no checksum');
    isAbout(t, secondsOf(part), 1, 'the last second');
  });

  await t.test('an app learns what it will get, and gets it', async (t) => {
    const parameters = { mediaId: id, mediaType: 'song' };
    const client = {
      directPlayProfiles: [{ containers: ['mp3'], audioCodecs: ['mp3'], protocols: ['http'] }],
      transcodingProfiles: [
        { container: 'flac', audioCodec: 'flac', protocol: 'hls' },
        { container: 'mp3', audioCodec: 'mp3', protocol: 'http' },
      ],
      maxAudioBitrate: 128_000,
    };
    const ask = async (mediaId: string): Promise<Answered['transcodeDecision']> =>
      (
        await json(
          await call(
            'getTranscodeDecision',
            { ...parameters, mediaId },
            { method: 'POST', body: JSON.stringify(client) },
          ),
        )
      ).transcodeDecision;
    const direct = await ask(mp3Id);
    t.match(direct, { canDirectPlay: true, transcodeParams: 'raw' });
    t.strictSame(direct.transcodeReason, []);
    const decision = await ask(id);
    t.match(decision, {
      canDirectPlay: false,
      canTranscode: true,
      transcodeReason: ['AudioCodecNotSupported', 'AudioBitrateNotSupported'],
      transcodeStream: { codec: 'mp3', audioBitrate: 128_000 },
    });
    if (specification) {
      const rules = new Ajv({ strict: false }).addSchema(specification, 'api');
      t.ok(rules.validate('api#/x-files/schemas_TranscodeDecision_json', decision), rules.errorsText());
    }
    const sound = await bytesOf(
      await call('getTranscodeStream', { ...parameters, transcodeParams: decision.transcodeParams, offset: 3 }),
    );
    isAbout(t, secondsOf(sound), 1, 'from 3 s on');
    t.ok((await extensions(call)).includes('transcodeOffset'));
  });

  await t.test('ffmpeg ends when nobody listens any more, and with the peer', async (t) => {
    const slowRuns = watchFfmpeg(t, '-re');
    const gone = new AbortController();
    const listen = async (): Promise<unknown> =>
      (await call('stream', { id, format: 'mp3', maxBitRate: 320 }, gone)).body?.getReader().read();
    await listen();
    const [first = 0] = slowRuns();
    t.ok(lives(first));
    gone.abort();
    await until(
      'it has ended',
      async () => lives(first),
      (is) => !is,
    );
    await call('stream', { id, format: 'mp3', maxBitRate: 320 });
    await peer.stop();
    t.same(slowRuns().map(lives), [false, false]);
  });
});

t.test('a listener gets a whole song when the disk is full, and no part of one is kept', { skip }, async (t) => {
  process.env['PATH'] = PATH;
  const sound = wav({ seconds: SECONDS });
  let cutAt = Infinity;
  const server = createServer((_request, response) => {
    response
      .writeHead(200, { 'content-length': sound.byteLength })
      .write(sound.subarray(0, cutAt), () => response.end());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close());
  const { port } = server.address() as AddressInfo;
  const original = {
    song: 'a'.repeat(32) as SongId,
    durationMs: SECONDS * 1_000,
    url: () => `http://127.0.0.1:${port}/`,
  };
  const target = targetOf('mp3', 320);
  let writes = 0;
  const fullDisk: TranscodedFileSystem = {
    ...fileSystem,
    open: async (...how) => {
      const file = await fileSystem.open(...how);
      const write = file.write.bind(file) as (...some: unknown[]) => Promise<unknown>;
      const full = async (...some: unknown[]): Promise<unknown> => {
        if ((writes += 1) > 2) throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' });
        return write(...some);
      };
      return Object.defineProperty(file, 'write', { value: full });
    },
  };
  const cache = await ChunkCache.open(t.testdir(), { bytesMax: 50e6, files: new OpenFiles() });
  const never = { signal: new AbortController().signal };
  const listen = async (disk?: TranscodedFileSystem): Promise<Buffer> => {
    const transcoder = new Transcoder(await TranscodedSongs.open(t.testdirName, cache, disk));
    const heard = await bytesOf(new Response(ReadableStream.from(transcoder.stream(original, target, never))));
    await transcoder.close();
    return heard;
  };
  const kept = (): string[] => readdirSync(t.testdirName).filter((name) => name.includes(TRANSCODED));
  const heard = await listen(fullDisk);
  t.same(kept(), []);
  t.equal(writes, 3);
  t.equal(cache.bytes, 0);
  isAbout(t, secondsOf(heard), SECONDS, 'on a full disk');
  const other = await ChunkCache.open(t.testdirName, { bytesMax: 50e6, files: new OpenFiles() });
  const again = new Transcoder(await TranscodedSongs.open(t.testdirName, other));
  cutAt = sound.byteLength / 2;
  t.equal(await again.whole(original, target, never), undefined, 'its machine went in the middle');
  await until(
    'the half is gone',
    async () => kept(),
    ({ length }) => length === 0,
  );
  cutAt = Infinity;
  const file = await again.whole(original, target, never);
  t.equal(file?.bytes, heard.byteLength, 'the bytes are the same each time');
  await again.close();
});

const SILENCE = ['-v', 'error', '-f', 'lavfi', '-i', 'anullsrc=d=5', '-f', 's16le', 'pipe:1'];

t.test('no more processes run than the limit allows, and the next listener waits for one', { skip }, async (t) => {
  const ffmpeg = new Ffmpeg({ processes: 1, clock: new ManualClock() });
  const demands = [{ client: undefined, kind: 'stream' } as const];
  const heard: string[] = [];
  const listen = async (name: string, signal = new AbortController().signal): Promise<void> => {
    for await (const _ of ffmpeg.run(SILENCE, { demands, signal })) if (heard.at(-1) !== name) heard.push(name);
  };
  const gone = new AbortController();
  const all = [listen('one'), listen('gone', gone.signal), listen('two'), listen('three')];
  gone.abort();
  t.match(await Promise.allSettled(all), [{}, { reason: { code: 'CANCELLED' } }, {}, {}]);
  t.same(heard, ['one', 'two', 'three']);
  const paused = ffmpeg.run(SILENCE, { demands, signal: new AbortController().signal });
  await paused.next();
  await ffmpeg.close();
  await t.rejects(
    async () => {
      for await (const _ of paused);
    },
    { code: 'CANCELLED' },
  );
});

t.test(
  "on one core, listeners start before anyone's song is finished, and a download ends last",
  { skip },
  async (t) => {
    process.env['PATH'] = PATH;
    // At 320 kbit/s, this is several times what a listener's lead and the pipe hold.
    const seconds = 60;
    const sound = wav({ seconds });
    const server = createServer((_request, response) => response.end(sound));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    t.teardown(() => server.close());
    const url = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const cache = await ChunkCache.open(t.testdir(), { bytesMax: 50e6, files: new OpenFiles() });
    const transcoder = new Transcoder(
      await TranscodedSongs.open(t.testdirName, cache),
      new Ffmpeg({ cores: 1, processes: 4, clock: new ManualClock() }),
    );
    t.teardown(() => transcoder.close());
    const request = (client: string, signal = new AbortController().signal): AsyncGenerator<Uint8Array, void> => {
      const original = { song: client.padEnd(32, '0') as SongId, durationMs: seconds * 1_000, url };
      return transcoder.stream(original, targetOf('mp3', 320), { client, isDownload: client === 'download', signal });
    };
    const events: string[] = [];
    const start = async (client: string): Promise<{ readonly whole: Promise<Buffer> }> => {
      const stream = request(client);
      const parts = [(await stream.next()).value as Uint8Array];
      events.push(`${client} starts`);
      const finish = async (): Promise<Buffer> => {
        for await (const part of stream) parts.push(part);
        events.push(`${client} ends`);
        return Buffer.concat(parts);
      };
      return { whole: finish() };
    };
    const download = await start('download');
    const listeners = await Promise.all([start('anna'), start('ben')]);
    const [first, ...others] = await Promise.all([download, ...listeners].map(({ whole }) => whole));
    t.same(events.slice(1, 3).sort(), ['anna starts', 'ben starts']);
    t.equal(events.at(-1), 'download ends');
    t.ok(
      others.every((bytes) => first?.equals(bytes)),
      'being held does not change the bytes',
    );

    const gone = new AbortController();
    await request('carla', gone.signal).next();
    gone.abort();
    const files = async (): Promise<string[]> => readdirSync(t.testdirName).filter((name) => name.includes('carla'));
    await until('the song of a listener who disconnects is dropped', files, ({ length }) => length === 0);
  },
);

t.test('transcoded songs keep the bound of the cache, and go before any song of the network', async (t) => {
  const folder = t.testdir();
  const song = madeSong(15 * CHUNK_BYTES);
  const bytesMax = 2 * wholeDiskBytes(15 * CHUNK_BYTES) + 1024 * 1024;
  const files = new OpenFiles();
  const open = async () => {
    const cache = await ChunkCache.open(folder, { bytesMax, files, judge: () => 'last' });
    return { cache, transcoded: await TranscodedSongs.open(folder, cache) };
  };
  const { cache, transcoded } = await open();
  const make = async (name: string): Promise<boolean> => {
    const file = await transcoded.create(name, 900_000);
    const isKept = file !== null && (await file.write(Buffer.alloc(900_000))) && (await file.keep());
    await file?.close();
    return isKept;
  };
  const onDisk = (): number =>
    readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).blocks * 512, 0);
  const kept = (): string[] =>
    readdirSync(folder)
      .filter((name) => name.includes(TRANSCODED))
      .map((name) => name.slice(0, 1))
      .sort();
  for (const name of ['a', 'b', 'c']) t.ok(await make(name));
  t.same(kept(), ['a', 'b', 'c']);
  for await (const _ of transcoded.read('a', 0, 10));
  t.ok(await fillCache(cache, song));
  t.same(kept(), ['a', 'c'], 'the least recently used goes first');
  t.ok(await fillCache(cache, madeSong(15 * CHUNK_BYTES)));
  t.same(kept(), ['a']);
  t.ok(onDisk() <= bytesMax && cache.bytes <= bytesMax, `${onDisk()} and ${cache.bytes} of ${bytesMax}`);
  t.ok(cache.complete(song.payload));
  await cache.close();
  const later = await open();
  t.equal(later.transcoded.bytesOf('a'), 900_000);
  t.equal(later.cache.bytes, cache.bytes);
  await later.cache.close();
  await files.close();
});
