// A real FUSE mount on one host, which hangs like a NAS that has stopped answering.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from './lab.ts';
import { until } from './until.ts';
import { installed } from './world.ts';

/** The kernel's caches would answer some calls in the share's place. */
const UNCACHED = 'attr_timeout=0,entry_timeout=0,negative_timeout=0';

export const shareMissing = (): false | string => !installed('bindfs') && 'bindfs is not installed';

/** Only the host sees the mount. Closing the lab kills bindfs, even while suspended, which fails every blocked call. */
export async function mountShare(host: Host, source: string) {
  const path = join(host.directory, 'share');
  mkdirSync(path);
  const bindfs = host.spawn('bindfs', ['-f', '--no-allow-other', '-o', UNCACHED, source, path], { name: 'bindfs' });
  const isMounted = async (): Promise<boolean> => {
    if (bindfs.ended) throw new Error(`bindfs failed: ${bindfs.tail()}`);
    return (await host.exec('mountpoint', [path])).code === 0;
  };
  await until('the share is mounted', isMounted, Boolean);
  return {
    path,
    suspend: () => void process.kill(bindfs.pid, 'SIGSTOP'),
    resume: () => void process.kill(bindfs.pid, 'SIGCONT'),
  };
}
