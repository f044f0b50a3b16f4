// Songs that are 12 dB apart come out equally loud, on a computer that holds none of the files. Chromium and a
// speaker's mpv play them together, and the sound card's recording is the judge.
import { skip } from '../lab/world.ts'; // first: it runs this file again in a world of its own
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { DeviceJson, QueueJson } from '../../lib/api/playback.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { findChromium } from '../fixtures/chromium.ts';
import { withFfmpeg } from '../fixtures/music/images.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { networkOf, songsOf } from '../fixtures/whole-peer.ts';
import { openBrowser, openAsDevice } from '../lab/browser.ts';
import { type Host, Lab } from '../lab/lab.ts';
import { musicFolder } from '../lab/music.ts';
import { apiOf, dataOf, NO_COPIES, programMissing, startPeer } from '../lab/peers.ts';
import { roomsMissing } from '../lab/rooms.ts';
import { RATE, SoundCard } from '../lab/sound-card.ts';
import { until } from '../lab/until.ts';
import { PATIENCE_MS } from '../lab/patience.ts';

/** The tones are so close that they sound equally loud at one amplitude. Levelling lowers the first song and raises
 *  the others. Browsers play Matroska through an <audio> element, and FLAC through Web Audio. */
const SONGS = [
  { title: 'Loud', hertz: 400, peakDb: -12, suffix: 'flac' },
  { title: 'Quiet', hertz: 450, peakDb: -24, suffix: 'flac' },
  { title: 'Quiet too', hertz: 500, peakDb: -24, suffix: 'mka' },
  { title: 'Mono', hertz: 550, peakDb: -15, suffix: 'flac', channels: 1 },
  { title: 'Mono too', hertz: 600, peakDb: -24, suffix: 'mka', channels: 1 },
];
const SONG_SECONDS = 4;
/** A stereo tone with this peak has ReplayGain's loudness of -18 LUFS. */
const LEVELLED_DB = -17.3;
const WINDOW = RATE / 10;
/** Players change their speed a little to stay in sync. */
const TOLERANCE_HERTZ = 20;

function writeSongs(folder: string): void {
  for (const { title, hertz, peakDb, suffix, channels = 2 } of SONGS) {
    const tone = `${10 ** (peakDb / 20)}*sin(2*PI*${hertz}*t)`;
    const input = ['-f', 'lavfi', '-i', `aevalsrc=${Array(channels).fill(tone).join('|')}:d=${SONG_SECONDS}`];
    const tags = [`title=${title}`, `album=${title}`, 'artist=Nora Feld'].flatMap((tag) => ['-metadata', tag]);
    const output = ['-c:a', 'flac', '-sample_fmt', 's16', join(folder, `${title}.${suffix}`)];
    execFileSync('ffmpeg', ['-v', 'error', ...input, ...tags, ...output]);
  }
}

const areMeasured = (songs: readonly SongJson[]): boolean =>
  songs.filter(({ trackLoudness }) => trackLoudness).length === SONGS.length;

/** Runs the host's peer in this process until it has measured its songs. The program would wait a minute first. */
async function measureSongs(t: Test, host: Host): Promise<void> {
  const loudness = { delayMs: 20, lookMs: 20, load: () => 0, isOnBattery: async () => false };
  const peer = await settledPeer(t, { music: musicFolder(host), data: dataOf(host) }, { loudness });
  await until('the songs are measured', () => songsOf(peer), areMeasured);
  await peer.stop();
}

/** The median peak of a tone while it sounds, in dB. The median ignores the dropouts of a busy machine. */
function levelOf(samples: Float32Array, hertz: number): number {
  const levels: number[] = [];
  for (let start = 0; start + WINDOW <= samples.length; start += WINDOW) {
    const window = samples.subarray(start, start + WINDOW);
    const periods = window.filter((sample, i) => sample >= 0 && (window[i - 1] ?? 0) < 0).length;
    const power = window.reduce((sum, sample) => sum + sample ** 2, 0) / WINDOW;
    if (Math.abs((periods * RATE) / WINDOW - hertz) <= TOLERANCE_HERTZ) levels.push(10 * Math.log10(2 * power));
  }
  return levels.toSorted((a, b) => a - b)[Math.floor(levels.length / 2)] ?? -Infinity;
}

const chromium = await findChromium();
const missing = skip || programMissing() || roomsMissing || withFfmpeg.skip;

t.test('songs without ReplayGain tags play at an even volume', { skip: missing }, async (t) => {
  const lab = await Lab.create({ name: 'levels', hosts: 2 });
  t.teardown(() => lab.close());
  const [shelf, room] = lab.hosts as [Host, Host];
  writeSongs(musicFolder(shelf));
  await measureSongs(t, shelf);
  const args = [...NO_COPIES, '--network', networkOf(t)];
  const card = await SoundCard.start(join(lab.directory, 'card'));
  t.teardown(() => card.stop());
  const [, player, browser] = await Promise.all([
    startPeer(shelf, { folders: [musicFolder(shelf)], args }),
    startPeer(room, {
      folders: [musicFolder(room)],
      args: [...args, '--speaker'],
      env: card.speaker(0),
    }),
    openBrowser(room, chromium as string, card.speaker(1)),
  ]);
  t.teardown(() => browser.close());
  const api = await apiOf(player);
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.addInitScript("localStorage.setItem('profile', 'Nora')");
  await openAsDevice(page, () => page.goto(`http://${room.address}:7700`));
  const listDevices = (): Promise<DeviceJson[]> => api.get('/api/devices');
  const { value: devices } = await until('both devices are on', listDevices, ({ length }) => length === 2);
  const { value: listed } = await until('the gains arrive', () => api.catalog(), areMeasured);
  const songs = SONGS.map(({ title }) => listed.find((song) => song.title === title)?.id);

  const stop = await card.record();
  const id = devices.find(({ type }) => type !== 'speaker')?.id;
  await api.post(`/api/queues/Nora/${id}`, { songs, devices: devices.map((device) => device.id), playing: true });
  const listQueues = (): Promise<QueueJson[]> => api.get('/api/queues');
  await until('the queue ends', listQueues, (all) => all.some((queue) => queue.id === id && !queue.playing));
  const { speakers } = stop();

  for (const [i, name] of ['mpv', 'Chromium'].entries()) {
    const levels = SONGS.map(({ hertz }) => levelOf(speakers[i] as Float32Array, hertz));
    const told = `${name}: ${levels.map((level) => level.toFixed(2)).join(', ')} dB`;
    t.ok(Math.max(...levels) - Math.min(...levels) < 1, `${told} are within 1 dB`);
    t.ok(Math.abs(Math.max(...levels) - LEVELLED_DB) < 1, `${name} plays at ReplayGain's level`);
  }
});
