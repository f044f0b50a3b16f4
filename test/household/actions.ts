// Everything that can happen in a story. docs/internals/TESTING.md says how to add an action.
import type { Action } from './action.ts';
import { COMPUTER_ACTIONS } from './actions/computers.ts';
import { DATABASE_ACTIONS } from './actions/database.ts';
import { DEPARTURE_ACTIONS } from './actions/departures.ts';
import { FAILING_DISK_ACTIONS } from './actions/failing-disks.ts';
import { FILE_ACTIONS } from './actions/files.ts';
import { LISTENING_ACTIONS } from './actions/listening.ts';
import { OUTAGE_ACTIONS } from './actions/outages.ts';
import { RECOVERY_ACTIONS } from './actions/recovery.ts';
import { REPLACED_DISK_ACTIONS } from './actions/replaced-disks.ts';
import { REST_ACTIONS } from './actions/rest.ts';
import { LIBRARY_ACTIONS } from './actions/libraries.ts';
import { SHARED_FOLDER_ACTIONS } from './actions/shared-folders.ts';
import { SLOW_WRITE_ACTIONS } from './actions/slow-writes.ts';
import { SPARE_ACTIONS } from './actions/spares.ts';
import { STATION_ACTIONS } from './actions/stations.ts';
import { TRASH_ACTIONS } from './actions/trash.ts';
import { UNSHARING_ACTIONS } from './actions/unsharing.ts';
import { UPLOAD_ACTIONS } from './actions/uploads.ts';
import { VANISHING_FILE_ACTIONS } from './actions/vanishing-files.ts';
import { VISITOR_ACTIONS } from './actions/visitors.ts';
import { CATCHING_UP_ACTIONS } from './backups/actions/catching-up.ts';
import { EXTRA_ACTIONS } from './backups/actions/extras.ts';
import { OFFER_ACTIONS } from './backups/actions/offers.ts';
import { PLUGGING_ACTIONS } from './backups/actions/plugging.ts';
import { RESTORE_ACTIONS } from './backups/actions/restores.ts';
import { SHARING_ACTIONS } from './backups/actions/sharing.ts';
import { ALARM_ACTIONS } from './people/actions/alarms.ts';
import { BOOK_ACTIONS } from './people/actions/books.ts';
import { APART_ACTIONS } from './people/actions/apart.ts';
import { BACKUP_ACTIONS } from './people/actions/backups.ts';
import { HIDDEN_ACTIONS } from './people/actions/hidden.ts';
import { HOUSEHOLD_ACTIONS } from './people/actions/households.ts';
import { IMPORT_ACTIONS } from './people/actions/imports.ts';
import { LOOKUP_ACTIONS } from './people/actions/lookup.ts';
import { MARK_ACTIONS } from './people/actions/marks.ts';
import { MOVE_ACTIONS } from './people/actions/moves.ts';
import { OWN_DATA_ACTIONS } from './people/actions/own-data.ts';
import { PLAYLIST_FILE_ACTIONS } from './people/actions/playlist-files.ts';
import { PARTIAL_RESTORE_ACTIONS } from './people/actions/partial-restore.ts';
import { PHONE_ACTIONS } from './people/actions/phones.ts';
import { VISIT_ACTIONS } from './people/actions/visits.ts';

export type Actions = Readonly<Record<string, Action>>;

export const SONG_ACTIONS: Actions = {
  ...COMPUTER_ACTIONS,
  ...DEPARTURE_ACTIONS,
  ...FILE_ACTIONS,
  replaceDisk: REPLACED_DISK_ACTIONS.replaceDisk,
  ...LISTENING_ACTIONS,
  ...RECOVERY_ACTIONS,
  ...STATION_ACTIONS,
  ...TRASH_ACTIONS,
  ...UPLOAD_ACTIONS,
};

/** The actions about songs that also make sense for a music folder that other computers share. */
const ON_ANY_FOLDER = [
  ['restart', 'switchOff', 'switchOn', 'passDays', 'passMonth', 'leave', 'loseComputer', 'forget'],
  ['addAlbum', 'uploadAlbum', 'deleteSong', 'moveFile', 'retag', 'damageCopy', 'play', 'playEverything'],
  ['verify', 'restoreDeleted', 'restoreComputer', 'emptyTrash', 'undoUpload', 'putBack'],
].flat();

export const DISK_ACTIONS: Actions = {
  ...Object.fromEntries(ON_ANY_FOLDER.map((name) => [name, SONG_ACTIONS[name] as Action])),
  // These are rare, so that many houses keep their one computer, and have room for spares.
  addComputer: { ...COMPUTER_ACTIONS.addComputer, weight: 1 },
  runShortOfSpace: { ...COMPUTER_ACTIONS.runShortOfSpace, weight: 0.5 },
  removeFromTrash: { ...RECOVERY_ACTIONS.removeFromTrash, weight: 3 },
  ...PLUGGING_ACTIONS,
  ...RESTORE_ACTIONS,
  waitForBackups: CATCHING_UP_ACTIONS.waitForBackups,
  ...SHARED_FOLDER_ACTIONS,
  ...SPARE_ACTIONS,
};

/** What else happens while backup disks take turns, and how often. */
const AROUND_BACKUPS = {
  ...{ addAlbum: 4, deleteSong: 3, moveFile: 1, retag: 2, acceptChange: 0.5, damageCopy: 0.5, verify: 0.5, play: 0.5 },
  ...{ restoreDeleted: 1, restoreComputer: 1, emptyTrash: 1.5, removeFromTrash: 1 },
  ...{ like: 2, unlike: 2, createPlaylist: 1, deletePlaylist: 1 },
  ...{ addComputer: 0.5, restart: 1, switchOff: 1, switchOn: 2, loseComputer: 1, forget: 1, passDays: 1, passMonth: 1 },
};

const weighted = (actions: Actions, weights: Readonly<Record<string, number>>): Actions =>
  Object.fromEntries(Object.entries(weights).map(([name, weight]) => [name, { ...(actions[name] as Action), weight }]));

export const BACKUP_DISK_ACTIONS: Actions = {
  ...weighted(SONG_ACTIONS, AROUND_BACKUPS),
  ...PLUGGING_ACTIONS,
  ...CATCHING_UP_ACTIONS,
  ...RESTORE_ACTIONS,
};

/** What else happens while music disks die and visitors come, and how often. */
const AROUND_LOSSES = {
  ...{ addAlbum: 1, deleteSong: 1.5, moveFile: 0.5, retag: 0.5, unplugDisk: 0.5, plugDiskIn: 0.5, verify: 0.3 },
  ...{ restoreDeleted: 0.5, restoreComputer: 0.5, emptyTrash: 1, like: 0.3, runShortOfSpace: 0.7 },
  ...{ restart: 1, switchOff: 0.7, switchOn: 1, passDays: 0.5, passMonth: 0.7 },
};

export const LOSS_ACTIONS: Actions = {
  ...weighted(SONG_ACTIONS, AROUND_LOSSES),
  ...weighted(PLUGGING_ACTIONS, { unplugBackupDisk: 0.5, plugBackupDiskIn: 0.5 }),
  ...REPLACED_DISK_ACTIONS,
  ...VISITOR_ACTIONS,
};

const { restart, restartAll, switchOff, switchOn, passMonth } = COMPUTER_ACTIONS;

export const PEOPLE_ACTIONS: Actions = {
  restart,
  restartAll,
  switchOff,
  switchOn,
  passMonth,
  ...BACKUP_ACTIONS,
  ...HOUSEHOLD_ACTIONS,
  ...IMPORT_ACTIONS,
  ...MOVE_ACTIONS,
  ...OWN_DATA_ACTIONS,
  ...PLAYLIST_FILE_ACTIONS,
  ...LOOKUP_ACTIONS,
  ...ALARM_ACTIONS,
  ...BOOK_ACTIONS,
  ...HIDDEN_ACTIONS,
};

export const PRIVACY_ACTIONS: Actions = {
  ...PEOPLE_ACTIONS,
  ...APART_ACTIONS,
  ...PARTIAL_RESTORE_ACTIONS,
  ...PHONE_ACTIONS,
};

export const TRAVEL_ACTIONS: Actions = {
  restart,
  switchOff,
  switchOn,
  rename: HOUSEHOLD_ACTIONS.rename,
  ...BACKUP_ACTIONS,
  ...IMPORT_ACTIONS,
  ...MARK_ACTIONS,
  ...PHONE_ACTIONS,
  ...VISIT_ACTIONS,
  ...LIBRARY_ACTIONS,
};

export const ACTIONS: Actions = {
  ...LOSS_ACTIONS,
  ...BACKUP_DISK_ACTIONS,
  ...DISK_ACTIONS,
  ...SONG_ACTIONS,
  ...DATABASE_ACTIONS,
  ...FAILING_DISK_ACTIONS,
  ...OUTAGE_ACTIONS,
  ...REST_ACTIONS,
  ...EXTRA_ACTIONS,
  ...OFFER_ACTIONS,
  ...SHARING_ACTIONS,
  ...SLOW_WRITE_ACTIONS,
  ...VANISHING_FILE_ACTIONS,
  ...UNSHARING_ACTIONS,
  ...PRIVACY_ACTIONS,
  ...TRAVEL_ACTIONS,
};
