// Importing this builds the download that the running test file checks, or ends the process with a skipped test.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fetchArm64System, fetchKernel } from './debian.ts';
import { buildDownload, buildForWine, buildReleasedDownload, installWithNpm, requireTools, Skip } from './downloads.ts';

/** Release 0.5.0. */
const LAST_WITHOUT_SETUP = '880aa466';

const PREPARATIONS: Readonly<Record<string, (scratch: string) => void>> = {
  linux: (scratch) => buildDownload(scratch, 'linux-x64'),
  npm: installWithNpm,
  windows(scratch) {
    requireTools({ wine: 'wine and wine64', unzip: 'unzip' });
    buildForWine(scratch, ['--fast']);
  },
  'windows-setup'(scratch) {
    requireTools({ wine: 'wine and wine64', unzip: 'unzip', ffmpeg: 'ffmpeg', makensis: 'nsis' });
    buildForWine(scratch, []);
    buildReleasedDownload(join(scratch, 'released'), 'windows-x64', LAST_WITHOUT_SETUP);
  },
  arm64(scratch) {
    requireTools({ 'qemu-aarch64': 'qemu-user' });
    const system = join(scratch, 'system');
    fetchArm64System(system);
    symlinkSync('usr/lib', join(system, 'lib'));
    const runtime = process.env['SPOTIFY_PEER_ARM64_NODE'];
    buildDownload(scratch, 'linux-arm64', runtime ? { options: ['--fast', '--runtime', runtime] } : {});
  },
  boot(scratch) {
    requireTools({ 'qemu-system-x86_64': 'qemu-system-x86', cpio: 'cpio', systemctl: 'systemd' });
    fetchKernel(join(scratch, 'kernel'));
    buildDownload(scratch, 'linux-x64');
  },
};

/** Passes the folder on when the lab runs the test file again in its own namespaces. */
const PREPARED = 'SPOTIFY_PEER_DOWNLOAD_SCRATCH';

function prepare(): string {
  const name = basename(process.argv[1] ?? '', '.ts');
  const preparation = PREPARATIONS[name];
  assert(preparation, `test/package/parts/prepare.ts has no preparation for ${name}`);
  const folder = mkdtempSync(join(tmpdir(), 'spotify-peer-check-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  try {
    if (process.platform !== 'linux' || process.arch !== 'x64') throw new Skip('needs Linux on x64');
    preparation(folder);
  } catch (error) {
    if (!(error instanceof Skip)) throw error;
    console.log(`TAP version 14\nok 1 - the ${name} download # SKIP ${error.message}\n1..1`);
    process.exit(0);
  }
  return folder;
}

export const scratch: string = (process.env[PREPARED] ??= prepare());
