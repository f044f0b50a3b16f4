// Three peers on this machine with albums that are generated on the spot, in a network and a folder of their own that
// end with the demo.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { DEMO_ALBUMS, DEMO_SONGS, MACHINES, type Machine } from '../demo/albums.ts';
import { seedUserData, PEOPLE } from '../demo/people.ts';
import { writeMusic } from '../demo/write-music.ts';
import { program } from '../program.ts';
import { plural } from '../output/text.ts';
import { onStopSignal } from '../stop-signals.ts';

const MEET_MS = 15_000;
const POLL_MS = 100;

interface DemoPeer {
  readonly name: Machine;
  readonly data: string;
  readonly http: string;
  readonly child: ChildProcess;
}

export async function demo(): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'spotify-peer-demo-'));
  const children: ChildProcess[] = [];
  const ended = new Promise<void>(onStopSignal);
  try {
    process.stdout.write(`Starting three simulated computers with ${plural(DEMO_SONGS.length, 'sample song')} in ${folder}\n`);
    const network = `demo-${process.pid}`;
    const startedAt = performance.now();
    // One machine starts while the music of the next one is made.
    let written = Promise.resolve();
    const peers = await Promise.all(
      MACHINES.map(async (name) => {
        const music = join(folder, `${name}-music`);
        written = written.then(() => writeMusic(music, songsAt(name)));
        await written;
        return startPeer(name, { folder, music, network, children });
      }),
    );
    for (const { name, http } of peers) process.stdout.write(`  ${name.padEnd(8)} ${http}\n`);
    const first = peers[0] as DemoPeer;
    const client = await Client.local(first.data);
    const songs = await everySong(client);
    const seconds = ((performance.now() - startedAt) / 1_000).toFixed(1);
    process.stdout.write(
      `After ${seconds} s, ${first.name} has found all ${plural(songs, 'song')}: ` +
        `${songsAt(first.name).length} of its own and the rest on the other computers.\n`,
    );
    await seedUserData(client);
    process.stdout.write(
      `The library has ${plural(DEMO_ALBUMS.length, 'album')}, plus playlists by ${listOf(PEOPLE.map(({ name }) => name))}.\n\n` +
        `  web app: ${first.http}\n` +
        `  search:  ${program} --data ${first.data} search rain\n` +
        `  play:    ${program} --data ${first.data} play rain\n\n` +
        'Press Ctrl-C to stop the demo and delete its files.\n',
    );
    await ended;
  } finally {
    await Promise.all(children.map(stop));
    await rm(folder, { recursive: true, force: true });
  }
}

const songsAt = (name: Machine) => DEMO_SONGS.filter(({ machine }) => machine === name);

const listOf = (names: readonly string[]): string => new Intl.ListFormat('en-GB').format(names);

interface StartOptions {
  readonly folder: string;
  readonly music: string;
  readonly network: string;
  /** The process is added to these. */
  readonly children: ChildProcess[];
}

async function startPeer(name: Machine, { folder, music, network, children }: StartOptions): Promise<DemoPeer> {
  const data = join(folder, name);
  const options = { data, name, network, port: '0', http: '0' };
  const args = ['start', music, ...Object.entries(options).flatMap(([option, value]) => [`--${option}`, value]), '--json'];
  const child = spawn(process.execPath, [process.argv[1] as string, ...args], {
    env: { ...process.env, SPOTIFY_PEER_SIMULATED_COMPUTER: '1' },
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true,
  });
  children.push(child);
  for await (const line of createInterface({ input: child.stdout as Readable })) {
    const event = JSON.parse(line) as { readonly event: string; readonly http: string };
    if (event.event !== 'ready') continue;
    child.stdout?.resume();
    return { name, data, http: event.http, child };
  }
  throw new PeerError('NO_PEER', `the demo computer '${name}' failed to start`);
}

/** @returns how many songs the peer has found once they are all there */
async function everySong(client: Client): Promise<number> {
  for (const startedAt = performance.now(); ; ) {
    const { songs } = (await client.status()).catalog;
    if (songs === DEMO_SONGS.length || performance.now() - startedAt > MEET_MS) return songs;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/** Detached, so that Ctrl-C reaches only the demo, which then ends them one after the other and politely. */
async function stop(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exit = once(child, 'exit');
  child.kill('SIGTERM');
  await exit;
}
