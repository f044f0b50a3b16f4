// Keeps the reason why a background peer failed, so that `open` and `service status` can show it.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { logFolder } from './log-file.ts';

const failureFile = (data: string): string => join(logFolder(data), 'last-failure.txt');

/** The last error message in a peer's output. */
export const reasonIn = (output: string): string | undefined =>
  [...output.matchAll(/^(?:spotify-peer: |(?=\w*Error\b))(.+)$/gm)].at(-1)?.[1];

export const readFailure = async (data: string): Promise<string | undefined> =>
  (await readFile(failureFile(data), 'utf8').catch(() => '')) || undefined;

export const saveFailure = (data: string, reason: string): Promise<void> =>
  writeFile(failureFile(data), reason).catch(() => undefined);

export const clearFailure = (data: string): Promise<void> => rm(failureFile(data)).catch(() => undefined);
