// Texts about a computer's own login.
export const logins = {
  title: (computer: string): string => `${computer}’s login`,
  needed: (computer: string): string =>
    `You need it to put songs back, and to change the music folders, copies and other settings of ${computer}.`,
  neededByOwner: (computer: string): string =>
    `You need it to choose folders on ${computer}, repair files and use backup files.`,
  askOwner: 'An owner can help.',
  steps: (computer: string): string => `Run this on ${computer}, then open the login link that it prints:`,
  stepsWithMenu: (computer: string): string =>
    `Open spotify-peer from the app menu on ${computer}, or run this there and open the login link that it prints:`,
  allows: (computer: string): string => `This device has it, so it can manage ${computer} and export everyone’s data.`,
  onlyWith: (name: string): string => `It only works while ${name} is logged in.`,
  remove: 'Remove from this device',
  logIn: 'Log in with your name',
  logInMore: 'Only owners keep the computer’s login on this device. Anyone else needs a new login link afterwards.',
  changeOn: (computer: string): string => `Change on ${computer}`,
};
