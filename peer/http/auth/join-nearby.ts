// Adds this computer to a private house on the LAN with an owner's name and password, so that nobody has to type the
// join code. The password is never sent, and another house's computer can't pass for the right one (join-attempts.ts).
import { once } from 'node:events';
import { request } from 'node:http';
import { addAbortSignal } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';
import { type Address, formatAddress } from '../../../discovery/address.ts';
import { type Message, say, THIS_COMPUTER } from '../../../lib/advice.ts';
import type { JoinAttemptJson, NetworkJson } from '../../../lib/api/network.ts';
import { networkFromText, storeOf } from '../../../lib/crypto/network-key.ts';
import { opaque } from '../../../lib/crypto/opaque.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { HTTP_BODY_BYTES_MAX } from '../../../lib/limits.ts';
import type { Millis } from '../../../lib/time.ts';
import type { Core } from '../../core/core.ts';
import type { SameRequest } from '../../core/networks/people/choices.ts';
import { clientOptions, isKeyed } from '../../transport/stream/psk.ts';

export interface OwnerLogin {
  readonly name: string;
  readonly password: string;
}

/** Password checks may be queued on a slow computer. */
const REQUEST_MS: Millis = 20_000;
/** A large library can take longer to sync. The owner then logs in later. */
const ACCOUNTS_MS: Millis = 30_000;
const POLL_MS: Millis = 100;

const needsCode = (reason: Message): PeerError =>
  new PeerError('UNSUPPORTED', say`${reason}; enter the join code instead`);
const NO_RECORD =
  "an owner who hasn't logged in since the house was updated, or since its join code changed, can't be checked";

async function readText(stream: AsyncIterable<Uint8Array> | null): Promise<string> {
  let bytes = Buffer.alloc(0);
  for await (const part of stream ?? []) {
    bytes = Buffer.concat([bytes, part]);
    if (bytes.length > HTTP_BODY_BYTES_MAX) throw new Error('the response is too large');
  }
  return bytes.toString();
}

/** The other computer has not proved who it is, so its redirects are refused and its error messages aren't shown. */
async function startAttempt(address: Address, body: object): Promise<JoinAttemptJson> {
  const response = await fetch(`http://${formatAddress(address)}/api/join-attempts`, {
    method: 'POST',
    redirect: 'error',
    signal: AbortSignal.timeout(REQUEST_MS),
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });

  const json = JSON.parse(await readText(response.body));
  if (json.error?.code === 'UNSUPPORTED') throw needsCode(NO_RECORD);
  if (json.error?.code === 'BUSY')
    throw new PeerError('BUSY', 'too many attempts; wait a minute, or use the join code');
  return json;
}

/** Proves to the other computer that we know an owner's password, and returns the join code that it sends. */
export async function fetchCode(address: Address, { name, password }: OwnerLogin): Promise<string> {
  const { clientLoginState, startLoginRequest } = await opaque('startClient', { password });
  const { id, response, knowsAllOwners } = await startAttempt(address, { name, request: startLoginRequest });
  const proof = await opaque('finishClient', { clientLoginState, loginResponse: response, password });
  if (!proof && !knowsAllOwners) throw needsCode(`the name and password didn't match, and ${NO_RECORD}`);
  if (!proof)
    throw new PeerError('FORBIDDEN', "that computer isn't in your house, or that is not an owner's name and password");

  const signal = AbortSignal.timeout(REQUEST_MS);
  const headers = { 'join-attempt': id, 'join-proof': proof.finishLoginRequest };
  const tunnel = request({
    ...address,
    method: 'CONNECT',
    path: formatAddress(address),
    headers,
    agent: false,
    signal,
  });
  const [, socket] = await once(tunnel.end(), 'connect');

  const psk = Buffer.from(proof.sessionKey, 'base64url');
  const secure = addAbortSignal(signal, connect({ socket, ...clientOptions({ hash: id, psk }) }));
  await once(secure, 'secureConnect');
  if (!isKeyed(secure)) secure.destroy();
  return readText(secure);
}

/** Copies the data that the owner had on this computer, as the same person. Everyone else's stays behind. */
async function bringOwnData(core: Core, { name, password }: OwnerLogin): Promise<NetworkJson | undefined> {
  const account = await core.people(({ accounts }) => accounts.logIn(name, password));
  if (account === undefined) return undefined;
  const same: SameRequest[] = [{ name, hasConsent: async ({ id }) => id === account.id }];
  return core.network.join(undefined, { bring: true, profile: name, same, withoutSongs: true });
}

/** Resolves once the owner can log in here, or the sync is taking long.
 *  @throws PeerError BAD_USAGE, BUSY, FORBIDDEN, NOT_FOUND, UNSUPPORTED */
export async function joinNearby(core: Core, peer: PeerId, owner: OwnerLogin): Promise<NetworkJson> {
  if (!core.open)
    throw new PeerError('BAD_USAGE', say`${THIS_COMPUTER} is already in a private house; use a join code`);

  const found = (await core.session()).neighbours.nearby.find(peer);
  if (found === undefined || !['here', 'trusted'].includes(core.lans.locate(found.host)))
    throw new PeerError('NOT_FOUND', 'that computer was not found on a trusted network; check that it is switched on');

  const { name, host, httpPort: port, networkHash } = found;
  // Port 0 means that the computer doesn't serve HTTP to the LAN.
  const code =
    port === 0
      ? undefined
      : await fetchCode({ host, port }, owner).catch((error: unknown) =>
          error instanceof PeerError ? Promise.reject(error) : undefined,
        );

  const { name: house } = await core.network.show();
  const network = code && (await networkFromText(code, { name: house }).catch(() => undefined));
  if (!network || storeOf(network) !== networkHash) throw needsCode(say`${name} did not let ${THIS_COMPUTER} in`);

  const joined = await core.network.join(code);
  const hasAccount = (): Promise<boolean> => core.people(({ accounts }) => accounts.called(owner.name).length > 0);
  const end = performance.now() + ACCOUNTS_MS;
  while (performance.now() < end && !(await hasAccount())) await sleep(POLL_MS);

  // The computer has joined even if there is nothing to copy, or the copy fails. The response's `stayed`, which counts
  // the data left in the old house, then offers the copy again.
  return (joined.stayed && (await bringOwnData(core, owner).catch(() => undefined))) ?? joined;
}
