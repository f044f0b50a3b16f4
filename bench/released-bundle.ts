// Builds release 0.10 as its users start it, for benchmarks that compare with it.
import { execFileSync } from 'node:child_process';
import { cpSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { releasedProgram, TENTH } from '../test/fixtures/released.ts';

/** Tests run a release file by file, but its users start a bundle, which is quicker. */
export function bundleOfTenth(folder: string): string {
  const release = join(releasedProgram(TENTH), '../../..');
  cpSync(release, folder, { recursive: true, filter: (path) => relative(release, path) !== 'node_modules' });
  symlinkSync(join(release, 'node_modules'), join(folder, 'node_modules'), 'junction');
  execFileSync(process.execPath, ['scripts/bundle.mjs'], { cwd: folder });
  return join(folder, 'build/program/spotify-peer.js');
}
