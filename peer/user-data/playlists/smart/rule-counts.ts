// Counts how many songs are left after each rule of a smart playlist, so that its editor can show what a rule does.
import type { Facts } from './fields.ts';
import { testOf } from './fits.ts';
import type { Rule } from './rules.ts';

/** Counts a song, and says whether it is still in after a rule. */
type Step = (facts: Facts, isIn: boolean) => boolean;

export class RuleCounts {
  /** Songs after each condition, in the order in which conditions are written. Within "any", each condition counts
   *  alone. */
  readonly left: number[] = [];
  /** Songs that fit all rules together. */
  fitting = 0;
  /** Songs that were looked at. */
  songs = 0;
  readonly #step: Step;
  /** The pairs of counter and recording that were counted, so that a recording on several albums counts once. */
  readonly #counted = new Set<string>();

  constructor(rules: Rule, today: number) {
    this.#step = this.#stepOf(rules, today);
  }

  /** @returns whether the song fits */
  look(facts: Facts): boolean {
    const fits = this.#step(facts, true);
    if (this.#isNew(facts, 'songs')) this.songs += 1;
    if (fits && this.#isNew(facts, 'fitting')) this.fitting += 1;
    return fits;
  }

  #isNew({ sharedRecording }: Facts, counter: string | number): boolean {
    if (sharedRecording === undefined) return true;
    const key = `${counter} ${sharedRecording}`;
    if (this.#counted.has(key)) return false;
    this.#counted.add(key);
    return true;
  }

  #stepOf(rule: Rule, today: number): Step {
    if ('all' in rule) {
      const steps = rule.all.map((each) => this.#stepOf(each, today));
      return (facts, isIn) => steps.reduce((isLeft, step) => step(facts, isLeft), isIn);
    }
    if ('any' in rule) {
      const steps = rule.any.map((each) => this.#stepOf(each, today));
      return (facts, isIn) => steps.reduce((fits, step) => step(facts, isIn) || fits, false);
    }
    const at = this.left.push(0) - 1;
    const test = testOf(rule, today);
    return (facts, isIn) => {
      const fits = isIn && test(facts);
      if (fits && this.#isNew(facts, at)) this.left[at] = (this.left[at] as number) + 1;
      return fits;
    };
  }
}
