// The name and version of the running program, for the hints that it prints.
import { readFileSync, realpathSync } from 'node:fs';
import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { completeAdvice } from '../lib/system/command.ts';
import { dataOption, invocationOf } from './invocation.ts';

/** `npm run package` sets `isDownload` in the package.json that it ships. */
const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
  readonly version: string;
  readonly homepage?: string;
  readonly isDownload?: boolean;
};

/** `plainProgram` names no data folder. It is for help, and for commands below a line that names another computer. */
export const {
  program: plainProgram,
  inFolder,
  isClone,
  startLine,
} = invocationOf({
  platform: process.platform,
  script: realpathSync(fileURLToPath(new URL('./spotify-peer.js', import.meta.url))),
  home: process.env.HOME,
  pathFolders: (process.env.PATH ?? '').split(delimiter),
  isDownload: manifest.isDownload === true,
  container: process.env.SPOTIFY_PEER_CONTAINER,
});

/** The start of a command for this computer, with `--data` if that was given. It changes when a command begins, so
 *  don't keep it in a module's constant. For another computer, use `runOn` of lib/system/command.ts. */
export let program: string = plainProgram;
export let advisedDataFolder: string | undefined;

/** @param folder the absolute path of the folder that `--data` named, if it was given */
export function setAdvisedDataFolder(folder: string | undefined): void {
  advisedDataFolder = folder;
  program = folder === undefined ? plainProgram : `${plainProgram} ${dataOption(folder, process.platform)}`;
}

/** A peer leaves the program's folder and `--data` out of its advice. This puts them back, for the terminal. */
export const withFullCommand = (text: string): string => completeAdvice(text, program);

export const { version, homepage } = manifest;

/** The Windows downloads include ffmpeg. It goes last on the PATH, so that one that a person has installed wins. */
export function useIncludedTools(): void {
  const tools = fileURLToPath(new URL('../../tools', import.meta.url));
  if (manifest.isDownload) process.env.PATH = [process.env.PATH, tools].filter(Boolean).join(delimiter);
}
