// Faults that would take a music folder that is away for deleted.
import type { Mutation } from '../mutation.ts';

export const AWAY_FOLDERS: readonly Mutation[] = [
  {
    name: 'pulled-disk-believed',
    why: 'A pulled disk whose mount still answers counts as present.',
    patches: [{ file: 'storage/gate/presence.ts', find: 'blockDevices.wasPulled(dev)', replace: 'false' }],
    trace: { file: 'storage/scanner/away-folders', claim: 'a pulled disk that lists a folder as empty' },
  },
  {
    name: 'unresolved-folder-forgotten',
    why: 'The songs of a linked music folder go to the trash if it hangs at the start.',
    patches: [{ file: 'storage/scanner/folders/music-roots.ts', find: "folder.state === 'unknown'", replace: 'false' }],
    trace: { file: 'storage/scanner/away-folders', claim: 'a linked music folder loses nothing if the link hangs' },
  },
];
