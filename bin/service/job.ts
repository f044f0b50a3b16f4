// Describes what a service runs, independently of the service manager.
import { realpathSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import type { StartOptions } from '../options/start.ts';
import { unitArguments } from './start-arguments.ts';

export interface Job {
  /** Node, its flags and this program's script. */
  readonly command: readonly string[];
  readonly data: string;
  /** The options of `start` that the peer doesn't remember. */
  readonly args: readonly string[];
  /** The PATH on which the peer looks for ffmpeg and mpv. */
  readonly path: string;
}

/** The command that runs this program again without relying on the PATH. */
export const ownCommand = (): string[] => [process.execPath, ...process.execArgv, realpathSync(process.argv[1] ?? '')];

/** The PATH without relative folders and the ones that npm adds while it runs a command. */
function lastingPath(): string {
  const folders = (process.env.PATH ?? '').split(delimiter);
  return [...new Set(folders.filter((folder) => isAbsolute(folder) && !/[\\/]node_modules[\\/]/.test(folder)))].join(
    delimiter,
  );
}

export function jobFor(data: string, options: StartOptions): Job {
  return { command: ownCommand(), data, args: unitArguments(options), path: lastingPath() };
}

/** A file that exists once the data folder is available. A service waits for it, because a peer that started on the empty
 *  mount point of a late disk would create a new identity there. */
export const dataMarker = (data: string): string => join(data, 'identity.pem');

/** Whether the peer has to listen on one particular LAN address. Until the network is up, it then exits with the code for
 *  wrong usage, so that code is worth a restart. */
export const needsAddress = (args: readonly string[]): boolean =>
  args.some((arg) => /^--http=(?!127\.|localhost:|0\.0\.0\.0:|\[::1?\]:).+:\d+$/.test(arg));

const LABEL = 'spotify-peer data folder: ';

/** A comment that lets later commands tell which data folder a unit belongs to. The encoding makes it safe in every unit
 *  format, including XML, where a comment must not contain two hyphens in a row. */
export const dataNote = (data: string): string =>
  LABEL + encodeURIComponent(data).replaceAll('%2F', '/').replaceAll('--', '-%2D');

export function dataFromNote(unit: string): string | undefined {
  const [, encoded] = new RegExp(`${LABEL}(\\S+)`).exec(unit) ?? [];
  return encoded === undefined ? undefined : decodeURIComponent(encoded);
}
