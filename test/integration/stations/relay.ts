// The relay against the kinds of servers that stations use, and against those that it must refuse.
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import * as fc from 'fast-check';
import t, { type Test } from 'tap';
import { INTERNET_TIMEOUT_MS, STATION_STREAMS_MAX } from '../../../lib/limits.ts';
import { Internet, type InternetOptions } from '../../../peer/internet/internet.ts';
import { isLocalAddress } from '../../../peer/internet/local-address.ts';
import { StationRelay } from '../../../peer/features/stations/relay.ts';
import { ICY_INTERVAL, withIcyBlocks, withoutIcyBlocks } from '../../../peer/features/stations/titles.ts';
import { stationIdOf } from '../../../peer/user-data/stations/station.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { file, head, redirect, stationServer, TEST_INTERNET } from '../../fixtures/internet/station-server.ts';
import { until } from '../../lab/until.ts';

const withFfmpeg = { skip: spawnSync('ffmpeg', ['-version']).error !== undefined && 'ffmpeg is not installed' };
const eventually = (claim: string, holds: () => boolean) => until(claim, holds, Boolean);

function tuneTo(t: Test, url: string, { isLocal = false, canConvert = false, internet = {} as InternetOptions } = {}) {
  const id = stationIdOf(url);
  const clock = new SkippingClock();
  const end = new AbortController();
  t.teardown(() => end.abort());
  const relay = new StationRelay({
    internet: new Internet('0', { ...TEST_INTERNET, clock, ...internet }),
    stationOf: async () => ({ id, name: 'Test', url, homePage: '', isLocal }),
    canConvert: async () => canConvert,
    members: () => Promise.reject(new Error('there are no other computers')),
    clock,
  });
  const open = () => relay.open(id, AbortSignal.any([end.signal]));
  async function read(bytes: number) {
    let heard = Buffer.alloc(0);
    for await (const part of (await open()).audio) if ((heard = Buffer.concat([heard, part])).length >= bytes) break;
    return heard;
  }
  return { open, read, clock, end, probe: () => relay.probe(id), status: () => relay.localStatusOf(id) };
}

t.test('an old ICY server plays through a redirect and a playlist whose first mirror is gone', async (t) => {
  const block = "StreamTitle='Café d'été';StreamUrl='';".padEnd(48, '\0');
  const { url, sockets } = await stationServer(t, {
    '/': redirect('/listen.pls'),
    '/listen.pls': file('audio/x-scpls', '\ufeff[playlist]\r\nFile1=/gone\r\nFile2 = /list.m3u\r\n'),
    '/list.m3u': file('text/plain', '#EXTM3U\r#EXTINF:-1,Name\r/;\r'),
    '/;': (socket) => socket.write(`ICY 200 OK\nicy-metaint:4\n\nabcd\x03${block}efgh\0ij`, 'latin1'),
  });
  const { read, status, end } = tuneTo(t, url);
  t.equal(String(await read(10)), 'abcdefghij');
  t.strictSame(status(), { title: "Café d'été", problem: null });
  end.abort();
  await eventually('no connection stays open', () => sockets.size === 0);
});

t.test('titles and audio survive being split anywhere', async (t) => {
  const audio = Buffer.from(Array.from({ length: 2 * ICY_INTERVAL + 5 }, (_, i) => i % 251));
  const split = (bytes: Buffer, size: number) =>
    Readable.from(
      Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) => bytes.subarray(i * size, (i + 1) * size)),
    );
  const property = fc.property(
    fc.oneof(fc.integer({ min: 7, max: 40 }), fc.integer({ min: 15_990, max: 16_040 })),
    async (size) => {
      const titles: string[] = [];
      const sent = await buffer(withIcyBlocks(split(audio, size), () => "東京';x=\u001b[2J"));
      const heard = await buffer(withoutIcyBlocks(split(sent, size), ICY_INTERVAL, (title) => titles.push(title)));
      return heard.equals(audio) && titles.join('|') === "東京',x= [2J|東京',x= [2J";
    },
  );
  await t.resolves(fc.assert(property, { numRuns: 20 }));
});

t.test('one stream outlasts a restart and a stall of the station', async (t) => {
  const replies = [file('audio/mpeg', 'a'), redirect('/gone'), undefined, file('audio/mpeg', 'c')];
  const { url } = await stationServer(t, {
    '/': (socket) => replies.shift()?.(socket) ?? socket.write(`${head('audio/mpeg')}b`),
  });
  const { read, status, clock } = tuneTo(t, url);
  const heard = read(3);
  await eventually('the outage is reported', () => status().problem !== null);
  await eventually('it is back', () => status().problem === null);
  await clock.skip(INTERNET_TIMEOUT_MS);
  t.equal(String(await heard), 'abc');
});

t.test('what is not a station gets a clear error, and leaves no connection open', async (t) => {
  const { url, paths, sockets } = await stationServer(t, {
    '/page': file('text/html', '<html>'),
    '/empty': file('audio/mpeg', ''),
    '/loop': redirect('/loop'),
    '/self': file('audio/x-mpegurl', '/self\n/self'),
    '/huge': file('audio/x-mpegurl', '#'.repeat(3_000_000)),
    '/disk': file('audio/x-mpegurl', 'file:///song.mp3'),
    '/hls': file('application/vnd.apple.mpegurl', '#EXT-X-TARGETDURATION:2'),
    '/noise': (socket) => socket.write('SSH-2.0\r\n'),
    '/hangs': () => {},
  });
  const messages = {
    page: /not the web page/,
    empty: /isn't sending/,
    loop: /too often/,
    self: /no stream/,
    huge: /more data/,
    disk: /must start with/,
    hls: /install ffmpeg/,
    noise: /can't be reached/,
    gone: /404/,
  };
  for (const [path, message] of Object.entries(messages))
    await t.rejects(tuneTo(t, `${url}/${path}`).probe(), { name: 'PeerError', message }, path);
  await t.rejects(tuneTo(t, 'http://unknown.invalid/').probe(), { message: /ENOTFOUND/ });
  await t.rejects(tuneTo(t, url.replace('http', 'https')).probe(), { code: 'INTERNET_FAILED' });
  const { probe, clock } = tuneTo(t, `${url}/hangs`);
  const refused = t.rejects(probe(), { message: /isn't responding/ });
  await eventually('it has asked', () => paths.includes('/hangs'));
  await clock.skip(INTERNET_TIMEOUT_MS);
  await refused;
  await eventually('all are closed', () => sockets.size === 0);
});

t.test('the number of streams is limited, and ended ones do not count', async (t) => {
  const { url } = await stationServer(t, { '/': (socket) => socket.write(`${head('audio/mpeg')}a`) });
  const { open, probe, end } = tuneTo(t, url);
  const streams = await Promise.all(Array.from({ length: STATION_STREAMS_MAX }, open));
  await t.rejects(probe(), { code: 'BUSY' });
  end.abort();
  t.equal(await probe(), streams[0]?.format);
});

t.test('no name, redirect or playlist leads to a local address that an owner has not entered', async (t) => {
  const printer = await stationServer(t, { '/': file('audio/mpeg', 'a') });
  const { url, port } = await stationServer(t, {
    '/': file('audio/mpeg', 'a'),
    '/redirect': redirect(printer.url),
    '/number': redirect(`http://2130706433:${printer.port}/`),
    '/playlist': file('audio/x-mpegurl', printer.url),
    '/hls': file('audio/x-mpegurl', `#EXT-X-TARGETDURATION:2\n${printer.url}`),
  });
  const internet = { isLocal: isLocalAddress };
  for (const address of [url, `http://127.1:${port}`, `http://[::ffff:127.0.0.1]:${port}`])
    await t.rejects(tuneTo(t, address, { internet }).probe(), { code: 'LOCAL_ADDRESS' }, address);
  await t.resolves(tuneTo(t, url, { internet, isLocal: true }).probe());
  for (const path of ['/redirect', '/number', '/playlist', ...(withFfmpeg.skip ? [] : ['/hls'])])
    await t.rejects(
      tuneTo(t, url + path, { internet, isLocal: true, canConvert: true }).probe(),
      { code: 'LOCAL_ADDRESS' },
      path,
    );
  t.strictSame(printer.paths, []);
});

t.test('addresses of homes, VPNs and this computer are local', async (t) => {
  const isLocal = (address: string) => isLocalAddress(address, ['2001:db8:1::5/64', '203.0.113.9/29']);
  const local = [
    '0.0.0.0',
    '10.1.2.3',
    '100.100.1.1',
    '169.254.1.1',
    '172.31.0.1',
    '192.168.1.1',
    '239.1.1.1',
    '203.0.113.10',
    '::',
    '::1',
    'fd00::1',
    'fe80::1',
    '::ffff:a00:1',
    '64:ff9b::a00:1',
    '2002:a00:1::',
    '2001:db8:1::1',
  ];
  t.strictSame([...local, '203.0.113.99', '172.32.0.1', '2001:db8:2::1'].filter(isLocal), local);
});

t.test('AAC, Ogg and HLS stations become MP3 with the same sound', withFfmpeg, async (t) => {
  const ffmpeg = (args: string[], input?: Buffer) => execFileSync('ffmpeg', ['-v', 'fatal', ...args], { input });
  const tone = (hertz: number, seconds: number, ...args: string[]) =>
    ffmpeg(['-f', 'lavfi', '-i', `sine=${hertz}:d=${seconds}`, ...args]);
  const song = (codec: string, hertz: number) =>
    tone(
      hertz,
      hertz / 100,
      '-c:a',
      codec,
      '-metadata',
      `title=Tono ${hertz}`,
      '-metadata',
      'artist=Íñigo',
      '-f',
      'ogg',
      '-',
    );
  /** The pitch of the fourth second. */
  const hertzOf = (mp3: Buffer) => {
    const samples = ffmpeg(['-i', '-', '-ar', '8000', '-ac', '1', '-f', 'u8', '-'], mp3).subarray(24_000, 32_000);
    return 10 * Math.round(samples.filter((sample, i) => sample >= 128 && samples[i - 1]! < 128).length / 10);
  };
  const folder = t.testdir();
  for (const type of ['mpegts', 'fmp4'])
    tone(
      600,
      8,
      '-c:a',
      'aac',
      '-hls_time',
      '1',
      '-hls_list_size',
      '0',
      '-hls_segment_type',
      type,
      join(folder, `${type}.m3u8`),
    );
  let sequence = 0;
  const { url, paths } = await stationServer(t, {
    ...Object.fromEntries(readdirSync(folder).map((name) => [`/${name}`, file('', readFileSync(join(folder, name)))])),
    '/aac': file('audio/aacp', tone(600, 6, '-f', 'adts', '-')),
    '/vorbis': file('application/ogg', Buffer.concat([song('libvorbis', 200), song('libvorbis', 600)])),
    '/opus': file('audio/ogg', Buffer.concat([song('libopus', 200), song('libopus', 600)])),
    '/master': file('application/x-mpegURL', '#EXTM3U\n#EXT-X-STREAM-INF:BANDWIDTH=1\nlive.m3u8'),
    '/live.m3u8': (socket) => {
      const segments = [0, 1, 2].map((i) => `#EXTINF:1,\nmpegts${sequence + i}.ts`).join('\n');
      file('', `#EXT-X-TARGETDURATION:1\n#EXT-X-MEDIA-SEQUENCE:${sequence}\n${segments}`)(socket);
      sequence = Math.min(sequence + 2, 4);
    },
  });
  for (const path of ['/aac', '/vorbis', '/opus', '/master', '/fmp4.m3u8']) {
    const { read, status, end } = tuneTo(t, url + path, { canConvert: true });
    t.equal(hertzOf(await read(150_000)), 600, path);
    if (/vorbis|opus/.test(path)) t.equal(status().title, 'Íñigo - Tono 600');
    end.abort();
  }
  t.strictSame(
    paths.filter((path) => path.endsWith('.ts')).slice(0, 5),
    [0, 1, 2, 3, 4].map((i) => `/mpegts${i}.ts`),
  );
  t.equal((await tuneTo(t, `${url}/aac`).probe()).contentType, 'audio/aac', 'without ffmpeg, it is passed on as it is');
});

t.test('an HLS station is heard again after an advert with other tracks and another format', withFfmpeg, async (t) => {
  const ffmpeg = (args: string, input?: Buffer) => execFileSync('ffmpeg', `-v fatal ${args}`.split(' '), { input });
  const segment = (hertz: number, options: string) =>
    file('video/mp2t', ffmpeg(`-f lavfi -i sine=${hertz}:d=1 ${options} -f mpegts -`));
  const playlist = (...lines: string[]) =>
    file('audio/mpegurl', ['#EXT-X-TARGETDURATION:1', ...lines, '#EXT-X-ENDLIST'].join('\n'));
  const { url, paths } = await stationServer(t, {
    '/show': segment(400, '-c:a aac'),
    '/advert': segment(800, '-c:a mp2 -ar 48000 -mpegts_start_pid 300'),
    '/noise': file('video/mp2t', 'not audio'),
    '/live': playlist('show', '#EXT-X-DISCONTINUITY', 'advert', '#EXT-X-DISCONTINUITY', 'show'),
    '/broken': playlist('noise', '#EXT-X-DISCONTINUITY', 'noise'),
    '/encrypted': playlist('#EXT-X-KEY:METHOD=AES-128,URI="key"', 'show'),
  });
  const mp3 = await tuneTo(t, `${url}/live`, { canConvert: true }).read(90_000);
  const samples = ffmpeg('-i - -ar 8000 -ac 1 -f u8 -', mp3);
  const hertzAt = (start: number) =>
    100 *
    Math.round(
      samples.subarray(start, start + 800).filter((one, i, all) => one >= 128 && all[i - 1]! < 128).length / 10,
    );
  t.strictSame([4_000, 12_000, 20_000].map(hertzAt), [400, 800, 400]);
  t.strictSame(paths, ['/live', '/show', '/advert', '/show'], 'without a new connection');
  await t.rejects(tuneTo(t, `${url}/broken`, { canConvert: true }).probe(), { message: /isn't sending audio/ });
  await t.rejects(tuneTo(t, `${url}/encrypted`, { canConvert: true }).probe(), { code: 'UNSUPPORTED' });
  t.strictSame(paths.slice(4), ['/broken', '/noise', '/encrypted']);
});
