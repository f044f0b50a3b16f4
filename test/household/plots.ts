// The kinds of story. Those about songs and disks have one listener, and those about people and privacy have music that
// never changes, which keeps each kind quick and lets its actions meet often.
import { type Actions, DISK_ACTIONS, PEOPLE_ACTIONS, PRIVACY_ACTIONS, SONG_ACTIONS } from './actions.ts';
import type { Breach } from './rules.ts';

export interface Plot {
  readonly actions: Actions;
  readonly beginnings: readonly (readonly string[])[];
  /** About a quarter of these can't happen when their turn comes. */
  readonly randomSteps: number;
  readonly hurryChance: number;
  readonly ending: readonly string[];
  /** A mutant counts as found when it breaks one of these. */
  readonly rules: readonly Breach['rule'][];
}

const OPEN = ['addHousehold'];
const PRIVATE = ['addHousehold', 'closeNetwork', 'addAccounts'];
const PRIVATE_WITH_LAPTOP = ['addHousehold', 'addFamilyComputer', 'closeNetwork', 'addAccounts'];
const SECRETS = ['saveBackup', 'hidePlaylist', 'hidePlaylist', 'switchListening'];

const ALBUMS = ['addAlbum', 'addAlbum'];
const USER_DATA = ['like', 'createPlaylist', 'addStation'];

/** Seeds take these in turn. */
const TOPICS = ['disks', 'people', 'songs', 'people', 'disks', 'people', 'songs', 'privacy'] as const;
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
    // Everything has to come back, also after the waiting periods have run out.
    ending: [
      'switchOn',
      'restoreDeleted',
      'passMonth',
      'restartAll',
      'restoreCopies',
      'playEverything',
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
      [
        'addComputer',
        ...ALBUMS,
        'addBackupDisk',
        'waitForSpares',
        ...USER_DATA,
        'rebuildWithData',
        'addBackupFolder',
        'waitForSpares',
      ],
      ['setUpWithNas', ...ALBUMS, 'shareFolder', 'waitForSpares'],
      ['setUpWithNas', ...ALBUMS, 'addBackupFolder', 'waitForSpares', 'shareFolder'],
      ['addComputer', ...ALBUMS, 'shareFolder', 'waitForSpares', 'deleteInTurns'],
      ['addComputer', 'addComputer', ...ALBUMS, 'copyByHand', 'addInTurns'],
    ],
    randomSteps: 28,
    hurryChance: 0.15,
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
      'restoreFromDisk',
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
  privacy: {
    actions: PRIVACY_ACTIONS,
    beginnings: [[...PRIVATE_WITH_LAPTOP, 'saveBackup', 'hidePlaylistApart', 'hideListeningApart', 'restorePart']],
    randomSteps: 18,
    hurryChance: 0,
    ending: ['switchOn', 'goBack', 'loadBackup', 'restartAll'],
    rules: ['privacy'],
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
      'goBack',
      'addAccounts',
      'loadBackup',
      'restartAll',
      'setAlarm',
      'rename',
      'restoreAlarm',
      'returnWithPhone',
      'hideMusic',
      'unhideMusic',
    ],
    rules: ['privacy'],
  },
};

export const topicOf = (seed: number): Topic => TOPICS[seed % TOPICS.length] as Topic;
