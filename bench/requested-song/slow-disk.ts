// Shows a folder through FUSE at a limited rate. The kernel drops its cache of such a file whenever the file is opened,
// so whatever is read twice costs twice, as in a library that is much larger than the memory.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { until } from '../../test/lab/until.ts';
import { readBytes } from '../scale/usage.ts';

export interface SlowDisk {
  readonly path: string;
  /** The bytes that the disk has delivered so far, including the kernel's read-ahead. */
  deliveredBytes(): number;
  unmount(): Promise<void>;
}

/** Mount it before creating a lab, whose hosts keep the mounts that they begin with. */
export async function mountSlowDisk(
  source: string,
  { path, bytesPerSecond }: { readonly path: string; readonly bytesPerSecond: number },
): Promise<SlowDisk> {
  mkdirSync(path);
  const args = ['-f', '--no-allow-other', `--read-rate=${bytesPerSecond}`, source, path];
  const bindfs = spawn('bindfs', args, { stdio: ['ignore', 'ignore', 'inherit'] });
  const exited = once(bindfs, 'exit');

  const isMounted = (): boolean => {
    if (bindfs.exitCode !== null) throw new Error('bindfs failed');
    return spawnSync('mountpoint', [path]).status === 0;
  };
  await until('the slow disk is mounted', isMounted, Boolean);

  return {
    path,
    deliveredBytes: () => readBytes(bindfs),
    async unmount() {
      bindfs.kill();
      await exited;
    },
  };
}
