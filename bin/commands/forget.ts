// Drops the songs of a machine that will not return.
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import { printable } from '../output/text.ts';
import { findComputer } from '../resolve/peer.ts';
import { shortId } from '../../lib/ids.ts';
import { program } from '../program.ts';
import { findSuccessor, peopleResetOn, successorLine } from './successor.ts';
import { asked, type UserOptions } from './user.ts';

interface ForgetOptions extends UserOptions {
  readonly successor?: string;
}

export async function forget(words: readonly string[], options: ForgetOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const computer = await findComputer(client, words.join(' '), [
    ({ online }) => !online,
    ({ forgotten }) => !forgotten,
  ]);
  const name = printable(computer.name) || computer.id;
  if (computer.online)
    throw new PeerError('BAD_USAGE', `${name} is still online; stop spotify-peer on that computer first`);
  const wanted = options.successor ?? (options.as && (await client.status()).peer.id);
  const successor = wanted ? await findSuccessor(client, wanted) : undefined;
  await asked(options, (caller) =>
    caller.api('POST /api/forget', { body: { peer: computer.id, successor: successor?.id } }),
  );
  const restore = `${program} restore --computer ${shortId(computer.id)} --to DIR --original-names`;
  const needsRestore = computer.files > 0 && (await client.status()).copyOnly?.songs !== 0;
  const hint = needsRestore ? `Songs that have a copy still play. To turn them back into files, run: ${restore}\n` : '';
  process.stdout.write(`Removed any songs that only ${name} had. They will reappear if it comes back online.\n${hint}`);
  if (successor) process.stdout.write(await successorLine(client, successor));
  const people = await peopleResetOn(client, computer.id);
  if (people !== '')
    process.stderr.write(
      `Warning: only ${name} could reset the password for ${people}. To let this computer do that, run: ${program} forget ${shortId(computer.id)} --as OWNER\n`,
    );
}
