// Describes what a service runs, independently of the service manager.
import { delimiter, join } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import type { StartOptions } from '../options/start.ts';
import { lastingFolders, lastingNode, realPathOf } from './node-path.ts';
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

/** The command that runs this program again without relying on the PATH, also after an upgrade of Node.
 *  @throws PeerError NOT_FOUND */
export function ownCommand(): string[] {
  const node = lastingNode(process.execPath);
  const script = realPathOf(process.argv[1] ?? '');
  if (node === undefined || script === undefined)
    throw new PeerError('NOT_FOUND', 'Node or spotify-peer has moved since it started; restart it and try again');
  return [node, ...process.execArgv, script];
}

export function jobFor(data: string, options: StartOptions): Job {
  return { command: ownCommand(), data, args: unitArguments(options), path: lastingFolders().join(delimiter) };
}

/** A file that exists once the data folder is available. A service waits for it, because a peer that started on the empty
 *  mount point of a late disk would create a new identity there. */
export const dataMarker = (data: string): string => join(data, 'identity.pem');

/** Whether `--http` names one particular address, other than loopback or "any". Until the network is up, such a peer
 *  exits with the code for wrong usage, so that code is worth a restart. */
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
