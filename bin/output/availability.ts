// Machines that can play a song now. `search` shows their number, and `play` leaves out songs without any.
import type { SongJson } from '../../lib/api/songs.ts';
import type { Client } from '../client.ts';

type Held = Pick<SongJson, 'machines' | 'providers'>;

/** Number of machines for each song. The peer counts machines that hold the original file. If none of them is on, a
 *  machine with the sound in its cache plays the song too. */
export async function onlineMachineCounts(
  client: Pick<Client, 'status'>,
  songs: readonly Held[],
): Promise<readonly number[]> {
  const here = songs.every(({ machines }) => machines) ? new Set<string>() : await peersHere(client);
  return songs.map(({ machines, providers }) => machines || providers.filter((peer) => here.has(peer)).length);
}

async function peersHere(client: Pick<Client, 'status'>): Promise<ReadonlySet<string>> {
  const { peer, members } = await client.status();
  const here = members.filter(({ state }) => state === 'alive' || state === 'suspect');
  return new Set([peer.id, ...here.map(({ id }) => id)]);
}

/** How a computer's state is shown to people. JSON keeps the protocol's names. */
export const STATE_LABELS = { alive: 'online', suspect: 'unresponsive', dead: 'offline', left: 'left' } as const;
