// Chooses the multicast group and the interfaces for `doctor` and `monitor`: those that the options name, or else those
// that the running peer was started with.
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

/** Opens this computer's settings, unless it has no data folder yet, which opening them would create. */
export const existingSettings = async (folder: string): Promise<Settings | undefined> =>
  existsSync(folder) ? Settings.open(folder) : undefined;

/** @returns the group, the chosen interface names (empty for all), and the existing interfaces that they select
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

export async function runningPeer(folder: string): Promise<Partial<Running>> {
  try {
    return JSON.parse(await readFile(join(folder, RUNNING_FILE), 'utf8')) as Running;
  } catch {
    return {};
  }
}
