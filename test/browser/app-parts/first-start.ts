// From the link that the real program prints in a terminal to the address that it prints the next day.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Test } from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { PROGRAM, run } from '../../fixtures/command.ts';
import { LOOPBACK_NAME } from '../../fixtures/loopback.ts';
import { home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';

interface Started {
  readonly links: readonly string[];
  /** @returns everything that the terminal showed */
  stop(): Promise<string>;
}

async function startInTerminal(t: Test, data: string, args: readonly string[]): Promise<Started> {
  const where = ['--data', data, '--network', networkOf(t), '--interface', LOOPBACK_NAME, '--port', '0'];
  const command = [process.execPath, PROGRAM, 'start', ...where, ...args].map((word) => `'${word}'`).join(' ');
  const child = spawn('script', ['--quiet', '--command', `exec ${command}`, '/dev/null'], {
    env: { ...process.env, NO_COLOR: '1' },
  });
  const closed = once(child, 'close');
  t.teardown(() => void child.kill());
  let shown = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (shown += text));
  await until(
    'the scan is over',
    () => shown,
    (text) => text.includes('1 song shared'),
  );
  return {
    links: shown.match(/http:\S+/g) ?? [],
    stop: () =>
      run('stop', '--data', data)
        .then(() => closed)
        .then(() => shown),
  };
}

appTest('the first start prints one link, and the next prints an address that is still logged in', async (t, watch) => {
  const { music, data } = await home(t);
  await writeFile(join(music, 'Morning.wav'), wav({ seconds: 1 }));
  const page = await watch.open();

  const first = await startInTerminal(t, data, [music, '--http', '127.0.0.1:0']);
  const [link = ''] = first.links;
  await page.goto(link);
  await page.getByRole('textbox', { name: 'Your name' }).fill('Anna');
  await page.keyboard.press('Enter');
  await page.getByText('Hello, Anna').waitFor();
  await page.getByRole('button', { name: 'Go to my library' }).click();
  await page.getByRole('heading', { name: 'Recently added' }).waitFor();
  await page.goto('about:blank');
  const shown = await first.stop();
  t.strictSame(shown.match(/http:\S+/g), [link]);
  t.notMatch(shown, /coordinator|\broles?\b/);

  const next = await startInTerminal(t, data, ['--http', new URL(link).host]);
  const [address = ''] = next.links;
  t.equal(address, new URL(link).origin);
  await page.goto(address);
  await page.getByRole('heading', { name: 'Recently added' }).waitFor();
  t.match(await page.evaluate("fetch('/api/session').then((response) => response.json())"), { machine: true });
  t.equal(await page.evaluate("localStorage.getItem('profile')"), 'Anna');
  await page.goto('about:blank');
  await next.stop();
});
