// Texts about accounts and privacy.
import { number, plural } from './intl.ts';

export const people = {
  title: 'People',
  you: 'Profile',
  youMore: 'Your playlists, likes and listening history are saved under this name.',
  nameIs: (name: string): string => `Switched to ${name}`,
  more: 'Each person has one account, which works on every computer in the house.',
  rename: 'Rename',
  renameTitle: (name: string): string => `Rename ${name}`,
  renameOrNew: (name: string): string => `Rename ${name}, or start a new profile?`,
  renameMore: 'Renaming keeps playlists, likes and listening history. Music apps can still log in with the old name.',
  newName: 'New name',
  newProfile: 'Start a new profile',
  renamed: (from: string, to: string): string => `Renamed ${from} to ${to}`,
  nameLost: (name: string): string => `Someone else took the name ${name} too, so you have your earlier name again.`,
  thatsYou: '(you)',
  logOut: 'Log out',
  ranks: { owner: 'Owner', member: 'Member', guest: 'Guest' },
  until: (day: string): string => `until ${day}`,
  wanted: (name: string): string =>
    `Can also log in as ${name}. Two people took that name while the computers couldn’t reach each other.`,
  apps: (count: number): string =>
    count === 0 ? 'No music apps' : plural(count, { one: '1 music app', other: `${number(count)} music apps` }),
  former: (count: number): string =>
    plural(count, { one: '1 profile without an account', other: `${number(count)} profiles without an account` }),
  formerMore: 'Can’t log in without an account',
  givePassword: 'Create account',
  password: 'Password',
  add: 'Add person',
  letGuestIn: 'Add guest',
  name: 'Name',
  rank: 'Account type',
  days: 'Access expires after',
  forDays: (days: number): string => plural(days, { one: '1 day', other: `${number(days)} days` }),
  always: 'Never',
  tell: 'Use at least 8 characters. Give it to them now, because it can’t be shown again.',
  yours: 'Use at least 8 characters.',
  taken: (name: string): string => `The name ${name} is already taken. Choose another one.`,
  newPassword: 'Change password',
  newPasswordOf: (name: string): string => `Change password for ${name}`,
  endsLogins: 'This logs them out on all devices. Their app passwords keep working.',
  endsYours: 'This logs you out on your other devices. Your app passwords keep working.',
  changed: (name: string): string => `Password changed for ${name}`,
  added: (name: string): string => `${name} can now log in`,
  remove: (name: string): string => `Remove ${name}`,
  removeAsk: (name: string): string => `Remove ${name}?`,
  removeMore: (name: string): string =>
    `${name} will be logged out everywhere, and their app passwords will stop working. Their playlists and likes are kept, and come back if you add the same name again.`,
  removed: (name: string): string => `Removed ${name}`,
  appPassword: 'Create app password',
  first: 'There are no accounts yet. Create one to log in from other devices.',
  firstTitle: 'Create your account',
  firstMore: 'You’ll be the owner, so you can add everyone else.',
  comeIn: 'Create account',
  notOwner: 'You’re logged in with this computer’s login link. To add or remove people, log in as an owner.',
  may: 'What each account type can do',
  mayOwner: 'can also manage people and computers',
  mayMember: 'can listen, like and edit',
  mayGuest: 'can only listen',
};

export const privacy = {
  privateListening: 'Keep my listening private',
  privateListeningMore: 'Hides what you play, like and rate from other people, and leaves it out of the charts.',
  needsAccounts: 'Others here can see what you play. Private listening requires a private network with accounts.',
  stillStored: 'The computers in your house still store private data, so anyone who manages one of them can read it.',
  older: (names: string): string =>
    `Everyone can still see your private playlists and listening on ${names}. Update spotify-peer there to hide them.`,
  stillOpen: (names: string): string =>
    `Everyone can still see your earlier playlists and listening on ${names}. Enter the join code there to hide them.`,
  reusedName: (name: string): string =>
    `${name} had an account before. The new account gets their playlists, likes and listening history, including private ones. For a different person, choose another name.`,
};
