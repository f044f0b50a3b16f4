// Works out how the user runs this program, so that printed hints can be typed exactly as shown.
import { accessSync, constants, realpathSync } from 'node:fs';
import { join } from 'node:path';

const NAME = 'spotify-peer';

export interface Installation {
  readonly platform: NodeJS.Platform;
  /** The real path of the script that is running. */
  readonly script: string;
  /** The folders on the PATH. */
  readonly pathFolders: readonly string[];
}

export interface Invocation {
  /** The command that runs this program, such as `spotify-peer` or `npx spotify-peer`. */
  readonly program: string;
  /** Whether this is a clone of the repository rather than an installed package. */
  readonly isClone: boolean;
  /** The command that starts a peer on another computer that is set up like this one. */
  readonly startLine: (args?: string) => string;
}

function isOnPath({ platform, script, pathFolders }: Installation): boolean {
  return pathFolders.some((folder) => {
    // npm adds node_modules/.bin while it runs a script, but the user's shell doesn't have it.
    if (/node_modules[\\/]\.bin/.test(folder)) return false;
    // On Windows npm writes a batch file instead of a symlink, and keeps global packages next to it.
    const [command, target] =
      platform === 'win32' ? [`${NAME}.cmd`, `node_modules/${NAME}/build/program/${NAME}.js`] : [NAME, NAME];
    try {
      accessSync(join(folder, command), constants.X_OK);
      return realpathSync(join(folder, target)) === script;
    } catch {
      return false;
    }
  });
}

export function invocationOf(installation: Installation): Invocation {
  const isWindows = installation.platform === 'win32';
  const isGlobal = isOnPath(installation);
  const isClone = !isGlobal && !/[\\/]node_modules[\\/]/.test(installation.script);
  // Without the extension PowerShell picks npm's .ps1 wrappers, which its default execution policy blocks.
  const extension = isWindows ? '.cmd' : '';
  const program = isGlobal ? `${NAME}${extension}` : `npx${extension} ${NAME}`;

  const startLine = (args = ''): string => {
    if (!isClone) return `${program} start ${args}`.trim();
    const line = `npm install && npm start${args ? ` -- ${args}` : ''}`;
    // PowerShell 5 has no `&&` and can swallow `--`. This form works there and in the Command Prompt.
    return isWindows ? `cmd /c "${line}"` : line;
  };
  return { program, isClone, startLine };
}
