// Faults that would make emptying part of the trash, or undoing an upload, delete more than was asked for, or that
// would pass on what is no longer shared.
import type { Mutation } from '../mutation.ts';

const trace = { file: 'recovery/empty-trash', claim: 'search terms empty only the songs that match' };

export const TRASH_FAULTS: readonly Mutation[] = [
  {
    name: 'unshared-song-is-sent',
    why: 'Any computer gets the copies of a song that is no longer shared.',
    patches: [{ file: 'peer/copies/trash/withheld-songs.ts', find: '!sharers.includes(asker)', replace: 'false' }],
    trace: { file: 'recovery/withheld-songs', claim: 'is only sent to the computer that stopped sharing' },
  },
  {
    name: 'partial-emptying-writes-time',
    why: 'Emptying part of the trash is recorded as emptying all of it.',
    patches: [{ file: 'peer/copies/trash/trash.ts', find: 'changesFor(records)', replace: 'changesForAll(records)' }],
    trace,
  },
  {
    name: 'visitor-empties-trash',
    why: "Any computer in an open house can erase the other computers' copies of deleted songs.",
    patches: [
      { file: 'peer/copies/trash/emptyings.ts', find: 'this.deletersOf(deletion).includes(origin)', replace: 'true' },
    ],
    trace: { file: 'recovery/trash', claim: 'in an open house, only this computer or the one that deleted a song' },
  },
  {
    name: 'blank-search-empties-trash',
    why: 'Search terms without any word, such as an unset shell variable, empty the whole trash.',
    patches: [{ file: 'peer/recovery/trash-search.ts', find: 'wordsOf(typed).words.length === 0', replace: 'false' }],
    trace,
  },
  {
    name: 'undo-removes-changed-files',
    why: 'Undoing an upload treats a file that was edited since as its own.',
    patches: [
      { file: 'peer/features/uploads/undo-plan.ts', find: '(await hashOfFile(path)) === file.sha256', replace: 'true' },
    ],
    trace: { file: 'uploads/undo', claim: 'files that were there, have changed' },
  },
  {
    name: 'undo-keeps-nothing',
    why: 'Undoing an upload removes its files without keeping them first.',
    patches: [
      { file: 'peer/features/uploads/undone.ts', find: 'await this.#files.keep(removal, files, signal);', replace: '' },
    ],
    trace: { file: 'uploads/undo', claim: 'the only files of an upload wait in the trash' },
  },
  {
    name: 'evicts-before-first-scan',
    why: 'At the start, a full cache evicts the last copy of a song that was deleted while the computer was off.',
    patches: [{ file: 'peer/copies/eviction/start-evicting.ts', find: 'own.length === 0', replace: 'true' }],
    trace: { file: 'copies/shared-originals', claim: 'an overfull cache keeps the spares' },
  },
];
