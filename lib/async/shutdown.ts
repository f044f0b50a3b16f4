// Shutting down in order. A step that fails must not leave the remaining parts open.

type Step = () => unknown;

/** Runs every step in order, even if earlier ones fail, and then throws the first error. */
export async function eachStep(steps: readonly Step[]): Promise<void> {
  const errors: unknown[] = [];
  for (const step of steps) {
    try {
      await step();
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw errors[0];
}

/** A stack of shutdown steps. Each part adds its own as it opens, so it stops before the parts that it depends on. */
export class Shutdown {
  readonly #first: Step[] = [];
  readonly #stack: Step[] = [];
  #hasBegun = false;
  #finished: Promise<void> | undefined;

  get hasBegun(): boolean {
    return this.#hasBegun;
  }

  /** Adds a step that runs before those that were added earlier. */
  add(step: Step): void {
    this.#stack.unshift(step);
  }

  /** Adds a step for a timer or another source of new work. These steps all start at once, ahead of the stack. */
  addFirst(step: Step): void {
    this.#first.push(step);
  }

  /** Reserves the current position in the stack for steps that are added later. */
  nested(): Shutdown {
    const nested = new Shutdown();
    this.add(() => nested.run());
    return nested;
  }

  /** Runs all steps and throws the first error. Further calls only wait for the first one to finish. */
  run(): Promise<void> {
    if (this.#finished) return this.#finished;
    this.#hasBegun = true;
    const started = this.#first.map(async (step) => step());
    // The stack waits until all the first steps have ended. `Promise.all` then reports a failure among them.
    const running = eachStep([() => Promise.allSettled(started), () => Promise.all(started), ...this.#stack]);
    this.#finished = running.catch(() => undefined);
    return running;
  }
}
