// Multicast faults that take a while to show: a peer that finds itself alone, and a switch that forgets its groups.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import type { Finding } from '../../../peer/doctor/findings.ts';
import { findChromium } from '../../fixtures/chromium.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { expectFixed, expectProblem } from '../../fixtures/problems.ts';
import { openBrowser, openPage } from '../browser.ts';
import { examine, idsOf, type Said } from '../doctor.ts';
import { type Host, Lab } from '../lab.ts';
import { meet } from '../network.ts';
import { command, type Peer, programMissing, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

/** Longer than the switch of the lab remembers a group. */
const FORGOTTEN_MS = 15_000;

const chromium = await findChromium();

// The tests mostly wait, so they run side by side.
t.jobs = TESTS_AT_ONCE;
t.test(
  'two machines meet where no multicast passes, and say what is wrong',
  { skip: skip || programMissing() },
  async (t) => {
    const lab = await Lab.create({ name: 'doctor-alone', hosts: 2 });
    t.teardown(() => lab.close());
    await lab.block('multicast', 'all');
    const peers = await Promise.all(lab.hosts.map((host) => startPeer(host, { folders: [] })));
    t.comment(`met after ${await meet(peers)} ms`);
    const [one] = peers as [Peer, Peer];
    const { finding } = (await one.process.event('alone')) as { readonly finding?: Finding };
    t.equal(finding?.id, 'multicast-blocked');
    t.same((await status(one)).network.finding, finding);
    const current = () => status(one);
    await expectProblem(t, current, 'network-trouble', { finding: { id: 'multicast-blocked' } });

    const browser = chromium ? await openBrowser(one.host, chromium) : undefined;
    t.teardown(() => browser?.close());
    const page = browser && (await openPage(browser));
    await page?.goto(`http://${one.host.address}:7700/house`);
    await page?.getByText('h1 has a network problem').waitFor();
    if (!page) t.comment('the house page was not looked at: there is no Chromium on this machine');

    await lab.heal();
    await until(
      'nothing is wrong any more',
      () => status(one),
      ({ network }) => network.finding === null,
    );
    await expectFixed(t, current, 'network-trouble', 'check-network');
    await page?.getByText('h1 has a network problem').waitFor({ state: 'detached' });
  },
);

t.test(
  "doctor's advice connects computers that are too far apart to find each other without multicast",
  { skip: skip || programMissing() },
  async (t) => {
    const lab = await Lab.create({ name: 'doctor-far', hosts: 2 });
    t.teardown(() => lab.close());
    const [kitchen, laptop] = lab.hosts as [Host, Host];
    await lab.address(kitchen, '10.99.3.20/16');
    await lab.address(laptop, '10.99.200.31/16');
    await lab.block('multicast', 'all');
    const other = await startPeer(kitchen, { folders: [] });
    const alone = await startPeer(laptop, { folders: [] });
    t.match((await command(alone, ['status'])).stdout, 'open, no other computers found');

    const [finding] = (await examine(alone)).findings;
    t.match(finding, { id: 'nobody-answers', advice: /may block multicast/ });
    const [firstLine = ''] = (await command(other, ['doctor'])).stdout.split('\n');
    const address = /\((.+)\)/.exec(firstLine)?.[1] ?? '';
    const args = finding?.advice.split(' start ').at(-1)?.replace('ADDRESS', address).split(' ') ?? [];

    await alone.process.kill('SIGTERM');
    const joined = await startPeer(laptop, { folders: [], args });
    await meet([other, joined]);
    t.strictSame(idsOf(await examine(joined)), ['multicast-blocked']);
  },
);

/** In about a third of the labs, the Linux bridge goes on delivering the group to one of the hosts, so the fault was not made. */
const SWITCH_ATTEMPTS = 7;

t.test('a switch that forgets who wants multicast', { skip: skip || programMissing() }, async (t) => {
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
