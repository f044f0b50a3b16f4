// Assembles the folder that every kind of download contains: the program, Node, npm packages, launchers and licences.
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { addModules } from './modules.ts';
import { addCondaRuntime, addReleaseRuntime } from './runtime.ts';
import { FILES, manifest, Unavailable } from './tools.ts';
import type { Target } from './targets.ts';

const COMMON_LICENCES = '/usr/share/common-licenses';
/** libvips, mpg123 and GCC's libraries refer to these licences without including their text. */
const REFERENCED_LICENCES = ['GPL-3', 'LGPL-2.1', 'LGPL-3', 'MPL-2.0'];

function addProgram({ olderNode }: Target, folder: string): void {
  for (const path of ['build/program', 'build/web']) cpSync(path, join(folder, path), { recursive: true });
  const { name, version, license } = manifest;
  const engines = olderNode === undefined ? manifest.engines : { node: `>=${olderNode}` };
  const shipped = { name, version, license, engines, type: 'module', private: true, isDownload: true };
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(shipped, undefined, 2)}\n`);
}

function addLicences(folder: string): void {
  cpSync('LICENSE', join(folder, 'LICENSE'));
  cpSync('build/program/LICENSES.txt', join(folder, 'licenses/program.txt'));
  cpSync('build/web/LICENSES.txt', join(folder, 'licenses/web-app.txt'));
  for (const name of REFERENCED_LICENCES) {
    const source = join(COMMON_LICENCES, name);
    if (!existsSync(source)) throw new Unavailable(`${source} is missing. Build the downloads on Debian or Ubuntu.`);
    cpSync(source, join(folder, `licenses/${name}.txt`));
  }
}

function addLaunchers({ os }: Target, folder: string): void {
  const source = join(FILES, os === 'win32' ? 'windows' : 'unix');
  for (const name of readdirSync(source)) {
    const text = readFileSync(join(source, name), 'utf8').replace(/\r?\n/g, os === 'win32' ? '\r\n' : '\n');
    // Finder runs a script on a double click only if its name ends in .command.
    const shipped = name
      .replace(/^open\./, 'Open spotify-peer.')
      .replace(/^autostart\./, 'Start with the computer.')
      .replace(/\.sh$/, os === 'darwin' ? '.command' : '.sh');
    writeFileSync(join(folder, shipped), text, { mode: 0o755 });
  }
}

/** @returns the folder, which is inside `scratch` */
export function assemble(
  target: Target,
  { scratch, runtime }: { scratch: string; runtime: string | undefined },
): string {
  const folder = join(scratch, `${manifest.name}-${manifest.version}-${target.name}`);
  mkdirSync(folder);
  if (runtime === undefined) addCondaRuntime(target, { folder, scratch });
  else addReleaseRuntime(target, { folder, release: runtime });
  addProgram(target, folder);
  addLicences(folder);
  addModules(target, { folder, scratch });
  addLaunchers(target, folder);
  return folder;
}
