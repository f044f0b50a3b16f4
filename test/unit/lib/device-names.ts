// Finding the device that `--on` names.
import t from 'tap';
import { findDevice } from '../../../lib/device-names.ts';

const names = ['Kodi (h4)', 'Kitchen', 'Kitchen TV', 'Café', 'cafe1 corner'];
const devices = names.map((called, i) => ({ called, id: `cafe${i}`.padEnd(32, String(i)) }));
const nameFor = (asked: string): string => findDevice(devices, asked).called;

t.test('the beginning of a name is enough if only one device has it', async (t) => {
  t.strictSame(['kodi', 'KO', 'kitchen t'].map(nameFor), ['Kodi (h4)', 'Kodi (h4)', 'Kitchen TV']);
  t.throws(() => nameFor('kit'), { code: 'BAD_USAGE', message: /Kitchen \(.*Kitchen TV \(/ });
  for (const asked of ['', ' ', 'h4']) t.throws(() => nameFor(asked), { code: 'NOT_FOUND' });
});

t.test('a whole name or an ID still means what it did', async (t) => {
  t.strictSame(['kitchen', 'cafe1'].map(nameFor), ['Kitchen', 'Kitchen']);
});
