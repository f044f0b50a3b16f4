// Times that each have a limit. A benchmark fails if the worst of a time's rounds exceeds its limit.
import type { Millis } from '../lib/time.ts';
import { quantile, summary } from './figures.ts';

export interface Goal<Name extends string> {
  readonly limitMs: Millis;
  /** Another time of the same run to compare the median with. */
  readonly baseline?: Name;
}

export class Goals<Name extends string> {
  readonly #goals: Readonly<Record<Name, Goal<Name>>>;
  readonly #times = new Map<Name, Millis[]>();

  constructor(goals: Readonly<Record<Name, Goal<NoInfer<Name>>>>) {
    this.#goals = goals;
  }

  async time(name: Name, work: () => Promise<unknown>): Promise<void> {
    const startedAt = performance.now();
    await work();
    this.record(name, performance.now() - startedAt);
  }

  record(name: Name, ms: Millis): void {
    this.#times.set(name, [...(this.#times.get(name) ?? []), ms]);
  }

  report(): void {
    const median = (name: Name): Millis => quantile(this.#times.get(name) ?? [], 0.5);
    for (const [name, times] of this.#times) {
      const { limitMs, baseline } = this.#goals[name];
      const isMissed = Math.max(...times) > limitMs;
      const ratio = baseline ? `; ${(median(name) / median(baseline)).toFixed(1)} times "${baseline}"` : '';
      console.log(`${name}, ms: ${summary(times, 0)}; goal ${limitMs}${isMissed ? ' MISSED' : ''}${ratio}`);
      if (isMissed) process.exitCode = 1;
    }
  }
}
