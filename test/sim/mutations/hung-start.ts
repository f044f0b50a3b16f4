// Faults that take silence for absence.
import type { Mutation } from '../mutation.ts';

export const HUNG_START: readonly Mutation[] = [
  {
    name: 'hung-folder-forgotten',
    why: 'A start takes a share that hangs for a mistyped folder, and forgets it.',
    patches: [{ file: 'peer/core/startup/folder-choice.ts', find: 'isUnknown: false', replace: 'isUnknown: true' }],
    trace: { file: 'core/stalled-start', claim: 'a start remembers a folder that hangs' },
  },
  {
    name: 'busy-peer-not-running',
    why: 'Commands say that a busy peer is not running.',
    patches: [{ file: 'bin/client.ts', find: "health === 'absent'", replace: 'true' }],
    trace: { file: 'bin/blocked-process', claim: 'a peer that misses the first request is still running' },
  },
];
