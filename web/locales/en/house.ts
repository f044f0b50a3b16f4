// Texts of the House page.
import type { StatusJson } from '../../../lib/api/status.ts';
import type { Moment } from '../shared/intl.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

interface Counts {
  readonly on: number;
  readonly off: number;
  readonly unreachable: number;
}

/** The name of a role, and its description. */
type Role = readonly [name: string, about: string];

const listed = (names: readonly string[]): string => (names.length > 0 ? ` (${names.join(', ')})` : '');
const also = (count: number, state: string): string => (count === 0 ? '' : `, ${number(count)} ${state}`);
const and = (parts: readonly string[]): string => new Intl.ListFormat('en-GB').format(parts);
const songsAre = (songs: number): string => `${common.songs(songs)} ${plural(songs, { one: 'is', other: 'are' })}`;
const songsHave = (songs: number): string => `${common.songs(songs)} ${plural(songs, { one: 'has', other: 'have' })}`;

export const jobs = {
  gateway: ['Gateway', 'Serves the web app at the shared address'],
  coordinator: ['Coordinator', 'Assigns the other roles'],
  music: ['Copies', 'Keeps songs on several computers'],
  users: ['People', 'Keeps people’s names unique'],
  recommendations: ['Mixes', 'Creates everyone’s daily mixes'],
} as Readonly<Record<'coordinator' | keyof StatusJson['roles'], Role>>;

export const house = {
  counting: 'Checking your music…',
  empty: 'There’s no music in your house yet.',
  retiring: (name: string): string => `Retiring ${name}.`,
  notRestored: 'There’s more to restore.',
  needsAttention: 'Your house needs attention.',
  allSafe: 'Your music is safe.',
  noneSafe: 'Your music isn’t safe yet.',
  someSafe: (safe: number, songs: number): string =>
    `${number(safe)} of ${common.songs(songs)} ${plural(safe, { one: 'is', other: 'are' })} safe.`,
  reliesOn: (name: string, since: Moment): string =>
    `This includes ${name}, which has been offline since ${since.text}.`,
  reliesOnApart: (name: string): string => `This includes ${name}, which is in another house for now.`,
  trash: 'Trash',
  leftOut: (songs: number): string => `${common.songs(songs)} no longer shared`,
  uploads: 'Add music',
  on: ({ on, off, unreachable }: Counts): string =>
    off + unreachable === 0
      ? `${common.computers(on)} online.`
      : `${number(on)} online${also(off, 'offline')}${also(unreachable, 'unreachable')}.`,
  listen: (people: number): string => plural(people, { one: 'is listening', other: 'are listening' }),
  more: (count: number): string => `${number(count)} more ${plural(count, { one: 'transfer', other: 'transfers' })}`,
  computers: 'Your computers',
  offSince: (time: string): string => `Offline since ${time}`,
  off: 'Offline',
  inPrivateHouse: 'Online, in a private house',
  inOpenHouse: 'Online, in an open house',
  remote: 'In another location',
  unreachable: 'Unreachable',
  quiet: 'Idle',
  version: (version: string): string => `Version ${version}`,
  noAnswer: 'Not responding',
  leaving: 'Preparing to leave',
  listens: (people: string): string => `${people} is listening`,
  toOne: (name: string): string => `to ${name}`,
  toMany: (count: number): string => `to ${common.computers(count)}`,
  fromOne: (name: string): string => `from ${name}`,
  copiesFrom: (name: string): string => `copying from ${name}`,
  onlyHere: 'only here',
  elsewhereToo: (songs: string): string => `${songs}, all available elsewhere`,
  keepsMore: (wanted: number): string =>
    `A song is safe once it has a copy on another computer or a backup disk. The goal is to keep each one on ${common.computers(wanted)}.`,
  groups: { devices: 'Devices', music: 'Music', backups: 'Backups', other: 'Behind the scenes' },
  copies: 'Copies on your computers',
  work: 'Technical details',
  workMore: 'If a computer goes offline, another one takes over its roles.',
  workHere: 'Each location has its own roles. These are the ones here.',
  whatIf: (name: string): string => `What if ${name} goes offline?`,
  anotherOne: 'Another computer',
  takesOver: (name: string, job: string): string => `${name} takes over: ${job}.`,
  nobody: (job: string): string => `No other computer can take over: ${job}.`,
  nobodyHere: (job: string): string => `No other computer in this location can take over: ${job}.`,
  remoteRoles: 'Its location has its own roles. To see who would take them over, open this page there.',
};

export const attention = {
  title: 'Needs attention',
  databaseDamaged: (name: string): string => `The database on ${name} is damaged.`,
  databaseDamagedMore: 'Songs, playlists or likes may be missing, and daily backups are paused.',
  recover: 'Recover database',
  lost: (name: string, date: string): string => `${name} has lost recent changes (noticed on ${date}).`,
  lostMore: 'Its disk may be failing. Check your playlists, and that anything you recently made private still is.',
  vanished: (songs: number, date: string): string => `${common.songs(songs)} disappeared from your library on ${date}.`,
  vanishedMore: 'Their files were deleted or moved out of the music folders.',
  notBackedUp: 'No backup was found, so look in your system’s Trash or Recycle Bin.',
  trashAtRisk: (songs: number): string => `Space is running out, so the trash may lose ${common.songs(songs)} early.`,
  wipedTags: (songs: number): string => `The tags of ${common.songs(songs)} were wiped.`,
  openTrash: 'Open Trash',
  copyOnly: (songs: number): string => `There’s no readable original for ${common.songs(songs)}, only a backup.`,
  filesOnRetiring: (songs: number): string =>
    `Once the retiring computer is gone, ${common.songs(songs)} will have no original, only copies.`,
  leftBehind: (name: string, songs: number): string =>
    `${common.songs(songs)} from a previous house may exist only on ${name}.`,
  restoreFiles: 'Restore as files',
  disk: {
    full: (name: string): string => `The disk on ${name} is full, so changes can’t be saved.`,
    failing: (name: string): string => `${name} can’t write to its disk, so changes can’t be saved.`,
  },
  diskAdvice: {
    full: 'Delete files that you don’t need from that disk. Saving resumes by itself.',
    failing: 'Check that the disk is connected and isn’t read-only. Saving resumes by itself.',
  },
  unreadableFolders: (name: string, count: number, folders: readonly string[]): string =>
    `${name} can’t read ${plural(count, { one: 'a music folder', other: `${count} music folders` })}${listed(folders)}.`,
  lostSongs: (name: string, songs: number): string => `${songsAre(songs)} missing from ${name}.`,
  lostSongsMore: 'Restore the music, or move it to the trash if you deleted it.',
  ignoredSongs: (name: string, songs: number): string =>
    `${name} stopped sharing ${common.songs(songs)} because of an ignore file. To undo this, edit or delete it.`,
  ifGone: 'If the music is gone for good, restore it from its copies on a computer’s page.',
  checkFolders: 'Check folders',
  damaged: (name: string): string => `${name} has damaged or unreadable music files.`,
  repair: 'Repair files',
  offWithSongs: (name: string, songs: number): string => `${songsAre(songs)} unavailable until you switch ${name} on.`,
  unreachableWithSongs: (name: string, songs: number): string =>
    `${songsAre(songs)} unavailable until ${name} can be reached.`,
  showSongs: 'Show songs',
  loading: 'Loading…',
  noSongList: 'Couldn’t load the songs.',
  more: (songs: number): string => `And ${number(songs)} more.`,
  copiesDisk: (name: string): string => `The disk with the copies of ${name} is unplugged.`,
  lastSeen: ({ text, isTime }: Moment): string => `It was last seen ${isTime ? 'at' : 'on'} ${text}.`,
  dataFailed: (disk: string): string => `Playlists and likes couldn’t be saved on ${disk}.`,
  dataOutranked: (disk: string): string => `${disk} has earlier playlists, which a restore would choose over yours.`,
  dataNowhere: (disk: string): string => `Your playlists and likes aren’t backed up on ${disk} or any other disk.`,
  checkDisk: 'Check backup disk',
  shortfall: (songs: number, space: string): string =>
    `${common.songs(songs)} can’t be copied: ${space} more space is needed.`,
  makeSpace: (name: string): string => `Make space on ${name}`,
  onlyComputer: (name: string): string => `${name} is your only computer, and it has no backup disk.`,
  sameDisk: (songs: number): string => `${songsHave(songs)} a copy, but it may be on the same disk as the original.`,
  copiesOff: (songs: number): string => `${songsHave(songs)} no copy, because copies are turned off.`,
  turnOnCopies: 'Turn on copies',
  copying: (songs: number): string => `${songsAre(songs)} being backed up in the background.`,
  noBackup: (songs: number): string => `${songsHave(songs)} no backup yet.`,
  elsewhere: (name: string): string =>
    `Add a backup disk, or turn on “Keep copies of songs from another location” here and on ${name}.`,
  stillOpen: (names: readonly string[]): string =>
    `Your house is private, but ${and(names)} ${plural(names.length, { one: 'is', other: 'are' })} still open to everyone nearby.`,
  finishPrivate: 'Finish going private',
  notJoined: (names: readonly string[]): string => `Your private house doesn’t include ${and(names)} yet.`,
  assumed: (name: string, lan: string): string => `${name} assumes that ${lan} is your home network. Is it?`,
  untrusted: (lan: string): string => `Devices on ${lan} can’t use your library.`,
  syncFailing: (name: string, other: string): string => `${name} can’t sync with ${other}, and keeps trying.`,
  otherVersion: (name: string): string => `${name} runs an incompatible version of spotify-peer.`,
  outdated: (name: string): string =>
    `${name} runs a version that is too old for this house. Update spotify-peer there.`,
  update: 'Update spotify-peer on all your computers.',
  leaving: (name: string): string => `${name} is being retired, so it no longer keeps songs safe.`,
  apart: (name: string): string => `${name} belongs to a separate house with the same name.`,
  checkingFiles: (name: string): string =>
    `${name} found a damaged file, so it doesn’t keep songs safe until it has checked the rest.`,
  keepChecking: (name: string): string => `Leave ${name} on, with its disks connected, until the check has finished.`,
  notVerifying: (name: string): string => `${name} doesn’t check its files for damage.`,
  missingLibraries: (names: readonly string[]): string =>
    `No computer has ${plural(names.length, { one: 'the library', other: 'the libraries' })} ${and(names)} any more. Choose ${plural(names.length, { one: 'its folder', other: 'their folders' })} again, on the computer with the music.`,
  setLibraries: 'Set libraries',
  turnOnCheck: 'Turn on monthly check',
  openSettings: 'Open settings',
  howToFix: 'How to fix it',
};

export const switchOff = {
  yes: (name: string): string => `You can switch off ${name}. All songs stay available.`,
  yesBut: (name: string, speakers: readonly string[]): string =>
    `You can switch off ${name}. All songs stay available, but you can’t play on the ${plural(speakers.length, { one: 'speaker', other: 'speakers' })} ${and(speakers)} without it.`,
  keepOn: (name: string, reasons: readonly string[]): string => `Keep ${name} on: ${and(reasons)}.`,
  isLast: 'it’s the only computer online',
  songs: (songs: number): string => `${common.songs(songs)} would be unavailable`,
  alarms: (alarms: number): string =>
    `${number(alarms)} ${plural(alarms, { one: 'alarm', other: 'alarms' })} wouldn’t ring`,
  interrupts: (people: readonly string[]): string => `the music would be interrupted for ${and(people)}`,
  scanning: 'it’s still scanning its music folders',
  checking: (name: string): string => `Checking ${name}…`,
  songsOnly: (name: string): string =>
    `All songs stay available without ${name}, but its speakers and alarms couldn’t be checked.`,
  unreachable: (name: string): string => `${name} is online, but can’t be checked from here.`,
  isOff: (name: string): string => `${name} is offline, and no songs are missing because of it.`,
  isMissed: (name: string, songs: number): string => `${name} is offline, so ${songsAre(songs)} unavailable.`,
  yourSong: 'Your song keeps playing from another computer.',
  songOf: (person: string): string => `${person}’s song keeps playing from another computer.`,
  browserOn: (person: string, name: string): string =>
    `${person} seems to be listening in a browser on ${name} itself.`,
};

export const demo = {
  title: 'Demo',
  start: 'See what happens when a computer fails in the middle of a song.',
  play: 'Play a song',
  comesFrom: (name: string): string => `Your song is coming from ${name}. Stop it without warning, and keep listening.`,
  waiting: (name: string): string => `Waiting until the songs on ${name} have copies…`,
  crash: (name: string): string => `Crash ${name}`,
  hasCrashed: (name: string): string => `${name} has crashed. Watch the other computers take over its roles.`,
  restart: (name: string): string => `Restart ${name}`,
  silent: 'not responding',
  electing: 'Electing…',
  assigning: 'Assigning…',
  was: (name: string): string => `was ${name}`,
};
