// Texts about backup disks.
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const backupDisks = {
  title: 'Backup disks',
  about: 'A USB disk can keep a backup of every song in your house.',
  addOn: (computer: string): string => `Add a backup disk on ${computer}`,
  extrasWithout: (computers: readonly string[]): string =>
    `Booklets and other extras on ${computers.join(', ')} have no backup. Connect a backup disk with enough space there.`,
  add: 'Add backup disk',
  choose: (computer: string): string =>
    `Choose a disk on ${computer}. The files that are already on it are left alone.`,
  noDrives: (computer: string): string => `Connect a disk to ${computer}, and it will appear here.`,
  free: (free: string, total: string): string => `${free} free of ${total}`,
  hasMusic: 'Your music is on this disk, so a backup here would fail with it.',
  inUse: 'Already a backup disk',
  path: 'Or enter a folder’s path',
  withData: 'Include playlists, likes and history',
  askWithData: 'Include playlists, likes and history?',
  keepSaving: (disks: readonly string[]): string => `Keep saving playlists, likes and history on ${disks.join(', ')}?`,
  yesWithData: 'Yes, include them',
  onlyMusic: 'No, only music',
  start: 'Start backup',
  taken: 'This disk has a backup of another library. You can restore it, or start a second backup beside it.',
  noSuchFolder: 'This folder doesn’t exist. Check the path, and that its disk is connected.',
  create: 'Create folder and start',
  restore: 'Restore backup',
  beside: 'Start second backup',
  states: {
    copying: 'Backing up…',
    complete: 'Up to date',
    waiting: 'Waiting for songs',
    full: 'Full',
    paused: 'Paused',
    failing: 'Backup failed',
    unrecognised: 'Not recognised',
    unplugged: 'Unplugged',
    overdue: 'Unplugged for over 30 days',
  },
  computerOffline: (computer: string): string => `${computer} is offline`,
  hasEverySong: 'Has every song',
  music: 'Music:',
  playlists: 'Playlists and likes:',
  userData: {
    saved: 'Up to date',
    pending: 'Recent changes aren’t saved yet',
    failed: 'Couldn’t be saved',
    outranked: 'A restore would choose earlier ones. See its computer’s page.',
    unknown: 'Recent changes may be missing',
    off: 'Not included',
    nowhere: 'No current backup on any disk or other computer',
  },
  savedAt: (time: string): string => `Last backup: ${time}`,
  saveNow: 'Save now',
  include: 'Include playlists',
  progress: (done: number, songs: number): string => `${number(done)} of ${common.songs(songs)}`,
  needs: (space: string): string => `Needs ${space} more`,
  lastComplete: (time: string): string => `Last full backup: ${time}`,
  canUnplug: (computer: string): string => `You can unplug it from ${computer}.`,
  keepConnected: (computer: string): string => `Keep it connected to ${computer}.`,
  forget: 'Forget',
  forgetTitle: (name: string): string => `Forget ${name}?`,
  forgetMore: 'It will no longer be updated or count as a backup. Its music won’t be deleted.',
  hasData: (people: string): string =>
    `Anyone who has this disk can read the playlists, likes and history on it${people && ` (${people})`}.`,
  mayHaveData:
    'It may also have unencrypted playlists, likes and history. To check and delete them, connect it to a computer and forget it there.',
  hasOtherData: 'Another backup on this disk has unencrypted playlists, likes and history, which won’t be deleted.',
  deleteData: 'Delete playlists, likes and history from the disk',
  neverRestored: 'This includes backups that this house never restored, which may be the only copy.',
  onlyThere: (songs: number): string =>
    `${common.songs(songs)} ${plural(songs, { one: 'is', other: 'are' })} only on that disk.`,
  full: (name: string, space: string): string =>
    `The backup disk ${name} is full, and needs ${space} more. Free up space on it, or add a larger disk.`,
  failing: (name: string): string => `The backup disk ${name} can’t be updated.`,
  paused: (name: string): string => `The backup disk ${name} is paused, so it gets no new songs.`,
  shared: (name: string): string =>
    `The backup on ${name} is paused because a music folder is inside it. It doesn’t make that folder’s songs safe.`,
  unshare: (computers: readonly string[]): string =>
    `Remove that music folder on the page of ${computers.join(', ')}. Its files stay on the disk. To keep its songs in your library, copy them to another music folder first.`,
  unplugged: (name: string): string => `The backup disk ${name} is unplugged, so it gets no new songs.`,
  overdue: (name: string): string => `Connect the backup disk ${name}. It has been away too long to count.`,
  whileOffline: (name: string, computer: string): string =>
    `The backup disk ${name} gets no new songs while ${computer} is offline.`,
  offlineTooLong: (name: string, computer: string): string =>
    `The backup disk ${name} no longer counts, because ${computer} has been offline too long.`,
  switchOn: (computer: string): string => `Switch ${computer} on, or connect the disk to another of your computers.`,
  connect: 'Connect it to any of your computers, and it catches up by itself. If it’s lost, an owner can forget it.',
  waiting: 'Switch on the computers that have these songs. The backup also waits while its computer is playing music.',
  unrecognised: (name: string): string =>
    `${name} is a clone of a backup disk, or is from a previous house. It’s left alone until you add it.`,
  sameDisk: (name: string): string =>
    `${name} seems to be on the same disk as the music, so it won’t survive its failure.`,
  cannotTell: (name: string): string =>
    `Can’t tell whether ${name} and the music are on separate disks, so it doesn’t count yet.`,
  separate: 'They’re separate',
  separateTitle: (name: string): string => `Is ${name} a separate disk?`,
  separateMore:
    'Another folder or partition on the music’s disk, or a disk in the same pool, can fail together with it.',
  held: (name: string, songs: number): string =>
    `Most of your music was changed or deleted, so ${name} still keeps ${common.songs(songs)}. If that was on purpose, empty the trash.`,
  heldLeftOut: (name: string, songs: number): string =>
    `${name} still keeps ${common.songs(songs)} that you no longer share. Add the music folder again on its computer, or empty the trash if that was on purpose.`,
  alsoHeld: (songs: number): string => `It also keeps ${common.songs(songs)} that you changed or deleted.`,
  emptyMore: 'Your backup disks will permanently lose the deleted songs too.',
  emptyElsewhere: 'In an open house, disks on other computers only remove the songs that were deleted on this one.',
  emptyHeld: 'The deleted songs on your backup disks will be permanently removed. This can’t be undone.',
};
