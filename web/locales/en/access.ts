// Texts about who can reach the house.
import { plural } from './intl.ts';

export const access = {
  away: (computer: string): string => `${computer} doesn’t trust the network it’s on.`,
  awayMore: 'Your library works here, but other devices on this network can’t use it.',
  isHome: 'Is this your home network?',
  isHomeMore:
    'Until you answer, other devices can’t connect. If you say yes, anyone on it can listen, edit playlists and copy your library.',
  atHome: 'Yes, I’m at home',
  notAtHome: 'No',
  ifHome: 'If this is your home, open spotify-peer on that computer and select “Trust”.',
  howToClose: 'At home, open House and select “Make private”.',
  exposed: 'Your library is open to the internet.',
  exposedMore: (host: string): string => `Anyone who can reach ${host} can listen and edit playlists.`,
  stillOpen: 'Not all of your computers are private yet.',
  locked: (name: string): string => `${name} is locked out.`,
  whatToDo: 'See what to do',
  nearby: (names: string, count: number): string =>
    plural(count, { one: `${names} is now private.`, other: `${names} are now private.` }),
  add: (computer: string): string => `Add ${computer}`,
  makePrivate: 'Make private',
  unavailable: 'This library isn’t available here',
  untrusted: 'The computer that hosts it doesn’t trust this network. That also happens when you get a new router.',
  internet: 'It can only be used at home. To use it over the internet, its owner needs to make it private.',
  tunnel:
    'It can only be used at home, and you’re connecting over a VPN. To use it from anywhere, its owner needs to make it private.',
  trust: 'Trust',
};
