// Faults that would keep a computer or its disks from resting.
import type { Mutation } from '../mutation.ts';

export const STAYING_AWAKE: readonly Mutation[] = [
  {
    name: 'copying-keeps-awake',
    why: 'Background copying keeps a laptop awake.',
    patches: [{ file: 'peer/core/session/sharing.ts', find: ' && catalog.leaves(self)', replace: '' }],
    trace: { file: 'core/stay-awake', claim: 'restoring and listening keep computers awake, and copying does not' },
  },
  {
    name: 'apps-scan-without-limit',
    why: 'Every startScan from a music app walks all music folders.',
    patches: [{ file: 'peer/library/requested-scans.ts', find: 'clock.now() + SCAN_PAUSE_MS', replace: '0' }],
    trace: {
      file: 'library/requested-scans',
      claim: 'requests during the pause share one later scan, and the status waits for other computers',
    },
  },
];
