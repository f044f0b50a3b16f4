// Texts about a computer's own login.
export const logins = {
  title: (computer: string): string => `${computer}’s login`,
  needed: (computer: string): string =>
    `You need it to put songs back, and to change the music folders, copies and other settings of ${computer}.`,
  neededByOwner: (computer: string): string =>
    `You need it to choose folders on ${computer}, repair files and use backup files.`,
  askOwner: 'An owner can help.',
  whereToScan: (computer: string): string =>
    `In the browser where you set up ${computer}, open this page, select “Allow a phone”, and scan the code with this device.`,
  steps: (computer: string): string =>
    `If you can’t use that browser, run this on ${computer}, then open the login link that it prints:`,
  stepsWithMenu: (computer: string): string =>
    `If you can’t use that browser, open spotify-peer from the app menu on ${computer}, or run this there and open the login link that it prints:`,
  allows: (computer: string): string => `This device has it, so it can manage ${computer} and export everyone’s data.`,
  onlyWith: (name: string): string => `It only works while ${name} is logged in.`,
  allowPhone: 'Allow a phone',
  scan: (computer: string): string =>
    `Whoever scans this code can manage ${computer} and export everyone’s data. It works once, within 15 minutes.`,
  alsoAs: (name: string): string => `It also logs the phone in as ${name}.`,
  qrCode: 'QR code of the login link',
  otherCode: 'Try another address',
  numeric: (computer: string): string =>
    `Unless ${computer} always has this address, select “Remove from this device” on the phone when you’re done.`,
  logOutOthers: 'Log out other browsers',
  othersLoseIt: (computer: string): string => `All other browsers lose ${computer}’s login, and unused codes expire.`,
  accountsStay: 'People stay logged in under their own names until they change their password.',
  othersLoggedOut: 'Only this browser has the login now.',
  remove: 'Remove from this device',
  logIn: 'Log in with your name',
  logInMore: 'Only owners keep the computer’s login on this device. Anyone else needs a new login link afterwards.',
  changeOn: (computer: string): string => `Change on ${computer}`,
};
