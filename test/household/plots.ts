// The two kinds of story. Stories about songs have one listener, and stories about people have music that never changes,
// which keeps each kind quick and lets its actions meet often.
import { type Actions, PEOPLE_ACTIONS, SONG_ACTIONS } from './actions.ts';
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

export const PLOTS: Readonly<Record<'songs' | 'people', Plot>> = {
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
    ],
    rules: ['loss', 'protection'],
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
    ending: ['switchOn', 'goBack', 'addAccounts', 'loadBackup', 'restartAll', 'setAlarm', 'rename', 'restoreAlarm'],
    rules: ['privacy'],
  },
};

export const topicOf = (seed: number): keyof typeof PLOTS => (seed % 2 === 0 ? 'songs' : 'people');
