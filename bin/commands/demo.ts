// Three peers on this machine with albums that are generated on the spot, in a network and a folder of their own that
// end with the demo.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { StatusJson } from '../../lib/api/status.ts';
import { messageOf } from '../../lib/errors.ts';
import { HTTP_PORT_DEFAULT } from '../../lib/text/http-address.ts';
import { Client } from '../client.ts';
import { DEMO_ALBUMS, DEMO_SONGS, MACHINES, type Machine } from '../demo/albums.ts';
import { DemoComputer } from '../demo/computer.ts';
import { DemoCrashes } from '../demo/crashes.ts';
import { type DemoEvent, failoverText } from '../demo/failover.ts';
import { DEMO_FOLDER_PREFIX } from '../demo/find.ts';
import { seedUserData, PEOPLE } from '../demo/people.ts';
import { writeMusic } from '../demo/write-music.ts';
import { clockText } from '../monitor/entry-text.ts';
import { plainCommand } from '../output/advice.ts';
import { progressLine } from '../output/progress-line.ts';
import { plural, quoted } from '../output/text.ts';
import { onStopSignal } from '../stop-signals.ts';

const MEET_MS = 15_000;
const POLL_MS = 100;

export async function demo(): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), DEMO_FOLDER_PREFIX));
  const network = `demo-${process.pid}`;
  let hasStarted = false;
  const onEvent = (event: DemoEvent): void => {
    const text = hasStarted && failoverText(event);
    if (text) print(`  ${clockText(Date.now(), 1)}  ${text}`);
  };
  const computers = MACHINES.map(
    (name) => new DemoComputer(name, { folder, network, onEvent, control: () => crashes }),
  );
  const [first, ...others] = computers as [DemoComputer, ...DemoComputer[]];
  const crashes: DemoCrashes = new DemoCrashes(computers);
  const ended = new Promise<void>(onStopSignal);
  const progress = progressLine(process.stdout);
  // Reading starts now, so that pressing Enter during the wait doesn't crash a computer afterwards.
  const keys = process.stdin.isTTY ? createInterface({ input: process.stdin }) : undefined;
  try {
    print(`Starting three simulated computers with ${plural(DEMO_SONGS.length, 'sample song')} in ${folder}`);
    const startedAt = performance.now();
    const writeMusicOf = ({ name, music }: DemoComputer): Promise<void> => writeMusic(music, songsAt(name));
    progress.show('Generating the music…');
    await writeMusicOf(first);
    await Promise.all([first.start(), ...others.map(writeMusicOf)]);
    progress.show('Starting the computers…');
    const client = await Client.local(first.data);
    // The first computer takes the roles while it is alone, so that the coordinator's crash moves them too.
    await statusOnce(client, ({ roles }) => roles.music !== null);
    await Promise.all(others.map((computer) => computer.start()));
    const allSongs = (step: string, countOf: (status: StatusJson) => number): Promise<StatusJson> =>
      statusOnce(client, (status) => {
        progress.show(`${step}: ${countOf(status)} of ${DEMO_SONGS.length}`);
        return countOf(status) === DEMO_SONGS.length;
      }).finally(() => progress.clear());
    const { songs } = (await allSongs('Finding songs', ({ catalog }) => catalog.songs)).catalog;
    for (const { name, http } of computers) print(`  ${name.padEnd(8)} ${http}`);
    const seconds = ((performance.now() - startedAt) / 1_000).toFixed(1);
    const found = `${songs === DEMO_SONGS.length ? 'all ' : ''}${plural(songs, 'song')}`;
    print(`After ${seconds} s, ${first.name} has found ${found}, ${songsAt(first.name).length} of them its own.`);
    progress.show('Adding playlists…');
    await seedUserData(client);
    // A computer that is playing music fetches no copies, so they are made before anyone presses Play.
    const { coordinator } = await allSongs('Copying songs', ({ copies }) => copies?.protected ?? 0);
    // The page's music comes from the coordinator, so that its crash shows an election.
    const { http } = computers.find(({ id }) => id === coordinator?.id) ?? first;
    // The commands use a computer that stays on during that crash.
    const { data } = computers.find(({ id }) => id !== coordinator?.id) ?? first;
    const dataOption = `--data ${quoted(data)}`;
    print(
      `The library has ${plural(DEMO_ALBUMS.length, 'album')}, plus playlists by ${listOf(PEOPLE.map(({ name }) => name))}.\n` +
        `No computer has the gateway role, because the demo leaves port ${HTTP_PORT_DEFAULT} free.\n\n` +
        `  web app: ${http}\n` +
        `  play:    ${plainCommand(`${dataOption} play rain`)}\n` +
        `  roles:   ${plainCommand(`${dataOption} roles`)}\n` +
        `  monitor: ${plainCommand(`${dataOption} monitor`)}\n\n` +
        'Play a song, open House, and crash the computer that it comes from.\n' +
        (keys ? "Or press Enter here to crash the coordinator, and again to restart it.\n" : '') +
        'Press Ctrl-C to stop the demo and delete its files.',
    );
    hasStarted = true;
    keys?.on('line', () => {
      crashes
        .toggleCoordinator(async () => (await (await Client.local(first.data)).status()).coordinator?.id)
        .catch((error: unknown) => print(`Couldn't crash or restart a computer: ${messageOf(error)}`));
    });
    await ended;
  } finally {
    keys?.close();
    progress.clear();
    await Promise.all(computers.map((computer) => computer.end()));
    await rm(folder, { recursive: true, force: true });
  }
}

const print = (text: string): void => void process.stdout.write(`${text}\n`);

const songsAt = (name: Machine) => DEMO_SONGS.filter(({ machine }) => machine === name);

const listOf = (names: readonly string[]): string => new Intl.ListFormat('en-GB').format(names);

/** @returns the first status that meets the condition, or the latest one if that takes too long */
async function statusOnce(client: Client, isReady: (status: StatusJson) => boolean): Promise<StatusJson> {
  for (const startedAt = performance.now(); ; ) {
    const status = await client.status();
    if (isReady(status) || performance.now() - startedAt > MEET_MS) return status;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}
