// Measures network speakers on gmediarender and Rygel: the silence at a takeover, the gaps between songs, and what
// discovery costs an idle computer. Needs the lab (see docs/internals/TESTING.md).
//   node bench/network-speakers.ts [takeover|borders|gaps|idle]
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DeviceJson } from '../lib/api/playback.ts';
import { CAST_DEVICE } from '../test/lab/cast-speaker.ts';
import { breaksOf, describe } from '../test/lab/coded-album.ts';
import { Lab } from '../test/lab/lab.ts';
import { generate, musicFolder } from '../test/lab/music.ts';
import { apiOf, type Peer, startPeer } from '../test/lab/peers.ts';
import { LabRenderer, RENDERER_KINDS, type RendererKind, rendererMissing } from '../test/lab/renderers.ts';
import { type Speaker, SpeakerHouse } from '../test/lab/speaker-house.ts';
import { loseDriver } from '../test/lab/takeovers.ts';
import { quantile } from './figures.ts';

const TAKEOVERS = 10;
const IDLE_COMPUTERS = 3;
/** Audio analysis begins a minute after the scan, and has to be over before anything is measured. */
const SETTLE_MS = 80_000;
const IDLE_MINUTES = 4;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const range = (values: readonly number[]): string =>
  `p50 ${quantile(values, 0.5).toFixed(0)}, ${Math.min(...values).toFixed(0)} to ${Math.max(...values).toFixed(0)} ms (n ${values.length})`;
const album = (songs: number, seconds: number): { number: number; seconds: number }[] =>
  Array.from({ length: songs }, (_, index) => ({ number: index + 1, seconds }));

async function takeover(kind: RendererKind): Promise<void> {
  const house = await SpeakerHouse.open({ name: `takeover-${kind}`, kinds: [kind], songs: album(3, 180) });
  const [speaker] = house.speakers as [Speaker];
  await speaker.play(1, { repeat: 'all' });
  // The other computers need a moment to learn who drives.
  await speaker.renderer.hear('the album has settled', 0, ({ toSeconds }) => toSeconds > 5);
  for (const fault of ['kill', 'cable'] as const) {
    const silences: number[] = [];
    const skips: number[] = [];
    for (let round = 0; round < TAKEOVERS; round += 1) {
      const { passages } = await loseDriver(house, speaker, fault);
      console.error(`${kind}, ${fault}: ${describe(passages)}`);
      const breaks = breaksOf(passages);
      silences.push(sum(breaks.map(({ silentMs }) => silentMs)));
      skips.push(1_000 * sum(breaks.map(({ skippedSeconds = 0 }) => skippedSeconds)));
    }
    console.log(`${kind}, ${fault}: silence ${range(silences)}; music skipped ${range(skips)}`);
  }
  await house.close();
}

/** The worst moment for a cable to be pulled is just before the next song. */
async function borders(kind: RendererKind): Promise<void> {
  const seconds = 40;
  const house = await SpeakerHouse.open({ name: `borders-${kind}`, kinds: [kind], songs: album(2, seconds) });
  const [speaker] = house.speakers as [Speaker];
  const silences: number[] = [];
  const repeats: number[] = [];
  for (const left of [0.5, 1, 1.5, 2, 3, 4]) {
    const atMs = await speaker.play(1, { positionMs: (seconds - left - 6) * 1_000 });
    await speaker.renderer.hear(
      'the song is ending',
      atMs,
      ({ song, toSeconds }) => song === 1 && toSeconds > seconds - left,
    );
    const { passages } = await loseDriver(house, speaker, 'cable');
    console.error(`${kind}, ${left} s left: ${describe(passages)}`);
    const breaks = breaksOf(passages);
    silences.push(sum(breaks.map(({ silentMs }) => silentMs)));
    repeats.push(-1_000 * Math.min(0, ...breaks.map(({ skippedSeconds = 0 }) => skippedSeconds)));
  }
  console.log(`${kind}, cable at a song's end: silence ${range(silences)}; music repeated ${range(repeats)}`);
  await house.close();
}

async function gaps(kind: RendererKind): Promise<void> {
  const songs = album(11, 8);
  const house = await SpeakerHouse.open({ name: `gaps-${kind}`, kinds: [kind], songs });
  const [speaker] = house.speakers as [Speaker];
  await speaker.play(1);
  for (const { number } of songs) await speaker.renderer.hear('the album goes on', 0, ({ song }) => song === number);
  const passages = speaker.renderer.transcript.passages();
  console.error(`${kind}: ${describe(passages)}`);
  const borders = breaksOf(passages).filter(({ skippedSeconds }) => skippedSeconds === undefined);
  console.log(`${kind}: gap between FLAC songs ${range(borders.map(({ silentMs }) => silentMs))}`);
  await house.close();
}

/** `schedstat` has nanoseconds, whereas `stat` has ticks that are too coarse for this. */
function cpuMsOf({ process: { pid } }: Peer): number {
  const nanosOf = (thread: string): number => parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'));
  return sum(readdirSync(`/proc/${pid}/task`).map(nanosOf)) / 1e6;
}

/** @returns milliseconds of CPU time per minute, for all computers together */
async function idleCost(computers: number, isOn: boolean): Promise<number> {
  const lab = await Lab.create({ name: `idle-${computers}-${isOn}`, hosts: computers + 1 });
  const renderer = await LabRenderer.start('gmediarender', lab.host(computers + 1), 'Kitchen');
  const { host } = renderer;
  host.spawn(process.execPath, [CAST_DEVICE, 'Nest', host.address, '8009', `${host.directory}/cast.json`], {
    name: 'cast',
  });
  const hosts = lab.hosts.slice(0, computers);
  generate(hosts, { each: 100, soundBytes: 2_000 });
  const peers = await Promise.all(hosts.map((host) => startPeer(host, { folders: [musicFolder(host)] })));
  const api = await apiOf(peers[0] as Peer);
  await api.post('/api/network-speakers', { isOn });
  await sleep(SETTLE_MS);
  const before = sum(peers.map(cpuMsOf));
  await sleep(IDLE_MINUTES * 60_000);
  const cost = (sum(peers.map(cpuMsOf)) - before) / IDLE_MINUTES;
  const { length } = await api.get<DeviceJson[]>('/api/devices');
  if (length !== (isOn ? 2 : 0)) throw new Error(`${length} speakers are listed with discovery ${isOn ? 'on' : 'off'}`);
  await lab.close();
  renderer.close();
  return cost;
}

async function idle(computers: number): Promise<void> {
  const [on, off] = await Promise.all([idleCost(computers, true), idleCost(computers, false)]);
  console.log(
    `idle, ${computers} computers: ${on.toFixed(0)} against ${off.toFixed(0)} ms of CPU a minute (${(on / off).toFixed(2)})`,
  );
}

const missing = skip || RENDERER_KINDS.map(rendererMissing).find(Boolean);
if (missing) throw new Error(missing);
const isWanted = (part: string): boolean => (process.argv[2] ?? part) === part;
if (isWanted('takeover')) await Promise.all(RENDERER_KINDS.map(takeover));
if (isWanted('borders')) await Promise.all(RENDERER_KINDS.map(borders));
if (isWanted('gaps')) await Promise.all(RENDERER_KINDS.map(gaps));
if (isWanted('idle')) await Promise.all([1, IDLE_COMPUTERS].map(idle));
