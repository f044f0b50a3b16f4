// The kinds of story. Those about songs, disks, backups and losses have one listener, and those about people, privacy and
// travel have music that hardly changes, which keeps each kind quick and lets its actions meet often.
import {
  type Actions,
  BACKUP_DISK_ACTIONS,
  DISK_ACTIONS,
  LOSS_ACTIONS,
  PEOPLE_ACTIONS,
  PRIVACY_ACTIONS,
  SONG_ACTIONS,
  TRAVEL_ACTIONS,
} from './actions.ts';
import { WHILE_SHARED } from './backups/actions/sharing.ts';
import type { Breach } from './rules.ts';

/** Steps that follow each other. Where a step has several actions, one of them is drawn. */
type Scene = readonly (string | readonly string[])[];

export interface Plot {
  readonly actions: Actions;
  readonly beginnings: readonly (readonly string[])[];
  /** About a quarter of these can't happen when their turn comes. */
  readonly randomSteps: number;
  readonly hurryChance: number;
  /** Each of these happens once, somewhere between the random steps. */
  readonly scenes?: readonly Scene[];
  readonly ending: readonly string[];
  /** A mutant counts as found when it breaks one of these. */
  readonly rules: readonly Breach['rule'][];
}

const OPEN = ['addHousehold'];
const PRIVATE = ['addHousehold', 'closeNetwork', 'addAccounts'];
const PRIVATE_WITH_LAPTOP = ['addHousehold', 'addFamilyComputer', 'closeNetwork', 'addAccounts'];
const SECRETS = ['saveBackup', 'hidePlaylist', 'hidePlaylist', 'switchListening'];
const MARKS = ['markWithWrongClock', 'markApart', 'reportLate'];

const ALBUMS = ['addAlbum', 'addAlbum'];
const USER_DATA = ['like', 'createPlaylist', 'addStation'];
const FIRST_DISK = ['addComputer', ...ALBUMS, ...USER_DATA, 'addDiskWithData'];
const TWO_DISKS = [...FIRST_DISK, 'unplugBackupDisk', 'addBackupDisk', 'addAlbum'];

const SLOW_WRITE: Scene = ['writeSlowly', 'emptyTrash'];
const FAILING_DISK: Scene = ['switchOn', 'addAlbum', 'failDisk', 'repair'];
/** Each of these has to wake the house, and must not rely on what was true before the rest. */
const AFTER_REST: Scene = ['rest', ['addAlbum', 'deleteSong', 'emptyTrash', 'loseComputer', 'play', 'runShortOfSpace']];
const SHARED_BACKUP: Scene = [
  'plugBackupDiskIn',
  ['shareBackup', 'shareBackup', 'shareForgottenBackup'],
  WHILE_SHARED,
  'deleteSong',
  WHILE_SHARED,
  WHILE_SHARED,
  'emptyTrash',
  'stopSharingBackup',
  'emptyTrash',
];
const DEAD_DISK: Scene = [
  ['replaceDisk', 'replaceDiskWithAlbum', 'startWithoutDisk'],
  ['addAlbum', 'deleteSong', 'emptyTrash', 'restart', 'runShortOfSpace'],
  'interruptRestore',
];
const EXTRAS: Scene = ['addExtras', 'changeExtra', 'changeExtra'];
const VISITOR: Scene = ['deleteSong', 'emptyTrashAsVisitor'];

/** Seeds take these in turn. */
const TOPICS = ['disks', 'travel', 'songs', 'people', 'backups', 'people', 'losses', 'privacy'] as const;
type Topic = (typeof TOPICS)[number];

export const PLOTS: Readonly<Record<Topic, Plot>> = {
  songs: {
    actions: SONG_ACTIONS,
    beginnings: [1, 2, 2, 2, 3, 3].map((length) => [
      ...Array.from({ length }, () => 'addComputer'),
      'addAlbum',
      'addAlbum',
    ]),
    randomSteps: 44,
    hurryChance: 0.15,
    scenes: [SLOW_WRITE, FAILING_DISK, AFTER_REST],
    // Everything has to come back, also after the waiting periods have run out.
    ending: [
      'switchOn',
      'restoreDeleted',
      'passMonth',
      'restartAll',
      'restoreCopies',
      'playEverything',
      'startWithAnotherFolder',
      'mergeByMistake',
      'addStation',
      'backUp',
      'removeStation',
      'restoreBackup',
      'uploadAlbum',
      'addComputer',
      'uploadAlbum',
      'undoUpload',
      'deleteSong',
      'deleteFile',
      'putBack',
      'stallFolder',
      'failFolder',
    ],
    rules: ['loss', 'protection'],
  },
  disks: {
    actions: DISK_ACTIONS,
    beginnings: [
      ['addComputer', ...ALBUMS, 'addBackupDisk', 'waitForSpares'],
      ['addComputer', ...ALBUMS, 'addBackupFolder', 'waitForSpares'],
      ['setUpWithNas', ...ALBUMS, 'shareFolder', 'waitForSpares'],
      ['setUpWithNas', ...ALBUMS, 'addBackupFolder', 'waitForSpares', 'shareFolder'],
      ['addComputer', ...ALBUMS, 'shareFolder', 'waitForSpares', 'deleteInTurns'],
      ['addComputer', 'addComputer', ...ALBUMS, 'copyByHand', 'addInTurns'],
    ],
    randomSteps: 28,
    hurryChance: 0.15,
    scenes: [SLOW_WRITE, SHARED_BACKUP, AFTER_REST, ['loseAlbumsOnShare']],
    ending: [
      'switchOn',
      'plugBackupDiskIn',
      'deleteSong',
      'deleteSong',
      'removeFromTrash',
      'restoreDeleted',
      'uploadAlbum',
      'undoUpload',
      'putBack',
      'waitForSpares',
      'restoreEveryDisk',
      'rebuildFromDisk',
      'playEverything',
      'stallFolder',
      'failFolder',
      'addBackupDisk',
      'waitForSpares',
      'stallBackupDisk',
      'failBackupDisk',
    ],
    rules: ['loss', 'protection'],
  },
  backups: {
    actions: BACKUP_DISK_ACTIONS,
    beginnings: [
      [...TWO_DISKS, 'swapBackupDisks', 'waitForBackups'],
      [...TWO_DISKS, 'deleteMostSongs', 'swapBackupDisks', 'passMonth', 'fillBackupDisk', 'addAlbum'],
      [...TWO_DISKS, 'deleteSong', 'fillBackupDisk', 'addAlbum', 'waitForBackups', 'passMonth'],
      [
        ...TWO_DISKS,
        'rebuildWithData',
        'unlike',
        'deletePlaylist',
        'saveUserData',
        'restoreEveryDisk',
        'chooseDiskAgain',
        'followRestoreOffer',
      ],
      [
        ...FIRST_DISK,
        'addBackupDisk',
        'rebuildFromDisk',
        'like',
        'saveUserData',
        'restoreEveryDisk',
        'followRestoreOffer',
      ],
      [...TWO_DISKS, 'addComputer', 'moveBackupDisk', 'unlike', 'addAlbum', 'saveUserData'],
    ],
    randomSteps: 16,
    hurryChance: 0.2,
    scenes: [SLOW_WRITE, SHARED_BACKUP, ['followRestoreOffer'], ['recoverDatabase'], EXTRAS, EXTRAS],
    // A house can be rebuilt twice, so these only make up for what hasn't happened yet.
    ending: [
      'rebuildWithData',
      'unlike',
      'addAlbum',
      'saveUserData',
      'like',
      'createPlaylist',
      'pullWhenUpToDate',
      'restoreEveryDisk',
      'rebuildWithData',
      'waitForBackups',
      'restoreEveryDisk',
      'playFromBackup',
      'emptyTrash',
      'stopSharingBackup',
      'emptyTrash',
      'restoreEveryDisk',
    ],
    rules: ['loss', 'protection', 'privacy'],
  },
  losses: {
    actions: LOSS_ACTIONS,
    beginnings: [
      ['addComputer', ...ALBUMS, 'addComputer', 'waitForSpares'],
      ['addComputer', ...ALBUMS, 'addBackupDisk', 'waitForSpares', 'addExtras'],
      ['addComputer', ...ALBUMS, 'addComputer', 'addBackupDisk', 'waitForSpares', 'addExtras'],
      ['addComputer', ...ALBUMS, 'addComputer', 'addComputer', 'addAlbum', 'waitForSpares'],
    ],
    randomSteps: 6,
    hurryChance: 0.15,
    scenes: [DEAD_DISK, VISITOR, ['unplugLinkedFiles'], ['stopSharing']],
    ending: ['switchOn', 'plugBackupDiskIn', 'passMonth', 'restoreComputer', 'playEverything'],
    rules: ['loss', 'privacy'],
  },
  privacy: {
    actions: PRIVACY_ACTIONS,
    beginnings: [[...PRIVATE_WITH_LAPTOP, 'saveBackup', 'hidePlaylistApart', 'hideListeningApart', 'restorePart']],
    randomSteps: 18,
    hurryChance: 0,
    ending: [
      'switchOn',
      'goBack',
      'loadBackup',
      ...MARKS,
      'restartAll',
      'forgetPlaylistComputer',
      'movePlaylistFile',
      'lookUpCover',
      'importExport',
      'getWishedMusic',
      'followFolder',
    ],
    rules: ['privacy'],
  },
  travel: {
    actions: TRAVEL_ACTIONS,
    beginnings: [[...OPEN, ...OPEN, 'visitFriend', ...MARKS]],
    randomSteps: 14,
    hurryChance: 0,
    ending: [
      'switchOn',
      'restartAll',
      'closeNetwork',
      'addAccounts',
      'switchListening',
      'markApart',
      'moveOut',
      'addToPlaylistLate',
      'renameLibraryFolder',
    ],
    rules: ['loss', 'privacy'],
  },
  people: {
    actions: PEOPLE_ACTIONS,
    beginnings: [
      [...PRIVATE, ...PRIVATE, ...SECRETS],
      [...PRIVATE_WITH_LAPTOP, ...PRIVATE, ...SECRETS],
      [...PRIVATE_WITH_LAPTOP, ...SECRETS, 'dropPlaylist'],
      [...PRIVATE, ...SECRETS, 'dropPlaylist', ...OPEN],
      [...OPEN, ...OPEN, 'rename', 'rename', 'uniteNetworks'],
    ],
    randomSteps: 34,
    hurryChance: 0,
    ending: [
      'switchOn',
      'finishBook',
      'goBack',
      'addAccounts',
      'loadBackup',
      'restartAll',
      'setAlarm',
      'rename',
      'restoreAlarm',
      'returnWithPhone',
      'hideMusic',
      'editAlbumArtist',
      'unhideMusic',
      ...MARKS,
      'addToPlaylistLate',
      'movePlaylistFile',
      'importExport',
      'getWishedMusic',
      'leaveOutOfShuffle',
    ],
    rules: ['privacy'],
  },
};

export const topicOf = (seed: number): Topic => TOPICS[seed % TOPICS.length] as Topic;
