// Before a machine is switched off for good: others get first of all what only it has, and this tells when they have it.
import { setTimeout } from 'node:timers/promises';
import type { LeavingJson } from '../../lib/api/copies.ts';
import { LeaveWait } from '../../lib/leave-wait.ts';
import { inhibitSleep } from '../../lib/system/stay-awake.ts';
import { Client } from '../client.ts';
import { FAILED } from '../exit.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { runHere } from '../output/advice.ts';
import { leavingText, stuckText, withdrawnText } from '../output/copies.ts';
import { handedOverText, missingFolderLines, NOT_HANDED_OVER } from '../output/leaving.ts';
import { onStopSignal } from '../stop-signals.ts';
import { askForSuccessor, findSuccessor, peopleResetOn, successorLine } from './successor.ts';

export interface LeaveOptions extends DataOptions {
  readonly cancel?: boolean;
  readonly successor?: string;
  readonly json?: boolean;
}

const POLL_MS = 1_000;
/** Counting a large catalog takes a while, and is not all that the peer is to do. */
const REST_FACTOR = 5;

export async function leave({ cancel, json, ...options }: LeaveOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const say = (leaving: LeavingJson, text: string): void => void process.stdout.write(`${json ? JSON.stringify(leaving) : text}\n`);
  if (cancel) return say(await client.api('POST /api/leave', { body: { leaving: false } }), 'Cancelled. This computer is staying in the house.');
  const name = options.successor ?? (process.stdin.isTTY && !json ? await askForSuccessor(client) : '');
  const successor = name === '' ? undefined : await findSuccessor(client, name);
  const stop = new AbortController();
  onStopSignal(() => stop.abort());
  const network = async (): Promise<string> => {
    const { name, code } = await client.api('GET /api/network');
    return code ?? name;
  };
  const left = await network();
  const wait = new LeaveWait();
  let told = '';
  let hasAdvised = false;
  let restMs = POLL_MS;
  let leaving = await client.api('POST /api/leave', { body: { leaving: true, successor: successor?.id } });
  if (successor && !json) process.stdout.write(await successorLine(client, successor));
  inhibitSleep(); // until this command exits
  for (;;) {
    const how = wait.step(leaving, performance.now());
    if (how === 'done') {
      const status = await client.status();
      const people = await peopleResetOn(client, status.peer.id);
      if (people !== '')
        process.stderr.write(`Warning: no other computer can reset the password for ${people}. To name one, ${runHere('retire --successor NAME')}\n`);
      if (status.copiesDiskMissing) process.exitCode = FAILED;
      return say(leaving, status.copiesDiskMissing ? NOT_HANDED_OVER : handedOverText(leaving, status));
    }
    // a script that switches off what it waited for must see that it may not
    if (how !== 'waiting' || stop.signal.aborted) process.exitCode = FAILED;
    if (how === 'withdrawn') return say(leaving, withdrawnText({ elsewhere: (await network()) !== left }));
    if (how === 'stuck') return say(leaving, stuckText(leaving));
    if (stop.signal.aborted) return say(leaving, `${leavingText(leaving)}\nStopped waiting, but this computer is still marked as leaving. To cancel, ${runHere('retire --cancel')}`);
    const text = leavingText(leaving);
    if (text !== told && !json) process.stdout.write(`${text}\n`);
    told = text;
    if (leaving.foldersMissing.length > 0 && !hasAdvised && !json) {
      hasAdvised = true;
      const { unreadable } = await client.api('GET /api/safe');
      for (const line of missingFolderLines(leaving.foldersMissing, unreadable)) process.stdout.write(`${line}\n`);
    }
    await setTimeout(restMs, undefined, { signal: stop.signal }).catch(() => undefined);
    const askedAt = performance.now();
    leaving = await client.api('GET /api/leave');
    restMs = Math.max(POLL_MS, REST_FACTOR * (performance.now() - askedAt));
  }
}
