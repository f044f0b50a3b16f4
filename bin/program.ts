// The name and version of the running program, for the hints that it prints.
import { readFileSync, realpathSync } from 'node:fs';
import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { invocationOf } from './invocation.ts';

/** `npm run package` sets `isDownload` in the package.json that it ships. */
const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
  readonly version: string;
  readonly homepage?: string;
  readonly isDownload?: boolean;
};

export const { program, inFolder, isClone, startLine } = invocationOf({
  platform: process.platform,
  script: realpathSync(fileURLToPath(new URL('./spotify-peer.js', import.meta.url))),
  home: process.env.HOME,
  pathFolders: (process.env.PATH ?? '').split(delimiter),
  isDownload: manifest.isDownload === true,
  container: process.env.SPOTIFY_PEER_CONTAINER,
});

/** A peer leaves the program's folder out of its hints. This puts it back, for this computer's terminal. */
export const withFullCommand = (text: string): string =>
  text.replace(/(?<=: |  |[`"])(?:node )?[\w./\\-]+(?= )/g, (word) => (word === inFolder ? program : word));

export const { version, homepage } = manifest;

/** The Windows downloads include ffmpeg. It goes last on the PATH, so that one that a person has installed wins. */
export function useIncludedTools(): void {
  const tools = fileURLToPath(new URL('../../tools', import.meta.url));
  if (manifest.isDownload) process.env.PATH = [process.env.PATH, tools].filter(Boolean).join(delimiter);
}
