// Identifies a file server by its addresses, which are the same for everybody who mounts it.
import { lookup } from 'node:dns/promises';
import { networkInterfaces } from 'node:os';
import type { Disk } from './disk.ts';

/** The ids that a share has if this computer serves it. */
export const ownAddresses = (): string[] =>
  Object.values(networkInterfaces()).flatMap((all = []) => all.flatMap((each) => (each.internal ? [] : each.address)));

/** The host in `//user@host/share`, `\\host\share` or `user@host:/folder`. */
export function hostOf(source: string): string | undefined {
  const match = /^[/\\]{2}(?:[^/@]*@)?([^/\\]+)/.exec(source) ?? /^(?:[^/@]*@)?(\[[^\]]+\]|[^/\\:]{2,}):/.exec(source);
  return match?.[1]?.replace(/^\[|\]$/g, '').replace(/\._\w+\._tcp\./, '.');
}

export async function shareOn(host: string | undefined): Promise<Disk> {
  const found = host === undefined ? [] : await lookup(host, { all: true }).catch(() => []);
  // A loopback address may be a tunnel to anywhere.
  return { ids: found.map(({ address }) => address).filter((id) => !/^(127\.|::1$)/.test(id)), isShare: true };
}
