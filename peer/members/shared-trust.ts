// Makes one `network trust` enough for the whole house. While this computer is on a LAN that it doesn't trust, it asks
// the known computers there whether a person has confirmed that LAN.
import type { Lan } from '../../discovery/lan-watcher.ts';
import { checker } from '../../lib/check.ts';
import { everySecond } from '../../lib/every-second.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Connection, Handler } from '../transport/stream/connection.ts';
import type { TrustedLans } from '../transport/trusted-lans.ts';

const TRUST_METHOD = 'trust';
const ASK_EVERY_SECONDS = 2;
const ANSWER_MS: Millis = 2_000;

const check = checker('BAD_FRAME');

export interface SharedTrustOptions {
  readonly lans: TrustedLans;
  readonly connections: () => Iterable<Connection>;
  /** Whether a peer was already known as a computer of this network. */
  readonly isHousehold: (peer: PeerId) => boolean;
  readonly onError: (error: unknown) => void;
}

export class SharedTrust {
  readonly #options: SharedTrustOptions;
  #stopAsking: (() => void) | undefined;

  constructor(options: SharedTrustOptions) {
    this.#options = options;
  }

  handlers(): ReadonlyMap<string, Handler> {
    const { lans, isHousehold } = this.#options;
    const answer: Handler = (params, { peer }) => {
      const [subnet, router] = check.list(params, 2);
      return { kind: 'value', value: isHousehold(peer) && lans.isConfirmed(subnet, router) };
    };
    return new Map([[TRUST_METHOD, answer]]);
  }

  start(): void {
    let seconds = 0;
    this.#stopAsking = everySecond(() => {
      if (++seconds % ASK_EVERY_SECONDS === 0) void this.askNeighbours();
    });
  }

  /** Asks once about each LAN on which the owner has not decided. Never rejects. */
  async askNeighbours(): Promise<void> {
    const { lans, onError } = this.#options;
    await Promise.all(lans.undecided.map((lan) => this.#ask(lan).catch(onError)));
  }

  stop(): void {
    this.#stopAsking?.();
  }

  async #ask(lan: Lan): Promise<void> {
    const { lans, connections, isHousehold } = this.#options;
    const neighbours = [...connections()].filter(
      ({ purpose, hello, endpoints }) =>
        purpose === 'control' && isHousehold(hello.peer) && lan.contains(endpoints.remote),
    );
    const answers = await Promise.allSettled(
      neighbours.map((one) => one.request(TRUST_METHOD, [lan.cidr, lan.router], { timeoutMs: ANSWER_MS })),
    );
    const isConfirmed = answers.some((answer) => answer.status === 'fulfilled' && answer.value === true);
    // The owner may have decided meanwhile, and their word comes first.
    const isUndecided = lans.undecided.some(({ cidr, router }) => cidr === lan.cidr && router === lan.router);
    if (isConfirmed && isUndecided) await lans.save([lan], 'confirmed');
  }
}
