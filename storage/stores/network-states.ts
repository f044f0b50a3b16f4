// Maps each network key to the name under which the database stores that network's replicated data, its "state". A
// state is never renamed. When a network gets another key, as it does when it is made private, only two rows here
// change, which is as quick with a million songs as with ten. Copying the state would take seconds for each hundred
// thousand songs, and twice the space. A network's state stays, even if this computer never returns to it.
import { type Database, section, written } from '../database.ts';

/** Rows that every state has once it was opened (operation-rows.ts). */
const META = /^!replication@([0-9a-z]+)!/;
const META_RANGE = { gte: '!replication@', lt: '!replication@~' };

/** Rows of the form: hash of a key -> name of its state. Without a row, the hash is the name. */
const rowsOf = (database: Database) => section(database, 'states');

/** The name of a network's state. @param key hash of the network's key */
export async function stateOf(database: Database, key: string): Promise<string> {
  const name = await rowsOf(database).get(key);
  return name ? Buffer.from(name).toString() : key;
}

/** Swaps the states of two keys. The change is on the disk when this resolves.
 *  @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE */
export async function exchangeStates(database: Database, one: string, other: string): Promise<void> {
  const sublevel = rowsOf(database);
  const batch = database.batch();
  batch.put(one, Buffer.from(await stateOf(database, other)), { sublevel });
  batch.put(other, Buffer.from(await stateOf(database, one)), { sublevel });
  await written(database, () => batch.write({ sync: true }));
}

/** Hashes of all keys under which this machine was ever in a network. */
export async function keysWithState(database: Database): Promise<readonly string[]> {
  const keys = new Map<string, string>();
  for await (const [key, name] of rowsOf(database).iterator()) keys.set(Buffer.from(name).toString(), key);
  return (await stateNames(database)).map((name) => keys.get(name) ?? name);
}

export async function stateNames(database: Database): Promise<readonly string[]> {
  const names = new Set<string>();
  for await (const row of database.keys(META_RANGE)) names.add(META.exec(row)?.[1] ?? '');
  names.delete('');
  return [...names];
}
