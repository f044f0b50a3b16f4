// Stops the peer of a data folder, however it was started.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';
import { type Running, RUNNING_FILE } from '../../peer/core/running.ts';
import { Client, failIfStarting } from '../client.ts';
import { isAlive } from '../is-alive.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';

/** The wait for the process to exit. This is ample, since a peer gives up on a clean shutdown after six seconds. */
const EXIT_WAIT_MS: Millis = 30_000;
const ANSWER_WAIT_MS: Millis = 15_000;
const POLL_MS: Millis = 50;

/** A peer on a busy computer may be slow to answer, so this keeps asking while its process exists. */
async function reach(data: string, pid: number): Promise<Client | undefined> {
  for (const deadline = performance.now() + ANSWER_WAIT_MS; performance.now() < deadline; await sleep(POLL_MS)) {
    try {
      const client = await Client.local(data, { anyVersion: true });
      // After a crash, the peer of another data folder may have taken the port. That one refuses our token.
      await client.api('GET /api/files');
      return client;
    } catch (error) {
      if (codeOf(error) !== 'NO_PEER' && codeOf(error) !== 'FORBIDDEN') throw error;
      if (codeOf(error) === 'FORBIDDEN' || !(await isAlive(pid))) break;
    }
  }
  return undefined;
}

/** Resolves once the peer has exited. @returns false if none was running @throws PeerError TIMED_OUT */
export async function stopPeer(data: string): Promise<boolean> {
  const pid = await readFile(join(data, RUNNING_FILE), 'utf8')
    .then((text) => (JSON.parse(text) as Running).pid)
    .catch(() => undefined);
  const client = pid ? await reach(data, pid) : undefined;
  if (!pid || !client) return false;
  await client.api('POST /api/stop');
  for (const deadline = performance.now() + EXIT_WAIT_MS; await isAlive(pid); await sleep(POLL_MS))
    if (performance.now() > deadline) throw new PeerError('TIMED_OUT', `still running; end process ${pid} by hand`);
  return true;
}

export async function stop(options: DataOptions): Promise<void> {
  if (!(await stopPeer(dataFolder(options)))) {
    await failIfStarting(dataFolder(options));
    throw new PeerError('NO_PEER', 'not running on this computer');
  }
  process.stdout.write('Stopped spotify-peer on this computer.\n');
}
