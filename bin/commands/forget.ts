// Drops the songs of a machine that will not return.
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { type DataOptions, dataFolder } from '../options/data-folder.ts';
import { findPeer, isMeant } from '../resolve/peer.ts';
import { printable } from '../output/text.ts';

/** A machine that was set up anew has the name of its predecessor. Only one of the two is gone, and that one is meant. */
export async function forget(words: readonly string[], options: DataOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const asked = words.join(' ');
  const status = await client.status();
  const notJoined = (status.network.joining ?? [])
    .filter(({ peer, state }) => state !== 'joined' && !status.members.some(({ id }) => id === peer))
    .map(({ peer, name }) => ({ id: peer, name, state: 'dead' as const }));
  const members = [...status.members, ...notJoined];
  const gone = members.filter((member) => member.state !== 'alive' && isMeant(member, asked));
  const member = findPeer(gone.length > 0 ? gone : members, asked);
  const name = printable(member.name) || member.id;
  if (member.state === 'alive')
    throw new PeerError('BAD_USAGE', `${name} is still online; stop spotify-peer on that computer first`);
  await client.api('POST /api/forget', { body: { peer: member.id } });
  process.stdout.write(`Removed the songs that only ${name} had. They will reappear if it comes back online.\n`);
}
