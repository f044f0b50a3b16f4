// Stands in for a process that the launcher (a helper process, see spawn.ts) has started for this one. It has the parts
// of Node's ChildProcess that we use.
import type { Serializable } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { type News, RelayedPipe } from './messages.ts';

export class LaunchedProcess extends EventEmitter {
  readonly stdio: readonly (RelayedPipe | undefined)[];
  /** Known from the 'spawn' event on. */
  pid: number | undefined;
  exitCode: number | null = null;
  signalCode: NodeJS.Signals | null = null;
  killed = false;
  connected = true;
  readonly #send: (news: News) => void;
  readonly #pipesClosed: Promise<unknown>;

  constructor(stdio: readonly unknown[], send: (news: News) => void) {
    super();
    this.#send = send;
    this.stdio = stdio.map((kind, fd) => {
      if (kind !== 'pipe') return undefined;
      const pipe = new RelayedPipe(fd, send);
      return pipe
        .on('end', () => pipe.destroy())
        .on('close', () => send({ kind: 'pipe', fd, news: { kind: 'closed' } }));
    });
    Object.assign(this, { stdin: this.stdio[0], stdout: this.stdio[1], stderr: this.stdio[2] });
    this.#pipesClosed = Promise.all(this.stdio.map((pipe) => pipe && new Promise((done) => pipe.once('close', done))));
  }

  kill(signal?: NodeJS.Signals | number): void {
    this.killed = true;
    this.#send({ kind: 'kill', signal });
  }

  send(message: Serializable): void {
    this.#send({ kind: 'message', message });
  }

  /** These do nothing, because a launched process never keeps this one running. */
  ref(): void {}
  unref(): void {}

  receive(news: News): void {
    if (news.kind === 'pipe') this.stdio[news.fd]?.receive(news.news);
    else if (news.kind === 'message') this.emit('message', news.message);
    else if (news.kind === 'exit') this.#end(news.code, news.signal);
    else if (news.kind === 'spawn') {
      this.pid = news.pid;
      this.emit('spawn');
    } else if (news.kind === 'error') {
      this.emit('error', Object.assign(new Error(news.message), { code: news.code }));
      for (const pipe of this.stdio) pipe?.receive({ kind: 'end' });
      this.#end(-1, null);
    }
  }

  #end(code: number | null, signal: NodeJS.Signals | null): void {
    if (!this.connected) return;
    [this.connected, this.exitCode, this.signalCode] = [false, code, signal];
    this.emit('exit', code, signal);
    // As in Node, output that nobody is reading doesn't hold up 'close'.
    for (const pipe of this.stdio) pipe?.resume();
    void this.#pipesClosed.then(() => this.emit('close', code, signal));
  }
}
