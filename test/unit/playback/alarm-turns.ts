// Whose turn it is to ring an alarm. bench/paces/alarms.ts times the result on real programs.
import t from 'tap';
import type { DeviceId, PeerId } from '../../../lib/ids.ts';
import type { Core } from '../../../peer/core/core.ts';
import { Ringer } from '../../../peer/features/alarms/ringer.ts';
import type { Alarm } from '../../../peer/user-data/alarms/alarm-records.ts';
import type { Ring } from '../../../peer/user-data/alarms/ring.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { ManualClock } from '../../fixtures/clocks.ts';

const DUE_AT = Date.UTC(2027, 0, 4, 7);
const [FIRST, SELF, BEDROOM] = ['1', '2', '3'].map((digit) => digit.repeat(32)) as [PeerId, PeerId, PeerId];
const ALARM: Alarm = {
  profile: profileNamed('Anna').profile,
  id: 'a'.repeat(32),
  music: 'library',
  time: '07:00',
  timeZone: 'UTC',
  days: [],
  isOn: true,
  setAtMs: DUE_AT - 3_600_000,
  device: 'd'.repeat(32) as DeviceId,
  deviceName: 'Bedroom',
  fallback: null,
  volume: 50,
  fadeSeconds: 0,
};

/** Follows the steps of a computer whose speaker is elsewhere, while no other computer rings.
 *  @returns how long after the alarm was due it claimed the ring */
async function claimDelayMs(online: readonly PeerId[]): Promise<number> {
  const clock = new ManualClock(DUE_AT - 10_000);
  let ring: Ring | undefined;
  const people = {
    accounts: { all: () => [] },
    stations: new Map(),
    devices: { get: () => ({}) },
    alarms: { rings: () => [], changeRing: (_: unknown, change: () => Ring) => (ring = change()) },
  };
  const members = { online: () => online, isLinked: () => true, wake: () => undefined };
  const core = {
    id: SELF,
    session: async () => ({ members, people }),
    people: async (work: (all: typeof people) => unknown) => work(people),
    house: { devices: { all: () => [] } },
    remote: { devices: async () => [{ id: ALARM.device, machine: BEDROOM }] },
  } as unknown as Core;
  const ringer = new Ringer({ core, stations: {} as never, clock, onError: t.error.bind(t) }, ALARM);
  while (clock.wall() < DUE_AT + 10_000) {
    const nextAt = await ringer.step(ALARM, undefined);
    if (ring?.by === SELF) return clock.wall() - DUE_AT;
    await clock.advance(nextAt - clock.wall());
  }
  return Number.POSITIVE_INFINITY;
}

t.test('the next computer rings after one short turn, although the first still counts as online', async (t) => {
  t.equal(await claimDelayMs([FIRST, BEDROOM]), 400);
});

t.test('a computer that is known to be gone gets no turn', async (t) => {
  t.equal(await claimDelayMs([BEDROOM]), 0);
});
