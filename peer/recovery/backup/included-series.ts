// Records which backups on backup disks the house's user data includes. The record travels and gets lost together with
// that data, so it also holds on another computer, under a new key, and in a database that has lost changes.
//
// `gone/series/<name>` -> [number of the series' latest included backup, …]. The highest number wins. The key is below
// `gone/`, which older releases carry along without logging it.
import { basename, dirname } from 'node:path';
import { decodeValue, encode } from '../../../lib/codec.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { Change } from '../../replication/transaction.ts';
import { parse } from '../../user-data/base/backup.ts';
import { readable } from '../../user-data/base/merge.ts';
import type { UserData } from './export.ts';
import { type BackupFile, checkHeader, SERIES_NAME } from './file.ts';

export const SERIES_PREFIX = 'gone/series/';
/** A restore also stands for its series' later backups, or a second disk would restore the lost house's state for good. */
const LATER_BACKUPS = 100_000;

const decodeNumber = (value: Value): number => parse.count(parse.list(decodeValue(value))[0]);

export const inclusion = (series: string, number: number): Change => ({
  key: SERIES_PREFIX + series,
  value: encode([number]),
});

export async function includedSeries(store: UserData['store']): Promise<Record<string, number>> {
  const included: Record<string, number> = {};
  for await (const operations of store.registers(SERIES_PREFIX))
    for (const { key, value } of operations) {
      const [name, number] = [key.slice(SERIES_PREFIX.length), value && readable(value, decodeNumber)];
      if (number && SERIES_NAME.test(name)) included[name] = Math.max(number, included[name] ?? 0);
    }
  return included;
}

/** The changes to write once all of a backup has been restored. Before release 0.6, only its folder named its series. */
export async function inclusionsOf(file: BackupFile, store: UserData['store']): Promise<Change[]> {
  const { series } = await checkHeader(file);
  const own = series?.name ?? (typeof file === 'string' ? basename(dirname(file)) : '');
  const known = await includedSeries(store);
  return Object.entries({ ...series?.includes, [own]: (series?.includes[own] ?? 0) + LATER_BACKUPS })
    .filter(([name, number]) => SERIES_NAME.test(name) && number > (known[name] ?? 0))
    .map(([name, number]) => inclusion(name, number));
}

/** Whether the house saved or restored a backup, or a later one. Unlike the ranking, this leaves out LATER_BACKUPS. */
export const hasDataOf = ({ backup, included }: Readonly<Record<'backup' | 'included', number>>): boolean =>
  included >= backup && included % LATER_BACKUPS >= backup % LATER_BACKUPS;
