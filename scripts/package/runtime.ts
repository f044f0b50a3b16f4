// Adds Node to a download, as runtime/bin/node with its libraries in runtime/lib, or as runtime/node.exe.
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { GLIBC_MIN, MACOS_MIN, NODE_VERSION, type Target } from './targets.ts';
import { download, readJson, requireTool, Unavailable } from './tools.ts';

interface CondaPackage {
  readonly name: string;
  readonly version: string;
  readonly license: string;
  readonly files: readonly string[];
  readonly extracted_package_dir: string;
}

const SHARED_LIBRARY = /^lib\/[^/]+\.(so\.\d[\d.]*|dylib)$/;

const nodePath = ({ os }: Target): string => (os === 'win32' ? 'node.exe' : 'bin/node');

function installNode(target: Target, prefix: string): CondaPackage[] {
  requireTool('micromamba');
  // conda-forge doesn't have every Node release for every target, so its newest build of this line is used.
  const [major] = (target.olderNode ?? NODE_VERSION).split('.');
  const from = ['--platform', target.condaPlatform, '--override-channels', '--channel', 'conda-forge'];
  download('micromamba', ['create', '--yes', '--prefix', prefix, ...from, `nodejs=${major}`], {
    // Without these, the solver would pick libraries to suit the computer that is building.
    env: { ...process.env, CONDA_OVERRIDE_GLIBC: GLIBC_MIN, CONDA_OVERRIDE_OSX: MACOS_MIN },
    advice: `Couldn't get Node ${major} from conda-forge. To use a Node release of your own, pass --runtime DIR.`,
  });
  const records = join(prefix, 'conda-meta');
  return readdirSync(records)
    .filter((name) => name.endsWith('.json'))
    .map((name) => readJson(join(records, name)));
}

/**
 * Finds a program's libraries, and theirs in turn. ELF and Mach-O files both name them in NUL-terminated strings,
 * so a search for the known names works for every target without its binary tools.
 * @returns the package of each file, including the program
 */
function withLibraries(program: string, packages: CondaPackage[]): Map<string, CondaPackage> {
  const files = packages.flatMap((owner) => owner.files.map((path) => [path, owner] as const));
  const libraries = files.filter(([path]) => SHARED_LIBRARY.test(path));
  const needed = new Map(files.filter(([path]) => path === program));
  // The loop also visits the entries that it adds.
  for (const [path, { extracted_package_dir: source }] of needed) {
    const binary = readFileSync(join(source, path));
    for (const [library, owner] of libraries) if (binary.includes(`${basename(library)}\0`)) needed.set(library, owner);
  }
  return needed;
}

function copyLicences(packages: Iterable<CondaPackage>, licences: string): void {
  const index = [];
  for (const { name, version, license, extracted_package_dir: source } of packages) {
    const folders = ['info/licenses', 'share/licenses'].map((path) => join(source, path)).filter(existsSync);
    for (const folder of folders) cpSync(folder, join(licences, name), { recursive: true, dereference: true });
    index.push(`${name} ${version} (${license})\n`);
  }
  const heading = 'The runtime consists of unmodified files from these conda-forge packages:';
  mkdirSync(licences, { recursive: true });
  writeFileSync(join(licences, 'README.txt'), `${heading}\n\n${index.join('')}`);
}

export function addCondaRuntime(target: Target, { folder, scratch }: { folder: string; scratch: string }): void {
  const needed = withLibraries(nodePath(target), installNode(target, join(scratch, 'conda')));
  const copies = new Map<string, string>();
  for (const [path, owner] of needed) {
    // Files come from the package cache, because installing writes the prefix into some of them. That would leak a
    // path of this computer and break macOS code signatures. They find each other through relative paths.
    const source = realpathSync(join(owner.extracted_package_dir, path));
    const destination = join(folder, 'runtime', path);
    mkdirSync(dirname(destination), { recursive: true });
    const copy = copies.get(source);
    if (copy !== undefined) {
      symlinkSync(copy, destination);
    } else {
      cpSync(source, destination);
      copies.set(source, basename(path));
    }
  }
  copyLicences(new Set(needed.values()), join(folder, 'licenses/runtime'));
}

/** Takes Node from an unpacked official release, where it is a single file. */
export function addReleaseRuntime(target: Target, { folder, release }: { folder: string; release: string }): void {
  const missing = [nodePath(target), 'LICENSE'].find((path) => !existsSync(join(release, path)));
  if (missing !== undefined)
    throw new Unavailable(`${release} has no ${missing}. --runtime needs an unpacked Node release for this target.`);
  cpSync(join(release, nodePath(target)), join(folder, 'runtime', nodePath(target)), { dereference: true });
  cpSync(join(release, 'LICENSE'), join(folder, 'licenses/runtime/nodejs/LICENSE'));
}
