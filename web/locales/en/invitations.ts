// Texts about letting people and computers into the house.
import { number, plural } from './intl.ts';

export const invitations = {
  invite: 'Invite a person',
  create: 'Create invitation',
  hasData: (name: string): string =>
    `Whoever opens this invitation gets the playlists, likes and listening history of ${name}, including private ones. For a different person, choose another name.`,
  samePerson: (name: string): string => `${name} was in this house before. Is this the same person?`,
  yesSame: 'Yes, give back their playlists, likes and history, including private ones',
  notSame: 'No, choose another name',
  rank: 'Invite as',
  may: {
    guest: 'Can only listen, on their own device.',
    member: 'Can listen, like songs, edit playlists and use the speakers.',
    owner: 'Can also manage people and computers.',
  },
  days: 'Access ends after',
  forDays: (days: number): string => plural(days, { one: '1 day', other: `${number(days)} days` }),
  always: 'Never',
  titleFor: (name: string): string => `Invitation for ${name}`,
  send: (name: string, day: string): string =>
    `Let ${name} scan this code, or send them the link. It works once, until ${day}, and won’t be shown again.`,
  qrCode: 'QR code of the invitation',
  link: 'Link',
  copy: 'Copy link',
  otherLink: 'A link for when that computer is off',
  unreachable: (computer: string): string => `Other devices can’t reach ${computer}, so this link only opens there.`,
  pending: (day: string): string => `Invitation expires ${day}`,
  usedTwice:
    'Locked out because their invitation was used twice. Their data was kept, but someone else may have seen or changed it. Create a new invitation to let them back in.',
  revoke: 'Revoke invitation',
  revoked: (name: string): string => `Revoked the invitation for ${name}`,
  welcome: (name: string): string => `Welcome, ${name}`,
  invitedBy: (owner: string, name: string): string =>
    `${owner} has invited you to listen to their music. Choose a password, which lets you log in as ${name} on any device.`,
  replacesLogin: (name: string): string => `${name} is logged in on this device. Accepting replaces that login.`,
  accept: 'Accept invitation',
  invalid: 'Couldn’t open this invitation',
  invalidMore: 'This invitation was already used, has expired or was revoked. Ask an owner for a new one.',
  openApp: 'Open spotify-peer',
};

export const goPrivate = {
  makePrivate: 'Make private',
  wantPrivate: 'Want to make it private?',
  title: 'Make your house private',
  about: 'Only people you invite will be able to listen. You’ll be the owner, so choose a password for yourself.',
  keepName: (name: string): string =>
    `Keep the name ${name} to keep your playlists and likes. You can change it later.`,
  otherData: (name: string): string => `You’ll get the playlists, likes and listening history of ${name}.`,
  hasOwner: 'Your house was private before, and its people are back. Enter the name and password that you had then.',
  noOwner: 'Your house has no owner yet, so nobody can be invited.',
  resume: 'Become the owner',
  closeOthers: 'Also close these computers to browsers and music apps. You’ll need each one’s login to add it.',
  offline: 'Offline, so it stays open until it joins.',
  closedTitle: 'This house is now private',
  closed: (computer: string, by: string): string => `${by} made the house private, so ${computer} is closed.`,
  closedMore: 'Other browsers and music apps can’t use it until it joins.',
  listenThere: (by: string): string => `To listen, log in on ${by}.`,
  wayBack: (computer: string): string =>
    `To add ${computer} to the private house, or to keep it open, run this on it and open the link that it prints:`,
  orAppMenu: 'You can also open spotify-peer from its app menu.',
  stayOpen: 'Stay open',
  lastTitle: 'Your computers',
  youAreOwner: (name: string): string => `You’re logged in as ${name}.`,
  allPrivate: 'Your house is now private.',
  states: {
    joined: (_name: string): string => 'Joined.',
    open: (name: string): string => `Still open to everyone. Open spotify-peer on it and select “Add ${name}”.`,
    closed: (name: string): string => `Closed until it joins. Open spotify-peer on it and select “Add ${name}”.`,
    reopened: (_name: string): string =>
      'Open to everyone again. To undo that, open its settings and select “Return to previous house”.',
    unseen: (name: string): string =>
      `Not found at the moment, and may be open to everyone. Switch it on, open spotify-peer on it and select “Add ${name}”.`,
  },
  fallback: 'If a computer doesn’t offer that:',
  done: 'Done',
  addTitle: (computer: string): string => `Add ${computer} to your private house`,
  addAbout: (computer: string): string =>
    `${computer} will share its music with that house. Your own playlists and likes come along.`,
  computer: 'Private computer',
  ownerName: 'Owner’s name',
  useCode: 'Use a join code instead',
  notOwner: 'That computer isn’t in your house, or that isn’t an owner’s name and password.',
  tooManyAttempts: 'Too many attempts. Wait a minute, or use a join code.',
  notFound: 'Couldn’t find that computer on a trusted network. Check that it’s switched on, or use a join code.',
  needsCode:
    'That computer couldn’t check your password. It may need an update, or you may need to log in there again. Use a join code instead.',
  added: (computer: string): string => `${computer} has joined your private house`,
  addedSyncing: (computer: string): string => `${computer} is still syncing. You can log in when it has finished.`,
};
