// The cookie that gives a browser this computer's own login.
//
// By itself, that login sees everyone's private data. Once the browser also has an account, the cookie is bound to that
// account and only works while it is logged in. The end of an account's login therefore never widens what a browser can
// see, and the next person to use the browser inherits nothing.
import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import type { FastifyRequest } from 'fastify';
import { HTTP_SESSION_LIFE_MS } from '../../../lib/limits.ts';
import type { Clock, WallClock } from '../../../lib/time.ts';
import type { Core } from '../../core/core.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import { readCookie, setCookieHeader } from './cookies.ts';
import type { PersonLogins } from './login.ts';
import type { Origins } from './origins.ts';

interface Grant {
  readonly expiresAt: WallClock;
  /** The id of the account that the login is bound to. */
  readonly boundTo: string | undefined;
  /** Whether the browser has moved this computer into another house. It only matters until the login is bound. */
  readonly hasJoined?: boolean;
}

/** A cookie whose browser asked to switch networks. */
interface Kept {
  /** The login salt after the switch, or SWITCHING during it. */
  salt: string | typeof SWITCHING;
  readonly hasJoined: () => boolean;
}

const SWITCHING = Symbol('switching');
/** Stands in a cookie in place of an account's id. */
const JOINED = 'joined';

export interface ComputerLoginOptions {
  readonly token: string;
  readonly settings: Core['loginSettings'];
  readonly clock: Clock;
  readonly persons: PersonLogins;
  readonly origins: Origins;
}

/** Compares two secrets in constant time, whatever their lengths. */
export const sameSecret = (a: string, b: string): boolean =>
  timingSafeEqual(createHash('sha256').update(a).digest(), createHash('sha256').update(b).digest());

/** Only an owner takes over an unbound login. Anyone else has to open a login link while they are logged in. */
const mayUse = ({ boundTo }: Grant, account: Account | undefined): account is Account =>
  boundTo === undefined ? account?.rank === 'owner' : account?.id === boundTo;

/** Methods that return strings return `Set-Cookie` headers. */
export class ComputerLogin {
  readonly #options: ComputerLoginOptions;
  readonly #cookieName: string;
  /** A new salt normally ends all cookies. These stay valid, because the page keeps making requests during a switch,
   *  and may be reloaded before it gets its new cookie. */
  readonly #kept = new Map<string, Kept>();

  constructor(options: ComputerLoginOptions) {
    this.#options = options;
    // Cookies are shared by all ports of a host, and several peers on one computer must not log each other out.
    this.#cookieName = `spotify-peer-${this.#sign('cookie').slice(0, 8)}`;
  }

  /** Whether the browser sent the cookie, valid or not. */
  isSent(request: FastifyRequest): boolean {
    return readCookie(request, this.#cookieName) !== undefined;
  }

  async isValid(request: FastifyRequest): Promise<boolean> {
    const grant = this.#read(request);
    if (grant === undefined) return false;
    if (this.#options.persons.loginIn(request) === undefined) return grant.boundTo === undefined;
    return mayUse(grant, await this.#accountIn(request));
  }

  /** Whether the browser has moved this computer into its present house, and no account has logged in there since. */
  hasJoined(request: FastifyRequest): boolean {
    const grant = this.#read(request);
    return grant?.hasJoined === true && grant.boundTo === undefined;
  }

  /** Logs a browser in, and keeps its account. */
  async start(request: FastifyRequest): Promise<{ readonly cookies: string[]; readonly account: Account | undefined }> {
    const account = await this.#accountIn(request);
    const cookie = this.startFor(account);
    return { account, cookies: account ? [cookie] : [cookie, this.#options.persons.forget()] };
  }

  startFor(account: Account | undefined): string {
    const expiresAt = Math.floor(this.#options.clock.wall() + HTTP_SESSION_LIFE_MS);
    return this.#write({ expiresAt, boundTo: account?.id });
  }

  /** Ends the login of every browser but this one. */
  async endOthers(request: FastifyRequest): Promise<string[]> {
    const grant = this.#read(request);
    await this.#options.settings.renewLoginSalt();
    this.#kept.clear();
    return grant ? [this.#write(grant)] : [];
  }

  /** Whether the browser keeps the login when this account logs in. */
  passesTo(request: FastifyRequest, account: Account): boolean {
    const grant = this.#read(request);
    return grant !== undefined && mayUse(grant, account);
  }

  /** Binds the login to someone who is logging in, or ends it if they may not have it. */
  passTo(request: FastifyRequest, account: Account | undefined): string {
    const grant = this.#read(request);
    return grant && mayUse(grant, account) ? this.#write({ ...grant, boundTo: account.id }) : this.forget();
  }

  /** Applies `passTo` to someone who logged in on another computer under the same host name, such as the gateway's.
   *  Also replaces a cookie that was kept across a switch, which wouldn't survive a restart. */
  async reconcile(request: FastifyRequest): Promise<string[]> {
    const grant = this.#read(request);
    // A cookie that is written during a switch would be valid in the new house, and not say that it has joined.
    if (!grant || this.#kept.get(readCookie(request, this.#cookieName) ?? '')?.salt === SWITCHING) return [];
    if (grant.boundTo === undefined && this.#options.persons.loginIn(request) !== undefined)
      return [this.passTo(request, await this.#accountIn(request))];
    return this.#renew(request, grant);
  }

  /**
   * An account's login ends with its network, and entering a private one ends this computer's logins too. But whoever
   * switches has to be able to go on or go back. Call this before the switch, and the returned function after it, even
   * if it failed.
   */
  async keepAcrossSwitch(
    request: FastifyRequest,
    { isJoining }: { readonly isJoining: boolean },
  ): Promise<() => Promise<string[]>> {
    const { persons, settings } = this.#options;
    const sent = readCookie(request, this.#cookieName);
    const grant = (await this.isValid(request)) ? this.#read(request) : undefined;
    if (sent === undefined || grant === undefined) return async () => [];
    const before = persons.cookieName;
    const hasJoined = (): boolean => (persons.cookieName === before ? grant.hasJoined === true : isJoining);
    const kept: Kept = { salt: SWITCHING, hasJoined };
    this.#kept.set(sent, kept);

    return async () => {
      if (!this.#kept.has(sent)) return [];
      kept.salt = settings.loginSalt;
      if (persons.cookieName === before) return this.#renew(request, grant);
      const cookie = this.#write({ ...grant, boundTo: undefined, hasJoined: isJoining });
      return (await this.#accountIn(request)) ? [cookie] : [cookie, persons.forget()];
    };
  }

  /** Lets a browser keep this login although its account is about to be lost. */
  async unbind(request: FastifyRequest): Promise<string[]> {
    return (await this.isValid(request)) ? [this.startFor(undefined), this.#options.persons.forget()] : [];
  }

  forget(): string {
    return setCookieHeader(this.#cookieName, '', 0);
  }

  #accountIn(request: FastifyRequest): Promise<Account | undefined> {
    const { persons } = this.#options;
    // A login link has to work even while the database can't be opened.
    return persons.accountOf(persons.loginIn(request)).catch(() => undefined);
  }

  #read(request: FastifyRequest): Grant | undefined {
    const { clock, origins, settings } = this.#options;
    const cookie = origins.isElsewhere(request) ? undefined : readCookie(request, this.#cookieName);
    if (cookie === undefined) return undefined;

    const [expires, , suffix] = cookie.split('.');
    const hasJoined = suffix === JOINED;
    const grant = { expiresAt: Number(expires), boundTo: hasJoined ? undefined : suffix, hasJoined };
    if (!(grant.expiresAt > clock.wall())) return undefined;

    const kept = this.#kept.get(cookie);
    if (kept?.salt === SWITCHING || kept?.salt === settings.loginSalt) return { ...grant, hasJoined: kept.hasJoined() };
    return sameSecret(cookie, this.#encode(grant)) ? grant : undefined;
  }

  #renew(request: FastifyRequest, grant: Grant): string[] {
    return readCookie(request, this.#cookieName) === this.#encode(grant) ? [] : [this.#write(grant)];
  }

  #write(grant: Grant): string {
    return setCookieHeader(this.#cookieName, this.#encode(grant), grant.expiresAt - this.#options.clock.wall());
  }

  #encode({ expiresAt, boundTo, hasJoined }: Grant): string {
    const holder = boundTo ?? (hasJoined ? JOINED : undefined);
    const suffix = holder === undefined ? '' : `.${holder}`;
    return `${expiresAt}.${this.#sign(`session${this.#options.settings.loginSalt} ${expiresAt}${suffix}`)}${suffix}`;
  }

  /** Signing with the token lets logins survive a restart, without revealing the token. */
  #sign(text: string): string {
    return createHmac('sha256', this.#options.token).update(`spotify-peer http ${text}`).digest('hex');
  }
}
