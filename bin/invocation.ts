// Works out how the user runs this program, so that printed hints can be typed exactly as shown.
import { accessSync, constants, realpathSync } from 'node:fs';
import { join, posix, win32 } from 'node:path';
import { quoted } from './output/text.ts';

const NAME = 'spotify-peer';

export interface Installation {
  readonly platform: NodeJS.Platform;
  /** The real path of the script that is running. */
  readonly script: string;
  readonly home?: string | undefined;
  /** The folders on the PATH. */
  readonly pathFolders: readonly string[];
  /** Whether this is a download made by `npm run package`, which has its own Node and launcher. */
  readonly isDownload?: boolean;
  /** The name of the Docker container that the program runs in. */
  readonly container?: string | undefined;
}

export interface Invocation {
  /** The command that runs this program from any folder: its name if that is on the PATH, or else its full path. */
  readonly program: string;
  /** Only if `program` is a full path: the command that works inside the program's folder. */
  readonly inFolder?: string | undefined;
  /** Whether this is a clone of the repository rather than an installed package. */
  readonly isClone: boolean;
  /** The command that starts a peer on another computer that is set up like this one. */
  readonly startLine: (args?: string) => string;
}

/** @param target the real path that the command has to lead to */
function isOnPath({ platform, pathFolders, isDownload }: Installation, target: string): boolean {
  return pathFolders.some((folder) => {
    // npm adds node_modules/.bin while it runs a script, but the user's shell doesn't have it.
    if (/node_modules[\\/]\.bin/.test(folder)) return false;
    const command = platform === 'win32' ? `${NAME}.cmd` : NAME;
    // On Windows npm writes a batch file instead of a symlink, and keeps global packages next to it.
    const link = platform === 'win32' && !isDownload ? `node_modules/${NAME}/build/program/${NAME}.js` : command;
    try {
      accessSync(join(folder, command), constants.X_OK);
      return realpathSync(join(folder, link)) === target;
    } catch {
      return false;
    }
  });
}

function quoteForShell(path: string, home?: string): string {
  if (home && path.startsWith(`${home}/`)) return `~/${quoteForShell(path.slice(home.length + 1))}`;
  return /^[\p{L}\p{N}_./+@-]+$/u.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
}

/** PowerShell treats a quoted path as a string, and the Command Prompt rejects PowerShell's call operator (`&`). Both
 *  accept `cmd /c call`. */
function quoteForWindows(path: string): string {
  return /^[\p{L}\p{N}_.:\\-]+$/u.test(path) ? path : `cmd /c call "${path}"`;
}

export const dataOption = (folder: string, platform: NodeJS.Platform): string =>
  `--data ${platform === 'win32' ? quoted(folder, platform) : quoteForShell(folder)}`;

function downloadInvocation(installation: Installation): Invocation {
  const isWindows = installation.platform === 'win32';
  const command = isWindows ? `${NAME}.cmd` : NAME;
  // The launcher is two folders above build/program/spotify-peer.js.
  const launcher = (isWindows ? win32 : posix).join(installation.script, '../../..', command);
  const isGlobal = isOnPath(installation, launcher);
  const fullPath = isWindows ? quoteForWindows(launcher) : quoteForShell(launcher, installation.home);
  // Another computer has unpacked its download somewhere else, so its command is relative to that folder.
  const elsewhere = isGlobal ? command : `.${isWindows ? '\\' : '/'}${command}`;
  return {
    program: isGlobal ? command : fullPath,
    inFolder: isGlobal ? undefined : elsewhere,
    isClone: false,
    startLine: (args = '') => `${elsewhere} start ${args}`.trim(),
  };
}

function containerInvocation(container: string): Invocation {
  return {
    program: `docker exec -it ${container} ${NAME}`,
    isClone: false,
    // `up` takes no arguments for the program. The network that `run` joins is saved in the data volume.
    startLine: (args) => (args ? `docker compose run --rm ${NAME} start ${args}` : 'docker compose up -d'),
  };
}

function npmInvocation(installation: Installation): Invocation {
  const { platform, script, home } = installation;
  const isWindows = platform === 'win32';
  const isGlobal = isOnPath(installation, script);
  const isClone = !/[\\/]node_modules[\\/]/.test(script);
  // Without the extension PowerShell picks npm's .ps1 wrappers, which its default execution policy blocks.
  const command = isWindows ? `${NAME}.cmd` : NAME;
  // Hints avoid npx, because in any other folder it would fetch a package of this name from the registry.
  const fullPath = isWindows ? `node "${script}"` : quoteForShell(script, home);
  const relative = `${isWindows ? 'node ' : './'}${isClone ? '' : `node_modules/${NAME}/`}build/program/${NAME}.js`;
  const inFolder = isGlobal ? undefined : relative;

  const startLine = (args = ''): string => {
    if (!isClone) return `${inFolder ?? command} start ${args}`.trim();
    const line = `npm install && npm start${args ? ` -- ${args}` : ''}`;
    // PowerShell 5 has no `&&` and can swallow `--`. This form works there and in the Command Prompt.
    return isWindows ? `cmd /c "${line}"` : line;
  };
  return { program: isGlobal ? command : fullPath, inFolder, isClone, startLine };
}

export function invocationOf(installation: Installation): Invocation {
  if (installation.container) return containerInvocation(installation.container);
  return installation.isDownload ? downloadInvocation(installation) : npmInvocation(installation);
}
