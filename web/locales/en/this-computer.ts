// Texts of a computer's page.
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const thisComputer = {
  title: 'This computer',
  online: 'Online',
  settingsThere: 'Its music folders, copies and other settings open at its own address.',
  openSettings: (name: string): string => `Open ${name}’s settings`,
  backTo: (name: string): string => `Back to ${name}`,
  openThere: (name: string): string => `Open the web app on ${name} itself, and select its window in House.`,
  unknown: 'Computer not found',
  unknownMore: 'It may have been forgotten, or moved to another house.',
  stop: 'Stop',
  stopTitle: (name: string): string => `Stop spotify-peer on ${name}?`,
  stopped: (name: string): string => `You stopped spotify-peer on ${name}`,
  startAgain: 'To start it again, run this there:',
  stopMore: 'Its web app, its speaker and songs that only it has will be unavailable until you start it again there.',

  checkNetwork: 'Check network',
  checking: 'Checking…',
  noFindings: 'No network problems found.',
  cause: (_id: string, english: string): string => english,
  normalAlone: 'That’s normal if you only have one computer.',
  responds: (name: string): string => `${name} is responding.`,
  silent: (name: string): string => `${name} isn’t responding.`,
  saveReport: 'Save report',

  retire: 'Retire',
  retireMore: 'Your other computers will copy and verify its songs, so keep them all on. Nothing is deleted.',
  cancelRetiring: (name: string): string => `Keep ${name}`,
  notYet: (name: string): string => `Don’t erase ${name} yet.`,
  nobodyOnline: 'Turn on a computer that is staying.',
  folderMissing: (name: string): string => `Reconnect or remove the missing music folder on ${name}.`,
  copying: (songs: number): string => `${common.songs(songs)} left to copy.`,
  backedUp: (songs: number): string => `Keep your backup disk: it has ${common.songs(songs)} not yet handed over.`,
  verifying: (songs: number): string => `${common.songs(songs)} left to verify.`,
  damagedThere: (songs: number): string => `Repair ${common.songs(songs)} on your other computers.`,
  syncing: 'It’s still scanning or syncing.',
  stuck: 'Progress has stopped. Check that the other computers have space for copies and aren’t playing music.',
  unverified: 'Some songs couldn’t be verified. Update your other computers, and check them for online-only files.',
  diskMissing: 'Connect the disk that holds its copies.',
  inTrash: (songs: number): string =>
    `It has the last copy of ${common.songs(songs)} in the trash. Restore what you want, and empty the trash.`,
  leftBehind: (songs: number): string =>
    `Save ${common.songs(songs)} from a previous house with “Restore as files” below.`,
  safeToErase: (name: string): string =>
    `Its songs are verified on your other computers. ${name} is safe to erase once you’ve saved any other files.`,
  onlyOnDisk: (songs: number, name: string): string =>
    `Only a backup disk has ${common.songs(songs)}, because your other computers are out of space. Keep that disk connected. ${name} is safe to erase once you’ve saved any other files.`,
  chooseSuccessor: (name: string): string => `Anyone using ${name} can reset passwords. Which computer takes over?`,

  forget: (name: string): string => `Forget ${name}`,
  forgetMore: 'If it’s gone for good, remove it from your house.',
  former: 'Former computers',
  nothingLost: 'No songs will leave your library.',
  notCounted: (name: string): string =>
    `${name} can’t be reached, so music added to it since it was last online isn’t counted. Check it before you erase it.`,
  alarmsOff: (alarms: number): string =>
    `${plural(alarms, { one: 'An alarm uses', other: `${number(alarms)} alarms use` })} its speaker, and will be turned off.`,
  copiesStay: 'Songs that have a copy stay, and restoring turns them back into files.',
  restoreFirst: 'Restore first',
  resetsLost: (name: string): string => `Only ${name} can reset some passwords. Log in as an owner to take that over.`,
  localNetworks: 'Local networks',
  localNetworksMore: 'Your library is only open to devices on networks that you trust.',
  trusted: 'Trusted',
  notTrusted: 'Not trusted',
  untrust: 'Stop trusting',
  trustTitle: 'Trust this network?',
  trustMore:
    'Anyone on it will be able to listen, edit playlists and copy your library. Your other computers on it will trust it too. Only do this at home.',
};
