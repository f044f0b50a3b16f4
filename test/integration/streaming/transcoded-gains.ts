// ReplayGain tags in transcoded streams, read back with ffprobe.
import { execFileSync, spawnSync } from 'node:child_process';
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { contentId } from '../../../lib/ids.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const skip = spawnSync('ffprobe', ['-version']).status !== 0 && 'ffmpeg is not installed';

async function gainTagsOf(url: string): Promise<Record<string, string>> {
  const input = Buffer.from(await (await fetch(url)).arrayBuffer());
  const show = ['-v', 'error', '-show_entries', 'format_tags:stream_tags', '-of', 'json', '-'];
  // ffprobe may stop reading early, which is no failure.
  const { format, streams } = JSON.parse(String(spawnSync('ffprobe', show, { input }).stdout));
  const tags = Object.entries<string>({ ...format.tags, ...streams[0].tags });
  return Object.fromEntries(tags.filter(([name]) => /GAIN/.test(name)));
}

t.test('a transcoded song has its gains, also after they were changed', { skip }, async (t) => {
  const folders = await home(t);
  const write = async (gainDb: number): Promise<void> => {
    const tags = ['title=Loud', `REPLAYGAIN_TRACK_GAIN=${gainDb} dB`, 'REPLAYGAIN_TRACK_PEAK=0.5'];
    const metadata = [...tags, 'REPLAYGAIN_ALBUM_GAIN=-8.00 dB'].flatMap((tag) => ['-metadata', tag]);
    const draft = join(folders.music, '.draft');
    execFileSync('ffmpeg', ['-v', 'error', '-f', 'lavfi', '-i', 'sine=d=3', ...metadata, '-f', 'flac', draft]);
    await rename(draft, join(folders.music, 'Loud.flac'));
  };
  await write(-9.5);
  const peer = await settledPeer(t, folders, { cacheBytes: 100e6 });
  const songWith = async (gainDb: number) => {
    const read = async () => (await songsOf(peer)).find((song) => song.trackLoudness?.gainDb === gainDb);
    return (await until('the song is scanned', read, Boolean)).value?.id;
  };
  const id = await songWith(-9.5);
  const password = async () => (await peer.core.appPasswords())[0];
  const { value: p } = await until('apps have a password', password, Boolean);
  const app = `${peer.httpUrl}/rest/stream?u=anna&p=${p}&id=so-${id}`;

  const replayGain = {
    REPLAYGAIN_TRACK_GAIN: '-9.50 dB',
    REPLAYGAIN_TRACK_PEAK: '0.500000',
    REPLAYGAIN_ALBUM_GAIN: '-8.00 dB',
  };
  t.strictSame(await gainTagsOf(`${app}&format=mp3`), replayGain);
  t.strictSame(await gainTagsOf(`${app}&format=opus`), { R128_TRACK_GAIN: '-3712', R128_ALBUM_GAIN: '-3328' });
  t.strictSame(await gainTagsOf(`${app}&format=mp3&timeOffset=1`), replayGain);
  t.strictSame(await gainTagsOf(`${app}&timeOffset=1`), replayGain, 'FLAC from the middle');
  t.strictSame(await gainTagsOf(`${peer.httpUrl}/api/songs/${id}/audio?transcode=mp3`), replayGain);

  await write(-3);
  await peer.core.folders.rescan();
  t.equal(await songWith(-3), id);
  t.match(await gainTagsOf(`${app}&format=mp3`), { REPLAYGAIN_TRACK_GAIN: '-3.00 dB' });
});

t.test('a measurement changes no byte of a transcoded stream, so it can be resumed', { skip }, async (t) => {
  const folders = await home(t);
  execFileSync('ffmpeg', ['-v', 'error', '-f', 'lavfi', '-i', 'sine=d=3', join(folders.music, 'Plain.flac')]);
  let isOnBattery = true;
  const loudness = { delayMs: 20, lookMs: 20, load: () => 0, isOnBattery: async () => isOnBattery };
  const peer = await settledPeer(t, folders, { cacheBytes: 100e6, loudness });
  const song = async () => (await songsOf(peer))[0];
  const { value: before } = await until('the song is scanned', song, Boolean);
  const password = async () => (await peer.core.appPasswords())[0];
  const { value: p } = await until('apps have a password', password, Boolean);
  const paths = [
    `rest/stream?u=anna&p=${p}&id=so-${before?.id}&format=mp3`,
    `api/songs/${before?.id}/audio?transcode=mp3`,
  ];
  const resume = async (path: string): Promise<unknown> => {
    const response = await fetch(`${peer.httpUrl}/${path}`, { headers: { range: 'bytes=100-' } });
    return [response.status, response.headers.get('etag'), contentId('bytes', await response.text())];
  };
  const unmeasured = await Promise.all(paths.map(resume));
  t.equal((await song())?.trackLoudness, null);
  isOnBattery = false;
  await until('the song is measured', song, (now) => Boolean(now?.trackLoudness));
  t.strictSame(await Promise.all(paths.map(resume)), unmeasured);
});
