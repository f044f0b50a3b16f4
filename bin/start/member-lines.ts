// The lines that `start` prints when other computers come online, go offline or move. A computer that joins a network
// may leave and rejoin it within a second, to bring its user data along, so a short absence is not reported.
import { shortId } from '../../lib/ids.ts';
import { runHere, runOn } from '../output/advice.ts';
import { after } from './role-lines.ts';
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
  /** Whether its new network is the open one of the same name. */
  readonly open: boolean;
}

/** A member is on this LAN or on another one. */
export interface LocatedFacts {
  readonly peer: string;
  readonly name: string;
  readonly distant: boolean;
}

/** A computer that leaves and is back within this time is not reported. */
const SHORT_MS = 2_000;

export type MemberLine = { readonly sign: '+' | '-'; readonly text: string };

export class MemberLines {
  readonly #say: (line: MemberLine) => void;
  readonly #after: typeof after;
  /** Computers that have just left, each with the function that cancels its pending "left" line. */
  readonly #leaving = new Map<string, () => void>();
  /** Computers that were reported as online a moment ago. */
  readonly #greeted = new Set<string>();
  /** Computers that were last reported to be in another location. */
  readonly #distant = new Set<string>();

  /** @param wait sets a timer; tests pass a fake one */
  constructor(say: (line: MemberLine) => void, wait = after) {
    this.#say = say;
    this.#after = wait;
  }

  member({ peer, name, state, reason }: MemberFacts): void {
    // A suspect has only been silent for a moment, and 'refuted' means that it turned out to be online after all.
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
    const follow = open
      ? runHere('house open')
      : `${runHere('house join CODE')} (for the code, ${runOn('that computer', 'house show')})`;
    const text = `${nameOf({ peer, name })} switched to ${where}; to follow it, ${follow}`;
    this.#say({ sign: '-', text });
  }

  /** Skips a computer that was just greeted. If this computer is the one that rejoins, it meets the others twice. */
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

  /** Cancels a computer's pending "left" line. @returns whether there was one */
  #stay(peer: string): boolean {
    this.#leaving.get(peer)?.();
    return this.#leaving.delete(peer);
  }
}

const nameOf = ({ peer, name }: Pick<MemberFacts, 'peer' | 'name'>): string =>
  printable(name || `computer ${shortId(peer)}`);
