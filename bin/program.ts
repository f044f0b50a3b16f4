// The name and version of the running program, for the hints that it prints.
import { readFileSync, realpathSync } from 'node:fs';
import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { invocationOf } from './invocation.ts';

export const { program, isClone, startLine } = invocationOf({
  platform: process.platform,
  script: realpathSync(fileURLToPath(new URL('./spotify-peer.js', import.meta.url))),
  pathFolders: (process.env.PATH ?? '').split(delimiter),
});

export const version = (JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as { version: string }).version;
