// The groups and interfaces at which this machine listens: as the options say, else as its running peer was started.
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Address } from '../../discovery/address.ts';
import { GROUP_BASE, GROUP_PORT } from '../../discovery/group.ts';
import { type Interface, listInterfaces } from '../../discovery/interfaces.ts';
import { PeerError } from '../../lib/errors.ts';
import { type Running, RUNNING_FILE } from '../../peer/core/running.ts';
import { Settings } from '../../peer/core/settings/settings.ts';
import { parseGroup } from './addresses.ts';

export interface ListenOptions {
  readonly group?: string;
  readonly interface?: readonly string[];
}

/** Settings of this machine. One that has never started spotify-peer has none, and stays as it is. */
export const existingSettings = async (folder: string): Promise<Settings | undefined> =>
  existsSync(folder) ? Settings.open(folder) : undefined;

/** @returns names of the interfaces that were chosen, and those that are there
 *  @throws PeerError BAD_USAGE for names that no interface has */
export async function listeningOf(
  folder: string,
  { group, interface: chosen }: ListenOptions,
): Promise<{ readonly group: Address; readonly names: readonly string[]; readonly interfaces: readonly Interface[] }> {
  const running = await runningPeer(folder);
  const names = chosen ?? running.interfaces ?? [];
  const interfaces = listInterfaces(names);
  if (chosen && interfaces.length === 0) {
    throw new PeerError('BAD_USAGE', `no network interface named ${names.join(' or ')} has an IPv4 address`);
  }
  return { group: parseGroup(group ?? running.group ?? `${GROUP_BASE}:${GROUP_PORT}`), names, interfaces };
}

async function runningPeer(folder: string): Promise<Partial<Running>> {
  try {
    return JSON.parse(await readFile(join(folder, RUNNING_FILE), 'utf8')) as Running;
  } catch {
    return {};
  }
}
