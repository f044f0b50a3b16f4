// Lines of `start` about coordination: who coordinates, and what this machine does for all. An election with its
// hand-overs is a dozen events within a second, and some undo others. So the lines wait until all is at rest, and then
// say what is different.
import { groupBy } from '../../lib/collections/group-by.ts';
import { shortId } from '../../lib/ids.ts';
import { type Role, ROLES } from '../../lib/protocol/roles.ts';
import { electionWords, handOverWords, listed, passedWords } from '../output/coordination-words.ts';
import { webAddress } from '../output/status.ts';
import { printable } from '../output/text.ts';

export interface CoordinatorFacts {
  /** null: nobody coordinates. */
  readonly peer: string | null;
  readonly name: string;
  readonly term: number;
  readonly reason: string;
  readonly self: boolean;
}

/** A role of this machine. */
export interface RoleFacts {
  readonly role: Role;
  readonly state: 'held' | 'dropped';
  readonly token?: string;
  /** Reason of a role that was dropped. */
  readonly why?: string;
}

/** A role that this machine passed on as coordinator. */
export interface HandoverFacts {
  readonly role: Role;
  readonly from: string | null;
  readonly to: string;
  readonly why: string;
  readonly names: { readonly from: string | null; readonly to: string };
}

/** The name of this machine as gateway. */
export interface GatewayNameFacts {
  readonly name?: string | null | undefined;
  readonly before?: string | null | undefined;
  /** Address of the stranger who has the name that the gateway would have otherwise. */
  readonly foreigner?: string | undefined;
}

type Coordinator = Pick<CoordinatorFacts, 'peer' | 'name' | 'self' | 'reason'>;

export interface Lines {
  /** What this machine does, in one line. */
  readonly duties: string | undefined;
  /** Reports a change of coordinator. The first coordinator after entering a network is no change. */
  readonly election: string | undefined;
  readonly handOvers: readonly string[];
  readonly troubles: readonly string[];
}

/** @returns what calls it off */
export type After = (ms: number, then: () => void) => () => void;

export const after: After = (ms, then) => {
  const timer = setTimeout(then, ms).unref();
  return () => clearTimeout(timer);
};

/** Longer than an election with the hand-overs that follow. */
const REST_MS = 1_000;
/** Longer than most vacancies. */
const VACANT_MS = 5_000;
const SELF = 'this computer';

export class DutyLines {
  readonly #say: (lines: Lines) => void;
  readonly #after: After;
  #told: Coordinator | undefined;
  #coordinator: Coordinator | undefined;
  /** This machine has just entered a network. Whoever coordinated its former one has nothing to do with that. */
  #hasEntered = false;
  readonly #toldRoles = new Set<Role>();
  readonly #roles = new Set<Role>();
  readonly #whyDropped = new Map<Role, string>();
  #handOvers: HandoverFacts[] = [];
  #toldAddress: string | undefined;
  #address: string | undefined;
  #troubles: string[] = [];
  #waiting: { readonly patient: boolean; readonly end: () => void } | undefined;

  /** @param wait tests have their own time */
  constructor(say: (lines: Lines) => void, wait = after) {
    this.#say = say;
    this.#after = wait;
  }

  coordinator({ peer, name, self, reason }: CoordinatorFacts): void {
    this.#coordinator = { peer, name, self, reason };
    this.#hasEntered ||= reason === 'first';
    this.#arm();
  }

  /** A machine has said its name, maybe after it was heard to coordinate. */
  named({ peer, name }: Pick<CoordinatorFacts, 'peer' | 'name'>): void {
    if (!name) return;
    if (this.#told?.peer === peer) this.#told = { ...this.#told, name };
    if (this.#coordinator?.peer !== peer) return;
    this.#coordinator = { ...this.#coordinator, name };
    if (this.#waiting) this.#arm();
  }

  role({ role, state, why = '' }: RoleFacts): void {
    if (state === 'held') this.#roles.add(role);
    else {
      this.#roles.delete(role);
      this.#whyDropped.set(role, why);
    }
    this.#arm();
  }

  handover(facts: HandoverFacts): void {
    this.#handOvers.push(facts);
    this.#arm();
  }

  gatewayName({ name, before, foreigner }: GatewayNameFacts): void {
    this.#address = name ? webAddress(name) : undefined;
    if (foreigner !== undefined) {
      if (!name) this.#troubles.push(`no hostname is available for the web app; other devices, such as ${foreigner}, are using them all`);
      else this.#troubles.push(before ? `${foreigner} is also named ${before}, so the web app has switched to another hostname` : `${foreigner} is already using the web app's usual hostname`);
    }
    this.#arm();
  }

  #arm(patient = false): void {
    if (this.#waiting && !this.#waiting.patient) return;
    this.#waiting?.end();
    this.#waiting = { patient, end: this.#after(patient ? VACANT_MS : REST_MS, () => this.#rest(patient)) };
  }

  #rest(patient: boolean): void {
    this.#waiting = undefined;
    const isVacant = this.#coordinator?.peer === null && this.#told?.peer != null;
    const isUnnamed = this.#coordinator?.peer != null && !this.#coordinator.name;
    // The next coordinator belongs in the same line, and a new computer's name only arrives once it has connected.
    if ((isVacant || isUnnamed) && !patient) return this.#arm(true);
    const lines = { duties: this.#duties(), handOvers: this.#passed(), troubles: this.#troubles.map(printable) };
    const election = this.#told && !this.#hasEntered ? this.#coordinatorWords() : undefined;
    this.#told = this.#coordinator;
    this.#hasEntered = false;
    this.#toldRoles.clear();
    for (const role of this.#roles) this.#toldRoles.add(role);
    this.#toldAddress = this.#address;
    this.#handOvers = [];
    this.#troubles = [];
    if (lines.duties !== undefined || lines.handOvers.length > 0 || lines.troubles.length > 0)
      this.#say({ ...lines, election: election && printable(election) });
  }

  #duties(): string | undefined {
    const who = this.#coordinatorWords();
    const passed = new Set(this.#moved().map(({ role }) => role));
    const gained = ROLES.filter((role) => this.#roles.has(role) && !this.#toldRoles.has(role) && !passed.has(role));
    const lost = ROLES.filter((role) => !this.#roles.has(role) && this.#toldRoles.has(role) && !passed.has(role) && this.#whyDropped.get(role) !== 'leaving');
    const subject = who?.startsWith(SELF) ? 'it' : SELF;
    const parts = [
      ...(who === undefined ? [] : [who]),
      ...(gained.length === 0 ? [] : [`${subject} has ${gained.length === ROLES.length ? 'all roles' : `the ${listed(gained)} ${gained.length === 1 ? 'role' : 'roles'}`}`]),
      ...[...new Set(lost.map((role) => this.#whyDropped.get(role) ?? ''))].map(
        (why) => `${subject} gave up ${listed(lost.filter((role) => this.#whyDropped.get(role) === why))}${why ? ` (${handOverWords(why, SELF)})` : ''}`,
      ),
      ...(this.#address === undefined || this.#address === this.#toldAddress ? [] : [`the shared web app address is ${this.#address}`]),
    ];
    return parts.length === 0 ? undefined : printable(parts.join('; '));
  }

  #coordinatorWords(): string | undefined {
    const [now, before] = [this.#coordinator, this.#told];
    if (now === undefined || now.peer === before?.peer) return undefined;
    if (now.peer === null) return before ? 'there is currently no coordinator' : undefined;
    const nameOf = ({ peer, self, name }: Coordinator): string | undefined => (self ? SELF : peer === null ? undefined : name || shortId(peer));
    const who = nameOf(now) as string;
    return before && !this.#hasEntered ? `${who} is now the coordinator (${electionWords(now.reason, nameOf(before))})` : `${who} is the coordinator`;
  }

  /** Hand-overs that somebody may want to know of: a role has left the machine that had it. */
  #moved(): readonly HandoverFacts[] {
    return this.#handOvers.filter(({ from, to }) => from !== null && from !== to);
  }

  /** Roles that passed the same way for the same reason are one line. */
  #passed(): readonly string[] {
    const alike = groupBy(this.#moved(), ({ from, to, why }) => `${from} ${to} ${why}`);
    return [...alike.values()].map((some) => {
      const [{ from, to, why, names }] = some;
      // only the coordinator hands over, so its id is that of this machine
      const nameOf = (id: string, name: string | null): string => (this.#coordinator?.self && id === this.#coordinator.peer ? SELF : name || shortId(id));
      const former = from === null ? undefined : nameOf(from, names.from);
      return printable(`${passedWords([...new Set(some.map(({ role }) => role))], { from: former, to: nameOf(to, names.to) })}: ${handOverWords(why, former)}`);
    });
  }
}
