// A laptop abroad whose WireGuard configuration lacks one of the two computers at home: what `status`, `doctor` and the
// house page say about it, on the laptop and at home.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import type { Examination } from '../../../peer/doctor/examine.ts';
import { findChromium } from '../../fixtures/chromium.ts';
import { expectProblem } from '../../fixtures/problems.ts';
import { openBrowser, openPage } from '../browser.ts';
import type { Host } from '../lab.ts';
import { musicFolder } from '../music.ts';
import { command, type Peer, programMissing, startPeer, status } from '../peers.ts';
import { Sites } from '../sites.ts';
import { until } from '../until.ts';

const chromium = await findChromium();

function start(host: Host, name: string, args: readonly string[] = []): Promise<Peer> {
  const keyFile = join(host.directory, 'key');
  writeFileSync(keyFile, 'a laptop with one peer too few\n', { mode: 0o600 });
  return startPeer(host, { name, folders: [musicFolder(host)], args: ['--network-key', keyFile, ...args] });
}

async function doctor(peer: Peer): Promise<Examination & { readonly code: number | null }> {
  const { stdout, code } = await command(peer, ['doctor', '--json']);
  return { ...(JSON.parse(stdout) as Examination), code };
}

t.test('a laptop abroad that reaches only one computer', { skip: Sites.missing() || programMissing() }, async (t) => {
  const plans = [
    { subnet: '192.168.1', hosts: 2 },
    { subnet: '192.168.1', hosts: 1 },
  ];
  const sites = await Sites.create({ name: 'unreachable', sites: plans });
  t.teardown(() => sites.close());
  const [atticHost, kitchenHost, laptopHost] = sites.hosts as [Host, Host, Host];
  const kitchenKey = (await kitchenHost.run('wg', ['show', 'wg0', 'public-key'])).trim();
  await laptopHost.run('wg', ['set', 'wg0', 'peer', kitchenKey, 'remove']);
  const [attic, kitchen, laptop] = await Promise.all([
    start(atticHost, 'attic'),
    start(kitchenHost, 'kitchen'),
    start(laptopHost, 'laptop', ['--join', sites.tunnelAddress(atticHost)]),
  ]);
  const notices = (peer: Peer): Promise<unknown> =>
    until(
      `${peer.name} notices`,
      () => status(peer),
      ({ unreachable }) => unreachable?.length === 1,
    );
  await Promise.all([laptop, kitchen].map(notices));

  await t.test('status names the remote computer and the unreachable one, at both ends', async (t) => {
    const cause = 'tunnel-blocked';
    t.match(await status(laptop), {
      coordinator: { id: laptop.id },
      members: [{ id: attic.id, state: 'alive', distant: true }],
      unreachable: [{ id: kitchen.id, via: attic.id, cause, tunnel: sites.tunnelAddress(kitchenHost) }],
    });
    t.match((await status(kitchen)).unreachable, [{ id: laptop.id, via: attic.id, cause }]);
    t.same((await status(attic)).unreachable, []);
    const abroad = () => status(laptop);
    await expectProblem(t, abroad, 'unreachable', { member: { name: 'kitchen', cause } });
    const { stdout } = await command(laptop, ['status']);
    t.match(stdout, /^remote +attic \(in another location\)$/m);
    t.match(stdout, /^can't reach kitchen is online and connected to attic\.$/m);
  });

  await t.test('doctor reports the missing peer, and finds no fault with a working tunnel', async (t) => {
    const [abroad, atHome] = await Promise.all([doctor(laptop), doctor(attic)]);
    t.same([abroad.code, abroad.findings.map(({ id }) => id)], [28, ['unreachable']]);
    t.match(abroad.findings[0]?.advice, /WireGuard configuration/);
    t.same([atHome.code, atHome.findings], [0, []]);
    t.same(Object.fromEntries(atHome.mesh.map(({ name, distant }) => [name, distant])), {
      kitchen: false,
      laptop: true,
    });
  });

  await t.test(
    'the house page shows both',
    { skip: chromium === undefined && 'Chromium is not installed' },
    async (t) => {
      const browser = await openBrowser(laptopHost, chromium as string);
      t.teardown(() => browser.close());
      const page = await openPage(browser);
      await page.goto((await command(laptop, ['login'])).stdout.match(/http\S+/)?.[0] ?? '');
      await page.locator('nav').first().waitFor();
      await page.goto(new URL('/house', page.url()).href);
      await page.getByRole('heading', { name: '2 online, 1 unreachable.' }).waitFor();
      t.match(await page.locator('.window', { hasText: 'attic' }).innerText(), 'In another location');
      t.match(await page.locator('.window', { hasText: 'kitchen' }).innerText(), 'Unreachable');
      const item = page.locator('.attention > li', { hasText: 'laptop can’t reach kitchen' });
      await item.getByText('How to fix it').click();
      await item.getByText('WireGuard').waitFor();
    },
  );
});
