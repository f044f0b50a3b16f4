// The names of computers that have songs. A name is normally learned by meeting the computer, but one that is known
// only through others has to be nameable too, in order to forget or restore it.
//
// The register is below `holding/`, so it isn't user data.
import { NAME_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { Trouble } from '../../lib/log.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineValue } from '../../lib/records/values.ts';
import type { Shutdown } from '../../lib/async/shutdown.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { Replica } from '../replication/replica.ts';
import type { Known } from '../transport/known-peers.ts';
import { readable } from '../user-data/base/merge.ts';
import type { Members } from './members.ts';

const KEY = 'holding/computer/name';
const COMPUTER_NAME = defineValue({ name: codec.text(NAME_CHARACTERS_MAX) });

export interface ComputerNamesOptions {
  readonly name: string;
  readonly store: Pick<OperationStore, 'held'>;
  readonly replica: Replica;
  readonly catalog: Catalog;
  readonly members: Members;
  readonly known: Pick<Known, 'met'>;
  readonly shutdown: Shutdown;
  readonly trouble: Trouble;
}

/** Publishes this computer's name as soon as it has songs, and remembers the names that others publish. */
export function shareComputerNames(options: ComputerNamesOptions): void {
  const { replica, catalog, members, known, shutdown, trouble } = options;
  const stopWaiting = catalog.onChange(() => {
    if (catalog.counts.ownSongs === 0) return;
    stopWaiting();
    publishName(options).catch(trouble("cannot share this computer's name"));
  });
  shutdown.addFirst(stopWaiting);
  replica.listen({
    prefix: KEY,
    changed: (_, winners) => {
      for (const { origin, key, value } of winners) {
        // An online computer has already given its current name.
        const name =
          key === KEY && value && !members.isOnline(origin) ? readable(value, COMPUTER_NAME.decode)?.name : undefined;
        if (name) known.met(origin, name);
      }
    },
  });
}

async function publishName({ name, store, replica }: ComputerNamesOptions): Promise<void> {
  const [before] = await store.held([{ origin: replica.self, key: KEY }]);
  if (!before?.value || readable(before.value, COMPUTER_NAME.decode)?.name !== name)
    await replica.write([{ key: KEY, value: COMPUTER_NAME.encode({ name }) }]);
}
