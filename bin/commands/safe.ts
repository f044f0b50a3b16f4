// On how many machines the music is, and what would be gone with one of them.
import { shortId } from '../../lib/ids.ts';
import { Client } from '../client.ts';
import { FAILED } from '../exit.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { isSafe, safeText } from '../output/copies.ts';
import { COPIES_DISK_MISSING } from '../output/recovery.ts';
import { offerLines } from '../output/restore-offers.ts';
import { findComputer } from '../resolve/peer.ts';

export interface SafeOptions extends DataOptions {
  readonly json?: boolean;
}

export async function safe(words: readonly string[], { json, ...options }: SafeOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const peer = words.length > 0 ? await findComputer(client, words.join(' '), [({ forgotten }) => !forgotten]) : undefined;
  const answer = await client.api('GET /api/safe', { query: { peer: peer?.id } });
  const [name, offers] = [peer && (peer.name || shortId(peer.id)), json || peer ? [] : await offerLines(client)];
  process.stdout.write(`${json ? JSON.stringify(answer) : safeText(answer, name, offers)}\n`);
  const status = peer && !json ? await client.status() : undefined;
  if (status?.copiesDiskMissing && status.peer.id === peer?.id) {
    process.stdout.write(`That doesn't include the songs on a disk that is missing. ${COPIES_DISK_MISSING}\n`);
    process.exitCode = FAILED;
  }
  // by what is known now: a script that switches machines off needs the end of `leave`, for which others confirm that they keep what they have
  if (!isSafe(answer)) process.exitCode = FAILED;
}
