// Brings the data folder of any earlier release up to date. No folder records its format, and the settings and the
// database can each be lost or replaced alone. So every migration detects its own input, and is safe to repeat. They run
// after the database has been recovered, in this order:
//
// 1. infer-roots.ts, while the start is planned: a scan without the old music folders would withdraw their songs.
// 2. former-keys.ts, before the chosen network is saved: it starts from the network of the last run.
// 3. full-copy.ts, before the cache opens, which would otherwise use the backup disk. It runs for every session,
//    because today's options can still produce its input.
// 4. disk-inventory.ts, after full-copy.ts has given the disk its id.
//
// Registers are never migrated. A rewrite would get a new stamp, and override other people's later edits.
import type { Database } from '../../../storage/database.ts';
import type { Settings } from '../settings/settings.ts';
import { migrateDiskInventory } from './disk-inventory.ts';
import { migrateFullCopy } from './full-copy.ts';

/** Steps 3 and 4. @param house the hash of the network's key */
export async function migrateBeforeSession(database: Database, settings: Settings, house: string): Promise<void> {
  await migrateFullCopy(settings, house);
  await migrateDiskInventory(database, settings.copies);
}
