// What coordination is on a real machine: the driver of the pure machine, with the clock that counts sleep, the term on the disk, the
// services of the roles that are held, and calls to those that others hold.
import { EventEmitter } from 'node:events';
import { awakeClock } from '../../lib/awake.ts';
import { everySecond } from '../../lib/clocks/every-second.ts';
import type { Pulse, ReleaseReason } from '../../lib/protocol/coordination-messages.ts';
import { messageOf } from '../../lib/errors.ts';
import type { BootId, PeerId } from '../../lib/ids.ts';
import { type Pace, PACE_TIMES } from '../../lib/pace.ts';
import type { Offer } from '../../lib/protocol/messages.ts';
import type { Random } from '../../lib/random.ts';
import { type Coordinatorship, type FencingToken, type Role, ROLES, tokenText } from '../../lib/protocol/roles.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { ClaimStore } from '../../storage/claim-store.ts';
import { Driver, type Untimed } from '../../lib/driver.ts';
import { ServiceHost } from '../services/host.ts';
import type { ProcessService } from '../services/process-holding.ts';
import type { Programs } from '../services/programs.ts';
import type { ServiceContext } from '../services/service.ts';
import type { Handler } from '../transport/stream/connection.ts';
import type { HeardClaim } from './claims.ts';
import type { Succession } from './assignment.ts';
import { Coordination, type CoordinationEffect, type CoordinationInput, type CoordinationNews, type CoordinationTimer } from './coordination.ts';
import { createLoadMeter } from './load.ts';
import { type HolderHealth, RoleCalls } from './role-calls.ts';

/** What the network side carries out: the rest is the driver's own. */
export type DutyEffect = Extract<CoordinationEffect, { readonly kind: 'multicast' | 'send' | 'pulseTo' | 'speak' | 'quick' | 'wake' | 'doubt' | 'vouched' | 'slept' }>;

export type RoleChange =
  | { readonly role: Role; readonly state: 'held'; readonly token: FencingToken }
  | { readonly role: Role; readonly state: 'dropped'; readonly why: ReleaseReason };

export interface DutiesOptions {
  readonly self: PeerId;
  readonly bootId: BootId;
  readonly random: Random;
  readonly clock: Clock;
  readonly claims: ClaimStore;
  readonly stored: Coordinatorship;
  /** What this machine may hold, whatever its services do. */
  readonly roles: () => readonly Role[];
  readonly context: () => ServiceContext;
  readonly processService?: (role: Role) => ProcessService | undefined;
  /** Tests have services of their own. */
  readonly programs?: Programs | undefined;
  /** Does this peer have what the others have? */
  readonly isSynced: () => boolean;
  /** Living streams to other members. */
  readonly links: () => number;
  readonly lives: (peer: PeerId) => boolean;
  readonly ask: (peer: PeerId, method: string, params: unknown) => Promise<unknown>;
  readonly carryOut: (effect: DutyEffect) => void;
  readonly tell: (news: CoordinationNews) => void;
  /** Who coordinates or holds what is other than before. */
  readonly onChange: () => void;
  readonly onService: (failure: { readonly role: Role; readonly reason: string; readonly gaveUp: boolean }) => void;
  readonly trouble: (what: string) => (error: unknown) => void;
}

/** A machine that has just been switched on may be switched off again. */
const READY_MS: Millis = 60_000;
/** Of a role whose holder leaves politely, until another has it. */
const HAND_OVER_MS: Millis = 1_200;

export interface DutiesEvents {
  /** This machine holds one role more or less than before, or one by another token. */
  role: [RoleChange];
}

export class Duties extends EventEmitter<DutiesEvents> {
  readonly #options: DutiesOptions;
  readonly #clock: Clock;
  readonly #startedAt: Millis;
  readonly #driver: Driver<Coordination, CoordinationTimer, CoordinationInput, CoordinationEffect>;
  readonly #services: ServiceHost;
  readonly #calls: RoleCalls;
  readonly #load = createLoadMeter();
  /** Begin of each grant to another machine, by that machine's own word; undefined while it is asked, and where it does not know. */
  readonly #begins = new Map<Role, { readonly token: string; readonly at: Millis | undefined }>();
  readonly #saves = new SerialQueue();
  #stopLooking: (() => void) | undefined;
  #pace: Pace = 'active';
  #isQuick = false;
  #leaving = false;
  #stopped = false;
  #waiting: (() => void) | undefined;

  constructor(options: DutiesOptions) {
    super();
    this.#options = options;
    const { self, bootId, random, stored, clock, context, programs, ask, lives, onService } = options;
    this.#clock = awakeClock(clock);
    this.#startedAt = this.#clock.now();
    const coordination = new Coordination({ self, bootId, random, stored });
    this.#driver = new Driver(
      { state: coordination, step: (state, input) => state.step(input) },
      { clock: this.#clock, carryOut: (effect) => this.#carryOut(effect), expired: (timer) => ({ kind: 'expired', timer }) },
    );
    this.#services = new ServiceHost({
      clock,
      context,
      processService: options.processService,
      ...(programs && { programs }),
      onFailed: (role, reason) => onService({ role, reason, gaveUp: false }),
      onGaveUp: (role, reason) => {
        onService({ role, reason, gaveUp: true });
        this.feed({ kind: 'failed', role });
      },
    });
    this.#calls = new RoleCalls({
      self,
      clock,
      ask,
      holder: (role) => this.holder(role)?.peer,
      holds: (role) => this.holds(role),
      keeps: (role) => this.keeps(role),
      wake: () => options.carryOut({ kind: 'wake', reason: 'role-call' }),
      serve: (role, method, params) => this.#services.call(role, method, params),
      health: async (role) => ({ ...(await this.#services.health(role)), heldMs: this.holder(role)?.heldMs }),
    });
    this.#isAlive = (peer) => peer === self || lives(peer);
  }

  readonly #isAlive: (peer: PeerId) => boolean;

  start(): void {
    this.renewOffer();
    this.feed({ kind: 'started' });
    let waitedMs = 0;
    this.#stopLooking = everySecond(() => {
      // An offer only goes out with a heartbeat, so it needn't be fresher.
      waitedMs += 1_000;
      if (waitedMs < PACE_TIMES[this.#pace].heartbeatMs) return;
      waitedMs = 0;
      this.renewOffer();
      this.#askForBegins();
    });
  }

  /** Roles pass to others while this peer still serves them; resolves when they have, or when nobody takes them. */
  async handOver(): Promise<void> {
    // what nobody else may hold nobody waits for
    const held = this.held.filter((role) => this.#coordination.hasSuccessor(role));
    const waits = held.length > 0 && this.#options.links() > 0;
    this.#leaving = true;
    this.feed({ kind: 'leaving' });
    if (!waits) return;
    const passed = (): boolean => held.every((role) => (this.holder(role)?.peer ?? this.#options.self) !== this.#options.self);
    await new Promise<void>((resolve) => {
      const done = (): void => {
        clearTimeout(timer);
        this.#waiting = undefined;
        resolve();
      };
      const timer = setTimeout(done, HAND_OVER_MS);
      this.#waiting = () => {
        if (passed()) done();
      };
      this.#waiting();
    });
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    this.#stopLooking?.();
    this.#driver.stop();
    await this.#services.close();
    await this.#saves.settled();
  }

  feed(input: Untimed<CoordinationInput>): void {
    this.#driver.feed(input);
    this.#calls.leasesMayHaveChanged();
  }

  setPace(pace: Pace): void {
    this.#pace = pace;
    this.feed({ kind: 'pace', pace });
    this.#paceServices();
  }

  /** The only holder of roles that doesn't pulse while it is active is one that is alone. */
  #paceServices(): void {
    this.#services.setResting(this.#pace === 'resting' || !this.#isQuick);
  }

  /** The pulse to be sent now. */
  pulse({ asks }: { readonly asks: boolean } = { asks: false }): Pulse {
    return this.#coordination.pulse(this.#clock.now(), { asks });
  }

  /** As the beat says it. */
  get offer(): Offer {
    return this.#coordination.offer;
  }

  get #coordination(): Coordination {
    return this.#driver.state;
  }

  /** Requests of others for roles that are held here. */
  handlers(): ReadonlyMap<string, Handler> {
    return this.#calls.handlers();
  }

  /** @throws PeerError ROLE_UNAVAILABLE, and what the service refuses with */
  call(role: Role, method: string, params: unknown): Promise<unknown> {
    return this.#calls.call(role, method, params);
  }

  health(role: Role): Promise<HolderHealth> {
    return this.#calls.health(role);
  }

  /** To be asked before anything is done that the holder of a role wants: one that has slept wants nothing any more.
   *  @throws PeerError ROLE_UNAVAILABLE */
  admit(role: Role, token: FencingToken): void {
    this.#calls.admit(role, token);
  }

  // --- what is shown

  get coordinator(): { readonly peer: PeerId; readonly term: number; readonly ageMs: Millis } | null {
    const { coordinator, term, silenceMs } = this.#coordination.view(this.#clock.now());
    return coordinator === null ? null : { peer: coordinator, term, ageMs: silenceMs };
  }

  /** Of an election only that there is one. */
  get phase(): 'listening' | 'electing' | 'following' | 'coordinating' {
    const { phase } = this.#coordination;
    return phase === 'listening' || phase === 'following' || phase === 'coordinating' ? phase : 'electing';
  }

  /** Successors of a peer if it went off. */
  without(leaving: PeerId): Succession {
    return this.#coordination.without(leaving);
  }

  /** May anybody who is here hold it? */
  hasCandidate(role: Role): boolean {
    return this.#coordination.hasCandidate(role);
  }

  get held(): readonly Role[] {
    return [...this.#coordination.held.keys()];
  }

  /** Does a lease of this role run here now? */
  holds(role: Role): boolean {
    return this.#coordination.holds(role, this.#clock.now());
  }

  /** Whether the role is this computer's, also while the house rests and no lease runs. */
  keeps(role: Role): boolean {
    return this.#coordination.keeps(role, this.#clock.now());
  }

  /** Wakes the house for work that needs a role of this computer's. @returns whether its lease is running now */
  lease(role: Role): Promise<boolean> {
    return this.#calls.lease(role);
  }

  /** Who holds it, among those who live. */
  holder(role: Role): (HeardClaim & { readonly heldMs: Millis; readonly heardMs: Millis }) | undefined {
    const claim = this.#coordination.holder(role, this.#isAlive);
    if (!claim || (claim.peer === this.#options.self && !this.keeps(role))) return undefined;
    const now = this.#clock.now();
    const begin = this.#begins.get(role);
    const since = (claim.token && begin?.token === tokenText(claim.token) ? begin.at : undefined) ?? claim.since;
    return { ...claim, heldMs: now - since, heardMs: now - claim.heardAt };
  }

  /** A machine that came later heard of a grant after its begin. The holder is asked once for each. */
  #askForBegins(): void {
    for (const role of ROLES) {
      const claim = this.holder(role);
      if (!claim?.token || claim.peer === this.#options.self) continue;
      const token = tokenText(claim.token);
      if (this.#begins.get(role)?.token === token) continue;
      this.#begins.set(role, { token, at: undefined });
      this.health(role).then(
        ({ heldMs }) => heldMs !== undefined && this.#begins.set(role, { token, at: this.#clock.now() - heldMs }),
        () => this.#begins.delete(role),
      );
    }
  }

  // --- effects

  #carryOut(effect: Exclude<CoordinationEffect, { readonly kind: 'arm' }>): void {
    if (this.#stopped) return;
    switch (effect.kind) {
      case 'persist':
        return this.#save(effect.claim);
      case 'hold':
        this.#services.start(effect.role, effect.token);
        return void this.emit('role', { role: effect.role, state: 'held', token: effect.token });
      case 'drop':
        this.#services.stop(effect.role).catch(this.#options.trouble(`cannot stop the ${effect.role} service`));
        return void this.emit('role', { role: effect.role, state: 'dropped', why: effect.why });
      case 'quick':
        this.#isQuick = effect.quick;
        this.#paceServices();
        return this.#options.carryOut(effect);
      case 'changed':
        this.#calls.changed();
        this.#waiting?.();
        return this.#options.onChange();
      case 'tell':
        // tokens of now on may be smaller; the insane term of somebody else counts for nothing
        if (effect.news.kind === 'insaneTerm' && effect.news.peer === this.#options.self) this.#calls.forget();
        return this.#options.tell(effect.news);
      default:
        this.#options.carryOut(effect);
    }
  }

  /** One after the other, so that the greatest is the last. */
  #save(claim: Coordinatorship): void {
    void this.#saves
      .run(() => this.#options.claims.save(claim))
      .then(
        () => this.feed({ kind: 'persisted', claim, ok: true }),
        (error: unknown) => {
          this.#options.trouble(claim.coordinator === this.#options.self ? 'this computer cannot act as coordinator' : 'cannot save the coordinator state')(messageOf(error));
          this.feed({ kind: 'persisted', claim, ok: false });
        },
      );
  }

  /** Says what this machine may hold now, and how it is. */
  renewOffer(): void {
    if (this.#leaving) return;
    const { roles, isSynced, links } = this.#options;
    const now = this.#clock.now();
    const upMs = now - this.#startedAt;
    const offer: Offer = {
      roles: roles(),
      load: Math.round(2 * this.#load(now)),
      stability: Math.floor(Math.log2(1 + upMs / 60_000)),
    };
    this.feed({ kind: 'linked', links: links() });
    this.feed({ kind: 'able', offer, ready: upMs >= READY_MS && isSynced() });
  }
}
