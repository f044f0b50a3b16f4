// Sends commands to mpv and receives its answers and events, as one JSON text on each line. mpv's manual describes them
// under "JSON IPC".
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createConnection, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import { setTimeout as pause } from 'node:timers/promises';
import type { Millis } from '../../../lib/time.ts';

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

/** Called with the answer, or with undefined if mpv refused the command or has exited. */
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

  /** Sends a command. `answered` runs before any event that the command causes. */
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

export interface SocketPlace {
  readonly path: string;
  remove(): Promise<void>;
}

/** Time between two tries to connect. mpv opens its socket a tenth of a second after its start. */
const RETRY_MS: Millis = 50;
/** The attempts are limited, because an mpv in a sandbox has a /tmp of its own, and its socket is never seen here. */
const RETRIES_MAX = 100;

/** Makes a folder for mpv's socket. The folder is private, since the socket lets anybody run programs through mpv.
 *  @returns undefined if no folder can be made. The song plays all the same. */
export async function placeForSocket(): Promise<SocketPlace | undefined> {
  if (process.platform === 'win32')
    return { path: `\\\\.\\pipe\\spotify-peer-${randomUUID()}`, remove: async () => undefined };
  try {
    const folder = await mkdtemp(join(tmpdir(), 'spotify-peer-mpv-'));
    return { path: join(folder, 'socket'), remove: () => rm(folder, { recursive: true, force: true }) };
  } catch {
    return undefined;
  }
}

/** Waits for mpv to open its socket. @returns undefined if it never does */
export async function connectToMpv(path: string, ended: AbortSignal): Promise<Socket | undefined> {
  for (let tries = 0; tries < RETRIES_MAX && !ended.aborted; tries++) {
    const socket = createConnection(path);
    try {
      await once(socket, 'connect');
      return socket;
    } catch {
      await pause(RETRY_MS);
    }
  }
  return undefined;
}
