import t from 'tap';
import { dueTimes, type Schedule } from '../../../peer/user-data/alarms/schedule.ts';

function rings(from: string, settings: Partial<Schedule>): string[] {
  const daily = { time: '02:30', timeZone: 'Europe/Madrid', days: [1, 2, 3, 4, 5, 6, 7], isOn: true };
  const schedule = { ...daily, setAtMs: Date.parse(from), ...settings };
  const due = new Set<number>();
  for (let step = 0; step < 3 * 48; step++) due.add(dueTimes(schedule, schedule.setAtMs + step * 1_800_000).last ?? 0);
  return [...due].filter(Boolean).map((at) => new Date(at).toISOString().slice(5, 16));
}

t.test('an alarm is due once a day across both daylight saving changes', async (t) => {
  t.strictSame(rings('2027-03-27', {}), ['03-27T01:30', '03-28T01:30', '03-29T00:30']);
  t.strictSame(rings('2027-10-30', {}), ['10-30T00:30', '10-31T00:30', '11-01T01:30']);
  t.strictSame(rings('2027-03-27', { time: '07:00' }), ['03-27T06:00', '03-28T05:00', '03-29T05:00']);
  t.strictSame(rings('2027-11-06', { time: '01:30', timeZone: 'America/St_Johns' }), [
    '11-06T04:00',
    '11-07T04:00',
    '11-08T05:00',
  ]);
});

t.test("days are those of the alarm's time zone, and an alarm without days is due once", async (t) => {
  t.strictSame(rings('2027-01-02', { days: [1], timeZone: 'Pacific/Kiritimati' }), ['01-03T12:30']);
  t.strictSame(rings('2027-01-02', { days: [] }), ['01-02T01:30']);
  t.strictSame(rings('2027-01-02', { isOn: false }), []);
});
