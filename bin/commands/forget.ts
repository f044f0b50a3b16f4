// Drops the songs of a machine that will not return, or removes a stranger's from an open house.
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import { commandFor, runHere, runOn } from '../output/advice.ts';
import { plural, printable } from '../output/text.ts';
import { findComputer } from '../resolve/peer.ts';
import { shortId } from '../../lib/ids.ts';
import { findSuccessor, peopleResetOn, successorLine } from './successor.ts';
import { asked, type UserOptions } from './user.ts';

interface ForgetOptions extends UserOptions {
  readonly successor?: string;
}

/** Explains what would keep out a running computer that forgetting alone does not. */
async function stillOnline(client: Client, id: string, name: string): Promise<PeerError> {
  const { peer, network } = await client.status();
  if (id === peer.id) return new PeerError('BAD_USAGE', 'a computer cannot forget itself');

  const lockOut = network.open
    ? `make your house private with: ${commandFor('house close')}. Away from home, forget it again after you ${runHere('house untrust')}`
    : `change the join code with: ${commandFor('house close --new-key')}`;
  return new PeerError(
    'BAD_USAGE',
    `${name} is still online, and would rejoin. If it is yours, stop spotify-peer on it first. If not, ${lockOut}`,
  );
}

export async function forget(words: readonly string[], options: ForgetOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const computer = await findComputer(client, words.join(' '), [
    ({ online }) => !online,
    ({ forgotten }) => !forgotten,
  ]);
  const name = printable(computer.name) || computer.id;
  if (computer.online && !computer.forgetKeepsOut) throw await stillOnline(client, computer.id, name);
  const wanted = options.successor ?? (options.as && (await client.status()).peer.id);
  const successor = wanted ? await findSuccessor(client, wanted) : undefined;
  await asked(options, (caller) =>
    caller.api('POST /api/forget', { body: { peer: computer.id, successor: successor?.id } }),
  );
  const restore = commandFor(`restore --computer ${shortId(computer.id)} --to DIR`);
  const needsRestore = computer.files > 0 && (await client.status()).copyOnly?.songs !== 0;
  const hint = needsRestore ? `Songs that have a copy still play. To turn them back into files, run: ${restore}\n` : '';
  const outcome = computer.online
    ? `Disconnected ${name}, and removed any songs that only it had. It keeps what it has already copied.\n` +
      `It can rejoin through any of your computers that trusts its network. To prevent that, ${runOn('each of them', 'house untrust')}`
    : `Removed any songs that only ${name} had. They will reappear if it comes back online.`;
  process.stdout.write(`${outcome}\n${hint}`);
  if (computer.alarms)
    process.stdout.write(`Turned off ${plural(computer.alarms, 'alarm')} that had no other speaker than ${name}.\n`);
  if (successor) process.stdout.write(await successorLine(client, successor));
  const people = await peopleResetOn(client, computer.id);
  if (people !== '')
    process.stderr.write(
      `Warning: only ${name} could reset the password for ${people}. To let this computer do that, ${runHere(`forget ${shortId(computer.id)} --as OWNER`)}\n`,
    );
}
