// Compresses a folder into a download, and lists the checksums of all downloads.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Target } from './targets.ts';
import { run } from './tools.ts';

/** @returns the path of the zip file or tarball */
export function archive({ os }: Target, folder: string, { out, isFast }: { out: string; isFast: boolean }): string {
  const name = basename(folder);
  const file = join(out, `${name}.${os === 'win32' ? 'zip' : 'tar.gz'}`);
  const level = isFast ? '-1' : '-9';
  const options = { cwd: dirname(folder) };
  // zip would add to an existing file.
  rmSync(file, { force: true });
  if (os === 'win32') {
    run('zip', ['-qrX', level, file, name], options);
  } else {
    const neutral = ['--owner=0', '--group=0', '--numeric-owner', '--mode=u+rw,go=u-w,a-s', '--sort=name'];
    run('tar', ['--create', '--file', file, `--use-compress-program=gzip -n ${level}`, ...neutral, name], options);
  }
  return file;
}

/** @returns the path of a list in the format that `sha256sum --check` reads */
export function writeChecksums(out: string): string {
  const downloads = readdirSync(out).filter((name) => /^spotify-peer.*\.(deb|exe|tar\.gz|zip)$/.test(name));
  const lines = downloads.sort().map((name) => {
    const bytes = readFileSync(join(out, name));
    return `${createHash('sha256').update(bytes).digest('hex')}  ${name}\n`;
  });
  const file = join(out, 'SHA256SUMS');
  writeFileSync(file, lines.join(''));
  return file;
}
