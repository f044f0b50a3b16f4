// Texts of the Network section of Settings.
import { command } from '../../../lib/command.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const network = {
  title: 'Joining and moving',
  open: 'Your network is open. Anyone on your Wi-Fi can listen and edit playlists.',
  closed: 'Your network is private. People need an account, and new computers need the join code.',
  code: 'Join code',
  codeMore:
    'Anyone with this code has full access. On the new computer, enter it under “Join another network”, or run:',
  joinCommand: (): string => `${command()} network join CODE`,
  close: 'Make private',
  closeTitle: 'Make your network private?',
  closeMore: 'People will need an account to listen, and computers will need the join code.',
  outside: (computers: number): string =>
    `${plural(computers, { one: 'Your other computer stays', other: `Your ${number(computers)} other computers stay` })} open to everyone until you enter the code there.`,
  passphrase: 'Custom passphrase (optional)',
  passphraseMore: 'Use at least 12 characters, or leave it empty to get a random code.',
  openIt: 'Make open',
  openTitle: 'Make your network open?',
  openMore:
    'Anyone on your Wi-Fi will be able to listen and edit playlists without a password. Your own private playlists and private listening will be visible to them.',
  openOthers: (computers: number): string =>
    `You’ll need to do the same on ${plural(computers, { one: 'your other computer', other: `your ${number(computers)} other computers` })}.`,
  join: 'Join another network',
  joinMore: 'This computer will leave its current network and share its music with the new one.',
  joinLogin: (): string =>
    `If you don’t have an account there, run “${command()} login” on this computer to log back in.`,
  joinCode: 'Join code or passphrase',
  joinIt: 'Join',
  badCode: 'That join code isn’t valid. Copy the whole code, or enter the passphrase exactly.',
  changing: 'Switching networks…',
  nowIn: (name: string): string => `This computer is now on the network “${name}”.`,
  empty: 'No other computers were found. Check that they’re online and that you entered the code correctly.',
  stayed: 'Your playlists and likes are still on the previous network.',
  bring: 'Copy them to this network',
  bringTitle: 'Copy playlists and likes to this network?',
  bringMore: 'The copy is permanent. The previous network keeps everything too.',
  bringOpen: 'This network is open, so anyone on your Wi-Fi can see what you copy, even if it’s private.',
  unprotected: (names: readonly string[]): string =>
    `Until this network has accounts, everyone in it can see the private playlists and listening of: ${names.join(', ')}.`,
  bringIt: 'Copy',
  whose: 'Whose data',
  everyone: 'Everyone',
  namesake: (name: string, newName: string): string =>
    `Both networks have the name ${name}. Yours will be copied separately as ${newName}.`,
  combined: (name: string): string => `The playlists, likes and history of ${name} will be combined.`,
  samePerson: (name: string): string => `${name} on this network is the same person`,
  passwordOf: (name: string): string => `Password for ${name} on this network`,
  noConsent: 'Nothing was copied. Check the password and try again.',
  namesUnknown:
    'Names couldn’t be compared with the other computers. People with the same name may end up sharing a profile.',
  othersPrivate: (names: readonly string[]): string =>
    `These people have private playlists or private listening: ${names.join(', ')}. Their private data stays in the private network unless you include it.`,
  exposeOthers: 'Make their private data visible too',
  leftOut: (names: readonly string[]): string =>
    `Private data was left in the previous network for: ${names.join(', ')}.`,
  heldBack: (names: readonly string[]): string =>
    `Other computers joined while the network was open, so the earlier accounts haven’t returned, nor has the private data of: ${names.join(', ')}. Restore them only if all computers belong to that household.`,
  restorePrivate: 'Restore private data',
  previous: 'Previous network',
  previousMore: 'This computer keeps any playlists and likes from its previous network.',
  uniteMore: 'All computers will share everything. This can’t be undone.',
  sharedNames: (names: readonly string[]): string =>
    `Both networks have these names: ${names.join(', ')}. People with the same name will share their playlists, likes and history.`,
  brought: 'Playlists and likes copied',
  handingOver: (songs: number): string => `Copying ${common.songs(songs)} to the computers that stay…`,
  back: 'Return to previous network',
  apart: (name: string): string =>
    `${name} is on a separate network with the same name. Each network has its own playlists.`,
  unite: 'Merge networks',
  united: 'Networks merged',
};
