// Alarms and their rings are stored and read as they were before their records were declared.
import t from 'tap';
import { alarmBackup, alarms } from '../../../peer/user-data/alarms/alarm.ts';
import { compare } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { compareKinds, compareWrites } from '../../fixtures/records/kinds.ts';
import { variationsOfLine } from '../../fixtures/records/variations.ts';

const ID = 'ab'.repeat(16);
const OTHER_ID = 'cd'.repeat(16);
const KEY = { profile: 'a/b', id: ID };
const SETTINGS = {
  music: `playlist:${ID}`,
  time: '07:30',
  timeZone: 'Europe/Madrid',
  days: [7, 1, 1],
  isOn: true,
  setAtMs: Date.UTC(9999),
  device: ID,
  deviceName: 'Bedroom',
  fallback: OTHER_ID,
  volume: 30,
  fadeSeconds: 60,
};
const RING = { dueMs: 5, startMs: 6, state: 'ringing', by: OTHER_ID, device: ID, volumeBefore: 20 };

t.test('an alarm and its ring keep their keys and values', needsHistory, async (t) => {
  const kinds = { before: (await earlier('peer/user-data/alarms/alarm.ts')).alarms, now: alarms };
  const samples = [
    [`alarm/anna/${ID}`, Object.values(SETTINGS)],
    [`alarm/anna/${ID}/state`, Object.values(RING)],
  ] as const;
  compareKinds(t, samples, kinds, { destination: { newPlaylistId: () => OTHER_ID } });
  await compareWrites(t, kinds, async (actions) => {
    await actions.save(KEY, { ...SETTINGS, id: ID, fallback: null });
    await actions.save(KEY, { ...SETTINGS, id: ID, rest: ['newer'] });
    await actions.moveSpeaker({ from: ID, to: OTHER_ID, name: 'Kitchen' }, () => true);
    await actions.changeRing(KEY, () => RING);
    await actions.changeRing(KEY, (ring: object) => ({ ...ring, volumeBefore: null }));
    await actions.remove(KEY);
  });
});

t.test('an alarm keeps its backup line', needsHistory, async (t) => {
  const before = (await earlier('peer/user-data/alarms/alarm.ts')).alarmBackup;
  compare(t, 'accepts the same lines', variationsOfLine({ ...KEY, ...SETTINGS }), {
    before: (line) => JSON.stringify(before.parsers.alarm(line)),
    now: (line) => JSON.stringify(alarmBackup.parsers.alarm(line)),
  });
  const people = {
    alarms: { all: () => [{ rest: [1], ...SETTINGS, ...KEY }] },
    playlists: { currentId: () => OTHER_ID },
  };
  const exported = (backup: Untyped): string => JSON.stringify(backup.export({ people }));
  t.equal(exported(alarmBackup), exported(before));
});
