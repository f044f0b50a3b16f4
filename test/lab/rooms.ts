// Rooms of a house in the lab: machines that serve music, browsers and loudspeakers that play it, and ears that listen to
// all of them.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import type { Test } from 'tap';
import type { DeviceJson, QueueJson } from '../../lib/api/playback.ts';
import { findProgram } from '../../lib/programs.ts';
import { findChromium } from '../fixtures/chromium.ts';
import { wav } from '../fixtures/audio.ts';
import { Api } from './api.ts';
import { openBrowser, openPage, takeHeard } from './browser.ts';
import { type Host, Lab } from './lab.ts';
import { musicFolder } from './music.ts';
import { type Peer, startPeer } from './peers.ts';
import { hurry, RATE, type Recording, SoundCard } from './sound-card.ts';
import { until } from './until.ts';
import { installed } from './world.ts';

export const SILENT_MS = 500;
/** Time that a room gets to find its step before it is listened to. */
export const SETTLE_MS = 3_000;
/** Time to hear whether anybody misses a machine that died. A page or a loudspeaker has up to 20 s in advance. */
const LISTEN_MS = 6_000;
const SONG_SECONDS = 180;

const chromium = await findChromium();
const mpv = await findProgram('mpv');
/** Tells what a test of rooms lacks; false if it can run. */
export const roomsMissing =
  (chromium === undefined && 'no Chromium on this machine (apt-get install chromium)') ||
  (mpv === undefined && 'no mpv on this machine (apt-get install mpv)') ||
  (!['pulseaudio', 'pactl', 'parec'].every(installed) && 'no PulseAudio on this machine (apt-get install pulseaudio)');

/** Greatest sample of silence. */
export const SILENT = 0.001;

/** Longest silence of a loudspeaker. */
export function silenceOf({ speakers }: Recording, speaker: number): number {
  let longest = 0;
  let run = 0;
  for (const sample of speakers[speaker] ?? []) {
    run = Math.abs(sample) > SILENT ? 0 : run + 1;
    longest = Math.max(longest, run);
  }
  return (longest * 1_000) / RATE;
}

interface RoomsOptions {
  readonly name: string;
  /** Machines that serve the browsers and hold the roles. */
  readonly servers: number;
  readonly speakers: number;
  /** Names of the rooms that have a browser. */
  readonly browsers: readonly string[];
  /** Titles of the songs. All are long. */
  readonly songs?: readonly string[];
}

export async function openRooms(
  t: Test,
  { name, servers: count, speakers: loud, browsers: rooms, songs = ['Long Tone'] }: RoomsOptions,
) {
  const lab = await Lab.create({ name, hosts: count + loud + rooms.length });
  t.teardown(() => lab.close());
  const { hosts } = lab;
  const servers = hosts.slice(0, count);
  const speakers = hosts.slice(count, count + loud);
  for (const [i, title] of songs.entries()) {
    const tags = { title, artist: 'Nora Feld', album: 'Tones', track: i + 1 };
    const song = wav({ seconds: SONG_SECONDS, frequency: 441 + i, tags });
    for (const host of [...servers, ...speakers]) writeFileSync(join(musicFolder(host), `tone ${i}.wav`), song);
  }
  const start = (host: Host, args: readonly string[] = [], env?: NodeJS.ProcessEnv): Promise<Peer> =>
    startPeer(host, { folders: [musicFolder(host)], args, ...(env && { env }) });
  const peers = new Map((await Promise.all(servers.map((host) => start(host)))).map((peer) => [peer.id, peer]));
  const open = async (host: Host): Promise<[Host, Api]> => [host, await Api.open(host)];
  const apis = new Map(await Promise.all([...servers, ...speakers].map(open)));
  const apiOf = (host: Host): Api => apis.get(host) as Api;
  await until(
    'somebody coordinates and is the gateway',
    () => apiOf(servers[0] as Host).status(),
    ({ coordinator, roles, members }) => coordinator !== null && roles.gateway !== null && members.length === count - 1,
  );
  const card = await SoundCard.start(join(lab.directory, 'card'));
  t.teardown(() => card.stop());
  // Loudspeakers come later and take no role, so that they outlive the others.
  const speakerArgs = ['--roles', 'none', '--speaker'];
  await Promise.all(speakers.map((host, i) => start(host, speakerArgs, card.speaker(i))));
  const survivor = apiOf(speakers[0] as Host);

  const { coordinator, roles } = await survivor.status();
  const holders = [coordinator?.id, roles.gateway].filter((id): id is string => peers.has(id ?? ''));
  const beginning = [...peers.keys()].find((id) => !holders.includes(id)) as string;
  const urlOf = (id: string): string => `http://${(peers.get(id) as Peer).host.address}:7700`;
  const browsers = await Promise.all(hosts.slice(count + loud).map((host) => openBrowser(host, chromium as string)));
  t.teardown(() => Promise.all(browsers.map((browser) => browser.close())));
  const pages = await Promise.all(browsers.map((browser) => openPage(browser)));
  for (const page of pages) await page.addInitScript("localStorage.setItem('profile', 'Nora')");
  // The first page comes from the machine where the music begins, and the others from those that hold roles.
  for (const [i, page] of pages.entries()) await page.goto(urlOf(i === 0 ? beginning : (holders.at(-i) ?? beginning)));
  const devices = (): Promise<readonly DeviceJson[]> => survivor.get('/api/devices');
  const { value: all } = await until('all devices are on', devices, (on) => on.length === loud + rooms.length);
  const isAtDesk = ({ type, machine }: DeviceJson): boolean => type !== 'speaker' && machine === beginning;

  /** Listens to all rooms while something happens. */
  const listen = async (t: Test, what: string, happens: () => Promise<unknown>): Promise<void> => {
    // In a real house each room has its own computer. Here they all share one, which would cause gaps of its own.
    hurry();
    for (const page of pages) await takeHeard(page);
    const stop = await card.record();
    await happens();
    const silences = new Map<string, number>();
    for (const [i, page] of pages.entries()) silences.set(rooms[i] as string, (await takeHeard(page)).silentMs);
    const recorded = stop();
    for (const i of speakers.keys()) silences.set(`loudspeaker ${i + 1}`, silenceOf(recorded, i));
    for (const [room, ms] of silences) t.ok(ms <= SILENT_MS, `${what}, ${room}: ${Math.round(ms)} ms of silence`);
  };
  return {
    card,
    survivor,
    apis: servers.map(apiOf),
    pages: pages as [Page, Page, ...Page[]],
    /** Machines of the loudspeakers, in the order of the sound card. */
    speakerMachines: (await Promise.all(speakers.map((host) => apiOf(host).status()))).map(({ peer }) => peer.id),
    devices: all,
    /** Device of the first page. */
    deskDevice: all.find(isAtDesk) as DeviceJson,
    queue: async (): Promise<QueueJson> => (await survivor.get<readonly QueueJson[]>('/api/queues'))[0] as QueueJson,
    listen,
    /** Kills the coordinator, then whoever is the gateway by then, and then the machine where the music began. */
    killAll: async (t: Test): Promise<void> => {
      const dead = new Set<string>();
      const kill = async (what: string, id: string): Promise<void> => {
        const victim = peers.get(id);
        if (victim === undefined || dead.has(id)) return;
        dead.add(id);
        await listen(t, `the ${what} was killed`, async () => {
          await victim.process.kill('SIGKILL');
          await sleep(LISTEN_MS);
        });
      };
      await kill('coordinator', coordinator?.id ?? '');
      const isLiving = (id: string | null): boolean => id !== null && !dead.has(id);
      const gateway = async (): Promise<string | null> => (await survivor.status()).roles.gateway;
      const { value: next } = await until('there is a gateway', gateway, isLiving);
      await kill('gateway', next as string);
      await kill('machine where it began', beginning);
    },
  };
}
