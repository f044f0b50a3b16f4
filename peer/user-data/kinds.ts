// The implementation of each kind that lib/user-data/kinds.ts declares.
import { kindOf } from '../../lib/protocol/kinds.ts';
import type { KindName, KindWith, RegisterOf } from '../../lib/user-data/kinds.ts';
import { accounts } from './accounts/account-registers.ts';
import { alarmBackup, alarms } from './alarms/alarm.ts';
import type { Backup } from './base/backup.ts';
import { bookmarkBackup, bookmarks } from './bookmark.ts';
import { correctionBackup } from './correction-backup.ts';
import { corrections } from './correction.ts';
import { devices } from './device.ts';
import { finished, finishedBackup } from './finished.ts';
import { hidden } from './hidden.ts';
import { importBackup, undeletedPlayBackup } from './import-backup.ts';
import { pastImports } from './imports/past-imports.ts';
import type { ActionsOf, Kind, Register, UsesStoredIds } from './base/kind.ts';
import { lateLikeBackup } from './late-like-backup.ts';
import { lateLikes } from './late-likes.ts';
import { libraryLimitBackup } from './library-limit-backup.ts';
import { libraryNameBackup, libraryNames } from './library-names.ts';
import { lookup, lookupBackup } from './lookup.ts';
import { hiddenBackup, ratingBackup, starBackup } from './mark-backup.ts';
import { party } from './party.ts';
import { plays } from './play.ts';
import { placementBackup, placements } from './playlists/placements.ts';
import { playlistBackup } from './playlists/playlist-backup.ts';
import { playlists } from './playlists/playlist.ts';
import { privacy } from './privacy.ts';
import { profileBackup } from './profile-backup.ts';
import { profiles } from './profiles.ts';
import { queues } from './queues/queues.ts';
import { ratings } from './rating.ts';
import { links } from './scrobbling-links.ts';
import { stars } from './star.ts';
import { stationBackup } from './stations/station-backup.ts';
import { stations } from './stations/station.ts';
import { wishlist, wishlistBackup } from './wishlist.ts';

type Implementation<Name extends KindName> = Kind<unknown, unknown, RegisterOf<Name>> &
  (Name extends KindWith<{ followsAlbumRenames: true }> ? UsesStoredIds : unknown);

export type KindTable = { readonly [Name in KindName]: Implementation<Name> };

export const KINDS = {
  profiles,
  privacy,
  playlists,
  placements,
  stars,
  lateLikes,
  ratings,
  hidden,
  stations,
  corrections,
  plays,
  bookmarks,
  finished,
  alarms,
  links,
  imports: pastImports,
  wishlist,
  lookup,
  libraryNames,
  queues,
  party,
  devices,
  accounts,
} satisfies KindTable;

/** Commands and queries of every kind. */
export type Actions = { readonly [Name in KindName]: ActionsOf<(typeof KINDS)[Name]> };

/** Backup code for exactly the kinds that are declared as backed up. */
export type BackupTable = {
  readonly [Name in KindWith<{ backup: { counts: object } }>]: Backup<Actions, { readonly type: string }, never>;
};

/** In the order of the backup file. Profiles come first, so that private listening is private before it is restored. */
export const BACKUPS = {
  profiles: profileBackup,
  // The other privacy settings are part of a profile's record.
  privacy: libraryLimitBackup,
  playlists: playlistBackup,
  placements: placementBackup,
  stars: starBackup,
  ratings: ratingBackup,
  hidden: hiddenBackup,
  stations: stationBackup,
  lateLikes: lateLikeBackup,
  corrections: correctionBackup,
  plays: undeletedPlayBackup,
  bookmarks: bookmarkBackup,
  finished: finishedBackup,
  alarms: alarmBackup,
  wishlist: wishlistBackup,
  lookup: lookupBackup,
  libraryNames: libraryNameBackup,
  // These records must follow the data that they describe.
  imports: importBackup,
} satisfies BackupTable;

export interface RegisterEntry {
  readonly kind: KindName;
  readonly register: Register<unknown>;
}

const entries = (Object.entries(KINDS) as [KindName, Kind<unknown, unknown>][]).flatMap(([kind, { registers }]) =>
  Object.entries(registers).map(([first, register]) => [first, { kind, register }] as const),
);

/** Registers of all kinds, by the first part of their keys. If two kinds share that part, this has the earlier one. */
export const REGISTERS: ReadonlyMap<string, RegisterEntry> = new Map(
  entries.filter(([first], i) => entries.findIndex(([other]) => other === first) === i),
);

/** The registers that lie below an earlier kind's, so that older releases apply that kind's rules to them. */
export const NESTED_REGISTERS: ReadonlyMap<string, RegisterEntry> = new Map(
  entries.filter(([first, entry]) => REGISTERS.get(first) !== entry),
);

export function registerOf(key: string): RegisterEntry | undefined {
  const first = kindOf(key);
  const nested = NESTED_REGISTERS.get(first);
  return nested?.register.parts(key) ? nested : REGISTERS.get(first);
}
