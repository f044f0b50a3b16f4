// Faults that would make emptying part of the trash delete more than was asked for.
import type { Mutation } from '../mutation.ts';

const trace = { file: 'recovery/empty-trash', claim: 'search terms empty only the songs that match' };

export const TRASH_FAULTS: readonly Mutation[] = [
  {
    name: 'partial-emptying-writes-time',
    why: 'Emptying part of the trash makes release 0.3 empty all of it.',
    patches: [{ file: 'peer/copies/trash.js', find: 'changesFor(records)', replace: 'changesForAll(records)' }],
    trace,
  },
  {
    name: 'blank-search-empties-trash',
    why: 'Search terms without any word, such as an unset shell variable, empty the whole trash.',
    patches: [{ file: 'peer/recovery/trash-search.js', find: 'wordsOf(typed).words.length === 0', replace: 'false' }],
    trace,
  },
  {
    name: 'evicts-before-first-scan',
    why: 'At the start, a full cache evicts the last copy of a song that was deleted while the computer was off.',
    patches: [{ file: 'peer/copies/start-evicting.js', find: 'own.length === 0', replace: 'true' }],
    trace: { file: 'copies/shared-originals', claim: 'an overfull cache keeps the spares' },
  },
];
