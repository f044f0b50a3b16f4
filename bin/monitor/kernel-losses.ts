// Datagrams that the kernel threw away because this process was too slow to take them. Only Linux tells.
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { socketDropsIn } from '../../discovery/kernel-drops.ts';
import type { Millis } from '../../lib/time.ts';

/** Time between two questions. */
export const LOSS_POLL_MS: Millis = 1_000;

/** Inodes of this process's sockets. */
function ownSockets(): ReadonlySet<string> {
  const inodes = readdirSync('/proc/self/fd').flatMap((fd) => {
    try {
      return /^socket:\[(\d+)\]$/.exec(readlinkSync(`/proc/self/fd/${fd}`))?.[1] ?? [];
    } catch {
      return []; // closed meanwhile
    }
  });
  return new Set(inodes);
}

/** Losses of all sockets of this process since they were opened; 0 where the system does not tell. */
export function kernelLosses(): number {
  try {
    const own = ownSockets();
    const sockets = socketDropsIn(readFileSync('/proc/self/net/udp', 'utf8')).filter(({ inode }) => own.has(inode));
    return sockets.reduce((sum, { drops }) => sum + drops, 0);
  } catch {
    return 0;
  }
}
