// Logs people in to a private network with a name and a password. The login is a cookie that each computer of the
// network can check by itself.
import { setTimeout as sleep } from 'node:timers/promises';
import type { FastifyRequest } from 'fastify';
import { PeerError } from '../../../lib/errors.ts';
import { LOGIN_LIFE_MS, WRONG_PASSWORD_MS } from '../../../lib/limits.ts';
import type { Core } from '../../core/core.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import { readCookie, setCookieHeader } from './cookies.ts';
import type { OpenResponse } from './open-responses.ts';
import { addressOf } from './origins.ts';
import { PasswordChecks } from './password-checks.ts';

export class PersonLogins {
  readonly #peer: Pick<Core, 'logins' | 'open' | 'party' | 'people'>;
  readonly #checks = new PasswordChecks();

  constructor(peer: Pick<Core, 'logins' | 'open' | 'party' | 'people'>) {
    this.#peer = peer;
  }

  /** Each network key has its own cookie. */
  get cookieName(): string {
    return this.#peer.logins.cookieName;
  }

  /** The login that a browser sends, valid or not. */
  loginIn(request: FastifyRequest): string | undefined {
    return readCookie(request, this.cookieName);
  }

  /** The account that a login belongs to, as long as the login is valid. */
  async accountOf(login: string | undefined): Promise<Account | undefined> {
    if (login === undefined || this.#peer.open) return undefined;
    return this.#peer.people((people) => this.#peer.logins.accountOf(people, login));
  }

  async hasAccounts(): Promise<boolean> {
    return !this.#peer.open && this.#peer.people(({ accounts }) => accounts.all().length > 0);
  }

  /** Name of the party's guest with this login. */
  async guestOf(login: string | undefined): Promise<string | undefined> {
    const pass = login === undefined || this.#peer.open ? undefined : this.#peer.logins.readPass(login);
    return pass && (await this.#peer.party.isGuest(pass)) ? pass.name : undefined;
  }

  /** Describes a long-running response for `OpenResponses`, which closes it when this login ends.
   *  @throws PeerError FORBIDDEN if the login has already ended */
  async runningOf(login: string): Promise<OpenResponse> {
    const account = await this.accountOf(login);
    // An open network needs no login.
    if (account === undefined && !this.#peer.open)
      throw new PeerError('FORBIDDEN', 'this login has expired or was revoked');
    return {
      endsAt: account?.endsAt ?? 0,
      counts: async () => this.#peer.open || (await this.accountOf(login)) !== undefined,
    };
  }

  /** @throws PeerError FORBIDDEN for a wrong name or password, after a second's delay that slows down guessing */
  async logIn(
    request: FastifyRequest,
    name: string,
    password: string,
  ): Promise<{ readonly login: string; readonly account: Account }> {
    if (this.#peer.open) throw new PeerError('BAD_USAGE', 'this house is open, so no login is needed');
    try {
      const { token, account } = await this.#checks.run(addressOf(request), async () => {
        if (request.raw.socket.destroyed) throw new PeerError('CANCELLED', 'the browser disconnected');
        return this.#peer.people((people) => this.#peer.logins.logIn(people, name, password));
      });
      return { account, login: token };
    } catch (error) {
      await sleep(WRONG_PASSWORD_MS);
      throw error;
    }
  }

  /** A second login for the same account, which expires with this one but can be logged out separately. */
  newSessionFrom(login: string): string | undefined {
    return this.#peer.logins.newSessionFrom(login);
  }

  /** Ends a login on all machines. @returns the cookie that ends it in the browser */
  async logOut(login: string | undefined): Promise<string> {
    if (login !== undefined) await this.#peer.people((people) => this.#peer.logins.logOut(people, login));
    return this.forget();
  }

  cookieOf(login: string): string {
    return setCookieHeader(this.cookieName, login, LOGIN_LIFE_MS);
  }

  /** The cookie that ends a login in a browser, and nowhere else. */
  forget(): string {
    return setCookieHeader(this.cookieName, '', 0);
  }
}
