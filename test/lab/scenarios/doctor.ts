// Each fault that `doctor` knows is really made, and doctor has to name that cause first. A healthy network has none.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import type { FindingId } from '../../../peer/doctor/finding-ids.ts';
import type { Finding } from '../../../peer/doctor/findings.ts';
import type { MeshJson } from '../../../peer/doctor/mesh.ts';
import { findChromium } from '../../fixtures/chromium.ts';
import { openBrowser, openPage } from '../browser.ts';
import { isLong } from '../../fixtures/effort.ts';
import { type Host, Lab } from '../lab.ts';
import { meet } from '../network.ts';
import { PATIENCE_MS, TEST_MS } from '../patience.ts';
import { command, dataOf, type Peer, programMissing, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

/** The short form shares the computer with other tests. */
const QUICK_MS = isLong ? 5_000 : 15_000;
const HEALTHY_RUNS = isLong ? 50 : 5;
/** Longer than the switch of the lab remembers a group. */
const FORGOTTEN_MS = 15_000;

const chromium = await findChromium();

interface Said {
  readonly findings: readonly Finding[];
  readonly mesh: readonly MeshJson[];
}

async function examine(
  peer: Peer,
  ...options: readonly string[]
): Promise<Said & { readonly code: number | null; readonly ms: number }> {
  const start = performance.now();
  const { code, stdout, stderr } = await command(peer, ['doctor', '--json', ...options], PATIENCE_MS);
  const ms = Math.round(performance.now() - start);
  if (stdout === '') throw new Error(`doctor said nothing: ${stderr}`);
  return { ...(JSON.parse(stdout) as Said), code, ms };
}

const idsOf = ({ findings }: Said): readonly FindingId[] => findings.map(({ id }) => id);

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
/** A program that keeps the port of DNS-SD for itself. */
const HOLD_PORT = "const s = require('node:dgram').createSocket('udp4'); s.bind(5353, () => console.log('held'));";
/** Systems with a small limit give a small buffer, whatever is asked for. */
const SMALL_BUFFER = `data:text/javascript,${encodeURIComponent(
  "import dgram from 'node:dgram'; const set = dgram.Socket.prototype.setRecvBufferSize; dgram.Socket.prototype.setRecvBufferSize = function () { set.call(this, 4096); };",
)}`;
const BURSTS = `const s = require('node:dgram').createSocket('udp4');
  const burst = () => { for (let i = 0; i < 500; i += 1) s.send(Buffer.alloc(1200), 17784, process.argv[1]); };
  const timer = setInterval(burst, 50); setTimeout(() => { clearInterval(timer); s.close(); }, 1500);`;

t.setTimeout(TEST_MS);
t.test(
  'doctor names the cause of each fault first',
  { skip: skip || programMissing(), timeout: TEST_MS },
  async (t) => {
    const lab = await Lab.create({ name: 'doctor', hosts: 4 });
    t.teardown(() => lab.close());
    // the fourth is a device without spotify-peer
    const [here, there, third] = lab.hosts as [Host, Host, Host, Host];
    const start = (host: Host): Promise<Peer> => startPeer(host, { folders: [] });
    const peers = await Promise.all([here, there, third].map(start));
    const [own] = peers as [Peer, Peer, Peer];
    await meet(peers, PATIENCE_MS);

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
      const longest = Math.max(...runs.map(({ ms }) => ms));
      t.comment(`the longest took ${longest} ms`);
      t.ok(longest < QUICK_MS);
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
        await meet(peers, PATIENCE_MS);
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
        await meet(peers, PATIENCE_MS);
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
      await meet(peers, PATIENCE_MS);
      // Multicast is back before ARP has found the others again, and the next fault would drop ARP's retries.
      const isReached = ({ mesh }: Said): boolean => mesh.every(({ answers }) => answers);
      await until('the others answer again', PATIENCE_MS, () => examine(own), isReached);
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
        await command(own, ['network', 'trust']);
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
      await holder.line((line) => line === 'held', { what: 'the port', timeoutMs: PATIENCE_MS });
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
  },
);

t.test(
  'two machines meet where no multicast passes, and say what is wrong',
  { skip: skip || programMissing(), timeout: TEST_MS },
  async (t) => {
    const lab = await Lab.create({ name: 'doctor-alone', hosts: 2 });
    t.teardown(() => lab.close());
    await lab.block('multicast', 'all');
    const peers = await Promise.all(lab.hosts.map((host) => startPeer(host, { folders: [] })));
    t.comment(`met after ${await meet(peers, PATIENCE_MS)} ms`);
    const [one] = peers as [Peer, Peer];
    const { finding } = (await one.process.event('alone', PATIENCE_MS)) as { readonly finding?: Finding };
    t.equal(finding?.id, 'multicast-blocked');
    t.same((await status(one)).network.finding, finding);

    const browser = chromium ? await openBrowser(one.host, chromium) : undefined;
    t.teardown(() => browser?.close());
    const page = browser && (await openPage(browser));
    await page?.goto(`http://${one.host.address}:7700/house`);
    await page?.getByText('h1 has a network problem').waitFor();
    if (!page) t.comment('the house page was not looked at: there is no Chromium on this machine');

    await lab.heal();
    await until(
      'nothing is wrong any more',
      PATIENCE_MS,
      () => status(one),
      ({ network }) => network.finding === null,
    );
    await page?.locator('.house-trouble').waitFor({ state: 'detached' });
  },
);

/** In about a third of the labs, the Linux bridge goes on delivering the group to one of the hosts, so the fault was not made. */
const SWITCH_ATTEMPTS = 7;

t.test('a switch that forgets who wants multicast', { skip: skip || programMissing(), timeout: TEST_MS }, async (t) => {
  const behindForgetfulSwitch = async (attempt: number): Promise<{ own: Peer; quick: Said }> => {
    const lab = await Lab.create({ name: `doctor-switch-${attempt}`, hosts: 2, snooping: 'forget' });
    t.teardown(() => lab.close());
    const peers = await Promise.all(lab.hosts.map((host) => startPeer(host, { folders: [] })));
    const [own] = peers as [Peer, Peer];
    await sleep(FORGOTTEN_MS);
    const quick = await examine(own);
    const losses = Object.values(quick.mesh[0]?.multicastLossPercent ?? {});
    // `one-way` means that one of the other host's heartbeats still got through.
    const isStillDelivered =
      losses.some((percent) => percent !== null && percent < 100) || idsOf(quick)[0] === 'one-way';
    if (!isStillDelivered || attempt === SWITCH_ATTEMPTS) return { own, quick };
    t.comment('the switch has not forgotten both hosts; trying a new one');
    await Promise.all(peers.map(({ process }) => process.kill('SIGTERM')));
    return behindForgetfulSwitch(attempt + 1);
  };
  const { own, quick } = await behindForgetfulSwitch(1);
  t.equal(
    idsOf(quick)[0],
    'snooping-without-querier',
    `seen at once, since the peer here had joined long before: ${JSON.stringify(quick)}`,
  );
  await own.process.kill('SIGTERM');
  const said = await examine(own, '--long');
  t.equal(idsOf(said)[0], 'snooping-without-querier', JSON.stringify(said));
  t.comment(`${said.ms} ms: ${said.findings[0]?.evidence}`);
});
