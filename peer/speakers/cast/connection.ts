// A TLS connection to a Cast device. It matches replies to requests, and closes itself when it is unused or broken.
import { randomInt } from 'node:crypto';
import { connect, type TLSSocket } from 'node:tls';
import { PeerError } from '../../../lib/errors.ts';
import { CAST_APPS_MAX, CAST_FRAME_BYTES_MAX } from '../../../lib/limits.ts';
import type { Clock, Millis } from '../../../lib/time.ts';
import { CONNECTION, encodeFrame, type Frame, FrameReader, HEARTBEAT, MEDIA, RECEIVER } from './frames.ts';
import { type Fields, fieldsOf } from './messages.ts';

export interface CastDevice {
  readonly id: string;
  readonly name: string;
  readonly model: string;
  readonly host: string;
  /** A group has its own port on the speaker that leads it. */
  readonly port: number;
  /** This computer's address on the device's network. */
  readonly localHost: string;
}

/** The address of the device itself, as opposed to an app on it. */
export const PLATFORM = 'receiver-0';
const SENDER = 'sender-0';
/** Outlasts the interval between a driver's polls. */
const UNUSED_MS: Millis = 5_000;
const ADVICE = "Check that it's switched on and connected.";

export const badResponse = ({ name }: CastDevice, reason: string): PeerError =>
  new PeerError('BAD_MESSAGE', `${name} sent an invalid response (${reason}). Try restarting it.`);

export class Connection {
  readonly #device: CastDevice;
  readonly #clock: Clock;
  readonly #socket: TLSSocket;
  /** The addresses that have been sent CONNECT, which precedes the first request to each. */
  readonly #joined = new Set<string>();
  readonly #pending = new Map<unknown, { readonly to: string; settle(result: Fields | PeerError): void }>();
  /** Replies are broadcast to all senders, so two computers must not count from the same number. */
  #requestId = randomInt(2 ** 30);
  #cancelClose: (() => void) | undefined;

  constructor(device: CastDevice, clock: Clock) {
    this.#device = device;
    this.#clock = clock;
    const reader = new FrameReader();
    const address = { host: device.host, port: device.port, localAddress: device.localHost };
    // Cast devices sign their own certificates.
    this.#socket = connect({ ...address, rejectUnauthorized: false });
    this.#socket.setNoDelay().unref();
    this.#socket.on('error', (error) => this.close(error)).on('end', () => this.close());
    this.#socket.on('data', (bytes: Buffer) => {
      try {
        for (const frame of reader.read(bytes)) this.#receive(frame);
      } catch {
        this.#fail(badResponse(device, 'broken frame'));
      }
    });
  }

  get isClosed(): boolean {
    return this.#socket.destroyed;
  }

  /** Asks the device or an app's player. If the app quits first, the reply has the type CLOSE. */
  request(to: string, message: Fields, deadline: Millis): Promise<Fields> {
    this.#cancelClose?.();
    const requestId = ++this.#requestId;
    return new Promise((resolve, reject) => {
      const settle = (result: Fields | PeerError): void => {
        cancelTimeout();
        this.#pending.delete(requestId);
        if (result instanceof PeerError) reject(result);
        else resolve(result);
        // A poll that times out must not abort a slow command.
        if (this.#pending.size > 0) return;
        if (result instanceof PeerError) this.close();
        else this.#cancelClose = this.#clock.after(UNUSED_MS, () => this.close(), { ref: false });
      };
      const cancelTimeout = this.#clock.after(Math.max(0, deadline - this.#clock.now()), () =>
        settle(new PeerError('TIMED_OUT', `${this.#device.name} isn't responding. ${ADVICE}`)),
      );
      this.#pending.set(requestId, { to, settle });
      if (this.#joined.size > CAST_APPS_MAX) this.#joined.clear();
      if (!this.#joined.has(to)) this.#send(to, CONNECTION, { type: 'CONNECT', origin: {}, userAgent: 'spotify-peer' });
      this.#joined.add(to);
      this.#send(to, to === PLATFORM ? RECEIVER : MEDIA, { ...message, requestId });
    });
  }

  /** Sends no CLOSE, because an app may quit when its last sender leaves on purpose. */
  close(cause?: unknown): void {
    this.#fail(new PeerError('NO_PEER', `Couldn't reach ${this.#device.name}. ${ADVICE}`, { cause }));
  }

  #fail(error: PeerError): void {
    this.#cancelClose?.();
    this.#socket.destroy();
    for (const { settle } of this.#pending.values()) settle(error);
  }

  #send(to: string, namespace: string, message: Fields): void {
    // A device that pings without reading would otherwise fill the memory with answers.
    if (this.#socket.writableLength > CAST_FRAME_BYTES_MAX) return this.close();
    this.#socket.write(encodeFrame({ from: SENDER, to, namespace, payload: JSON.stringify(message) }));
  }

  #receive({ from, namespace, payload }: Frame): void {
    if (![CONNECTION, HEARTBEAT, RECEIVER, MEDIA].includes(namespace)) return;
    const message = fieldsOf(JSON.parse(payload));
    const { type, requestId } = message;
    if (type === 'PING') return this.#send(PLATFORM, HEARTBEAT, { type: 'PONG' });
    if (type !== 'CLOSE') return this.#pending.get(requestId)?.settle(message);
    if (from === PLATFORM) return this.close();
    this.#joined.delete(from);
    for (const { to, settle } of this.#pending.values()) if (to === from) settle(message);
  }
}
