// Counts results, prints each failure as it arrives, and lists everything that was skipped.
import { ALLOWED_SKIPS } from './allowed-skips.mjs';

/** Enough of a failed assertion to show what was expected, what was found, and where. */
const DIAGNOSTIC_LINES = 40;
const SLOWEST_SHOWN = 10;

export class Report {
  #passed = 0;
  #failed = 0;
  #skipped = 0;
  /** @type {Set<string>} */
  #skips = new Set();
  /** @type {Set<string>} */
  #failures = new Set();
  /** @type {{ file: string, seconds: number }[]} */
  #times = [];
  #forbidsSkips;

  /** @param {{ forbidsSkips: boolean }} options */
  constructor({ forbidsSkips }) {
    this.#forbidsSkips = forbidsSkips;
  }

  get isSuccess() {
    return this.#failed === 0 && this.#passed > 0;
  }

  pass() {
    this.#passed += 1;
  }

  /**
   * @param {string} what a file or a command
   * @param {string} [why]
   */
  fail(what, why) {
    this.#failed += 1;
    this.#failures.add(what);
    console.log(`FAILED ${what}${why === undefined ? '' : `: ${why}`}`);
  }

  /**
   * Follows the TAP output of one file. A to-do test counts as skipped.
   * @param {string} file
   * @returns {{ line(text: string): void, end(problem?: string): void }}
   */
  follow(file) {
    const startedAt = performance.now();
    let results = 0;
    let linesToPrint = 0;
    return {
      line: (text) => {
        const [isResult, not, title = ''] = /^ *(not )?ok \d+(?: - | |$)(.*)$/.exec(text) ?? [];
        if (!isResult) {
          if (linesToPrint-- > 0) console.log(text);
          if (text.trim() === '...') linesToPrint = 0;
          return;
        }
        results += 1;
        linesToPrint = 0;
        const [, test = '', directive, reason = ''] = /^(.*?)\s*(?<!\\)# (SKIP|TODO)\s*(.*)$/i.exec(title) ?? [];
        if (directive) this.#skip(file, test, directive.toUpperCase() === 'TODO' ? `to do: ${reason}` : reason);
        else if (not) {
          this.fail(file, title);
          linesToPrint = DIAGNOSTIC_LINES;
        } else this.pass();
      },
      end: (problem = results === 0 ? 'it ran no test' : undefined) => {
        if (problem !== undefined) this.fail(file, problem);
        const seconds = (performance.now() - startedAt) / 1_000;
        this.#times.push({ file, seconds });
        console.log(`${this.#failures.has(file) ? 'FAILED' : 'ok    '} ${seconds.toFixed(1).padStart(6)} s  ${file}`);
      },
    };
  }

  /** @param {number} seconds */
  print(seconds) {
    if (this.#times.length > SLOWEST_SHOWN) {
      const slowest = this.#times.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_SHOWN);
      console.log(`\nSlowest: ${slowest.map((one) => `${one.file} (${Math.round(one.seconds)} s)`).join(', ')}\n`);
    }
    for (const skip of this.#skips) console.log(`skipped ${skip}`);
    for (const failure of this.#failures) console.log(`failed ${failure}`);
    console.log(`${Math.round(seconds)} seconds on Node ${process.versions.node}`);
    console.log(`${this.#passed} passed, ${this.#failed} failed, ${this.#skipped} skipped`);
  }

  /** @type {(file: string, test: string, reason: string) => void} */
  #skip(file, test, reason) {
    if (this.#forbidsSkips && !ALLOWED_SKIPS.some((allowed) => allowed.test(reason))) {
      return this.fail(
        file,
        `CI doesn't allow skipping "${test}" (${reason}); see scripts/test-runner/allowed-skips.mjs`,
      );
    }
    this.#skipped += 1;
    this.#skips.add(`${file}: ${test} (${reason})`);
  }
}
