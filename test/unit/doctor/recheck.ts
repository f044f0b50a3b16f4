// Simulates a blocked computer whose owner answers macOS's prompt late, or repairs the firewall, and checks again.
import t from 'tap';
import { systemClock } from '../../../lib/time.ts';
import type { Examination } from '../../../peer/doctor/examine.ts';
import type { FindingId } from '../../../peer/doctor/finding-ids.ts';
import { SelfCheck } from '../../../peer/doctor/self-check.ts';

const finds = (id: FindingId) => async (): Promise<Examination> => ({
  findings: [{ id, cause: 'a', evidence: 'b', advice: 'c' }],
  mesh: [],
});

async function blockedComputer() {
  const world = { now: 0, address: '192.168.1.5', isApart: true };
  const events: unknown[] = [];
  const check = new SelfCheck({
    clock: { ...systemClock, now: () => (world.now += 20_000) },
    interfaces: () => [{ name: 'en0', address: world.address, netmask: '255.255.255.0', loopback: false }],
    isApart: () => world.isApart,
    examine: finds('send-blocked'),
    onFinding: (finding) => events.push(finding?.id),
    onOver: () => events.push('over'),
    onMachine: () => undefined,
    onError: (error) => events.push(error),
  });
  await check.look();
  return { check, world, events };
}

t.test('each check replaces the warning, and one that passes ends it', async (t) => {
  const { check, events } = await blockedComputer();
  await check.recheck(finds('send-blocked'));
  await check.recheck(finds('host-firewall'));
  t.equal(check.finding?.id, 'host-firewall');
  await check.recheck(finds('nobody-answers'));
  await check.look();
  t.equal(check.finding, undefined);
  t.same(events, ['send-blocked', 'host-firewall', 'over']);
});

t.test('a check raises no warning after a move, or once others have been found', async (t) => {
  for (const change of [{ address: '10.0.0.5' }, { isApart: false }]) {
    const { check, world } = await blockedComputer();
    await check.recheck(async () => {
      Object.assign(world, change);
      await check.look();
      return finds('host-firewall')();
    });
    t.not(check.finding?.id, 'host-firewall');
  }
});
