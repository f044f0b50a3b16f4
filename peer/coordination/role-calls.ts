// Calls to whoever holds a role. They go over the stream to its holder, and over a failover to the next one: a call is safe to
// repeat, because a service does the same when it is asked again (peer/services/service.ts).
import { checker } from '../../lib/check.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { idToBytes, type PeerId } from '../../lib/ids.ts';
import { compareTokens, type FencingToken, isRole, type Role } from '../../lib/protocol/roles.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { ServiceState } from '../services/service.ts';
import type { Handler } from '../transport/stream/connection.ts';

const ROLE_METHOD = 'role';
const METHOD_CHARACTERS_MAX = 64;
/** A role passes on within two seconds and a half; what takes twice that is not coming. */
const DEADLINE_MS: Millis = 5_000;
/** Where nothing tells that the holder has changed, it is looked at again after so long. */
const AGAIN_MS: Millis = 100;

export interface RoleAnswer {
  readonly value: unknown;
  readonly token: FencingToken;
}

/** A holder's own word on its service. */
export type HolderHealth = ServiceState & {
  /** Time since it holds the role. Undefined if it has just lost it. */
  readonly heldMs?: Millis | undefined;
};

export interface RoleCallsOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  /** Who holds the role now, as far as is known here, and can be talked to. */
  readonly holder: (role: Role) => PeerId | undefined;
  /** Does a lease of the role run here? */
  readonly holds: (role: Role) => boolean;
  /** Whether the role is this peer's, with or without a lease. */
  readonly keeps: (role: Role) => boolean;
  readonly wake: () => void;
  readonly serve: (role: Role, method: string, params: unknown) => Promise<RoleAnswer>;
  readonly health: (role: Role) => Promise<HolderHealth>;
  readonly ask: (peer: PeerId, method: string, params: unknown) => Promise<unknown>;
}

/** What a holder says that it may stop saying in a moment: the role is on its way to another. */
const PASSING: ReadonlySet<string | undefined> = new Set(['ROLE_UNAVAILABLE', 'CLOSED', 'CONNECTION_LOST', 'CONNECTION_REFUSED', 'TIMED_OUT', 'CANCELLED', 'NO_PEER']);

/** `roles` asks where the gateway listens. That only reads, so it needs no lease and wakes nobody. */
const onlyReads = (role: Role, method: string): boolean => role === 'gateway' && method === 'port';

const check = checker('BAD_FRAME');

export class RoleCalls {
  readonly #options: RoleCallsOptions;
  /** The greatest token of each role that an answer carried: one with a smaller token comes from a holder that has slept. */
  readonly #seen = new Map<Role, FencingToken>();
  readonly #waiting = new Set<() => void>();
  /** The roles whose leases somebody is waiting for. */
  readonly #awaited = new Set<Role>();

  constructor(options: RoleCallsOptions) {
    this.#options = options;
  }

  handlers(): ReadonlyMap<string, Handler> {
    return new Map<string, Handler>([[ROLE_METHOD, async (params) => ({ kind: 'value', value: await this.#answer(params) })]]);
  }

  /** Terms came down: what was greater once is not any more. */
  forget(): void {
    this.#seen.clear();
  }

  /** Some role has another holder: calls that wait look again. */
  changed(): void {
    for (const look of [...this.#waiting]) look();
  }

  leasesMayHaveChanged(): void {
    for (const role of this.#awaited) {
      if (!this.#options.holds(role)) continue;
      this.#awaited.delete(role);
      this.changed();
    }
  }

  /** Wakes the house and waits for the lease of a role that was kept at rest. @returns whether the lease is running */
  async lease(role: Role): Promise<boolean> {
    const { holds, keeps, wake } = this.#options;
    const deadline = this.#options.clock.now() + DEADLINE_MS;
    if (keeps(role)) wake();
    while (keeps(role) && !holds(role) && this.#options.clock.now() < deadline) {
      this.#awaited.add(role);
      await this.#changedOrLater();
    }
    return holds(role);
  }

  /** @throws PeerError what the service refuses with; ROLE_UNAVAILABLE when nobody could be found within DEADLINE_MS who serves it */
  async call(role: Role, method: string, params: unknown): Promise<unknown> {
    if (!onlyReads(role, method)) this.#options.wake();
    return this.#untilServed(role, async (holder) => {
      const { value, token } = holder === this.#options.self ? await this.#serve(role, method, params) : answerOf(await this.#options.ask(holder, ROLE_METHOD, [role, method, params]));
      this.admit(role, token);
      return value;
    });
  }

  /** Takes note of what was done by a token. @throws PeerError ROLE_UNAVAILABLE when a greater one was seen */
  admit(role: Role, token: FencingToken): void {
    const seen = this.#seen.get(role);
    if (seen && compareTokens(token, seen) < 0) throw new PeerError('ROLE_UNAVAILABLE', `the ${role} role has moved to another computer`);
    this.#seen.set(role, token);
  }

  /** Asked once: how its holder is now is what is wanted. */
  async health(role: Role): Promise<HolderHealth> {
    const { self, holder: holderOf, health, ask } = this.#options;
    const holder = holderOf(role);
    if (holder === undefined) return { healthy: false, why: 'no computer holds it' };
    if (holder === self) return health(role);
    const [why, held, running] = check.list(await ask(holder, ROLE_METHOD, [role, null, null]), 1);
    const heldMs = held === undefined ? undefined : check.count(held);
    const details = { heldMs, ...(typeof running === 'boolean' && { running }) };
    return why === null ? { healthy: true, ...details } : { healthy: false, why: check.text(why, 256), ...details };
  }

  async #untilServed<T>(role: Role, attempt: (holder: PeerId) => Promise<T>): Promise<T> {
    const { clock, holder } = this.#options;
    const deadline = clock.now() + DEADLINE_MS;
    for (;;) {
      try {
        const peer = holder(role);
        if (peer === undefined) throw new PeerError('ROLE_UNAVAILABLE', `no computer currently holds the ${role} role`);
        return await attempt(peer);
      } catch (error) {
        if (!PASSING.has(codeOf(error)) || clock.now() >= deadline) throw error;
        await this.#changedOrLater();
      }
    }
  }

  #changedOrLater(): Promise<void> {
    return new Promise((resolve) => {
      const look = (): void => {
        clearTimeout(timer);
        this.#waiting.delete(look);
        resolve();
      };
      const timer = setTimeout(look, AGAIN_MS);
      this.#waiting.add(look);
    });
  }

  async #serve(role: Role, method: string, params: unknown): Promise<RoleAnswer> {
    if (onlyReads(role, method) && this.#options.keeps(role)) return this.#options.serve(role, method, params);
    if (!(await this.lease(role))) throw new PeerError('ROLE_UNAVAILABLE', `this computer does not hold the ${role} role`);
    const answer = await this.#options.serve(role, method, params);
    // it may have slept while it worked
    if (!(await this.lease(role))) throw new PeerError('ROLE_UNAVAILABLE', `this computer no longer holds the ${role} role`);
    return answer;
  }

  async #answer(params: unknown): Promise<unknown> {
    const [role, method, given] = check.list(params, 3);
    if (!isRole(role)) throw new PeerError('UNSUPPORTED', 'this version does not support that role');
    if (method === null) {
      const health: HolderHealth = this.#options.keeps(role) ? await this.#options.health(role) : { healthy: false, why: 'that computer no longer holds it' };
      const details = health.heldMs === undefined ? [] : [Math.round(health.heldMs), health.running ?? null];
      return [health.healthy ? null : health.why, ...details];
    }
    const { value, token } = await this.#serve(role, check.text(method, METHOD_CHARACTERS_MAX), given);
    return [value, token.term, idToBytes(token.coordinator), token.number];
  }
}

function answerOf(answer: unknown): RoleAnswer {
  const [value, term, coordinator, number] = check.list(answer, 4);
  return { value, token: { term: check.count(term), coordinator: check.id<PeerId>(coordinator), number: check.count(number) } };
}
