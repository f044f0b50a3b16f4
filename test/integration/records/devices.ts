// Devices are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import { SOUND_LATE_MS_MAX } from '../../../lib/limits.ts';
import { DEVICE, devices } from '../../../peer/user-data/device.ts';
import { any, compareValues } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory } from '../../fixtures/records/earlier.ts';
import { compareKinds, compareWrites } from '../../fixtures/records/kinds.ts';

t.test('a device keeps its key and its value', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/device.ts');
  const fields = {
    name: fc.option(any.text, { nil: undefined }),
    volume: fc.option(fc.nat(100), { nil: undefined }),
    lateMs: fc.constantFrom(0, -SOUND_LATE_MS_MAX, SOUND_LATE_MS_MAX),
    rest: any.rest,
  };
  for (const isHidden of [false, true]) {
    compareValues(t, fc.record({ ...fields, isHidden: fc.constant(isHidden), hasFixedVolume: fc.boolean() }), {
      before: { encode: before.encodeDevice, decode: before.decodeDevice },
      now: DEVICE,
    });
  }
  const id = 'ab'.repeat(16);
  const kinds = { before: before.devices, now: devices };
  compareKinds(t, [[`device/${id}`, ['TV', 50, 0]]], kinds);
  await compareWrites(t, kinds, async (actions) => {
    await actions.change(id, { name: 'TV' });
    await actions.setFindsNetworkSpeakers(false);
  });
});
