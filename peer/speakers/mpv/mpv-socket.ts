// Questions to mpv, and what it tells of itself: one JSON text a line. The manual of mpv has them under "JSON IPC".
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';

/** An event from mpv. `playlist_entry_id` names the track. */
export interface MpvNews {
  readonly event: string;
  readonly playlist_entry_id?: number;
  readonly reason?: string;
  readonly file_error?: string;
  /** Name and new value of an observed property. */
  readonly name?: string;
  readonly data?: unknown;
}

interface Answer {
  readonly request_id: number;
  readonly data?: unknown;
}

/** Takes the answer, or undefined if mpv refused or is gone. */
export type Answered = (data: unknown) => void;

/** Arguments in order, or by name. Versions of mpv differ in the order of some, not in the names. */
export type MpvCommand = readonly unknown[] | { readonly name: string; readonly [argument: string]: unknown };

export class MpvSocket {
  readonly #socket: Duplex;
  readonly #waiting = new Map<number, Answered>();
  #asked = 0;

  constructor(socket: Duplex, onNews: (news: MpvNews) => void) {
    this.#socket = socket;
    socket.on('close', () => {
      for (const answered of this.#waiting.values()) answered(undefined);
      this.#waiting.clear();
    });
    const lines = createInterface(socket);
    lines.on('error', () => undefined); // mpv may end before it has read everything
    lines.on('line', (line) => {
      const told = JSON.parse(line) as MpvNews | Answer;
      if ('event' in told) return onNews(told);
      this.#waiting.get(told.request_id)?.(told.data);
      this.#waiting.delete(told.request_id);
    });
  }

  /** Sends a command. `answered` runs before any news that the command causes. */
  send(command: MpvCommand, answered: Answered = () => undefined): void {
    if (this.#socket.destroyed) return answered(undefined);
    const id = ++this.#asked;
    this.#waiting.set(id, answered);
    this.#socket.write(`${JSON.stringify({ command, request_id: id })}\n`);
  }

  close(): void {
    this.#socket.destroy();
  }
}
