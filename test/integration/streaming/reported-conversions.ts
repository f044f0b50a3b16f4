// Problems with converted songs and loudness that people reported to other music servers.
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import t from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import { gainOf } from '../../../lib/music/loudness.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const skip = spawnSync('ffprobe', ['-version']).status !== 0 && 'ffmpeg is not installed';

const STEREO = '-af pan=stereo|c0=c0|c1=c0';
const COVER = '-f lavfi -i color=red:s=64x64:d=1:r=1 -map 0 -map 1 -c:v png -disposition:v attached_pic';
const FILES = {
  'Owl.flac': `${COVER} -t 5 -metadata artist=Åda夜 -metadata album=Dusk -metadata track=3`,
  'Talk.opus': `${STEREO} -b:a 48k`,
  'Tape.mp3': `${STEREO} -b:a 64k`,
  'Tag.opus': `${STEREO} -b:a 96k -metadata R128_TRACK_GAIN=-2304`,
  'Header.opus': `${STEREO} -b:a 80k -metadata R128_TRACK_GAIN=0 -bsf:a opus_metadata=gain=-2304`,
  'One.flac': '-ac 1',
  'Two.flac': STEREO,
  'Tagged.flac': '-t 4 -metadata REPLAYGAIN_TRACK_GAIN=-4.40',
};

const get = async <T>(url: string): Promise<T> => (await (await fetch(url)).json()) as T;

function probe(input: Buffer): { tags: object; channels: number; hasCover: boolean } {
  const show = ['-v', 'error', '-show_format', '-show_streams', '-of', 'json', '-'];
  const { format, streams } = JSON.parse(String(spawnSync('ffprobe', show, { input }).stdout));
  return {
    tags: { ...format.tags, ...streams[0].tags },
    channels: streams[0].channels,
    hasCover: streams[1]?.width > 0,
  };
}

t.test('reported cases', { skip }, async (t) => {
  const folders = await home(t);
  for (const [name, options] of Object.entries(FILES)) {
    const noise = '-v error -f lavfi -i anoisesrc=d=6:r=48000:c=pink:a=0.8:seed=5';
    const title = `-metadata title=${name.split('.')[0]}`;
    execFileSync('ffmpeg', [...`${noise} ${options} ${title}`.split(' '), join(folders.music, name)]);
  }
  let isOnBattery = true;
  const loudness = { delayMs: 20, lookMs: 20, load: () => 0, isOnBattery: async () => isOnBattery };
  const peer = await settledPeer(t, folders, { cacheBytes: 100e6, loudness });
  const progress = async () => (await get<StatusJson>(`${peer.httpUrl}/api/status`)).loudness;
  await until('all songs wait for power', progress, (now) => now?.remaining === 8 && now.waitingFor === 'battery');
  isOnBattery = false;
  await until('all songs are measured', progress, (now) => now?.remaining === 0 && now.waitingFor === null);
  const password = async () => (await peer.core.appPasswords())[0];
  const { value: p } = await until('apps have a password', password, Boolean);
  const songs = await songsOf(peer);
  const song = (title: string): SongJson => songs.find((each) => each.title === title) as SongJson;
  const url = (call: string, title: string): string =>
    `${peer.httpUrl}/rest/${call}?f=json&u=anna&p=${p}&id=so-${song(title).id}`;
  const stream = async (title: string, query: string): Promise<Buffer> =>
    Buffer.from(await (await fetch(`${url('stream', title)}&${query}`)).arrayBuffer());
  const played = (title: string): number => gainOf((offset) => (offset === 0 ? song(title) : null));

  await t.test('converted-tags: a converted song keeps its tags and cover', async (t) => {
    // On a busy machine, the stream wouldn't wait for the picture decoder to start.
    await (await peer.core.session()).sharing.thumbnails.get(song('Owl').cover ?? '', 320, { jpeg: true });
    const tags = { title: 'Owl', artist: 'Åda夜', album: 'Dusk', track: '3' };
    for (const format of ['mp3', 'opus', 'aac']) {
      const estimated = await stream('Owl', `format=${format}&estimateContentLength=true`);
      const cached = await stream('Owl', `format=${format}`);
      t.has(probe(cached), { tags, hasCover: format !== 'opus' }, format);
      t.ok(estimated.subarray(0, cached.length).equals(cached), 'the estimate cuts nothing off');
    }
    t.has(probe(await stream('Owl', 'format=mp3&timeOffset=1')), { tags, hasCover: false }, 'a seek');
  });

  await t.test('raised-bitrate: a small file stays small', async (t) => {
    t.ok((await stream('Talk', 'format=mp3&maxBitRate=320')).length < 1.6 * song('Talk').sizeBytes);
    t.ok((await stream('Tape', 'format=opus&maxBitRate=192')).length < 1.1 * song('Tape').sizeBytes);
  });

  await t.test('opus-header-gain: a gain without a peak still raises a song', async (t) => {
    t.strictSame(['Tag', 'Header'].map(played), [-4, 5]);
  });

  await t.test('mono-gain: mono is as loud as stereo', async (t) => {
    for (const title of ['One', 'Two', 'Tagged']) {
      const { trackGain } = (await get<any>(url('getSong', title)))['subsonic-response'].song.replayGain;
      t.ok(Math.abs(trackGain + 4.4) < 0.2, `${title} has ${trackGain} dB`);
      t.equal(played(title), trackGain);
    }
    t.equal(probe(await stream('One', 'format=mp3')).channels, 1);
  });
});
