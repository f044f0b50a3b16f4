// Faults in the rules that keep songs and playlists from being lost, each of which a unit test must notice.
import type { Mutation } from '../mutation.ts';

export const DATA_RULES: readonly Mutation[] = [
  {
    name: 'spare-apart-from-one-disk',
    why: 'With two music disks, a spare beside its original counts as protection.',
    patches: [{ file: 'peer/copies/protection/rule.ts', find: '.every(isApart)', replace: '.some(isApart)' }],
    trace: { file: 'copies/protection', claim: 'a spare must be apart from every music disk' },
  },
  {
    name: 'fat-overwrites-new-file',
    why: 'On FAT, a file that another program has just created is overwritten.',
    patches: [{ file: 'storage/files/durable.ts', find: 'await exists(path)', replace: 'false' }],
    trace: { file: 'storage/durable', claim: 'a file that has just appeared is not replaced either' },
  },
  {
    name: 'unplugged-partial-copy-counts',
    why: 'Partial copies on an unplugged disk count as protection.',
    patches: [{ file: 'peer/backup-disks/reports.ts', find: 'isTagsOnly(entry)', replace: 'false' }],
    trace: { file: 'backup-disks/reports', claim: 'only whole copies count on an unplugged disk' },
  },
  {
    name: 'missing-backup-leaves-its-drive',
    why: 'A missing backup counts as a second place beside a copy on the same drive.',
    patches: [{ file: 'peer/backup-disks/reports.ts', find: '{ ...away, ids }', replace: 'away' }],
    trace: { file: 'backup-disks/reports', claim: 'a missing backup is no second place' },
  },
  {
    name: 'previous-disk-counts',
    why: "The previous disk's record counts for a newly chosen folder.",
    patches: [
      {
        file: 'peer/core/migrations/disk-inventory.ts',
        find: 'dirname(each.root) === dirname(folder)',
        replace: 'true',
      },
    ],
    trace: { file: 'backup-disks/reports', claim: 'count for a newly chosen folder' },
  },
  {
    name: 'undo-ignores-other-computers',
    why: "An undo removes a song that another computer's upload relies on.",
    patches: [{ file: 'peer/features/uploads/undo-plan.ts', find: ', ...knownElsewhere', replace: '' }],
    trace: { file: 'uploads/undo-plan', claim: 'an undo leaves a song that an upload to another computer relies on' },
  },
  {
    name: 'half-written-playlist-accepted',
    why: 'A playlist follows a file that is still being written.',
    patches: [
      {
        file: 'peer/features/imports/following/follower.ts',
        find: 'file?.source.content === source.content && file.mtimeMs === mtimeMs',
        replace: 'file',
      },
    ],
    trace: { file: 'imports/follower', claim: 'a playlist file that is still being written changes nothing' },
  },
];
