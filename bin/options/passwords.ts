// Reads passwords from a terminal without showing them, or from a script's stdin. They are never taken as arguments,
// because `ps` shows those to everybody on the computer.
import { createInterface, type Interface } from 'node:readline';
import { Writable } from 'node:stream';
import { PeerError } from '../../lib/errors.ts';
import { PASSWORD_CHARACTERS_MIN } from '../../lib/crypto/passwords.ts';
import { printable } from '../output/text.ts';

export interface PasswordsOptions {
  /** Takes one password from each line of stdin. */
  readonly fromStdin: boolean;
}

/** Someone pressed Ctrl-C at a question, or the input has ended. */
export class NoAnswerError extends PeerError {
  constructor() {
    super('BAD_USAGE', 'no password was provided');
  }
}

interface Reader {
  readonly terminal: Interface;
  readonly lines: AsyncIterator<string>;
}

export class Passwords {
  readonly #fromStdin: boolean;
  #reader: Reader | undefined;
  #isHidden = false;

  constructor({ fromStdin }: PasswordsOptions) {
    this.#fromStdin = fromStdin;
  }

  /** Reads a person's existing password. */
  async known(name: string): Promise<string> {
    return this.#fromStdin ? this.#next() : this.#ask(`Password for ${printable(name)}: `, { isHidden: true });
  }

  /** A new password, which people type twice. */
  async fresh(name: string): Promise<string> {
    if (this.#fromStdin) return this.#next();
    for (;;) {
      const password = await this.#ask(`New password for ${printable(name)}: `, { isHidden: true });
      if (password.length < PASSWORD_CHARACTERS_MIN)
        process.stderr.write(`The password must be at least ${PASSWORD_CHARACTERS_MIN} characters long.\n`);
      else if ((await this.#ask('Confirm password: ', { isHidden: true })) === password) return password;
      else process.stderr.write("The passwords don't match. Try again.\n");
    }
  }

  secret(question: string): Promise<string> {
    return this.#ask(question, { isHidden: true });
  }

  /** Asks a question whose answer is shown as it is typed. */
  text(question: string): Promise<string> {
    return this.#ask(question, { isHidden: false });
  }

  /** Lets another prompt read from the terminal. A later question opens it again. */
  close(): void {
    this.#reader?.terminal.close();
    this.#reader = undefined;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  async #ask(question: string, { isHidden }: { readonly isHidden: boolean }): Promise<string> {
    if (!process.stdin.isTTY)
      throw new PeerError('BAD_USAGE', "can't prompt for a password without a terminal; use --password-stdin");
    const { terminal } = this.#open();
    terminal.setPrompt(question);
    terminal.prompt();
    this.#isHidden = isHidden;
    try {
      return await this.#next();
    } catch (error) {
      // Only Enter ends the line of a visible answer.
      if (!isHidden) process.stderr.write('\n');
      throw error;
    } finally {
      this.#isHidden = false;
      if (isHidden) process.stderr.write('\n');
    }
  }

  async #next(): Promise<string> {
    const { value, done } = await this.#open().lines.next();
    if (done) throw new NoAnswerError();
    return value;
  }

  /** All questions share one reader, because it may already have buffered the lines that answer later ones. */
  #open(): Reader {
    if (this.#reader) return this.#reader;
    const output = new Writable({
      write: (text, _encoding, done) => {
        if (!this.#isHidden) process.stderr.write(text);
        done();
      },
    });
    const terminal = createInterface({ input: process.stdin, output, terminal: !this.#fromStdin, historySize: 0 });
    this.#reader = { terminal, lines: terminal[Symbol.asyncIterator]() };
    return this.#reader;
  }
}
