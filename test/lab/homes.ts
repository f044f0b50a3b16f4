// Peers of one private network at the sites of sites.ts, and the questions that tests ask about one site's LAN.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from './lab.ts';
import { musicFolder } from './music.ts';
import { type Peer, type StartOptions, startPeer, status } from './peers.ts';
import type { Sites } from './sites.ts';
import { until } from './until.ts';

const ASK_PLAINLY = join(import.meta.dirname, 'ask-plainly.ts');
const NAME = 'spotify-peer.local';
const MDNS = '224.0.0.251';
/** A query that nobody answers is repeated after this. */
const ANSWER_MS = 5_000;
const PASSPHRASE = 'two homes and one record shelf';

export interface Holders {
  readonly coordinator: Peer;
  readonly gateway: Peer;
}

/** Starts a peer of the private network, sharing the host's music folder. */
export function startPrivatePeer(host: Host, options: Pick<StartOptions, 'args' | 'program'> = {}): Promise<Peer> {
  const keyFile = join(host.directory, 'key');
  writeFileSync(keyFile, `${PASSPHRASE}\n`, { mode: 0o600 });
  const args = ['--network-key', keyFile, ...(options.args ?? [])];
  return startPeer(host, { ...options, folders: [musicFolder(host)], args });
}

/** Waits until the peers of one LAN agree on a coordinator and a gateway among themselves. */
export async function holdersAmong(peers: readonly Peer[]): Promise<Holders> {
  const viewOf = async (peer: Peer): Promise<{ [role in keyof Holders]: Peer | undefined }> => {
    const { coordinator, roles } = await status(peer);
    return {
      coordinator: peers.find(({ id }) => id === coordinator?.id),
      gateway: peers.find(({ id }) => id === roles.gateway),
    };
  };
  let views: Partial<Record<keyof Holders, Peer | undefined>>[] = [];
  await until(
    `${peers.map(({ name }) => name).join(', ')} agree on a coordinator and a gateway among themselves`,
    async () => {
      views = await Promise.all(peers.map(viewOf));
      return views.map(({ coordinator, gateway }) => [coordinator?.name, gateway?.name]);
    },
    (names) => names.every((pair) => !pair.includes(undefined) && pair.join() === names[0]?.join()),
  );
  return views[0] as Holders;
}

/** For comparing holders in an assertion. */
export const namesOf = ({ coordinator, gateway }: Holders): { [role in keyof Holders]: string } => ({
  coordinator: coordinator.name,
  gateway: gateway.name,
});

/** Waits until a phone on the gateway's LAN resolves spotify-peer.local to it. @returns milliseconds */
export async function nameLeadsTo(
  sites: Sites,
  { phone, gateway }: { readonly phone: Host; readonly gateway: Peer },
): Promise<number> {
  const resolve = async (): Promise<string[]> => {
    const { stdout } = await phone.exec(process.execPath, [ASK_PLAINLY, NAME, MDNS], { timeoutMs: ANSWER_MS });
    const { answers = [] } = JSON.parse(stdout || '{}') as { readonly answers?: readonly { readonly data: string }[] };
    return answers.map(({ data }) => data);
  };
  const address = sites.lanAddress(gateway.host);
  const claim = `${NAME} is ${gateway.name} at ${address}`;
  return (await until(claim, resolve, (addresses) => addresses.join() === address)).ms;
}
