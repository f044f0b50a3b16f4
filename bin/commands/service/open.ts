// `open`: what the desktop launcher runs. Starts a peer if necessary, and opens the web app already logged in.
import { messageOf } from '../../../lib/errors.ts';
import type { Client } from '../../client.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { commandFor, plainCommand } from '../../output/advice.ts';
import { quoted } from '../../output/text.ts';
import { findAccount } from '../../service/account.ts';
import { findInstalled } from '../../service/choose.ts';
import { launch, notify, openBrowser } from '../../service/desktop.ts';
import { clearFailure, readFailure } from '../../service/failure.ts';
import { ownCommand } from '../../service/job.ts';
import { logFile, makeLogFolder } from '../../service/log-file.ts';
import { runningPeer, startService, waitForPeer } from '../../service/wait-for-peer.ts';
import { loginLink, printLanLink } from '../login.ts';

export async function open(options: DataOptions): Promise<void> {
  try {
    const { client, startedData } = await findOrStart(options);
    const link = await loginLink(client);
    const isOpening = await openBrowser(link);
    // A browser can still fail after it was launched, so the link is printed either way.
    const advice = isOpening ? "Opening your browser. If it doesn't appear, use" : 'To log in, open';
    process.stdout.write(`${advice} this link: ${link}\n`);
    if (!isOpening) await printLanLink(client);
    if (startedData !== undefined) printHowToStop(startedData, options);
  } catch (error) {
    // A launcher has no terminal that could show the error.
    if (!process.stderr.isTTY) await notify(messageOf(error));
    throw error;
  }
}

function printHowToStop(data: string, options: DataOptions): void {
  // A service may use another data folder than the one that `stop` would choose.
  const stop = data === dataFolder(options) ? commandFor('stop') : plainCommand(`stop --data ${quoted(data)}`);
  process.stdout.write(`spotify-peer is now running in the background. To stop it, run: ${stop}\n`);
}

interface Opened {
  readonly client: Client;
  /** The peer's data folder, unless the peer was already running. */
  readonly startedData?: string;
}

async function findOrStart(options: DataOptions): Promise<Opened> {
  const data = dataFolder(options);
  const running = await runningPeer(data);
  if (running) return { client: running };

  const installed = await findInstalled(await findAccount());
  // A launcher passes no --data, so it opens the service's library wherever that is.
  if (installed && (!options.data || installed.installation.data === data)) {
    const client = await runningPeer(installed.installation.data);
    return client ? { client } : { client: await startService(installed), startedData: installed.installation.data };
  }

  makeLogFolder(data);
  await clearFailure(data);
  await launch([...ownCommand(), 'service', 'run', '--once', `--data=${data}`]);
  const client = await waitForPeer({ data, logs: logFile(data), problem: () => readFailure(data) });
  return { client, startedData: data };
}
