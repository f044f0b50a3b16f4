// Web pages as devices of the house, as their listeners hear them: how far two of them are apart, how music moves from
// one to the other, and how soon a press on one is heard on the other.
//   node bench/in-step/in-step.ts [MINUTES]
//
// A silent sound card with a channel for each device is recorded. The songs are noise, so each moment tells its
// place. Frames between the hosts take up to 10 ms, by chance. All hosts share one clock and one card, which real rooms
// do not.
// On a busy machine both pages stutter at the same moments, which is probably behind differences above 2 ms.
import { installed, skip } from '../../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { findChromium } from '../../test/fixtures/chromium.ts';
import { Lab } from '../../test/lab/lab.ts';
import { musicFolder, wavOf } from '../../test/lab/music.ts';
import { startNodes } from '../exchange/exchange-lab.ts';
import { quantile } from '../figures.ts';
import { HeardPlaces, noise } from './heard-place.ts';
import { delayOf, moveOf, type Press, type Pressed, skews } from './in-step-heard.ts';
import { Rooms } from './in-step-rooms.ts';
import { RATE, SoundCard } from '../../test/lab/sound-card.ts';

const playMs = Number(process.argv[2] ?? 3) * 60_000;
const ALBUM = 'Noise';
const SONGS = 4;
const SONG_SECONDS = 50;
const JITTER_MS = 10;
const ROUNDS = 20;
const PRESSES: readonly Press[] = ['pause', 'resume', 'quiet', 'loud', 'seek'];

const missing = (programs: readonly string[]): string | undefined => programs.find((program) => !installed(program));
const chromium = await findChromium();
const absent = chromium === undefined ? 'chromium' : missing(['pulseaudio', 'pactl', 'parec', 'python3']);
if (skip || absent !== undefined || chromium === undefined) {
  console.log(`Not measured: ${skip || `${absent} is not installed`}.`);
  process.exit();
}

const tell = (what: string, values: readonly number[]): void => {
  const [half, most, nearlyAll] = [0.5, 0.95, 0.99].map((share) => quantile(values, share).toFixed(1));
  console.log(`| ${what} | ${half} | ${most} | ${nearlyAll} | ${Math.max(...values).toFixed(1)} | ${values.length} |`);
};

const lab = await Lab.create({ name: 'in-step', hosts: 2 });
const card = await SoundCard.start(join(lab.directory, 'card'));
try {
  const songs = Array.from({ length: SONGS }, (_, i) => noise(SONG_SECONDS, i + 1));
  const places = new HeardPlaces(Float32Array.from(songs.flatMap((song) => [...song])));
  const sounds = songs.map((song) => Buffer.from(Int16Array.from(song, (sample) => sample * 32_767).buffer));
  for (const [i, sound] of sounds.entries()) {
    const file = wavOf({ title: `Song ${i}`, artist: ALBUM, album: ALBUM }, sound, RATE);
    for (const host of lab.hosts) writeFileSync(join(musicFolder(host), `${i}.wav`), file);
  }
  await lab.delay(lab.host(2), 0, JITTER_MS);
  await startNodes(lab, { songs: SONGS, holders: 2 });
  const rooms = await Rooms.open(lab, card, { chromium, album: ALBUM });
  console.log('| milliseconds | p50 | p95 | p99 | worst | n |\n|---|---|---|---|---|---|');

  const stopMoves = await card.record();
  const moves: { readonly at: number; readonly to: number }[] = [];
  for (let i = 0; i < ROUNDS; i += 1) moves.push({ to: (i + 1) % 2, at: await rooms.moveTo((i + 1) % 2) });
  const moved = stopMoves();
  const heard = moves.flatMap(({ at, to }) => moveOf(at, to, moved, places) ?? []);
  const hidden = moves.length - heard.length;
  if (hidden > 0) console.log(`${hidden} times a stutter hid where the song went on`);
  tell(
    'music moves: until it is heard',
    heard.map(({ soundMs }) => soundMs),
  );
  tell(
    'silence',
    heard.map(({ silentMs }) => silentMs),
  );
  tell(
    'of the song left out or heard twice',
    heard.map(({ lostMs }) => lostMs),
  );

  await rooms.moveTo(1);
  const stopPresses = await card.record();
  const presses: Pressed[] = [];
  for (let i = 0; i < ROUNDS; i += 1) for (const press of PRESSES) presses.push(await rooms.press(press));
  const obeyed = stopPresses();
  for (const press of PRESSES) {
    const delays = presses.filter((one) => one.press === press).map((one) => delayOf(one, 1, obeyed, places));
    tell(`${press}, until it is heard elsewhere`, delays);
  }

  await rooms.moveTo(0);
  await rooms.playInBoth();
  const stop = await card.record();
  await pause(playMs);
  tell('two pages apart', skews(stop(), places));
  await rooms.press('pause');
  console.log(`load average ${loadavg()[0]?.toFixed(1)}`);
} finally {
  card.stop();
  await lab.close();
}
process.exit();
