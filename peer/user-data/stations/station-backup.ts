// Backs up stations. Anyone could have written a backup, so it can't allow a local address.
import * as codec from '../../../lib/records/codecs.ts';
import { defineLine } from '../base/backup-line.ts';
import type { Backup } from '../base/backup.ts';
import { isRedacted, redactStation } from './station-secrets.ts';
import { addressField, isValidStationId, type StationActions, stationChange, stationNameField } from './station.ts';

function parseAddress(wire: unknown): string {
  const text = addressField.decode(wire);
  return /^https?:\/\/[^/@]+(\/|$)/.test(text) ? text : codec.check.fail('a web address without a login');
}

const STATION_LINE = defineLine('station', {
  id: codec.checked((wire) => (isValidStationId(wire) ? wire : codec.check.fail('a station ID'))),
  name: stationNameField,
  url: codec.checked(parseAddress),
  homePage: codec.checked((wire) => (wire ? parseAddress(wire) : '')),
});

export const stationBackup: Backup<{ readonly stations: StationActions }, codec.Decoded<typeof STATION_LINE>> = {
  parsers: { station: STATION_LINE.decode },
  export: ({ people }) =>
    people.stations.all().map(({ id, name, url, homePage }) => ({ type: 'station', id, name, url, homePage })),
  merger: ({ people: { stations }, count, skip }) => {
    const redactedIds = new Set(stations.all().map((station) => redactStation(station).id));
    return (record) => {
      // The backup disk saves addresses without their secrets. Such a record adds nothing if its station is still here.
      if (isRedacted(record) && redactedIds.has(record.id)) return [];
      // Different stations can have the same redacted address.
      const current = stations.get(record.id) ?? (isRedacted(record) ? undefined : stations.at(record.url));
      if (!current) count('stations');
      else if ((['name', 'url', 'homePage'] as const).some((key) => current[key] !== record[key])) skip('changedSince');
      return current ? [] : [stationChange({ ...record, isLocal: false })];
    };
  },
};
