// Counts the datagrams that the kernel dropped because this process read them too slowly. Only Linux reports that.
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { socketDropsIn } from '../../discovery/kernel-drops.ts';
import type { Millis } from '../../lib/time.ts';

/** The interval at which the monitor reads the count. */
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

/** The drops on this process's UDP sockets since they were opened; 0 if the system doesn't report them. */
export function kernelLosses(): number {
  try {
    const own = ownSockets();
    const sockets = socketDropsIn(readFileSync('/proc/self/net/udp', 'utf8')).filter(({ inode }) => own.has(inode));
    return sockets.reduce((sum, { drops }) => sum + drops, 0);
  } catch {
    return 0;
  }
}
