// Faults in the rules that keep songs and playlists from being lost, each of which a unit test must notice.
import type { Mutation } from '../mutation.ts';

const BACKUP_DISK = 'peer/copies/protection/backup-disk.js';

export const DATA_RULES: readonly Mutation[] = [
  {
    name: 'spare-apart-from-one-disk',
    why: 'With two music disks, a spare beside its original counts as protection.',
    patches: [{ file: 'peer/copies/protection/rule.js', find: '.every(isApart)', replace: '.some(isApart)' }],
    trace: { file: 'copies/protection', claim: 'a spare must be apart from every music disk' },
  },
  {
    name: 'fat-overwrites-new-file',
    why: 'On FAT, a file that another program has just created is overwritten.',
    patches: [{ file: 'storage/files/durable.js', find: 'await exists(path)', replace: 'false' }],
    trace: { file: 'storage/durable', claim: 'a file that has just appeared is not replaced either' },
  },
  {
    name: 'unplugged-partial-copy-counts',
    why: 'Partial copies on an unplugged disk count as protection.',
    patches: [{ file: BACKUP_DISK, find: 'cache.complete(id) && ', replace: '' }],
    trace: { file: 'copies/backup-disk', claim: 'only whole copies count on an unplugged disk' },
  },
  {
    name: 'previous-disk-counts',
    why: "The previous disk's record counts for a newly chosen folder.",
    patches: [{ file: BACKUP_DISK, find: 'path !== folder.path', replace: 'false' }],
    trace: { file: 'copies/backup-disk', claim: 'count for a newly chosen folder' },
  },
  {
    name: 'undo-ignores-other-computers',
    why: "An undo removes a song that another computer's upload relies on.",
    patches: [{ file: 'peer/uploads/undo-plan.js', find: ', ...knownElsewhere', replace: '' }],
    trace: { file: 'uploads/undo-plan', claim: 'an undo leaves a song that an upload to another computer relies on' },
  },
  {
    name: 'half-written-playlist-accepted',
    why: 'A playlist follows a file that is still being written.',
    patches: [
      {
        file: 'peer/imports/following/follower.js',
        find: 'file?.source.content === source.content && file.mtimeMs === mtimeMs',
        replace: 'file',
      },
    ],
    trace: { file: 'imports/follower', claim: 'a playlist file that is still being written changes nothing' },
  },
];
