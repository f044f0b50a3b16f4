// Lets `doctor` and `monitor` find a running demo. Other commands find it on the network, but these two need its data
// folder, and `monitor` promises to send nothing.
import { lstat, readdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isAlive } from '../is-alive.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { runningPeer } from '../options/network.ts';

/** The start of the name of each demo's temporary folder. */
export const DEMO_FOLDER_PREFIX = 'spotify-peer-demo-';

async function isRunning(folder: string): Promise<boolean> {
  const { pid } = await runningPeer(folder);
  return pid !== undefined && isAlive(pid);
}

const namesIn = (folder: string): Promise<string[]> => readdir(folder).catch(() => []);

/** Other users share the temporary folder. */
async function isOwn(folder: string): Promise<boolean> {
  const stats = await lstat(folder).catch(() => undefined);
  return stats !== undefined && stats.uid === (process.getuid?.() ?? stats.uid);
}

/** The data folder of a running computer of this user's demo. A demo that was killed leaves its folder behind. */
async function demoDataFolder(): Promise<string | undefined> {
  const demos = (await namesIn(tmpdir())).filter((name) => name.startsWith(DEMO_FOLDER_PREFIX));
  for (const demo of demos.map((name) => join(tmpdir(), name))) {
    if (!(await isOwn(demo))) continue;
    for (const name of await namesIn(demo)) if (await isRunning(join(demo, name))) return join(demo, name);
  }
  return undefined;
}

/** The data folder whose house is examined: the demo's, if none was named and only the demo is running. */
export async function folderToExamine(options: DataOptions): Promise<string> {
  const own = dataFolder(options);
  const demo = options.data || (await isRunning(own)) ? undefined : await demoDataFolder();
  if (demo !== undefined) process.stderr.write('Using the demo that is running on this computer.\n');
  return demo ?? own;
}
