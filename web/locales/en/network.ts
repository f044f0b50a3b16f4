// Texts of the Network section of Settings.
import { command } from '../../../lib/command.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const network = {
  title: 'Network',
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
    'Anyone on your Wi-Fi will be able to listen and edit playlists without a password. Private playlists and private listening will be visible to them.',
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
  brought: 'Playlists and likes copied',
  handingOver: (songs: number): string => `Copying ${common.songs(songs)} to the computers that stay…`,
  back: 'Return to previous network',
  apart: (name: string): string =>
    `${name} is on a separate network with the same name. Each network has its own playlists.`,
  unite: 'Merge networks',
  united: 'Networks merged',
};
