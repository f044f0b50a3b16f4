// Decides who may do what over HTTP. A browser identifies itself with a cookie: a login link of the machine set it, or
// a person's name and password. A program sends `Authorization: Bearer` and the machine's token, and a page of another
// machine the login of its person. Requests from the machine itself are checked too: any web page can make a browser
// call this server, from its own origin or under a name that it pointed here (DNS rebinding). So Host and Origin are
// checked for everybody.
import { randomBytes } from 'node:crypto';
import type { FastifyRequest } from 'fastify';
import { LRUCache } from 'lru-cache';
import { commandFor, say, THIS_COMPUTER } from '../../../lib/advice.ts';
import type { Audience } from '../../../lib/api/route.ts';
import { RANKS } from '../../../lib/user-data/ranks.ts';
import { PeerError } from '../../../lib/errors.ts';
import { hex } from '../../../lib/ids.ts';
import {
  HTTP_ADDRESSES_MAX,
  HTTP_CHANGES_BURST,
  HTTP_CHANGES_PER_SECOND,
  LOGIN_LINK_LIFE_MS,
  LOGIN_LINKS_MAX,
} from '../../../lib/limits.ts';
import type { Clock, Millis } from '../../../lib/time.ts';
import { comparable } from '../../../lib/typed-names.ts';
import type { Rank } from '../../user-data/accounts/account-records.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import type { NamedProfile } from '../../user-data/base/profile.ts';
import { ComputerLogin, type ComputerLoginOptions, sameSecret } from './computer-login.ts';
import type { PersonLogins } from './login.ts';
import { addressOf, type Origins } from './origins.ts';

/** Who sends a request. */
export type Visitor =
  | { readonly kind: 'machine' }
  | { readonly kind: 'person'; readonly account: Account; readonly login: string }
  | { readonly kind: 'guest'; readonly name: string; readonly login: string }
  | { readonly kind: 'stranger' };

/** A login link's rights: this computer's login, a person's, or the former bound to the latter. */
interface Link {
  readonly login?: string | undefined;
  readonly withComputer: boolean;
  readonly page?: string;
  /** A page that moves to another address keeps its session, so that logging out ends it at both. */
  readonly keepsSession?: boolean | undefined;
}

export const GUESTS_LISTEN = 'guests can listen but cannot make changes';

const STRANGER: Visitor = { kind: 'stranger' };

/** Lowest rank of the people that may use a route. */
const RANK = { anybody: 'guest', party: 'guest', listener: 'guest', member: 'member', owner: 'owner' } satisfies Record<Exclude<Audience, 'machine'>, Rank>;
const hasRank = ({ rank }: Account, least: Rank): boolean => RANKS.indexOf(rank) >= RANKS.indexOf(least);

const BEARER = /^Bearer +(\S+)$/i;
const SAFE_METHODS: ReadonlySet<string> = new Set(['GET', 'HEAD']);

const expiredLink = (): PeerError =>
  new PeerError('FORBIDDEN', say`this login link has expired or was already used: run \`${commandFor('login')}\` for a new one`);

export class Access {
  readonly computer: ComputerLogin;
  readonly #token: string;
  readonly #clock: Clock;
  readonly #persons: PersonLogins;
  readonly #origins: Origins;
  readonly #settings: ComputerLoginOptions['settings'];
  /** Unused links, with the salt that this computer's logins had when they were made. */
  readonly #links: LRUCache<string, Link & { readonly salt: string }>;
  readonly #changes = new LRUCache<string, { tokens: number; at: Millis }>({ max: HTTP_ADDRESSES_MAX });

  constructor({ token, settings, clock, persons, origins }: ComputerLoginOptions) {
    this.#token = token;
    this.#settings = settings;
    this.#clock = clock;
    this.#persons = persons;
    this.#origins = origins;
    this.computer = new ComputerLogin({ token, settings, clock, persons, origins });
    this.#links = new LRUCache({ max: LOGIN_LINKS_MAX, ttl: LOGIN_LINK_LIFE_MS, perf: clock, ttlResolution: 0 });
  }

  /** Throws FORBIDDEN if a stranger may have pointed the Host name here, or if another site asks for a change. */
  async checkOrigin(request: FastifyRequest): Promise<void> {
    if (!this.#origins.knowsHost(request)) {
      throw new PeerError('FORBIDDEN', 'unknown host name; use the IP address, localhost or a name ending in .local');
    }
    if (SAFE_METHODS.has(request.method)) return;
    const page = await this.#origins.pageOf(request);
    if (page === 'foreign') throw new PeerError('FORBIDDEN', 'cross-site requests cannot make changes; a reverse proxy must pass on the Host header');
    if (page !== 'none' || this.#bearer(request) !== undefined) return;
    // Browsers send the origin with every POST. A client that sends none is a program, and has no cookie to be abused.
    if (!this.computer.isSent(request) && this.#persons.loginIn(request) === undefined) return;
    throw new PeerError('FORBIDDEN', 'changes made with a login cookie require an Origin header');
  }

  /** The login that a request carries, which may be invalid. */
  loginOf(request: FastifyRequest): string | undefined {
    return this.#bearer(request) ?? (this.#origins.isElsewhere(request) ? undefined : this.#persons.loginIn(request));
  }

  /** A browser with both logins is the person, so it sees only what the account may see. */
  async visitorOf(request: FastifyRequest): Promise<Visitor> {
    const login = this.loginOf(request);
    const account = await this.#persons.accountOf(login);
    if (account && login) return { kind: 'person', account, login };
    if (await this.managesComputer(request)) return { kind: 'machine' };
    const name = await this.#persons.guestOf(login);
    return name !== undefined && login ? { kind: 'guest', name, login } : STRANGER;
  }

  /** Whether the request carries this computer's token or login, with or without an account. */
  async managesComputer(request: FastifyRequest): Promise<boolean> {
    const bearer = this.#bearer(request);
    return bearer === undefined ? this.computer.isValid(request) : sameSecret(bearer, this.#token);
  }

  /** A browser that has just joined a private house manages the computer, but sees no data until a person logs in. */
  async needsPerson(request: FastifyRequest, audience: Audience): Promise<boolean> {
    if (audience === 'owner' || audience === 'machine' || this.#bearer(request) !== undefined) return false;
    return this.computer.hasJoined(request) && this.#persons.hasAccounts();
  }

  /** Throws FORBIDDEN. */
  async check(
    request: FastifyRequest,
    { audience, open }: { readonly audience: Audience; readonly open: boolean },
  ): Promise<Visitor> {
    if (audience === 'machine') {
      if (await this.managesComputer(request)) return this.visitorOf(request);
      throw new PeerError('FORBIDDEN', say`only ${THIS_COMPUTER}'s own login can do this: run \`${commandFor('login')}\` on it`, {
        reason: 'needsComputerLogin',
      });
    }
    if (audience === 'anybody' || (audience !== 'owner' && open)) return STRANGER;
    const visitor = await this.visitorOf(request);
    if (visitor.kind === 'machine' && (await this.needsPerson(request, audience)))
      throw new PeerError('FORBIDDEN', 'log in with your name and password first', { reason: 'needsLogin' });
    if (visitor.kind === 'machine' || (visitor.kind === 'guest' && audience === 'party')) return visitor;
    if (visitor.kind === 'person') {
      if (hasRank(visitor.account, RANK[audience])) return visitor;
      if (audience === 'owner' && (await this.managesComputer(request))) return visitor;
      throw new PeerError('FORBIDDEN', audience === 'owner' ? 'only owners can do this' : GUESTS_LISTEN);
    }
    throw new PeerError(
      'FORBIDDEN',
      audience === 'owner'
        ? say`log in to manage ${THIS_COMPUTER}: run \`${commandFor('login')}\` on it`
        : say`this house is private: log in to the web app, or run \`${commandFor('login')}\` on ${THIS_COMPUTER}`,
      { reason: open ? 'needsComputerLogin' : 'needsLogin' },
    );
  }

  /** Throws FORBIDDEN if a person changes something under the profile of somebody else. */
  async checkProfile(request: FastifyRequest, { profile }: NamedProfile): Promise<void> {
    const visitor = await this.visitorOf(request);
    if (visitor.kind !== 'person' && visitor.kind !== 'guest') return;
    const { name } = visitor.kind === 'guest' ? visitor : visitor.account;
    if (profile === (visitor.kind === 'guest' ? comparable(name) : visitor.account.profile)) return;
    throw new PeerError('FORBIDDEN', `you are logged in as ${name} and cannot make changes under another name`);
  }

  /** Counts a change of this address. Throws BUSY when there were too many. */
  countChange(request: FastifyRequest): void {
    const address = addressOf(request);
    const now = this.#clock.now();
    const last = this.#changes.get(address) ?? { tokens: HTTP_CHANGES_BURST, at: now };
    const tokens = Math.min(HTTP_CHANGES_BURST, last.tokens + ((now - last.at) * HTTP_CHANGES_PER_SECOND) / 1000);
    if (tokens < 1) throw new PeerError('BUSY', 'too many changes from your address; wait a few seconds');
    this.#changes.set(address, { tokens: tokens - 1, at: now });
  }

  /** The path of a link that logs one browser in, once. */
  createLoginLink(link: Link = { withComputer: true }): { readonly url: string; readonly expiresMs: Millis } {
    const key = hex(randomBytes(24));
    this.#links.set(key, { ...link, salt: this.#settings.loginSalt });
    return { url: `/login?token=${key}`, expiresMs: LOGIN_LINK_LIFE_MS };
  }

  /** Whether a login link would give a browser this computer's login. */
  isComputerLink(key: string): boolean {
    return this.#links.peek(key)?.withComputer === true;
  }

  /** Logs a browser in; the link does not work again. @returns its cookies, and the page to open. Throws FORBIDDEN. */
  async login(request: FastifyRequest, key: string): Promise<{ readonly cookies: string[]; readonly page: string }> {
    const link = this.#links.get(key);
    this.#links.delete(key);
    if (link === undefined || (link.withComputer && link.salt !== this.#settings.loginSalt)) throw expiredLink();
    const { withComputer, page = '/' } = link;
    if (link.login !== undefined) {
      const account = await this.#persons.accountOf(link.login);
      const login = link.keepsSession ? link.login : this.#persons.newSessionFrom(link.login);
      if (account === undefined || login === undefined) throw expiredLink();
      const computer = withComputer ? this.computer.startFor(account) : this.computer.passTo(request, account);
      return { cookies: [this.#persons.cookieOf(login), computer], page };
    }
    const isNew = !(await this.computer.isValid(request));
    const { cookies, account } = await this.computer.start(request);
    // Whoever opens the link may not have noticed that a child or a guest is logged in.
    return { cookies, page: isNew && account && account.rank !== 'owner' ? '/house/this-computer#logins' : page };
  }

  #bearer(request: FastifyRequest): string | undefined {
    return BEARER.exec(request.headers.authorization ?? '')?.[1];
  }
}
