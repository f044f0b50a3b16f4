// Which programs this system has, and how it installs one.
import { constants } from 'node:fs';
import { access, readFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { say, toolCommand } from './advice.ts';
import { PeerError } from './errors.ts';

export interface System {
  readonly platform: NodeJS.Platform;
  readonly env: NodeJS.ProcessEnv;
  /** A file's text, or undefined when there is none to read. */
  read(path: string): Promise<string | undefined>;
  executable(path: string): Promise<boolean>;
}

export const thisSystem: System = {
  platform: process.platform,
  env: process.env,
  read: (path) => readFile(path, 'utf8').catch(() => undefined),
  executable: (path) =>
    access(path, constants.X_OK).then(
      () => true,
      () => false,
    ),
};

/** Where administration's programs are; often not on a user's PATH. */
const SYSTEM_FOLDERS: readonly string[] = ['/usr/sbin', '/sbin', '/usr/local/sbin'];

/** @returns the program's path, or undefined. With `admin`, folders that only root has on its PATH count too. */
export async function findProgram(name: string, system: System = thisSystem, { admin = false }: { readonly admin?: boolean } = {}): Promise<string | undefined> {
  const windows = system.platform === 'win32';
  const folders = (system.env['PATH'] ?? system.env['Path'] ?? '').split(windows ? ';' : delimiter).filter(Boolean);
  for (const folder of [...folders, ...(admin && !windows ? SYSTEM_FOLDERS : [])]) {
    const path = join(folder, windows ? `${name}.exe` : name);
    if (await system.executable(path)) return path;
  }
  return undefined;
}

export const WEBSITES = { ffmpeg: 'https://ffmpeg.org/download.html', mpv: 'https://mpv.io/installation/' } as const;

/** Distribution IDs from os-release (5), each with its command to install a package. */
const INSTALL: readonly (readonly [ids: readonly string[], command: string])[] = [
  [['debian', 'ubuntu'], 'sudo apt install'],
  [['fedora', 'rhel', 'centos'], 'sudo dnf install'],
  [['arch'], 'sudo pacman -S'],
  [['suse', 'opensuse'], 'sudo zypper install'],
  [['alpine'], 'sudo apk add'],
];

/** The command that installs a program here, or undefined if we don't know one. */
export async function installCommand(name: keyof typeof WEBSITES, system: System): Promise<string | undefined> {
  if (system.platform === 'darwin') return `brew install ${name}`;
  if (system.platform === 'win32') return name === 'ffmpeg' ? 'winget install Gyan.FFmpeg' : undefined;
  const release = (await system.read('/etc/os-release')) ?? '';
  const ids = [...release.matchAll(/^(?:ID|ID_LIKE)=["']?([^"'\n]*)/gm)].flatMap(([, value]) => (value as string).split(/\s+/));
  const command = INSTALL.find(([names]) => names.some((each) => ids.includes(each)))?.[1];
  // Fedora's own repositories have ffmpeg under another name.
  return command && `${command} ${name === 'ffmpeg' && command.includes('dnf') ? 'ffmpeg-free' : name}`;
}

/** The line that installs a player here, or undefined on a system that we do not know. On Windows that is ffplay. */
export const installLine = (system: System = thisSystem): Promise<string | undefined> =>
  installCommand(system.platform === 'win32' ? 'ffmpeg' : 'mpv', system);

/** @returns the path of mpv @throws PeerError NO_PLAYER with the way to install it */
export async function findMpv(): Promise<string> {
  const mpv = await findProgram('mpv');
  if (mpv !== undefined) return mpv;
  const command = await installCommand('mpv', thisSystem);
  const advice = command ? say`install it with: ${toolCommand(command)}` : `get it from ${WEBSITES.mpv} and add its folder to PATH`;
  throw new PeerError('NO_PLAYER', say`a speaker needs mpv; ${advice}`);
}
