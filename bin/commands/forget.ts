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
  const { members } = await client.status();
  const gone = members.filter((member) => member.state !== 'alive' && isMeant(member, asked));
  const member = findPeer(gone.length > 0 ? gone : members, asked);
  const name = printable(member.name) || member.id;
  if (member.state === 'alive') throw new PeerError('BAD_USAGE', `${name} is running; stop it there first`);
  await client.api('POST /api/forget', { body: { peer: member.id } });
  process.stdout.write(`the songs that only ${name} had are dropped; if it returns, so do they\n`);
}
