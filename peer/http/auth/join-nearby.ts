// Adds this computer to a private house on the LAN with an owner's name and password, so that nobody has to type the
// join code. It asks one of that house's computers for the code, through routes that every release with accounts has.
import { setTimeout as sleep } from 'node:timers/promises';
import { type Address, formatAddress } from '../../../discovery/address.ts';
import type { NetworkJson } from '../../../lib/api/network.ts';
import { networkFromText } from '../../../lib/crypto/network-key.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { HTTP_BODY_BYTES_MAX } from '../../../lib/limits.ts';
import type { Millis } from '../../../lib/time.ts';
import type { Core } from '../../core/core.ts';
import { hashOf } from '../../core/networks/migration.ts';

export interface OwnerLogin {
  readonly name: string;
  readonly password: string;
}

/** Password checks may be queued on a slow computer. */
const REQUEST_MS: Millis = 20_000;
/** A large library can take longer to sync. The owner then logs in later. */
const ACCOUNTS_MS: Millis = 30_000;
const POLL_MS: Millis = 100;

interface Reply {
  readonly status: number;
  readonly json: Readonly<Record<string, unknown>>;
}

/** The other computer has not proved who it is, so its response is bounded and its redirects are refused. */
async function ask(address: Address, path: string, { pass, body }: { pass?: string; body?: object }): Promise<Reply> {
  const response = await fetch(`http://${formatAddress(address)}${path}`, {
    redirect: 'error',
    signal: AbortSignal.timeout(REQUEST_MS),
    headers: { ...(body && { 'content-type': 'application/json' }), ...(pass && { authorization: `Bearer ${pass}` }) },
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  });
  let bytes = Buffer.alloc(0);
  for await (const part of response.body ?? []) {
    bytes = Buffer.concat([bytes, part]);
    if (bytes.length > HTTP_BODY_BYTES_MAX) throw new PeerError('TOO_LARGE', 'the response is too large');
  }
  return { status: response.status, json: { ...JSON.parse(bytes.toString()) } };
}

/** @returns undefined if the computer gave no code. @throws PeerError FORBIDDEN */
async function fetchCode(address: Address, { name, password }: OwnerLogin): Promise<string | undefined> {
  const refusal = new PeerError('FORBIDDEN', "that is not an owner's name and password");
  const login = await ask(address, '/api/login', { body: { name, password } }).catch(() => undefined);
  if (login?.status === 403) throw refusal;
  const pass = login?.json['pass'];
  if (typeof pass !== 'string') return undefined;
  const network = await ask(address, '/api/network', { pass }).catch(() => undefined);
  // Nobody needs this login again.
  await ask(address, '/api/logout', { pass, body: {} }).catch(() => undefined);
  if (network?.status === 403) throw refusal;
  const code = network?.json['code'];
  return typeof code === 'string' ? code : undefined;
}

/** Resolves once the owner can log in here, or the sync is taking long.
 *  @throws PeerError BAD_USAGE, FORBIDDEN, NOT_FOUND, UNSUPPORTED */
export async function joinNearby(core: Core, peer: PeerId, owner: OwnerLogin): Promise<NetworkJson> {
  if (!core.open) throw new PeerError('BAD_USAGE', 'this computer is already in a private house; use a join code');
  const found = (await core.session()).neighbours.nearby.find(peer);
  if (found === undefined || !['here', 'trusted'].includes(core.lans.locate(found.host)))
    throw new PeerError('NOT_FOUND', 'that computer was not found on a trusted network; check that it is switched on');
  const { name, host, httpPort: port, networkHash } = found;
  const code = port === 0 ? undefined : await fetchCode({ host, port }, owner);
  const { name: house } = await core.network.show();
  const network = code && (await networkFromText(code, { name: house }).catch(() => undefined));
  if (!network || hashOf(network) !== networkHash)
    throw new PeerError('UNSUPPORTED', `${name} did not hand over its join code; enter the code instead`);
  const joined = await core.network.join(code);
  const hasAccount = (): Promise<boolean> => core.people(({ accounts }) => accounts.called(owner.name).length > 0);
  const end = performance.now() + ACCOUNTS_MS;
  while (performance.now() < end && !(await hasAccount())) await sleep(POLL_MS);
  return joined;
}
