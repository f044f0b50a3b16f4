// Faults in the recovery of a damaged database.
import type { Mutation } from '../mutation.ts';

export const DATABASE_RECOVERY: readonly Mutation[] = [
  {
    name: 'rescue-keeps-older-values',
    why: 'A recovery ignores sequence numbers, so it undoes changes and deletions.',
    patches: [
      {
        file: 'storage/rescue/rescue.ts',
        find: ' && row.sequence > (latest.get(row.key)?.sequence ?? 0)',
        replace: '',
      },
    ],
    trace: { file: 'storage/rescue', claim: 'a rescue keeps the latest value of each row' },
  },
  {
    name: 'recovery-exposes-private-backup',
    why: 'A recovery restores private data into an open house.',
    patches: [{ file: 'peer/recovery/database/recovery.ts', find: 'ask: core.open', replace: 'ask: false' }],
    trace: {
      file: 'recovery/recover-database',
      claim: 'an open house never gets a daily backup that has private data',
    },
  },
];
