// Finds the folder that this system calls Music, wherever it is and in whatever language.
import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { type PowerShell, runPowerShell } from '../../lib/system/powershell.ts';
import { containsFolder } from '../../storage/gate/contains-folder.ts';
import { lookUpFolder } from '../../storage/gate/look-up.ts';

export interface Desktop {
  /** The user's home folder. */
  readonly home: string;
  /** Where the desktop keeps `user-dirs.dirs`. */
  readonly config: string | undefined;
  /** Only on Windows. */
  readonly powershell?: PowerShell | undefined;
}

const thisDesktop = (): Desktop => ({
  home: homedir(),
  config: process.env.XDG_CONFIG_HOME,
  powershell: process.platform === 'win32' ? runPowerShell : undefined,
});

/** @returns undefined when there is none. The home folder is never returned, nor a folder that contains it. */
export async function musicFolder(desktop: Desktop = thisDesktop()): Promise<string | undefined> {
  const { home } = desktop;
  // an empty HOME would make every path below one of the current folder
  if (!isAbsolute(home)) return undefined;
  const folder = (await configuredFolder(desktop)) ?? join(home, 'Music');
  const identity = await lookUpFolder(folder, { isPatient: true });
  // a desktop that has no music folder names the home folder itself
  return typeof identity === 'string' && !(await containsFolder(folder, { inner: home })) ? folder : undefined;
}

/** Windows users can move their Music folder, to another drive or into OneDrive. Linux desktops translate its name. */
async function configuredFolder({ home, config, powershell }: Desktop): Promise<string | undefined> {
  if (powershell) {
    const path = (await powershell("[Environment]::GetFolderPath('MyMusic')")) ?? '';
    return isAbsolute(path) ? path : undefined;
  }
  return namedIn(await readFile(join(config || join(home, '.config'), 'user-dirs.dirs'), 'utf8').catch(() => ''), home);
}

/** The file knows two forms, "$HOME/folder" and "/folder", with backslashes as a shell has them. The last line counts. */
function namedIn(dirs: string, home: string): string | undefined {
  const [, text] = [...dirs.matchAll(/^[ \t]*XDG_MUSIC_DIR[ \t]*=[ \t]*"((?:\\.|[^"\\])+)"/gm)].at(-1) ?? [];
  if (text === undefined) return undefined;
  const path = text.replace(/^\$HOME(?=\/|$)/, () => home.replaceAll('\\', '\\\\')).replaceAll(/\\(.)/g, '$1');
  return isAbsolute(path) ? path : undefined;
}
