// Texts of the welcome page, the folder picker and adding devices.
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const welcome = {
  title: ['Welcome home.', 'Let’s add your music.'],
  titleMany: ['You’re connected.', 'Now add your music.'],
  titleReady: ['Welcome home.', 'Your music is here.'],
  intro: 'The computers in your house find each other automatically and share one library.',
  privateFound: (names: string): string => `We found a private house (${names}).`,
  privateMore: 'If it’s yours, join it with an owner’s name and password.',
  folder: 'Where is your music?',
  inFiles: 'In my own files',
  inApp: 'On Spotify or another app',
  inAppMore: 'Bring your playlists, likes and history, and get a wishlist of the albums to buy.',
  imported: 'Your import is saved. Your wishlist shows which music to get first.',
  inBackup: 'In a backup',
  folderMore: 'Your files are never modified, and any other computers in your house back them up.',
  isOpen:
    'Anyone on your Wi-Fi can play and download your music, edit playlists, see what you play and add a computer, until you [make your house private].',
  noSongs: 'No songs have been found in these folders yet.',
  name: 'What’s your name?',
  nameMore: 'Everyone in the house gets their own likes and playlists.',
  hello: (name: string): string => `Hello, ${name}.`,
  listen: 'Start listening',
  found: (songs: number): string => `${common.songs(songs)} in your library.`,
  play: 'Play my music',
  done: 'Go to my library',
  addMore: 'More music:',
  ways: { folder: 'Add folder', upload: 'Upload', import: 'Import', restore: 'Restore' },
  syncing: (done: string, total: string): string => `Syncing your library: ${done} of ${total} changes.`,
  sample: 'Play test sound',
  sampleMore: 'Check that you can hear audio on this device.',
  house: 'A house at night, with a lit window for each computer',
};

export const startAtLogin = {
  label: 'Start at login',
  hint: (computer: string): string => `Start spotify-peer in the background whenever you log in to ${computer}.`,
  macPermissions:
    'You’ll then need to allow “node” under Privacy & Security in System Settings: Local Network, Media & Apple Music, and Files & Folders.',
  moved: 'Node or spotify-peer has moved since it started. Restart spotify-peer and try again.',
  otherService: 'A different spotify-peer service is already installed. Remove it first.',
  refused: 'The system refused this change. Check that you’re logged in to the computer itself, and try again.',
};

export const addDevices = {
  title: 'Add a phone or computer',
  phoneMore: 'Connect the phone to the same Wi-Fi, then scan this code or open:',
  phoneVpn: 'Connect the phone to the same VPN, then scan this code or open:',
  windows:
    'Windows blocks phones on a network marked Public. At home, open Settings > Network & internet > Properties in ' +
    'Windows, and choose Private. An administrator must also allow Node.js in Windows Firewall.',
  needsAccount: 'Your house is private, so first add yourself under People.',
  noAddress: (computer: string): string =>
    `Other devices can’t reach ${computer} at the moment. Check that it’s connected to your home network.`,
  qrCode: 'QR code with the address of your library',
  computer: 'Add another computer',
  computerMore: 'Install spotify-peer on it and start it on the same network. It joins by itself.',
  computerPrivate: 'Install spotify-peer on it and start it on the same network. It will ask for an owner’s password.',
};

export const picker = {
  title: (computer: string): string => `Choose a folder on ${computer}`,
  places: { music: 'Music', downloads: 'Downloads', home: 'Home folder' },
  path: 'Folder path',
  go: 'Go',
  up: 'Up one level',
  folders: 'Folders',
  empty: 'No folders in here.',
  more: (count: number): string => `And ${number(count)} more. Type a path to open one of them.`,
  audioFiles: (count: number): string =>
    plural(count, { one: '1 audio file here.', other: `${number(count)} audio files here.` }),
  included: 'Folders inside it are included.',
  add: 'Add this folder',
  adding: 'Adding…',
  homeTitle: 'This includes your whole home folder.',
  homeMore:
    'Everyone in your house will be able to play and copy every audio file in it, including voice messages and private recordings.',
  chooseAnother: 'Choose another folder',
  addAnyway: 'Share it anyway',
  notFound: 'There’s no folder at that path.',
  alreadyShared: 'This folder is already shared, because it’s inside one of your music folders.',
};
