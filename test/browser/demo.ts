// The real `demo` command loses a computer in the middle of a song. It listens on every interface, so this file runs in
// namespaces that have only a loopback one.
import { skip } from '../lab/world.ts'; // Before tap, because it runs this file again in those namespaces.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import tap, { type Test } from 'tap';
import type { StatusJson } from '../../lib/api/status.ts';
import { PROGRAM } from '../fixtures/command.ts';
import { until } from '../lab/until.ts';
import { faultsOf } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { heardTo, UNREACHABLE } from './app-parts/visitor.ts';

/** @returns the address of its web app */
async function startDemo(t: Test): Promise<string> {
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  execFileSync('ip', ['route', 'add', 'default', 'dev', 'lo']);
  const demo = spawn(process.execPath, [PROGRAM, 'demo'], { stdio: ['ignore', 'pipe', 'inherit'] });
  const exit = once(demo, 'exit');
  t.teardown(() => (demo.kill('SIGINT'), exit));
  for await (const line of createInterface({ input: demo.stdout })) {
    const [, address] = /^ +web app: +(\S+)/.exec(line) ?? [];
    if (address !== undefined) return address;
  }
  throw new Error('the demo ended before it was ready');
}

const statusAt = async (address: string): Promise<StatusJson> =>
  (await fetch(`${address}/api/status`)).json() as Promise<StatusJson>;

if (skip) void tap.test('the demo', { skip }, async () => undefined);
else
  appTest('the music and the roles outlive a crash of the computer that served the page', async (t, watch) => {
    const address = await startDemo(t);
    const { name } = (await statusAt(address)).peer;
    const page = await watch.visit(`${address}/house`, { name: 'Inés' });
    const press = (label: string): Promise<void> => page.getByRole('button', { name: label }).click();
    const holders = (): Promise<string[]> => page.locator('.demo-roles b').allInnerTexts();
    await press('Play a song');
    await heardTo(page, 1);
    await page.locator('.player .source', { hasText: name }).waitFor();
    await page.locator('.window', { hasText: 'This computer' }).click();
    await page.getByText(`You can switch off ${name}.`).waitFor();
    await page.getByText('Your song keeps playing from').waitFor();
    await page.goBack();
    await page.locator('.demo-roles').waitFor();
    t.equal((await holders())[0], name, 'it is the coordinator');
    t.strictSame(await faultsOf(page), []);

    watch.expect(UNREACHABLE);
    await press(`Crash ${name}`);
    await page.getByText(`${name} has crashed`).waitFor();
    await page.locator('.player .source b').filter({ hasNotText: name }).waitFor();
    await t.rejects(statusAt(address), 'its process is gone');
    const others = ['kitchen', 'studio', 'attic'].filter((other) => other !== name);
    await until('the others hold all roles', holders, (all) => all.every((one) => others.includes(one)));
    await page.locator('.demo-roles .moved', { hasText: 'Coordinator' }).getByText(`was ${name}`).waitFor();

    const house = await page.locator('.floors').boundingBox();
    const player = await page.locator('.player').boundingBox();
    t.ok(house!.y >= 0 && house!.y + house!.height <= player!.y + 1, 'every window is in view', { house, player });

    const title = page.locator('.playing-song strong');
    const songEnds = async (how?: () => Promise<void>): Promise<void> => {
      const before = await title.innerText();
      await how?.();
      await title.filter({ hasNotText: before }).waitFor();
    };
    await songEnds();
    // That song may have been in the page's buffer, but the one after it has to come from another computer.
    await songEnds(() => page.locator('.player').getByRole('button', { name: 'Next', exact: true }).click());
    await heardTo(page, 3);

    await press(`Restart ${name}`);
    await page.getByRole('heading', { name: '3 computers online.' }).waitFor();
    await page.getByRole('button', { name: 'Crash' }).waitFor();
    t.equal((await statusAt(address)).peer.name, name, 'it is back at the same address');
  });
