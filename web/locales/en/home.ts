// Texts of the home page and the login.

export const home = {
  stopped: 'Pick up where you left off',
  stoppedElsewhere: (when: string): string => `Last played on another device · ${when}`,
  playsOn: (device: string): string => `Playing on ${device}`,
  playHere: 'Play here',
  playing: 'Now playing',
  goOn: (at: string): string => `Resume from ${at}`,
  fromStart: 'Start over',
  then: 'Next:',
  afterThat: 'Then:',
  sounding: 'Playing around the house',
  seeHouse: 'See all',
  listens: (person: string, room: string): string => `${person} on ${room}`,
  playToo: 'Play this song',
  listenAlong: 'Listen along',
  recent: 'Recently played',
  history: 'Show history',
  newAlbums: 'Recently added',
  allNew: 'See all',
  chance: 'Random picks',
  chanceMore: 'Updated daily',
  kinds: {
    playlist: 'Playlist',
    liked: 'Playlist',
    album: 'Album',
    artist: 'Artist',
    mix: 'Mix',
    station: 'Station',
    folder: 'Folder',
  },
};

export const nameField = { yourName: 'Your name', newName: 'New name', save: 'Save' };

export const login = {
  title: 'Log in',
  who: 'Choose your name',
  you: 'You',
  else: 'Someone else',
  name: 'Name',
  password: 'Password',
  passwordOf: (name: string): string => `Password for ${name}`,
  enter: 'Log in',
  before: 'These people have logged in on this device. Your password works on every computer in the house.',
  new: 'Your password works on every computer in the house.',
  forgotten: 'Forgot it? An owner can reset it on the House page.',
  noAccount: 'New here? Ask an owner to invite you.',
  isYours: 'Setting up spotify-peer?',
  useLink: 'Run this command on the computer, and open the link it prints:',
  unrestricted: 'This device is logged in without a name, so it shows everyone’s private playlists and listening.',
  useAccount: 'Log in as yourself',
};
