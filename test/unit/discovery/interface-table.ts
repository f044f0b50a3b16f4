// Simulates a home server whose LAN interface is newer than its container networks, so that Linux lists it last.
import type { NetworkInterfaceInfo } from 'node:os';
import t from 'tap';
import { perTable, sharedReading } from '../../../discovery/interface-table.ts';
import { listInterfaces, ownAddresses } from '../../../discovery/interfaces.ts';
import { INTERFACES_MAX } from '../../../lib/limits.ts';

const entries = (address: string) => [
  { address, netmask: '255.255.255.0', family: 'IPv4', internal: false } as NetworkInterfaceInfo,
];
const containers = Array.from({ length: 40 }, (_, i) => [`br-a0b1c2d3e4${i}`, entries(`172.20.${i}.1`)] as const);
const server = () => ({ ...Object.fromEntries(containers), wg0: entries('10.8.0.2'), br0: entries('192.168.1.5') });

t.test('the LAN and the VPN come before any number of container networks, which fill the rest', async (t) => {
  const first = ['192.168.1.5', '10.8.0.2', '172.20.0.1'];
  const used = listInterfaces([], server).map(({ address }) => address);
  t.same(used.slice(0, 3), first);
  t.equal(used.length, INTERFACES_MAX);
  t.same(ownAddresses(server).slice(0, 3), first);
});

t.test('checks that run in one go share a reading, and the next one sees a change', async (t) => {
  let readings = 0;
  const read = sharedReading(() => ({ eth0: entries(`10.0.0.${(readings += 1)}`) }));
  t.same([ownAddresses(read), ownAddresses(read)], [['10.0.0.1'], ['10.0.0.1']]);
  await Promise.resolve();
  t.same(ownAddresses(read), ['10.0.0.2']);
});

t.test('a poll always reads the table, and only works on one that has changed', async (t) => {
  const counts = { readings: 0, listings: 0 };
  let address: string | undefined = '10.0.0.1';
  const read = sharedReading(() => {
    counts.readings += 1;
    if (address === undefined) throw new Error('forbidden');
    return { eth0: entries(address) };
  });
  const list = perTable((table) => {
    counts.listings += 1;
    return ownAddresses(table);
  }, read);
  const poll = async (): Promise<readonly string[]> => list();

  for (let i = 0; i < 5; i++) t.same(await poll(), ['10.0.0.1']);
  t.same(counts, { readings: 5, listings: 1 });
  address = '10.0.0.2';
  t.same(await poll(), ['10.0.0.2']);
  address = undefined;
  t.same(await poll(), []);
  address = '10.0.0.2';
  t.same(await poll(), ['10.0.0.2']);
});
