// Recognises the network that Docker, Podman or WSL creates for a container. It never leaves the host computer, and its
// subnet and router address change from one start to the next.
import { readFileSync } from 'node:fs';

/** The default address pools of Docker (172.16.0.0/12) and Podman (10.88.0.0/15). */
const DEFAULT_POOLS = /^(172\.(1[6-9]|2\d|3[01])|10\.8[89])\./;
const HYPER_V_MAC = '00:15:5d:';

/** @returns undefined if the file doesn't exist */
export type ReadFile = (path: string) => string | undefined;

/** Files that Docker, Podman and Kubernetes put inside a container. */
const MARKERS = ['/.dockerenv', '/run/.containerenv', '/run/secrets/kubernetes.io/serviceaccount/namespace'];

export const readSystemFile: ReadFile = (path) => {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return undefined;
  }
};

/** @param options.isChosen whether `--interface` names it, which is how an owner vouches for a pool other than the defaults */
export function isContainerNetwork(
  lan: { readonly interface: string; readonly cidr: string; readonly router: string | null },
  { isChosen, read }: { readonly isChosen: boolean; readonly read: ReadFile },
): boolean {
  // Under WSL, the kernel's version names Microsoft, and the router is a virtual adapter of Hyper-V.
  if (lan.router?.startsWith(HYPER_V_MAC) && /microsoft/i.test(read('/proc/version') ?? '')) return true;
  if (!isChosen && !DEFAULT_POOLS.test(lan.cidr)) return false;
  // One end of a virtual cable names the other end as its link. A real interface names itself.
  const device = `/sys/class/net/${lan.interface}`;
  return MARKERS.some((path) => read(path) !== undefined) && read(`${device}/iflink`) !== read(`${device}/ifindex`);
}
