// Notices that a service can't start any more, because the Node or the script that it names has been moved or deleted.
import { stat } from 'node:fs/promises';
import { isAbsolute } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { runHere } from '../output/advice.ts';
import type { Installed, StartsAt } from './service.ts';

/** A file that this user isn't allowed to see may still be there for the service's user. */
const isGone = (path: string): Promise<boolean> =>
  stat(path).then(
    () => false,
    (error: unknown) => codeOf(error) === 'ENOENT' || codeOf(error) === 'ENOTDIR',
  );

/** @param words the service's command line: Node, its flags, the script, `start` or `service run`, and the options
 *  @returns the path of Node or the script, if it is gone */
export async function missingProgram(words: readonly string[]): Promise<string | undefined> {
  const subcommand = words.findIndex((word) => word === 'start' || word === 'service');
  for (const path of [words[0], words[subcommand - 1]])
    if (path !== undefined && isAbsolute(path) && (await isGone(path))) return path;
  return undefined;
}

export const missingText = (path: string): string =>
  `${path} no longer exists; to repair the service, ${runHere('service install')}`;

/** When the service will really start, which its manager alone can't tell. */
export const nextStart = async ({ service, installation }: Installed): Promise<StartsAt> =>
  installation.missing === undefined ? service.startsAt() : 'never';
