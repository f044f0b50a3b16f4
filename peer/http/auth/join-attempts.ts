// Gives the join code to a computer that proves that it knows an owner's password. join-nearby.ts is the other side.
//
// 1. `POST /api/join-attempts` carries the first two messages of OPAQUE.
// 2. A CONNECT request carries the third. The code then follows over TLS, with the session key as the pre-shared key.
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { JoinAttemptJson } from '../../../lib/api/network.ts';
import { opaque } from '../../../lib/crypto/opaque.ts';
import { PeerError } from '../../../lib/errors.ts';
import { randomId } from '../../../lib/ids.ts';
import { JOIN_ATTEMPTS } from '../../../lib/limits.ts';
import type { Clock, Millis } from '../../../lib/time.ts';
import { comparable } from '../../../lib/typed-names.ts';
import type { Core } from '../../core/core.ts';
import { serverSide } from '../../transport/stream/psk.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import { PasswordChecks } from './password-checks.ts';

interface Attempt {
  readonly address: string;
  readonly endsAt: Millis;
  /** Only set for an owner, and until the proof arrives. */
  pending?: { readonly owner: Account; readonly serverSetup: string; readonly serverLoginState: string };
}

const isOwner = ({ rank }: Account): boolean => rank === 'owner';

export class JoinAttempts {
  readonly #core: Core;
  readonly #clock: Clock;
  /** A client with a wrong password never returns, so an attempt counts as a guess until it succeeds or ends. */
  readonly #attempts = new Map<string, Attempt>();
  readonly #checks = new PasswordChecks();
  readonly #sockets = new Set<Socket>();

  constructor(core: Core, clock: Clock) {
    this.#core = core;
    this.#clock = clock;
  }

  /** Answers the first message of OPAQUE, a protocol that checks a password without sending it. It needs the owner's
   *  join record, which is derived from their password. The response looks the same whether or not an owner has this
   *  name.
   *  @throws PeerError BAD_USAGE, BUSY, UNSUPPORTED */
  async start(address: string, name: string, startLoginRequest: string): Promise<JoinAttemptJson> {
    const { accounts } = await this.#core.people((people) => people);
    const records = accounts.all().flatMap((one) => (isOwner(one) ? [accounts.joinRecordOf(one.id)] : []));
    const owner = accounts.called(name).find(isOwner);
    const record = owner && accounts.joinRecordOf(owner.id);
    const serverSetup = (record ?? records.find(Boolean))?.serverSetup;
    if (serverSetup === undefined) throw new PeerError('UNSUPPORTED', "no owner's password can be checked yet");

    const id = randomId<string>();
    const attempt = this.#admit(id, address);
    const userIdentifier = record ? owner.id : comparable(name.trim());
    const input = { serverSetup, registrationRecord: record?.registrationRecord, userIdentifier, startLoginRequest };
    const { loginResponse, serverLoginState } = await this.#checks
      .run(address, () => opaque('startServer', input))
      .catch((cause: unknown) => Promise.reject(new PeerError('BAD_USAGE', 'the request is not valid', { cause })));
    if (record) attempt.pending = { owner, serverSetup, serverLoginState };
    return { id, response: loginResponse, knowsAllOwners: records.every(Boolean) };
  }

  /** Handles a CONNECT request, and hangs up unless it has a valid proof. */
  finish({ headers }: IncomingMessage, socket: Socket): void {
    const hangUp = (): void => void socket.destroy();
    this.#sockets.add(socket);
    socket.on('error', hangUp).on('close', () => this.#sockets.delete(socket));
    socket.setTimeout(JOIN_ATTEMPTS.lifeMs, hangUp);
    this.#sendCode(socket, String(headers['join-attempt']), String(headers['join-proof'])).catch(hangUp);
  }

  close(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Records an attempt, unless there are too many from this address or in total. @throws PeerError BUSY */
  #admit(id: string, address: string): Attempt {
    const now = this.#clock.now();
    for (const [earlier, { endsAt }] of this.#attempts) if (endsAt <= now) this.#attempts.delete(earlier);

    const own = [...this.#attempts.values()].filter((one) => one.address === address);
    if (own.length >= JOIN_ATTEMPTS.perAddress || this.#attempts.size >= JOIN_ATTEMPTS.total)
      throw new PeerError('BUSY', 'too many attempts; wait a minute, or use the join code');

    const attempt = { address, endsAt: now + JOIN_ATTEMPTS.lifeMs };
    this.#attempts.set(id, attempt);
    return attempt;
  }

  async #sendCode(socket: Socket, id: string, finishLoginRequest: string): Promise<void> {
    const attempt = this.#attempts.get(id);
    if (!attempt?.pending || attempt.endsAt <= this.#clock.now()) throw new PeerError('FORBIDDEN', 'no such attempt');
    const { owner, serverSetup, serverLoginState } = attempt.pending;
    delete attempt.pending;

    const { sessionKey } = await opaque('finishServer', { serverLoginState, finishLoginRequest });
    const { code } = await this.#core.network.show();
    const record = await this.#core.people(({ accounts }) => accounts.joinRecordOf(owner.id));
    if (code === null || record?.serverSetup !== serverSetup)
      throw new PeerError('FORBIDDEN', 'the owner, the password or the key has just changed');

    this.#attempts.delete(id);
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    const secure = serverSide(socket, { find: () => ({ psk: Buffer.from(sessionKey, 'base64url') }) });
    secure.on('error', () => socket.destroy()).once('secure', () => secure.end(code).resume());
  }
}
