// Resolves waiting entries: the imported plays, ratings, hidden songs, dates added, and likes of albums and artists,
// whose music the library didn't have yet. It also takes back what this computer resolved if another computer's version
// of the import's record overruled it.
import type { PeerId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { Batches } from '../../user-data/imports/batches.ts';
import { type ChangingPart, rewrittenPart, type StoredPart } from '../../user-data/imports/past-imports.ts';
import { Arrival, entriesToRewrite } from './arrival.ts';
import { Undo } from './undo.ts';
import { type SearchOptions, WaitingSearch } from './waiting-search.ts';

export interface WaitingEntriesOptions extends SearchOptions {
  readonly isOnline: (peer: PeerId) => boolean;
}

export class WaitingEntries {
  readonly #options: WaitingEntriesOptions;
  readonly #search: WaitingSearch;
  /** The parts of import records that were checked, and in which this computer was not overruled. */
  readonly #agreed = new WeakSet<ChangingPart>();

  constructor(options: WaitingEntriesOptions) {
    this.#options = options;
    this.#search = new WaitingSearch(options);
  }

  /** `isLeftToOthers` is true if another online computer is responsible for some person's entries. */
  async resolve(library: Library, signal: AbortSignal): Promise<{ isLeftToOthers: boolean; searchMs: Millis }> {
    const { people, isOnline } = this.#options;
    const { imports } = people;
    const { self } = imports.writer;
    let isLeftToOthers = false;
    let searchMs = 0;
    for (const profile of new Set(imports.changing().map((part) => part.profile))) {
      await imports.inTurn(profile, async () => {
        await this.#takeBackOverruled(profile);

        const waiting = imports.changing().filter((part) => part.profile === profile && part.isWaiting);
        // A person's imports are all resolved by one computer, so that a play in several of them is written once.
        const writers = new Set(waiting.flatMap(({ origins }) => origins));
        const [first = self] = [...writers].filter((peer) => peer === self || isOnline(peer)).sort();
        isLeftToOthers ||= first !== self;
        if (first !== self) return;

        const startedAt = performance.now();
        const found = await this.#search.find(waiting, library, signal);
        searchMs += performance.now() - startedAt;
        if (found.keys.size > 0 && !signal.aborted)
          await new Arrival({ people, library }, profile, found).write(signal);
      });
    }
    return { isLeftToOthers, searchMs };
  }

  /** Undoes the overruled entries as if they were an import, so that what other imports contain stays. */
  async #takeBackOverruled(profile: Profile): Promise<void> {
    const { people, match } = this.#options;
    const { imports } = people;

    const undone = new Map<string, StoredPart>();
    for (const part of imports.changing()) {
      if (part.profile !== profile || !part.contested.includes(imports.writer.self) || this.#agreed.has(part)) continue;
      const { overruled } = await imports.read(part.key);
      if (overruled) undone.set(part.key, { ...overruled, id: 'overruled' });
      else this.#agreed.add(part);
    }

    const [past] = undone.values();
    if (past === undefined) return;

    const parts = [...(await imports.partsOf(profile)), ...undone.values()];
    await new Undo({ people, match, past, parts }).removeData();

    const batches = new Batches(imports.writer);
    for (const key of undone.keys()) {
      const { current } = await imports.read(key);
      const agreed = current && rewrittenPart({ ...current, entries: await entriesToRewrite(people, current) });
      await batches.add([agreed ?? { key, value: null }]);
    }
    await batches.flush();
  }
}
