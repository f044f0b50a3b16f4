// Records which backups on backup disks the house's user data includes, as a number for each series (the backups that
// one database writes in one network). The record travels and gets lost together with that data, so it also holds on
// another computer, under a new key, and in a database that has lost changes.
//
// The key is below `gone/`, which older releases carry along without logging it.
import { basename, dirname } from 'node:path';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, textPart } from '../../../lib/records/keys.ts';
import { defineValue } from '../../../lib/records/values.ts';
import type { Change } from '../../replication/transaction.ts';
import { readable } from '../../user-data/base/merge.ts';
import type { UserData } from './export.ts';
import { type BackupFile, checkHeader, SERIES_NAME } from './file.ts';

export const SERIES_KEY = defineKey('gone/series', { series: textPart((name) => SERIES_NAME.test(name)) });
/** `number` is that of the series' latest included backup. The highest one wins. */
const INCLUDED = defineValue({ number: codec.count });

/** A restore adds this to the backup's number, so that the series' later backups count as included too. Otherwise, a
 *  second disk with a later backup of the lost house would keep ranking that backup first. */
const LATER_BACKUPS = 100_000;

export const inclusion = (series: string, number: number): Change => ({
  key: SERIES_KEY.of({ series }),
  value: INCLUDED.encode({ number }),
});

export async function includedSeries(store: UserData['store']): Promise<Record<string, number>> {
  const included: Record<string, number> = {};
  for await (const operations of store.registers(SERIES_KEY.prefix({})))
    for (const { key, value } of operations) {
      const name = SERIES_KEY.parse(key)?.series;
      const number = value && readable(value, INCLUDED.decode)?.number;
      if (name && number) included[name] = Math.max(number, included[name] ?? 0);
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
