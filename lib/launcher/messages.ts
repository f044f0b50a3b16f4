// The messages between a peer and its launcher (the helper process that starts its programs) about a child process,
// and the pipes that they relay.
import type { Serializable, SpawnOptions } from 'node:child_process';
import { Duplex } from 'node:stream';

/** 'taken' acknowledges a block of data, and lets the other end send the next one. */
type PipeNews = { kind: 'data'; bytes: Uint8Array } | { kind: 'taken' | 'end' | 'closed' };

/** The peer sends 'start' and 'kill', and the launcher 'spawn', 'error' and 'exit'. The other two go both ways. */
export type News =
  | { kind: 'start'; program: string; args: readonly string[]; options: SpawnOptions }
  | { kind: 'kill'; signal: NodeJS.Signals | number | undefined }
  | { kind: 'spawn'; pid: number | undefined }
  | { kind: 'error'; message: string; code: string | undefined }
  | { kind: 'exit'; code: number | null; signal: NodeJS.Signals | null }
  | { kind: 'message'; message: Serializable }
  | { kind: 'pipe'; fd: number; news: PipeNews };

/** `id` says which child process the news is about. */
export type Message = News & { readonly id: number };

/** One end of a pipe. It sends a block only when the other end has taken the one before, so memory stays flat. */
export class RelayedPipe extends Duplex {
  readonly #send: (news: PipeNews) => void;
  #onTaken: (() => void) | undefined;
  #owesReceipt = false;

  constructor(fd: number, send: (news: News) => void) {
    super();
    this.#send = (news) => send({ kind: 'pipe', fd, news });
  }

  receive(news: PipeNews): void {
    if (news.kind === 'data') {
      this.#owesReceipt = true;
      if (this.push(news.bytes)) this._read();
    } else if (news.kind === 'taken') this.#onTaken?.();
    else if (news.kind === 'end') this.push(null);
    else this.destroy();
  }

  override _read(): void {
    if (this.#owesReceipt) this.#send({ kind: 'taken' });
    this.#owesReceipt = false;
  }

  override _write(bytes: Uint8Array, _encoding: string, done: () => void): void {
    this.#onTaken = done;
    this.#send({ kind: 'data', bytes });
  }

  override _final(done: () => void): void {
    this.#send({ kind: 'end' });
    done();
  }
}
