// Opens a page in a stock Firefox, which Playwright cannot control.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Test } from 'tap';
import { SoundCard } from '../../lab/sound-card.ts';

const PREFERENCES = {
  'media.autoplay.default': 0,
  'media.autoplay.block-webaudio': false,
  // Firefox calls home when it starts. As its proxy, the test server drops those requests.
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.failover_direct': false,
  'network.proxy.allow_bypass': false,
  'network.dns.disabled': true,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
};

export async function openInFirefox(t: Test, path: string, url: string): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'firefox-'));
  // Without a sound card, Firefox never starts Web Audio.
  const card = await SoundCard.start(folder);
  const port = Number(new URL(url).port);
  const preferences = { ...PREFERENCES, 'network.proxy.http_port': port, 'network.proxy.ssl_port': port };
  const lines = Object.entries(preferences).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});`);
  await writeFile(join(folder, 'user.js'), lines.join('\n'));
  const firefox = spawn(path, ['--headless', '--no-remote', '--profile', folder, url], {
    env: card.speaker(0),
    stdio: 'ignore',
  });
  const exited = once(firefox, 'exit');
  t.teardown(async () => {
    firefox.kill();
    await exited;
    card.stop();
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  });
}
