// Two computers of a new house. The owner has the music, and the second computer has nothing.
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Lab } from '../../test/lab/lab.ts';
import { type Peer, startPeer } from '../../test/lab/peers.ts';
import { NETWORK } from '../scale/songs.ts';
import type { Music } from './real-songs.ts';

export const WORK_MS_MAX = 6 * 3_600_000;
/** Asking costs a peer CPU time. */
const POLL_MS = 500;

export interface Installation {
  readonly lab: Lab;
  /** Holds the data folders and every copy of the music. */
  readonly folder: string;
  readonly music: Music;
}

const ARGS = ['--network', NETWORK, '--cache', '1000GB'];

export const ownerData = ({ folder }: Installation): string => join(folder, 'owner');

export const startOwner = (installation: Installation, env: NodeJS.ProcessEnv = {}): Promise<Peer> =>
  startPeer(installation.lab.host(1), {
    data: ownerData(installation),
    folders: [installation.music.folder],
    args: ARGS,
    env,
  });

export const startEmpty = ({ lab, folder }: Installation, name: string): Promise<Peer> =>
  startPeer(lab.host(2), { data: join(folder, name), folders: [], args: ARGS });

export async function untilScanned(owner: Peer, { paths }: Music): Promise<void> {
  const { songs, problems } = await owner.process.event('scanned', WORK_MS_MAX);
  if (problems !== 0 || songs !== paths.length)
    throw new Error(`the scan found ${String(songs)} songs in ${paths.length} files`);
}

export async function untilDone(peer: Peer, isDone: () => Promise<boolean>, pollMs: number = POLL_MS): Promise<void> {
  for (const end = performance.now() + WORK_MS_MAX; !(await isDone()); await pause(pollMs))
    if (performance.now() > end) throw new Error(`${peer.name} didn't finish:\n${peer.process.tail()}`);
}
