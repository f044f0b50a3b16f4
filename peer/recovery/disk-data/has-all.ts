// Finds out whether a database has all the data of a backup that it neither saved nor restored, as after a recovery.
import { hash } from 'node:crypto';
import { decodeBackup, type PrivateHouse } from '../backup/file.ts';
import { type BackupRecord, parseRecord } from '../backup/records.ts';

/** Splits a record into the parts to compare. A playlist may have grown since the backup, so its entries are separate
 *  parts. A person may have a new account, so their fingerprint and identity are ignored. */
function partsOf(record: BackupRecord): object[] {
  if (record.type === 'playlist')
    return [{ ...record, items: [] }, ...record.items.map(({ song, position }) => [record.id, song, position])];
  return [record.type === 'profile' ? { ...record, fingerprint: null, identity: null } : record];
}

const hashesOf = (record: BackupRecord): string[] => partsOf(record).map((one) => hash('sha256', JSON.stringify(one)));
/** 0 for an open house, 1 for a private one, and 2 for a private one with accounts. */
const privacyOf = (house: PrivateHouse | undefined): number => (house ? 1 + Math.sign(house.accounts.length) : 0);

/** A house that is less private than the backup lacks something too. @throws PeerError BAD_FILE */
export async function hasAllOf(path: string, own: AsyncIterable<BackupRecord>, house?: PrivateHouse): Promise<boolean> {
  const present = new Set<string>();
  // Parsing gives a record the same fields, in the same order, as one that was read from a file.
  for await (const record of own) for (const part of hashesOf(parseRecord(record) ?? record)) present.add(part);
  for await (const record of decodeBackup(path)) {
    if (record.type === 'header') {
      if (privacyOf(house) < privacyOf(record.privateHouse)) return false;
    } else if (record.type === 'unknown' || !hashesOf(record).every((part) => present.has(part))) return false;
  }
  return true;
}
