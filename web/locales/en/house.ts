// Texts of the Your house page.
import type { StatusJson } from '../../../lib/api/status.ts';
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

export const jobs = {
  gateway: ['Gateway', 'Serves the web app at the shared address'],
  coordinator: ['Coordinator', 'Assigns the other roles'],
  music: ['Copies', 'Keeps songs on several computers'],
  users: ['Accounts', 'Keeps account names unique'],
  recommendations: ['Mixes', 'Creates everyone’s daily mixes'],
} as Readonly<Record<'coordinator' | keyof StatusJson['roles'], Role>>;

export const house = {
  on: ({ on, off, unreachable }: Counts): string =>
    off + unreachable === 0
      ? `${common.computers(on)} online.`
      : `${number(on)} online${also(off, 'offline')}${also(unreachable, 'unreachable')}.`,
  invite: 'Invite a person',
  trash: 'Trash',
  uploads: 'Uploads',
  nothingLost: 'All songs available.',
  away: (songs: number): string => `${common.songs(songs)} unavailable.`,
  awayMore: 'They’re only on computers that are offline. Turn those on to play them again.',
  awayUnreachable: 'They’re only on computers that are offline or can’t be reached from here.',
  awayElsewhere: 'None of your computers has them at the moment.',
  listen: (people: number): string => plural(people, { one: 'is listening', other: 'are listening' }),
  explain:
    'Each window is a computer, and it lights up when someone is listening there. The lines show music moving between computers.',
  aSong: 'Streaming a song',
  aCopy: 'Copying a song',
  more: (count: number): string => `${number(count)} more transfers`,
  hint: 'Select a window to see what would happen without that computer. Simulating doesn’t turn anything off.',
  rooms: 'Your computers',
  here: 'You’re here',
  offSince: (time: string): string => `Offline since ${time}`,
  off: 'Offline',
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
  whatIf: (name: string): string => `What if ${name} goes offline?`,
  safe: 'All songs stay available',
  wait: (songs: number): string =>
    plural(songs, {
      one: '1 song is only on this computer',
      other: `${common.songs(songs)} are only on this computer`,
    }),
  copying: 'Songs are being copied to other computers.',
  noCopies: 'No copies are being made. The other computers may be full or offline.',
  isOff: 'This computer is offline',
  isUnreachable: 'This computer is online, but can’t be reached from here',
  noneMissing: 'All of its songs are still available.',
  missingWithout: (songs: string): string => `Unavailable without it: ${songs}.`,
  yourSong: (name: string): string => `Your song keeps playing from ${name}.`,
  songOf: (person: string, name: string): string => `${person}’s song keeps playing from ${name}.`,
  another: 'another computer',
  anotherOne: 'Another computer',
  youSilent: 'Your music stops.',
  silent: (person: string): string => `${person}’s music stops.`,
  takesOver: (name: string, job: string): string => `${name} takes over: ${job}.`,
  nobody: (job: string): string => `No other computer can take over: ${job}.`,
  nobodyHere: (job: string): string => `No other computer in this location can take over: ${job}.`,
  remoteRoles: 'Its location has its own roles. To see who would take them over, open this page there.',
  lastOne: 'This is the only computer online, so all music would stop.',
  nobodyNotices: 'No one would notice.',
  showMe: 'Simulate',
  wentOff: (name: string): string => `Simulation: ${name} is offline`,
  back: 'End simulation',
  keeps: 'Copies',
  keepsMore: (songs: string, wanted: number): string =>
    `${songs} in your library. The goal is to keep each one on ${common.computers(wanted)}.`,
  unreadableFolders: (computer: string, count: number, names: readonly string[]): string =>
    `${computer} can’t read ${plural(count, { one: 'a music folder', other: `${count} music folders` })}${listed(names)}.`,
  damagedFiles: (computer: string): string => `${computer} has damaged or unreadable music files.`,
  uncounted: (songs: number): string =>
    `${common.songs(songs)} ${plural(songs, { one: 'isn’t', other: 'aren’t' })} counted there.`,
  counting: 'Counting songs…',
  work: 'Technical details',
  workMore: 'If a computer goes offline, another one takes over its roles.',
  workHere: 'Each location has its own roles. These are the ones here.',
  apart: (name: string): string => `${name} is on a separate network with the same name`,
};
