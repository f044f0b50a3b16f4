// Radio stations are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import { stationBackup } from '../../../peer/user-data/stations/station-backup.ts';
import { stationIdOf, stations } from '../../../peer/user-data/stations/station.ts';
import { any, compareLines, samplesOf } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory } from '../../fixtures/records/earlier.ts';
import { compareKinds, compareWrites } from '../../fixtures/records/kinds.ts';

const ADDRESS = 'https://radio.example/live';

t.test('a station keeps its key, its value and its backup line', needsHistory, async (t) => {
  const kinds = { before: (await earlier('peer/user-data/stations/station.ts')).stations, now: stations };
  const id = stationIdOf(ADDRESS);
  compareKinds(t, [[`station/${id}`, ['FM', ADDRESS, '', 1]]], kinds, { destination: { isAnotherHousehold: true } });

  const homePage = fc.constantFrom('', 'http://radio.example', 'http://anna@radio.example');
  const fields = { id: fc.constant(id), name: any.text, url: fc.constant(ADDRESS), homePage };
  await compareWrites(t, kinds, async (actions) => {
    await actions.save(...samplesOf(fc.record({ ...fields, isLocal: fc.boolean(), rest: any.rest })));
    await actions.remove(id);
  });
  const before = (await earlier('peer/user-data/stations/station-backup.ts')).stationBackup;
  compareLines(t, fc.record(fields), { before: before.parsers.station, now: stationBackup.parsers.station });
});
