// Backs up stations. Anyone could have written a backup, so it can't allow a local address.
import type { SongId } from '../../../lib/ids.ts';
import { STATION_NAME_CHARACTERS_MAX, URL_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { isStationId } from '../../../lib/playback/station-id.ts';
import { type Backup, parse } from '../base/backup.ts';
import { isRedacted, redactStation } from './station-secrets.ts';
import { type Station, type StationActions, stationChange } from './station.ts';

type StationRecord = { readonly type: 'station' } & Omit<Station, 'isLocal' | 'rest'>;

function parseAddress(value: unknown): string {
  const text = parse.text(value, URL_CHARACTERS_MAX);
  return /^https?:\/\/[^/@]+(\/|$)/.test(text) ? text : parse.fail('a web address without a login');
}

export const stationBackup: Backup<{ readonly stations: StationActions }, StationRecord> = {
  parsers: {
    station: ({ id, name, url, homePage }) => ({
      type: 'station',
      id: isStationId(parse.id(id)) ? (id as SongId) : parse.fail('a station ID'),
      name: parse.text(name, STATION_NAME_CHARACTERS_MAX),
      url: parseAddress(url),
      homePage: homePage ? parseAddress(homePage) : '',
    }),
  },
  export: ({ people }) =>
    people.stations.all().map(({ id, name, url, homePage }) => ({ type: 'station', id, name, url, homePage })),
  merger: ({ people: { stations }, count, skip }) => {
    const redactedIds = new Set(stations.all().map((station) => redactStation(station).id));
    return (record) => {
      if (isRedacted(record) && redactedIds.has(record.id)) return [];
      // Different stations can have the same redacted address.
      const current = stations.get(record.id) ?? (isRedacted(record) ? undefined : stations.at(record.url));
      if (!current) count('stations');
      else if ((['name', 'url', 'homePage'] as const).some((key) => current[key] !== record[key])) skip('changedSince');
      return current ? [] : [stationChange({ ...record, isLocal: false })];
    };
  },
};
