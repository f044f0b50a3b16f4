// Texts about joining and moving between houses.
import { command } from '../../../lib/system/command.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const network = {
  title: 'Joining and moving',
  code: 'Join code',
  codeMore: 'Anyone with this code has full access. To add a computer, select “Join another house” there.',
  outside: (computers: number): string =>
    `${plural(computers, { one: 'Your other computer will be closed until you add it with its login', other: `Your ${number(computers)} other computers will be closed until you add each with its login` })}.`,
  openIt: 'Make open',
  openTitle: 'Make your house open?',
  openMore:
    'Anyone on your Wi-Fi will be able to listen and edit playlists without a password. Your own imports, wishlist, private playlists and private listening will be visible to them.',
  openOthers: (computers: number): string =>
    `You’ll need to do the same on ${plural(computers, { one: 'your other computer', other: `your ${number(computers)} other computers` })}.`,
  join: 'Join another house',
  joinMore: (computer: string): string => `${computer} will leave this house and share its music with the new one.`,
  joinLogin: (computer: string): string => `If you can’t log in there, run “${command('login')}” on ${computer}.`,
  joinCode: 'Join code',
  joinIt: 'Join',
  badCode: 'That join code isn’t valid. Copy the whole code, exactly as it’s shown.',
  changing: 'One moment…',
  nowIn: (computer: string, name: string): string => `${computer} is now in the house “${name}”.`,
  empty: 'No other computers were found. Check that they’re online and that you entered the code correctly.',
  stayed: 'Your playlists and likes are still in the previous house.',
  bring: 'Copy them to this house',
  bringTitle: 'Copy playlists and likes to this house?',
  bringMore: 'The copy is permanent. The previous house keeps everything too.',
  bringOpen: 'This house is open, so anyone on your Wi-Fi can see what you copy, even if it’s private.',
  unprotected: (names: readonly string[]): string =>
    `Until this house has an owner, everyone in it can see the imports, wishlists, private playlists and listening of: ${names.join(', ')}.`,
  bringIt: 'Copy',
  whose: 'Whose data',
  everyone: 'Everyone',
  namesake: (name: string, newName: string): string =>
    `Both houses have the name ${name}. Yours will be copied separately as ${newName}.`,
  restoredAs: (name: string, other: string, newName: string): string =>
    `${other} got a backup that may be ${name}’s. Your ${name} will be copied separately as ${newName}.`,
  combined: (name: string): string => `The playlists, likes and history of ${name} will be combined.`,
  samePerson: (name: string): string => `${name} in this house is the same person`,
  passwordOf: (name: string): string => `Password for ${name} in this house`,
  noConsent: 'Nothing was copied. Check the password and try again.',
  namesUnknown:
    'Names couldn’t be compared with the other computers. People with the same name may end up sharing their data.',
  othersPrivate: (names: readonly string[]): string =>
    `These people have imports, a wishlist, private playlists or private listening: ${names.join(', ')}. Their private data stays in the private house unless you include it.`,
  exposeOthers: 'Make their private data visible too',
  leftOut: (names: readonly string[]): string =>
    `Private data was left in the previous house for: ${names.join(', ')}.`,
  heldBack: (names: readonly string[]): string =>
    `Other computers joined while the house was open, so the earlier passwords haven’t returned, nor has the private data of: ${names.join(', ')}. Restore them only if all computers belong to that household.`,
  restorePrivate: 'Restore private data',
  previous: 'Previous house',
  previousMore: (computer: string): string => `${computer} keeps any playlists and likes from its previous house.`,
  brought: 'Playlists and likes copied',
  handingOver: (songs: number): string => `Copying ${common.songs(songs)} to the computers that stay…`,
  back: 'Return to previous house',
  apart: (name: string): string =>
    `${name} is in a separate house with the same name. Each house has its own playlists.`,
  joinHouseOf: (computer: string): string => `Join ${computer}’s house`,
};
