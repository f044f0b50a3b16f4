// Adds the npm packages that aren't bundled, at the lockfile's versions and with native code for one target only.
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { EXTERNAL } from '../external.mjs';
import { licenceText, SEPARATOR } from '../notices.mjs';
import { download, readJson, Unavailable } from './tools.ts';
import type { Target } from './targets.ts';

/** Looks a package up as Node does, but no higher than `root`. */
function findPackage(name: string, { from, root }: { from: string; root: string }): string | undefined {
  const folder = join(from, 'node_modules', name);
  if (existsSync(folder)) return folder;
  return from === root ? undefined : findPackage(name, { from: dirname(from), root });
}

/** @returns the folders of the external packages and of everything they depend on */
function neededPackages(root: string): string[] {
  const needed = new Set(EXTERNAL.flatMap((name) => findPackage(name, { from: root, root }) ?? []));
  for (const from of needed) {
    const { dependencies, optionalDependencies } = readJson(join(from, 'package.json'));
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies })) {
      const folder = findPackage(name, { from, root });
      if (folder !== undefined) needed.add(folder);
    }
  }
  return [...needed].sort();
}

/** classic-level contains its C++ sources and a library for every system. */
function trimDatabaseLibrary(folder: string, { os, cpu }: Target): void {
  for (const name of ['leveldb/leveldb-1.20/LICENSE', 'snappy/snappy/COPYING'])
    cpSync(join(folder, 'deps', name), join(folder, `LICENSE-${name.split('/')[0]}`));
  rmSync(join(folder, 'deps'), { recursive: true });
  for (const name of readdirSync(join(folder, 'prebuilds'))) {
    const [system, cpus = ''] = name.split('-');
    if (system !== os || !cpus.split('+').includes(cpu)) rmSync(join(folder, 'prebuilds', name), { recursive: true });
  }
}

function notice(folder: string): string {
  const manifest = readJson(join(folder, 'package.json'));
  const { name, version, license, repository } = manifest;
  const text = licenceText(folder, manifest) || `See the README in node_modules/${name}.`;
  return `${name} ${version} (${license})\nSource: ${repository?.url ?? repository ?? 'npm'}\n\n${text}\n`;
}

export function addModules(target: Target, { folder, scratch }: { folder: string; scratch: string }): void {
  const root = join(scratch, 'npm');
  mkdirSync(root);
  for (const name of ['package.json', 'package-lock.json']) cpSync(name, join(root, name));
  const flags = ['--omit=dev', '--include=optional', '--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund'];
  const advice = "Couldn't download the npm packages. Check your connection and try again.";
  download('npm', ['ci', '--prefix', root, `--os=${target.os}`, `--cpu=${target.cpu}`, '--libc=glibc', ...flags], {
    cwd: root,
    advice,
  });
  // npm carries on when an optional package fails to download.
  const sharp = `@img/sharp-${target.os}-${target.cpu}`;
  for (const name of target.os === 'win32' ? [sharp] : [sharp, sharp.replace('sharp', 'sharp-libvips')])
    if (!existsSync(join(root, 'node_modules', name))) throw new Unavailable(`${name} is missing. ${advice}`);

  trimDatabaseLibrary(join(root, 'node_modules/classic-level'), target);
  const packages = neededPackages(root);
  for (const source of packages) {
    // Nested packages are copied on their own if they are needed.
    const filter = (path: string) => basename(path) !== 'node_modules' && !path.endsWith('.musl.node');
    cpSync(source, join(folder, relative(root, source)), { recursive: true, filter });
  }
  writeFileSync(join(folder, 'licenses/npm-packages.txt'), packages.map(notice).join(SEPARATOR));
}
