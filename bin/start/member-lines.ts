// What `start` tells a person of machines that come and go. A machine that joins a network may start anew there within
// a second, to bring along what people made. So a short absence is not worth a line.
import { shortId } from '../../lib/ids.ts';
import { after } from './role-lines.ts';
import { program } from '../program.ts';
import { printable } from '../output/text.ts';

export interface MemberFacts {
  readonly peer: string;
  /** Empty where it is not known. */
  readonly name: string;
  readonly state: 'alive' | 'suspect' | 'dead' | 'left';
  readonly reason: string;
}

/** A former member is in another network now. */
export interface MovedFacts {
  readonly peer: string;
  readonly name: string;
  /** That is the open network of the same name. */
  readonly open: boolean;
}

/** A member is on this LAN or on another one. */
export interface LocatedFacts {
  readonly peer: string;
  readonly name: string;
  readonly distant: boolean;
}

/** Longest absence that nobody needs to know of. */
const SHORT_MS = 2_000;

export type MemberLine = { readonly sign: '+' | '-'; readonly text: string };

export class MemberLines {
  readonly #say: (line: MemberLine) => void;
  readonly #after: typeof after;
  /** Machines that have just left, each with what takes its line back. */
  readonly #leaving = new Map<string, () => void>();
  /** Machines that were said to be here a moment ago. */
  readonly #greeted = new Set<string>();
  /** Machines that were last said to be in another location. */
  readonly #distant = new Set<string>();

  /** @param wait tests have their own time */
  constructor(say: (line: MemberLine) => void, wait = after) {
    this.#say = say;
    this.#after = wait;
  }

  member({ peer, name, state, reason }: MemberFacts): void {
    if (state === 'suspect' || reason === 'refuted') return;
    const wasLeaving = this.#stay(peer);
    const who = nameOf({ peer, name });
    if (state === 'left') return this.#leave(peer, `${who} left`);
    if (state === 'alive') {
      if (!wasLeaving) this.#greet(peer, `${who} is ${reason === 'joined' ? 'online' : 'back online'}`);
      return;
    }
    this.#greeted.delete(peer);
    this.#distant.delete(peer);
    this.#say({ sign: '-', text: `${who} is offline` });
  }

  located({ peer, name, distant }: LocatedFacts): void {
    if (distant === this.#distant.has(peer)) return;
    if (distant) this.#distant.add(peer);
    else this.#distant.delete(peer);
    this.#say({
      sign: '+',
      text: `${nameOf({ peer, name })} is ${distant ? 'in another location' : 'on this local network'}`,
    });
  }

  moved({ peer, name, open }: MovedFacts): void {
    this.#stay(peer);
    const where = open ? 'the open house' : 'another house';
    const command = open ? 'open' : `join CODE (get the code from '${program} network show' on that computer)`;
    const text = `${nameOf({ peer, name })} switched to ${where}; to follow it, run: ${program} house ${command}`;
    this.#say({ sign: '-', text });
  }

  /** This machine may be the one that starts anew: then it meets everybody twice. */
  #greet(peer: string, text: string): void {
    if (this.#greeted.has(peer)) return;
    this.#greeted.add(peer);
    this.#after(SHORT_MS, () => this.#greeted.delete(peer));
    this.#say({ sign: '+', text });
  }

  #leave(peer: string, text: string): void {
    const undo = this.#after(SHORT_MS, () => {
      this.#leaving.delete(peer);
      this.#distant.delete(peer);
      this.#say({ sign: '-', text });
    });
    this.#leaving.set(peer, undo);
  }

  /** Takes back that it has left. @returns whether there was anything to take back */
  #stay(peer: string): boolean {
    this.#leaving.get(peer)?.();
    return this.#leaving.delete(peer);
  }
}

const nameOf = ({ peer, name }: Pick<MemberFacts, 'peer' | 'name'>): string =>
  printable(name || `computer ${shortId(peer)}`);
