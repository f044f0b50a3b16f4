// Closes the other computers of an open house when one of them makes it private.
//
// A closed computer stays in the open network, but refuses browsers, music apps and new computers, and doesn't hold the
// shared address. That lasts until it joins the private house, someone with its login chooses to stay open, or the
// sender returns. Only a member's request closes it, because anyone can fake the sight of a private computer.
import { EventEmitter } from 'node:events';
import type { BootId, PeerId } from '../../lib/ids.ts';
import * as codec from '../../lib/records/codecs.ts';
import { callsTo, type RequestTable, serverOf } from '../transport/requests/declared.ts';
import type { Neighbourhood } from '../transport/transport.ts';
import type { Members } from './members.ts';

const ATTEMPTS = 3;

const REQUESTS = {
  /** Returns whether the responder is closed now. A `boot` of null takes the sender's earlier request back. */
  'house-private': {
    audience: 'house',
    timeoutMs: 3_000,
    params: codec.tuple({ boot: codec.nullable(codec.hexId<BootId>()) }),
    value: codec.boolean,
  },
} satisfies RequestTable;

/** The computer that closed this one. */
export interface Closer {
  readonly peer: PeerId;
  readonly name: string;
  /** Its last session in the open network. If it connects with another, it has returned, or never left. */
  readonly boot: BootId;
}

export interface ClosureStore {
  closer(): Closer | undefined;
  /** Takes effect even if the disk is full. */
  setCloser(closer: Closer | undefined): Promise<void>;
  isIgnored(peer: PeerId): boolean;
  /** Reopens this computer, and ignores that sender from now on. */
  ignore(peer: PeerId): Promise<void>;
}

export interface ClosureOptions {
  readonly isOpen: boolean;
  readonly bootId: BootId;
  readonly store: ClosureStore;
  readonly members: Members;
  readonly neighbours: Neighbourhood;
}

export class Closure extends EventEmitter<{ change: [] }> {
  readonly #options: ClosureOptions;

  constructor(options: ClosureOptions) {
    super();
    this.#options = options;
    const { members, neighbours } = options;

    neighbours.serve(serverOf(REQUESTS, { 'house-private': ({ boot }, { peer }) => this.#closeFor(peer, boot) }));
    members.on('beat', (peer, _beat, isOurs) => {
      if (isOurs && this.#isCloserBack(peer)) void this.#setCloser(undefined);
    });
  }

  /** Undefined unless this computer is closed. */
  get closer(): Closer | undefined {
    return this.#options.store.closer();
  }

  isIgnored(peer: PeerId): boolean {
    return this.#options.store.isIgnored(peer);
  }

  /** Asks the online members to close. @param only limits it to these @returns those that confirmed it */
  async closeOthers(only?: readonly PeerId[]): Promise<PeerId[]> {
    const asked = [...this.#options.members.online()].filter((peer) => only?.includes(peer) ?? true);
    const areClosed = await Promise.all(asked.map((peer) => this.#ask(peer, this.#options.bootId)));
    return asked.filter((_, index) => areClosed[index]);
  }

  /** Takes `closeOthers` back, because this computer couldn't leave the open network after all. */
  async reopenOthers(): Promise<void> {
    await Promise.all([...this.#options.members.online()].map((peer) => this.#ask(peer, null)));
  }

  async stayOpen(): Promise<void> {
    const { closer } = this;
    if (closer === undefined) return;
    await this.#options.store.ignore(closer.peer);
    this.emit('change');
  }

  async #ask(peer: PeerId, boot: BootId | null): Promise<boolean> {
    const remote = callsTo(peer, REQUESTS, this.#options.members);
    for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
      const isClosed = await remote['house-private']({ boot }).catch(() => undefined);
      if (isClosed !== undefined) return isClosed;
    }
    return false;
  }

  async #closeFor(peer: PeerId, boot: BootId | null): Promise<boolean> {
    const { isOpen, members } = this.#options;
    if (!isOpen || this.isIgnored(peer)) return false;

    if (boot !== null) await this.#setCloser({ peer, name: members.nameOf(peer), boot });
    else if (this.closer?.peer === peer) await this.#setCloser(undefined);
    return this.closer !== undefined;
  }

  /** A heartbeat can be forged in an open network, so only a connection proves the return. */
  #isCloserBack(peer: PeerId): boolean {
    const { closer } = this;
    if (closer?.peer !== peer) return false;
    return [...this.#options.neighbours.connections].some(
      ({ hello }) => hello.peer === peer && hello.bootId !== closer.boot,
    );
  }

  async #setCloser(closer: Closer | undefined): Promise<void> {
    await this.#options.store.setCloser(closer);
    this.emit('change');
  }
}
