// On how many machines the music is, and what would be gone with one of them.
import { shortId } from '../../lib/ids.ts';
import { Client } from '../client.ts';
import { FAILED } from '../exit.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { describing } from '../output/advice.ts';
import { isSafe, safeText } from '../output/copies.ts';
import { COPIES_DISK_MISSING } from '../output/recovery.ts';
import { fetchReport } from '../output/problems.ts';
import { findComputer } from '../resolve/peer.ts';

export interface SafeOptions extends DataOptions {
  readonly json?: boolean;
}

export async function safe(words: readonly string[], { json, ...options }: SafeOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const peer = words.length > 0 ? await findComputer(client, words.join(' '), [({ forgotten }) => !forgotten]) : undefined;
  const answer = await client.api('GET /api/safe', { query: { peer: peer?.id } });
  const asked = peer && { id: peer.id, name: peer.name || shortId(peer.id) };
  const status = json ? undefined : await client.status();
  const report = status && (await fetchReport(client, { ...status, copies: answer }));
  process.stdout.write(`${report ? describing(client.remoteName, () => safeText(answer, report, asked)) : JSON.stringify(answer)}\n`);
  if (status?.copiesDiskMissing && status.peer.id === peer?.id) {
    process.stdout.write(`That doesn't include the songs on a disk that is missing. ${COPIES_DISK_MISSING}\n`);
    process.exitCode = FAILED;
  }
  // by what is known now: a script that switches machines off needs the end of `retire`, for which others confirm that they keep what they have
  if (!isSafe(answer)) process.exitCode = FAILED;
}
