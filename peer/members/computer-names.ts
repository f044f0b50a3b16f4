// The names of computers that have songs. A name is normally learned by meeting the computer, but one that is known
// only through others has to be nameable too, in order to forget or restore it.
//
// `holding/computer/name` -> [name, …]. It is below `holding/`, where older versions don't take it for user data.
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import type { PeerId } from '../../lib/ids.ts';
import { NAME_CHARACTERS_MAX, VALUE_BYTES_MAX } from '../../lib/limits.ts';
import type { Operation, Value } from '../../lib/protocol/operation.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { Replica } from '../replication/replica.ts';
import type { Known } from '../transport/known-peers.ts';
import { readable } from '../user-data/base/merge.ts';

const KEY = 'holding/computer/name';
const check = checker('BAD_OPERATION');

const decodeName = (value: Value): string =>
  check.text(
    check.list(decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' }), 1)[0],
    NAME_CHARACTERS_MAX,
  );

export interface ComputerNamesOptions {
  readonly name: string;
  readonly store: Pick<OperationStore, 'held'>;
  readonly replica: Pick<Replica, 'self' | 'write'>;
  readonly known: Pick<Known, 'met'>;
  readonly lives: (peer: PeerId) => boolean;
}

export class ComputerNames {
  readonly #options: ComputerNamesOptions;
  #isAnnounced = false;

  constructor(options: ComputerNamesOptions) {
    this.#options = options;
  }

  /** Publishes this computer's name, once. */
  async announce(): Promise<void> {
    const { name, store, replica } = this.#options;
    if (this.#isAnnounced) return;
    this.#isAnnounced = true;
    const [before] = await store.held([{ origin: replica.self, key: KEY }]);
    if (!before?.value || readable(before.value, decodeName) !== name)
      await replica.write([{ key: KEY, value: encode([name]) }]);
  }

  /** Remembers the names in these changes. A computer that is online has given its current name itself. */
  learn(changed: readonly Operation[]): void {
    const { known, lives } = this.#options;
    for (const { origin, key, value } of changed) {
      const name = key === KEY && value && !lives(origin) ? readable(value, decodeName) : undefined;
      if (name) known.met(origin, name);
    }
  }
}
