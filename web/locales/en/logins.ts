// Texts about the two logins that a browser can have: an account, and a computer's own login.
export const logins = {
  title: 'Logins in this browser',
  account: 'Account',
  loggedInAs: (name: string): string => `Logged in as ${name}`,
  loggedOut: 'Not logged in',
  logIn: 'Log in with an account',
  logInMore:
    'Owners keep the computer login in this browser. Anyone else can get it back by opening a new login link afterwards.',
  computer: (name: string): string => `Computer login for ${name}`,
  allows: 'This browser can manage the computer, restore files and download backups of everyone’s data.',
  onlyWith: (name: string): string => `This only works while ${name} is logged in.`,
  remove: 'Remove computer login',
  needsComputer: (purpose: string): string => `${purpose}, you need the computer login.`,
  needsOwner: (purpose: string): string => `${purpose}, you need an owner’s account or the computer login.`,
  askOwner: 'Ask an owner for help.',
  how: 'How to get the computer login',
  steps: (computer: string): string =>
    `Open spotify-peer from the app menu on ${computer}, or run this command there and open the link it prints:`,
  to: {
    scrobbling: 'To set up scrobbling',
    manage: 'To manage this computer’s files',
    computer: 'To rename this computer or use it as a speaker',
    folders: 'To add or remove folders',
    inbox: 'To accept uploads on this computer',
    copies: 'To change these settings or keep music on this computer',
    moveCopies: 'To change this location',
    network: 'To enter a join code or change the network',
    restore: 'To restore songs',
    verify: 'To check or repair files',
    backups: 'To download or restore a backup of everyone’s data',
    importFolders: 'To import playlists from the music folders',
  },
};
