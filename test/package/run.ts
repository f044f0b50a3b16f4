// `npm run package:check [-- CHECK...]` builds downloads and runs them. Each check is a tap file in this folder, which
// is given the scratch folder that its preparation has filled.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fetchArm64System, fetchKernel } from './debian.ts';
import { buildDownload, requireTools, Skip } from './downloads.ts';

const PREPARATIONS: Readonly<Record<string, (scratch: string) => void>> = {
  linux: (scratch) => buildDownload(scratch, 'linux-x64'),
  background: (scratch) => buildDownload(scratch, 'linux-x64'),
  windows(scratch) {
    requireTools({ wine: 'wine and wine64', unzip: 'unzip' });
    buildDownload(scratch, 'windows-x64');
  },
  arm64(scratch) {
    requireTools({ 'qemu-aarch64': 'qemu-user' });
    const system = join(scratch, 'system');
    fetchArm64System(system);
    symlinkSync('usr/lib', join(system, 'lib'));
    try {
      buildDownload(scratch, 'linux-arm64');
    } catch (error) {
      if (!(error instanceof Skip)) throw error;
      console.log(`# Using Debian's arm64 Node instead of conda-forge's. ${error.message}`);
      cpSync(join(system, 'usr/share/doc/nodejs/copyright'), join(system, 'usr/LICENSE'));
      buildDownload(scratch, 'linux-arm64', ['--runtime', join(system, 'usr')]);
    }
  },
  boot(scratch) {
    requireTools({ 'qemu-system-x86_64': 'qemu-system-x86', cpio: 'cpio', systemctl: 'systemd' });
    fetchKernel(join(scratch, 'kernel'));
    buildDownload(scratch, 'linux-x64');
  },
};

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PREPARATIONS);
for (const name of names) {
  const prepare = PREPARATIONS[name];
  if (prepare === undefined) {
    console.error(`Unknown check '${name}'. Choose from: ${Object.keys(PREPARATIONS).join(', ')}`);
    process.exit(2);
  }
  console.log(`# Checking ${name}`);
  const startedAt = performance.now();
  const scratch = mkdtempSync(join(tmpdir(), 'spotify-peer-check-'));
  try {
    if (process.platform !== 'linux' || process.arch !== 'x64') throw new Skip('needs Linux on x64');
    prepare(scratch);
    const check = join(import.meta.dirname, `${name}.js`);
    const { status } = spawnSync(process.execPath, [check, scratch], { stdio: 'inherit' });
    if (status !== 0) process.exitCode = 1;
    const seconds = Math.round((performance.now() - startedAt) / 1_000);
    console.log(`# ${name} ${status === 0 ? 'finished' : 'FAILED'} after ${seconds} s`);
  } catch (error) {
    if (!(error instanceof Skip)) throw error;
    console.log(`# Skipped ${name}: ${error.message}`);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
