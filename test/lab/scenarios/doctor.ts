// Each fault that `doctor` knows is really made, and doctor has to name that cause first. A healthy network has none.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import t from 'tap';
import type { FindingId } from '../../../peer/doctor/finding-ids.ts';
import { effort } from '../../fixtures/effort.ts';
import { examine, idsOf, type Said } from '../doctor.ts';
import { type Host, Lab } from '../lab.ts';
import { meet } from '../network.ts';
import { command, dataOf, type Peer, programMissing, startPeer } from '../peers.ts';
import { until } from '../until.ts';

const HEALTHY_RUNS = effort({ short: 2, long: 50 });

const firewall = (more = ''): string => `table inet firewall {
  chain in {
    type filter hook input priority 0; policy drop;
    iifname "lo" accept
    ct state established,related accept
    ${more}
  }
}
`;
/** Ports as the advice of doctor names them. */
const OPENED = firewall('udp dport { 5353, 17783, 17784 } accept\n    tcp dport { 7700, 17784 } accept');
/** Drops multicast until doctor sends its first large probe. A peer that stalls or wakes discards its queue like this. */
const LATE_TO_LISTEN = `table inet firewall {
  set heard { type ipv4_addr; flags dynamic; }
  chain in {
    type filter hook input priority 0;
    udp length > 1200 add @heard { ip saddr }
    ip daddr 224.0.0.0/4 ip saddr != @heard drop
  }
}
`;
/** A program that keeps the port of DNS-SD for itself. */
const HOLD_PORT = "const s = require('node:dgram').createSocket('udp4'); s.bind(5353, () => console.log('held'));";
/** Systems with a small limit give a small buffer, whatever is asked for. */
const SMALL_BUFFER = `data:text/javascript,${encodeURIComponent(
  "import dgram from 'node:dgram'; const set = dgram.Socket.prototype.setRecvBufferSize; dgram.Socket.prototype.setRecvBufferSize = function () { set.call(this, 4096); };",
)}`;
const BURSTS = `const s = require('node:dgram').createSocket('udp4');
  const burst = () => { for (let i = 0; i < 500; i += 1) s.send(Buffer.alloc(1200), 17784, process.argv[1]); };
  const timer = setInterval(burst, 50); setTimeout(() => { clearInterval(timer); s.close(); }, 1500);`;

t.test('doctor names the cause of each fault first', { skip: skip || programMissing() }, async (t) => {
  const lab = await Lab.create({ name: 'doctor', hosts: 4 });
  t.teardown(() => lab.close());
  // the fourth is a device without spotify-peer
  const [here, there, third] = lab.hosts as [Host, Host, Host, Host];
  const start = (host: Host): Promise<Peer> => startPeer(host, { folders: [] });
  const peers = await Promise.all([here, there, third].map(start));
  const [own] = peers as [Peer, Peer, Peer];
  await meet(peers);

  await t.test(`a healthy network has nothing to find, in ${HEALTHY_RUNS} runs`, async (t) => {
    const runs: Awaited<ReturnType<typeof examine>>[] = [];
    for (let i = 0; i < HEALTHY_RUNS; i += 1) runs.push(await examine(own));
    t.same(runs.flatMap(idsOf), []);
    t.ok(runs.every(({ code }) => code === 0));
    t.ok(
      runs.every(
        ({ mesh }) => mesh.length === 2 && mesh.every(({ answers, bytesMax }) => answers && bytesMax === 4_000),
      ),
      'both other machines are measured',
    );
  });

  const ip = (host: Host, ...lines: readonly string[]): Promise<string> =>
    host.run('ip', ['-batch', '-'], `${lines.join('\n')}\n`);

  /** Something that looks odd, and is no fault. */
  const noFault = async (
    what: string,
    make: () => Promise<unknown>,
    mend: () => Promise<unknown> = () => lab.heal(),
  ): Promise<void> => {
    await t.test(`${what} is no fault`, async (t) => {
      await make();
      const said = await examine(own);
      await mend();
      t.same(said.findings, []);
      t.same(
        said.mesh.map(({ answers }) => answers),
        [true, true],
      );
      await meet(peers);
    });
  };
  await noFault('a Wi-Fi that loses 30% of all multicasts', () =>
    lab.loss(here, 30, { direction: 'in', multicastOnly: true }),
  );
  await noFault(
    'a second network card',
    () =>
      ip(
        here,
        'link add eth1 type veth peer name far1',
        'address add 192.168.7.2/24 dev eth1',
        'link set far1 up',
        'link set eth1 up',
      ),
    () => ip(here, 'link del eth1'),
  );
  const endFirewall = (): Promise<string> => here.run('nft', ['delete', 'table', 'inet', 'firewall']);
  await noFault('a firewall that lets spotify-peer through', () => here.run('nft', ['-f', '-'], OPENED), endFirewall);
  await noFault(
    'a computer that misses the first multicast probes',
    () => there.run('nft', ['-f', '-'], LATE_TO_LISTEN),
    () => there.run('nft', ['delete', 'table', 'inet', 'firewall']),
  );

  /** A fault of the network between three machines that run. */
  const fault = async (
    what: string,
    id: FindingId,
    make: () => Promise<unknown>,
    mend: () => Promise<unknown> = () => lab.heal(),
  ): Promise<void> => {
    await t.test(what, async (t) => {
      await make();
      const said = await examine(own);
      await mend();
      t.equal(idsOf(said)[0], id, JSON.stringify(said));
      t.ok((said.code ?? 0) >= 10, 'its exit code says so');
      t.comment(`${said.ms} ms: ${said.findings[0]?.cause} ${said.findings[0]?.evidence}`);
      await meet(peers);
    });
  };
  await fault('multicast that nobody passes on', 'multicast-blocked', () => lab.block('multicast', 'all'));
  await fault('multicast that does not come here', 'one-way', () =>
    lab.loss(here, 100, { direction: 'in', multicastOnly: true }),
  );
  await fault('multicast that does not leave here', 'one-way', () =>
    lab.loss(here, 100, { direction: 'out', multicastOnly: true }),
  );
  await fault(
    'a firewall on this machine',
    'host-firewall',
    () => here.run('nft', ['-f', '-'], firewall()),
    endFirewall,
  );
  await fault(
    'a VPN that takes the route to the local network',
    'wrong-interface',
    () =>
      ip(
        here,
        'link add tun0 type veth peer name far0',
        'address add 10.8.0.2/24 dev tun0',
        'link set far0 up',
        'link set tun0 up',
        'route add 10.99.0.0/25 dev tun0',
      ),
    () => ip(here, 'link del tun0'),
  );
  await fault('an access point that keeps its clients apart', 'isolated', async () => {
    await lab.block('multicast', 'all');
    await lab.block('unicast', 'all');
  });
  await fault(
    'an MTU of 576',
    'small-frames',
    () => ip(here, 'link set eth0 mtu 576'),
    () => ip(here, 'link set eth0 mtu 1500'),
  );
  await t.test('a cable that is not plugged in', async (t) => {
    await lab.cable(here, 'down');
    t.same(idsOf(await examine(own)), ['no-network']);
    await lab.cable(here, 'up');
    await meet(peers);
    // Multicast is back before ARP has found the others again, and the next fault would drop ARP's retries.
    const isReached = ({ mesh }: Said): boolean => mesh.every(({ answers }) => answers);
    await until('the others answer again', () => examine(own), isReached);
  });
  await fault('a connection that loses every third datagram', 'weak-connection', () => lab.loss(here, 20));
  await fault(
    'an address of another network on the same wire',
    'stale-address',
    () => lab.address(here, '10.98.0.5/24'),
    () => lab.address(here, `${here.address}/24`),
  );
  await fault(
    'another LAN',
    'other-lan',
    async () => {
      await lab.partition([here], [there, third]);
      await lab.address(here, '10.98.0.5/24');
      t.equal(idsOf(await examine(own))[0], 'untrusted-lan', 'a LAN is untrusted until its owner says otherwise');
      await command(own, ['house', 'trust']);
    },
    async () => {
      await lab.heal();
      await lab.address(here, `${here.address}/24`);
    },
  );

  await t.test('a machine that has moved to another address, where multicast cannot tell it', async (t) => {
    await own.process.kill('SIGTERM');
    await lab.block('multicast', 'all');
    await lab.address(there, '10.99.0.77/24');
    const said = await examine(own);
    t.equal(idsOf(said)[0], 'stale-address', JSON.stringify(said));
    t.match(said.findings[0]?.advice, /--join 10\.99\.0\.77/);
    await lab.heal();
    await lab.address(there, `${there.address}/24`);
  });

  await t.test('machines that have swapped their addresses find each other', async (t) => {
    await lab.address(here, `${there.address}/24`);
    await lab.address(there, `${here.address}/24`);
    const said = await examine(own);
    t.same([said.findings, said.mesh.map(({ answers }) => answers)], [[], [true, true]]);
    await lab.address(here, `${here.address}/24`);
    await lab.address(there, `${there.address}/24`);
  });

  await t.test('a program that keeps port 5353 for itself', async (t) => {
    const holder = here.spawn(process.execPath, ['-e', HOLD_PORT], { name: 'holder' });
    await holder.line((line) => line === 'held', { what: 'the port' });
    const said = await examine(own);
    t.equal(idsOf(said)[0], 'port-taken', JSON.stringify(said));
    await holder.kill('SIGKILL');
  });

  await t.test('a small receive buffer under bursts', async (t) => {
    const busy = await startPeer(here, {
      folders: [],
      data: dataOf(here),
      env: { NODE_OPTIONS: `--import=${SMALL_BUFFER}` },
    });
    await there.run(process.execPath, ['-e', BURSTS, here.address]);
    const said = await examine(busy);
    t.equal(idsOf(said)[0], 'receive-buffer', JSON.stringify(said));
    t.comment(said.findings[0]?.evidence ?? '');
    await busy.process.kill('SIGTERM');
  });

  await t.test('nobody else', async (t) => {
    await Promise.all(peers.slice(1).map(({ process }) => process.kill('SIGTERM')));
    t.same(idsOf(await examine(own)), ['nobody-answers']);
  });

  await t.test('others that have gone to another network', async (t) => {
    await startPeer(there, { folders: [], args: ['--network', 'cottage'] });
    t.same(idsOf(await examine(own)), ['other-network']);
  });
});
