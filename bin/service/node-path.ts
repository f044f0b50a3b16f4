// Finds a path to the running Node that will still work after an upgrade. `process.execPath` often won't: on Linux and
// macOS it is the real path, which may contain the version, and on Windows it may lead through a shell's temporary link.
import { existsSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, isAbsolute, join, relative } from 'node:path';

/** Links that installers move to each new version. nvm, Volta and asdf have none, but keep a version until it is
 *  uninstalled. Shims are no use, because what they run depends on the shell and the current folder. */
const MOVING_LINKS: readonly { readonly installer: string; readonly folder: RegExp; readonly link: string }[] = [
  { installer: 'Homebrew', folder: /\/Cellar\/([^/]+)\/[^/]+\//, link: '/opt/$1/' },
  { installer: 'snap', folder: /\/snap\/([^/]+)\/x?\d+\//, link: '/snap/$1/current/' },
  { installer: 'Scoop', folder: /\/apps\/(nodejs[^/]*)\/[^/]+\//, link: '/apps/$1/current/' },
  { installer: 'fnm', folder: /\/node-versions\/[^/]+\/installation\//, link: '/aliases/default/' },
  { installer: 'mise', folder: /\/installs\/node\/[^/]+\//, link: '/installs/node/latest/' },
  { installer: 'mise', folder: /\/installs\/node\/(\d+)\.[^/]+\//, link: '/installs/node/$1/' },
];

function movingLinksTo(node: string): string[] {
  const path = node.replaceAll('\\', '/');
  return MOVING_LINKS.filter(({ folder }) => folder.test(path)).map(({ folder, link }) =>
    join(path.replace(folder, link)),
  );
}

function isInside(path: string, folder: string): boolean {
  const steps = relative(folder, path);
  return !steps.startsWith('..') && !isAbsolute(steps);
}

/** npm and Yarn add folders to the PATH for one command, and fnm adds one for each shell. */
function isLasting(path: string): boolean {
  if (!isAbsolute(path) || /[\\/](node_modules|fnm_multishells)[\\/]/.test(path)) return false;
  return ![tmpdir(), process.env.XDG_RUNTIME_DIR].some((folder) => folder && isInside(path, folder));
}

/** The folders on the PATH that will still be there at the next login. */
export const lastingFolders = (): string[] => [...new Set((process.env.PATH ?? '').split(delimiter))].filter(isLasting);

export function realPathOf(path: string): string | undefined {
  try {
    return realpathSync(path);
  } catch {
    return undefined;
  }
}

/** @returns undefined if this Node was removed while it was running, and no link leads to its successor */
export function lastingNode(execPath: string): string | undefined {
  const real = realPathOf(execPath);
  if (real === undefined) return movingLinksTo(execPath).find((link) => existsSync(link));
  const onPath = lastingFolders().map((folder) => join(folder, basename(execPath)));
  const candidates = [...movingLinksTo(real), ...onPath, ...[execPath].filter(isLasting)];
  // Any other Node might be too old, or built for another processor.
  return candidates.find((candidate) => realPathOf(candidate) === real) ?? real;
}
