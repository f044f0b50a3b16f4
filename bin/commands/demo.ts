// Three peers on this machine with albums that are generated on the spot, in a network and a folder of their own that
// end with the demo.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { StatusJson } from '../../lib/api/status.ts';
import { Client } from '../client.ts';
import { DEMO_ALBUMS, DEMO_SONGS, MACHINES, type Machine } from '../demo/albums.ts';
import { DemoComputer } from '../demo/computer.ts';
import { seedUserData, PEOPLE } from '../demo/people.ts';
import { DemoPower } from '../demo/power.ts';
import { writeMusic } from '../demo/write-music.ts';
import { program } from '../program.ts';
import { plural } from '../output/text.ts';
import { onStopSignal } from '../stop-signals.ts';

const MEET_MS = 15_000;
const POLL_MS = 100;

export async function demo(): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'spotify-peer-demo-'));
  const network = `demo-${process.pid}`;
  const computers = MACHINES.map((name) => new DemoComputer(name, { folder, network, control: () => power }));
  const power: DemoPower = new DemoPower(computers);
  const ended = new Promise<void>(onStopSignal);
  try {
    process.stdout.write(`Starting three simulated computers with ${plural(DEMO_SONGS.length, 'sample song')} in ${folder}\n`);
    const startedAt = performance.now();
    // One machine starts while the music of the next one is made.
    let written = Promise.resolve();
    await Promise.all(
      computers.map(async (computer) => {
        written = written.then(() => writeMusic(computer.music, songsAt(computer.name)));
        await written;
        await computer.start();
      }),
    );
    for (const { name, http } of computers) process.stdout.write(`  ${name.padEnd(8)} ${http}\n`);
    const first = computers[0] as DemoComputer;
    const client = await Client.local(first.data);
    const { songs } = (await statusOnce(client, ({ catalog }) => catalog.songs === DEMO_SONGS.length)).catalog;
    const seconds = ((performance.now() - startedAt) / 1_000).toFixed(1);
    process.stdout.write(
      `After ${seconds} s, ${first.name} has found all ${plural(songs, 'song')}: ` +
        `${songsAt(first.name).length} of its own and the rest on the other computers.\n`,
    );
    await seedUserData(client);
    // A computer that is playing music fetches no copies, so they are made before anyone presses Play.
    const { coordinator } = await statusOnce(client, ({ copies }) => copies?.protected === DEMO_SONGS.length);
    // The page's music comes from the coordinator, so that cutting its power shows an election.
    const { http } = computers.find(({ id }) => id === coordinator?.id) ?? first;
    process.stdout.write(
      `The library has ${plural(DEMO_ALBUMS.length, 'album')}, plus playlists by ${listOf(PEOPLE.map(({ name }) => name))}.\n\n` +
        `  web app: ${http}\n` +
        `  search:  ${program} --data ${first.data} search rain\n` +
        `  play:    ${program} --data ${first.data} play rain\n\n` +
        'Play a song, open House, and cut the power to the computer that it comes from.\n' +
        'Press Ctrl-C to stop the demo and delete its files.\n',
    );
    await ended;
  } finally {
    await Promise.all(computers.map((computer) => computer.end()));
    await rm(folder, { recursive: true, force: true });
  }
}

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
