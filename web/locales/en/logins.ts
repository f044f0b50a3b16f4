// Texts about a computer's own login.
export const logins = {
  title: (computer: string): string => `${computer}’s login`,
  needed: (computer: string): string =>
    `You need it to put songs back, and to change the music folders, copies and other settings of ${computer}.`,
  neededByOwner: (computer: string): string =>
    `You need it to choose folders on ${computer}, repair files and use backup files.`,
  needs: (computer: string): string => `Needs ${computer}’s login`,
  neededThere: (computer: string): string => `To change them, this device needs ${computer}’s login.`,
  neededThereByOwner: (computer: string): string => `To choose its folders, this device needs ${computer}’s login.`,
  passwordThere: 'You may be asked for your name and password there.',
  askOwner: 'An owner can help.',
  whereToScan: (computer: string): string =>
    `Use the browser where you set up ${computer}. To use this device too, select “Allow another device” on this page in that browser, then open its link or scan its code with this one.`,
  steps: (computer: string): string =>
    `If you can’t use that browser, run this on ${computer}, then open the login link that it prints:`,
  stepsWithMenu: (computer: string): string =>
    `If you can’t use that browser, open spotify-peer from the app menu on ${computer}, or run this there and open the login link that it prints:`,
  allows: (computer: string): string => `This device has it, so it can manage ${computer} and export everyone’s data.`,
  onlyWith: (name: string): string => `It only works while ${name} is logged in.`,
  allowPhone: 'Allow another device',
  scan: (computer: string): string =>
    `Whoever uses this link or code can manage ${computer} and export everyone’s data. It works once, within 15 minutes.`,
  alsoAs: (name: string): string => `It also logs that device in as ${name}.`,
  qrCode: 'QR code of the login link',
  otherCode: 'Try another address',
  numeric: (computer: string): string =>
    `Unless ${computer} always has this address, select “Remove from this device” there when you’re done.`,
  logOutOthers: 'Log out other browsers',
  othersLoseIt: (computer: string): string => `All other browsers lose ${computer}’s login, and unused codes expire.`,
  accountsStay: 'People stay logged in under their own names until they change their password.',
  othersLoggedOut: 'Only this browser has the login now.',
  remove: 'Remove from this device',
  logIn: 'Log in with your name',
  logInMore: 'Only owners keep the computer’s login on this device. Anyone else needs a new login link afterwards.',
  changeOn: (computer: string): string => `Change on ${computer}`,
};
