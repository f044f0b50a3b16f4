// Faults that would expose the names of folders and files.
import type { Mutation } from '../mutation.ts';

const MARKS = 'peer/core/this-computer/marks';

export const SHOWN_FOLDERS: readonly Mutation[] = [
  {
    name: 'hidden-folder-announced',
    why: 'A hidden music folder inside a shown one announces its names.',
    patches: [{ file: `${MARKS}/directory-registers.ts`, find: ' || !marks.shown.includes(root)', replace: '' }],
    trace: {
      file: 'core/folder-announcer',
      claim: 'only songs below a shown music folder are announced, by their displayed names',
    },
  },
  {
    name: 'shown-after-opening',
    why: 'Folders that were shown to a private house stay shown once it is open.',
    patches: [{ file: `${MARKS}/audience.ts`, find: '!isOpen && ', replace: '' }],
    trace: { file: 'core/folder-announcer', claim: 'folders stay shown only in the house that they were shown to' },
  },
  {
    name: 'names-carried-into-open-house',
    why: 'Opening a private house publishes the names that its other computers have shown.',
    patches: [{ file: 'peer/core/networks/former.ts', find: ' || this.#hasShownFolders(key)', replace: '' }],
    trace: { file: 'core/shown-folders', claim: "opening a private house takes no computer's names along" },
  },
];
