// Why a request from one of the web app's forms was refused. The app has a text for each reason in each language.

type PlainReason =
  | 'notFullPath'
  | 'notFolder'
  | 'wholeHome'
  | 'dataFolder'
  | 'notInMusicFolder'
  | 'builtInLibrary'
  | 'insideBackup'
  | 'diskNotConnected'
  | 'sameDisk'
  | 'stillScanning'
  | 'noSpaceForCopies'
  | 'badBackup'
  | 'restoreRunning'
  | 'nothingToRestore'
  | 'noMusicFolder'
  | 'originalsOnline'
  | 'privateDataHeldBack'
  | 'hasAccounts'
  | 'joining'
  | 'stillSyncing'
  | 'alreadyReplacing'
  | 'restoreFirst'
  | 'missingSongsChanged'
  | 'notReplaceable'
  | 'outdatedComputer'
  | 'wrongLogin'
  | 'needsLogin'
  | 'needsOwner'
  | 'needsComputerLogin'
  | 'needsPrivateHouse'
  | 'noOwner'
  | 'formerPerson'
  | 'invalidName'
  | 'badWebsite'
  | 'notPlaylist'
  | 'followsFile'
  | 'partyLinkExpired'
  | 'partyFull'
  | 'hiddenAtParty'
  | 'alreadyPlaying'
  | 'bookAtParty'
  | 'noCopyYet';

/** The reasons whose texts need values. A value must reveal no more than the error's message does. */
interface ReasonValues {
  cannotRead: { folder: string };
  cannotWrite: { folder: string; why: string };
  sharedByParent: { parent: string };
  sharedByLink: { link: string };
  libraryInUse: { library: string; people: string };
  diskTooSmall: { needed: string; free: string };
  resetElsewhere: { computer: string };
  needsUpdate: { computers: string };
  passwordTooShort: { min: number };
  tooLong: { max: number };
  partySongLimit: { max: number };
}

export type Explanation =
  | { reason?: PlainReason; values?: undefined }
  | { [Reason in keyof ReasonValues]: { reason: Reason; values: ReasonValues[Reason] } }[keyof ReasonValues];

export type ReasonTexts = Record<PlainReason, string> & {
  [Reason in keyof ReasonValues]: (values: ReasonValues[Reason]) => string;
};
