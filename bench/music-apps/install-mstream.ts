// Installs mStream from npm into the temporary folder, where it stays between runs. It is a rival and no dependency, so
// its install scripts don't run. Import this file before test/lab/world.ts, because that world has no internet.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const MSTREAM_VERSION = '6.8.1';

const folder = join(tmpdir(), `spotify-peer-bench-mstream-${MSTREAM_VERSION}`);
export const MSTREAM_PROGRAM = join(folder, 'node_modules/mstream/cli-boot-wrapper.js');

if (!existsSync(folder)) {
  const unfinished = mkdtempSync(`${folder}.`);
  try {
    const options = ['--prefix', unfinished, '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'];
    execFileSync('npm', ['install', ...options, `mstream@${MSTREAM_VERSION}`], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    renameSync(unfinished, folder);
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
}
