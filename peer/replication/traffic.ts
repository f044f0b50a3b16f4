// Carries out what the replica cannot do itself: sends its messages, asks other machines, and tells the session and
// people what has happened. Also answers what others ask of the replica.
import { performance } from 'node:perf_hooks';
import { codeOf } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Log } from '../../lib/log.ts';
import type { Neighbourhood } from '../transport/transport.ts';
import type { Joining } from './joining.ts';
import type { OtherNetworks } from './other-networks.ts';
import type { Handler } from '../transport/stream/connection.ts';
import type { NetworkEffect, Replica } from './replica.ts';
import type { News } from './replication.ts';
import type { Settled } from './settled.ts';
import { type SyncFailure, SyncFailures } from './sync-failures.ts';
import { askToKeep, pullFrom, syncHandlers } from './sync.ts';

export interface TrafficOptions {
  readonly replica: Replica;
  readonly neighbours: Pick<Neighbourhood, 'presence' | 'paths'>;
  readonly settled: Pick<Settled, 'pulling'>;
  readonly joining: Pick<Joining, 'compared' | 'wantsComparison'>;
  readonly otherNetworks: Pick<OtherNetworks, 'found'>;
  /** Compares what this machine says of its songs with its disk. */
  readonly reconcile: () => Promise<void>;
  /** The ids of our network are others than before. */
  readonly onNetwork: () => void;
  /** Called if this machine runs with the identity of another, and has to take a new one. */
  readonly onClone: () => void;
  /** Called every few seconds during a large transfer. */
  readonly onProgress: () => void;
  readonly log: Log;
  readonly trouble: (what: string) => (error: unknown) => void;
}

/** Codes of errors that end a sync and that nobody needs to know of. */
const EXPECTED: ReadonlySet<string | undefined> = new Set(['OTHER_NETWORK', 'WRONG_PEER']);

const PROGRESS_EVERY_MS = 5_000;

export class Traffic {
  readonly #options: TrafficOptions;
  /** Peers that wait for the word that their writes are on this disk, by the number of the question. */
  readonly #asked = new Map<number, (held: boolean) => void>();
  readonly #failures = new SyncFailures();
  #lastAsked = 0;
  #progressLoggedAt = performance.now();

  constructor(options: TrafficOptions) {
    this.#options = options;
  }

  /** The online peers from which pulls are failing. */
  get failures(): SyncFailure[] {
    this.#forgetResolved();
    return this.#failures.list(performance.now());
  }

  #forgetResolved(): void {
    const { replica, neighbours } = this.#options;
    this.#failures.forget((peer) => !neighbours.presence.lives(peer) || replica.isInSync(peer));
  }

  handlers(): ReadonlyMap<string, Handler> {
    const { replica } = this.#options;
    return syncHandlers(replica, {
      behind: (peer) => replica.feed({ kind: 'behind', peer }),
      asked: ({ answer, ...asked }) => {
        this.#lastAsked += 1;
        this.#asked.set(this.#lastAsked, answer);
        replica.feed({ kind: 'asked', id: this.#lastAsked, ...asked });
      },
    });
  }

  carryOut(effect: Exclude<NetworkEffect, { kind: 'dropped' }>): void {
    const { replica, neighbours, reconcile, onNetwork, onClone, trouble } = this.#options;
    switch (effect.kind) {
      case 'multicast':
        neighbours.presence.toAll('catalog', {
          kind: 'operations',
          network: effect.network,
          operations: effect.operations,
        });
        return;
      case 'announce':
        neighbours.presence.beatNow(); // the own log has grown by more than is multicast
        return;
      case 'pull':
        void this.#pull(effect.peer, effect.origin);
        return;
      case 'ask':
        void this.#ask(effect);
        return;
      case 'answer':
        this.#asked.get(effect.id)?.(effect.held);
        this.#asked.delete(effect.id);
        return;
      case 'reconcile':
        reconcile().catch(trouble('cannot compare the catalog with the disk'));
        return;
      case 'rekey':
        onClone();
        return;
      case 'network':
        onNetwork();
        if (replica.formerIds.own.length > 0) reconcile().catch(trouble("cannot publish the former house's ID"));
        return;
      case 'progress':
        this.#logProgress();
        return;
      case 'tell':
        this.#tell(effect.news);
    }
  }

  #logProgress(): void {
    const { replica, log, onProgress } = this.#options;
    const now = performance.now();
    if (now - this.#progressLoggedAt < PROGRESS_EVERY_MS) return;
    const { progress } = replica.transfers;
    if (!progress) return;
    this.#progressLoggedAt = now;
    log('syncing', { ...progress });
    onProgress();
  }

  #tell(news: News): void {
    const { otherNetworks, log, trouble } = this.#options;
    if (news.kind === 'apart') {
      const failed = trouble('cannot merge with another house that has the same key');
      otherNetworks.found(news.network, news.peer).catch(failed);
    } else if (news.kind === 'disk') {
      log('trouble', { what: 'changes are no longer being saved', why: news.why });
    } else {
      const { kind, ...facts } = news;
      log(kind, facts);
    }
  }

  async #pull(peer: PeerId, wanted: PeerId | null): Promise<void> {
    const { replica, neighbours, settled, joining, log, trouble } = this.#options;
    const origin = wanted !== null && joining.wantsComparison(wanted) ? null : wanted;
    const startedAt = performance.now();
    const pull = { peer, origin };
    this.#forgetResolved();
    if (this.#failures.isWaiting(pull, startedAt)) return replica.feed({ kind: 'pulled', peer });
    const failed = (error: unknown): void => {
      if (this.#failures.failed(pull, error, performance.now())) trouble('a sync ended early')(error);
    };
    const pulled = settled.pulling(peer);
    try {
      const { operations, whole, failure } = await neighbours.paths.sync(peer, (link) =>
        pullFrom(replica, link, origin, (theirs) => joining.compared(peer, theirs)),
      );
      if (origin === null && whole) pulled();
      if (failure === undefined) this.#failures.succeeded(pull);
      else failed(failure);
      if (operations > 0) log('synced', { peer, operations, ms: Math.round(performance.now() - startedAt) });
    } catch (error) {
      // The next beat that differs starts another pull. A peer that changes networks has said so already. Where another
      // machine answers, it has taken over an old address.
      if (neighbours.presence.lives(peer) && !EXPECTED.has(codeOf(error))) failed(error);
    } finally {
      replica.feed({ kind: 'pulled', peer });
    }
  }

  async #ask({ id, peer, operations }: Extract<NetworkEffect, { kind: 'ask' }>): Promise<void> {
    const { replica, neighbours } = this.#options;
    const held = await neighbours.paths.sync(peer, (link) => askToKeep(replica, link, operations)).catch(() => false);
    replica.feed({ kind: 'answered', id, peer, held });
  }
}
