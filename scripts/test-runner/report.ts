// Counts results, prints each failure as it arrives, and lists everything that was skipped or flaky.
import { ALLOWED_SKIPS } from './allowed-skips.ts';

/** The result of a test file, or of another check. */
interface Result {
  passed: number;
  failed: number;
  readonly skips: { readonly test: string; readonly reason: string }[];
  /** Only for a file that has ended. */
  seconds?: number;
  readonly hasFailedBefore?: boolean;
}

/** Takes the output of one file. */
export interface Follower {
  line(text: string): void;
  end(problem?: string): void;
  /** Call this instead of `end` if the file was interrupted. It then counts only if it had already failed. */
  abandon(): void;
}

/** Enough of a failed assertion to show what was expected, what was found, and where. */
const DIAGNOSTIC_LINES = 40;
const SLOWEST_SHOWN = 10;

const isAllowedSkip = (reason: string): boolean => ALLOWED_SKIPS.some((allowed) => allowed.test(reason));

export class Report {
  /** By file or command. */
  readonly #results = new Map<string, Result>();
  readonly #forbidsSkips: boolean;

  constructor({ forbidsSkips }: { readonly forbidsSkips: boolean }) {
    this.#forbidsSkips = forbidsSkips;
  }

  get isSuccess(): boolean {
    return this.#total(({ failed }) => failed) === 0 && this.#total(({ passed }) => passed) > 0;
  }

  /** The files and commands that have failed. */
  get failures(): string[] {
    return [...this.#results].filter(([, { failed }]) => failed > 0).map(([what]) => what);
  }

  /** How long each file took that has ended and passed. */
  get durations(): Map<string, number> {
    const passed = [...this.#results].filter(([, { failed }]) => failed === 0);
    return new Map(passed.flatMap(([file, { seconds }]) => (seconds === undefined ? [] : [[file, seconds]])));
  }

  check(command: string, hasPassed: boolean): void {
    if (hasPassed) this.#resultOf(command).passed += 1;
    else this.fail(command);
  }

  /** @param what a file or a command */
  fail(what: string, why?: string): void {
    this.#resultOf(what).failed += 1;
    console.log(`FAILED ${what}${why === undefined ? '' : `: ${why}`}`);
  }

  skip(what: string, test: string, reason: string): void {
    if (!this.#forbidsSkips || isAllowedSkip(reason)) this.#resultOf(what).skips.push({ test, reason });
    else this.fail(what, `CI doesn't allow skipping "${test}" (${reason}); see scripts/test-runner/allowed-skips.ts`);
  }

  /** Follows the TAP output of one file. A to-do test counts as skipped, and a repeat replaces the first result. */
  follow(file: string): Follower {
    const result: Result = { passed: 0, failed: 0, skips: [], hasFailedBefore: this.failures.includes(file) };
    this.#results.set(file, result);
    const startedAt = performance.now();
    let tests = 0;
    let linesToPrint = 0;
    return {
      line: (text) => {
        const [isResult, not, title = ''] = /^ *(not )?ok \d+(?: - | |$)(.*)$/.exec(text) ?? [];
        if (!isResult) {
          if (linesToPrint-- > 0) console.log(text);
          if (text.trim() === '...') linesToPrint = 0;
          return;
        }
        tests += 1;
        linesToPrint = 0;
        const [, test = '', directive, reason = ''] = /^(.*?)\s*(?<!\\)# (SKIP|TODO)\s*(.*)$/i.exec(title) ?? [];
        if (directive) this.skip(file, test, directive.toUpperCase() === 'TODO' ? `to do: ${reason}` : reason);
        else if (not) {
          this.fail(file, title);
          linesToPrint = DIAGNOSTIC_LINES;
        } else result.passed += 1;
      },
      end: (problem = tests === 0 ? 'it ran no test' : undefined) => {
        if (problem !== undefined) this.fail(file, problem);
        result.seconds = (performance.now() - startedAt) / 1_000;
        console.log(`${result.failed > 0 ? 'FAILED' : 'ok    '} ${result.seconds.toFixed(1).padStart(6)} s  ${file}`);
      },
      abandon: () => {
        if (result.failed === 0) this.#results.delete(file);
      },
    };
  }

  print(): void {
    const times = [...this.durations].map(([file, seconds]) => ({ file, seconds }));
    if (times.length > SLOWEST_SHOWN) {
      const slowest = times.sort((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_SHOWN);
      console.log(`\nSlowest: ${slowest.map((one) => `${one.file} (${Math.round(one.seconds)} s)`).join(', ')}\n`);
    }
    for (const [what, { skips }] of this.#results) {
      for (const line of new Set(skips.map(({ test, reason }) => `skipped ${what}: ${test} (${reason})`))) {
        console.log(line);
      }
    }
    for (const [file, { failed, hasFailedBefore }] of this.#results) {
      if (hasFailedBefore && failed === 0) console.log(`flaky ${file}: it failed, and then passed alone`);
    }
    for (const failure of this.failures) console.log(`failed ${failure}`);
    const passed = this.#total((result) => result.passed);
    const failed = this.#total((result) => result.failed);
    const skipped = this.#total((result) => result.skips.length);
    console.log(`${Math.round(process.uptime())} seconds on Node ${process.versions.node}`);
    console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);
  }

  #resultOf(what: string): Result {
    return this.#results.getOrInsert(what, { passed: 0, failed: 0, skips: [] });
  }

  #total(count: (result: Result) => number): number {
    return [...this.#results.values()].reduce((sum, result) => sum + count(result), 0);
  }
}
