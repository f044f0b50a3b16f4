// Two machines with `start --speaker` play together: how far their sound is apart, as a listener hears it.
//   node bench/in-step/speakers-in-step.ts [MINUTES]
//
// A silent sound card is recorded, as in in-step.ts. Frames between the hosts take up to 10 ms, by chance.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { DeviceJson } from '../../lib/api/playback.ts';
import type { SearchJson } from '../../lib/api/search.ts';
import { Api } from '../../test/lab/api.ts';
import { Lab } from '../../test/lab/lab.ts';
import { musicFolder, wavOf } from '../../test/lab/music.ts';
import { startPeer } from '../../test/lab/peers.ts';
import { RATE, SoundCard } from '../../test/lab/sound-card.ts';
import { until } from '../../test/lab/until.ts';
import { installed, skip } from '../../test/lab/world.ts';
import { quantile } from '../figures.ts';
import { HeardPlaces, noise } from './heard-place.ts';
import { skews } from './in-step-heard.ts';

const playMs = Number(process.argv[2] ?? 1) * 60_000;
const SONGS = 3;
const SONG_SECONDS = 50;
const JITTER_MS = 10;
/** Time in which two loudspeakers find their step. */
const SETTLE_MS = 10_000;

const absent = ['mpv', 'pulseaudio', 'pactl', 'parec', 'python3'].find((program) => !installed(program));
if (skip || absent !== undefined) {
  console.log(`Not measured: ${skip || `${absent} is not installed`}.`);
  process.exit();
}

const lab = await Lab.create({ name: 'speakers', hosts: 2 });
const card = await SoundCard.start(join(lab.directory, 'card'));
try {
  const songs = Array.from({ length: SONGS }, (_, i) => noise(SONG_SECONDS, i + 1));
  const places = new HeardPlaces(Float32Array.from(songs.flatMap((song) => [...song])));
  for (const [i, song] of songs.entries()) {
    const sound = Buffer.from(Int16Array.from(song, (sample) => sample * 32_767).buffer);
    const file = wavOf({ title: `Song ${i}`, artist: 'Noise', album: 'Noise' }, sound, RATE);
    for (const host of lab.hosts) writeFileSync(join(musicFolder(host), `${i}.wav`), file);
  }
  await lab.delay(lab.host(2), 0, JITTER_MS);
  for (const [i, host] of lab.hosts.entries())
    await startPeer(host, { folders: [musicFolder(host)], args: ['--speaker'], env: card.speaker(i) });
  const api = await Api.open(lab.host(1));
  const search = (): Promise<SearchJson> => api.get('/api/search?q=');
  const { value: found } = await until('songs are known', search, (now) => now.songs.length === SONGS);
  const on = (): Promise<readonly DeviceJson[]> => api.get('/api/devices');
  const { value: devices } = await until('both are on', on, ({ length }) => length === 2);
  const inOrder = found.songs.toSorted((a, b) => a.title.localeCompare(b.title));
  await api.post(`/api/queues/Anna/${devices[0]?.id}`, {
    songs: inOrder.map(({ id }) => id),
    devices: devices.map(({ id }) => id),
    playing: true,
    repeat: 'all',
  });
  await pause(SETTLE_MS);
  const stop = await card.record();
  await pause(playMs);
  const apart = skews(stop(), places);
  const [half, most] = [0.5, 0.95].map((share) => quantile(apart, share).toFixed(1));
  console.log(
    `two loudspeakers apart: p50 ${half}, p95 ${most}, worst ${Math.max(...apart).toFixed(1)} ms (n ${apart.length})`,
  );
} finally {
  card.stop();
  await lab.close();
}
process.exit();
