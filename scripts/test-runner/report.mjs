// Counts results and lists everything that was skipped, so that no machine passes by silently leaving tests out.

/** Enough of a failed assertion to show what was expected, what was found, and where. */
const DIAGNOSTIC_LINES = 30;

export class Report {
  #passed = 0;
  #failed = 0;
  #skipped = 0;
  /** @type {Set<string>} */
  #notes = new Set();

  get isSuccess() {
    return this.#failed === 0 && this.#passed > 0;
  }

  pass() {
    this.#passed += 1;
  }

  /** @param {string} message */
  fail(message) {
    this.#failed += 1;
    console.log(`FAILED ${message}`);
  }

  /**
   * @param {string} description
   * @param {number} count
   */
  skip(description, count = 1) {
    this.#skipped += count;
    this.#notes.add(`skipped ${description}`);
  }

  /**
   * Counts the results of a TAP document and prints its failures. A to-do test counts as skipped.
   * @param {string} group
   * @param {string} tap
   */
  addTap(group, tap) {
    const lines = tap.split(/\r?\n/);
    let failureIndent = 0;
    for (const [i, line] of lines.entries()) {
      const [isResult, indent = '', not, title = ''] = /^( *)(not )?ok \d+ - (.*)$/.exec(line) ?? [];
      if (!isResult) continue;
      const [, test, directive, reason] = /^(.*?)\s*# (SKIP|TODO)\s*(.*)$/i.exec(title) ?? [];
      if (directive) this.skip(`${group}: ${test} (${directive.toUpperCase() === 'TODO' ? 'to do: ' : ''}${reason})`);
      else if (not) {
        this.#failed += 1;
        // The tests that enclose a failure follow it and fail too, which adds nothing.
        if (indent.length >= failureIndent) console.log(lines.slice(i, i + DIAGNOSTIC_LINES).join('\n'));
        failureIndent = indent.length;
      } else this.pass();
    }
  }

  /** @param {number} seconds */
  print(seconds) {
    for (const note of this.#notes) console.log(note);
    console.log(`${Math.round(seconds)} seconds on Node ${process.versions.node}`);
    console.log(`${this.#passed} passed, ${this.#failed} failed, ${this.#skipped} skipped`);
  }
}
