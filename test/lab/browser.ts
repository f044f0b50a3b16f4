// A person with a browser on a host of the lab, who hears every silence.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Browser, type BrowserContextOptions, chromium, type LaunchOptions, type Page } from 'playwright-core';
import type { Host } from './lab.ts';
import { PATIENCE_MS } from './patience.ts';

const FLAGS = [
  '--no-sandbox',
  '--disable-dev-shm-usage',
  '--autoplay-policy=no-user-gesture-required',
  '--renderer-process-limit=1',
];

/** @param program path of a Chromium
 *  @param speaker environment that leads to one. Default: the browser is mute */
export function launchOptions(host: Host, program: string, speaker?: NodeJS.ProcessEnv): LaunchOptions {
  const executablePath = join(host.directory, 'chromium');
  writeFileSync(executablePath, `#!/bin/sh\nexec nsenter --target ${host.pid} --net --uts --mount ${program} "$@"\n`, {
    mode: 0o755,
  });
  const sound = speaker && { env: speaker as Record<string, string>, ignoreDefaultArgs: ['--mute-audio'] };
  return { executablePath, args: FLAGS, timeout: PATIENCE_MS, ...sound };
}

export const openBrowser = (...where: Parameters<typeof launchOptions>): Promise<Browser> =>
  chromium.launch(launchOptions(...where));

export interface Heard {
  /** Longest silence. */
  readonly silentMs: number;
  /** Sound that came while the page was too busy to listen. */
  readonly missedMs: number;
}

/** Listens to everything that the page plays. Analysers keep the last 0.7 s, so that a busy page misses nothing. */
const EAR = `{
  const SAMPLES = 32768, SILENT = 1e-4, LOOK_MS = 200;
  const ears = new Map();
  const { connect } = AudioNode.prototype;
  AudioNode.prototype.connect = function (to, ...more) {
    if (to !== this.context.destination) return connect.call(this, to, ...more);
    const node = new AnalyserNode(this.context, { fftSize: SAMPLES });
    ears.set(this.context, { node, samples: new Float32Array(SAMPLES), lookedAt: 0, hasBegun: false });
    connect.call(this, node);
    return connect.call(node, to);
  };
  let heard = { silentMs: 0, missedMs: 0 };
  window.takeHeard = () => {
    const taken = heard;
    heard = { silentMs: 0, missedMs: 0 };
    return taken;
  };
  window.isLoud = () => [...ears].some(([{ state }, { node }]) => {
    const latest = new Float32Array(1024);
    node.getFloatTimeDomainData(latest);
    return state === 'running' && latest.some((sample) => Math.abs(sample) > SILENT);
  });
  setInterval(() => {
    for (const [{ state, currentTime, sampleRate }, ear] of ears) {
      if (state !== 'running') continue;
      ear.node.getFloatTimeDomainData(ear.samples);
      let run = 0, longest = 0;
      for (const sample of ear.samples) {
        run = Math.abs(sample) < SILENT ? run + 1 : 0;
        if (run > longest) longest = run;
      }
      const silentMs = longest / sampleRate * 1000;
      if (ear.hasBegun) {
        heard.silentMs = Math.max(heard.silentMs, silentMs);
        heard.missedMs += Math.max(0, currentTime - ear.lookedAt - SAMPLES / sampleRate) * 1000;
      }
      // What is silent before the first song does not count.
      ear.hasBegun ||= silentMs < 1;
      ear.lookedAt = currentTime;
    }
  }, LOOK_MS);
}`;

/** Opens a page that listens to itself. */
export async function openPage(browser: Browser, options: BrowserContextOptions = {}): Promise<Page> {
  // Moving pictures take most of the time of a machine without a graphics card.
  const page = await browser.newPage({ reducedMotion: 'reduce', ...options });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.addInitScript(EAR);
  return page;
}

/** True if the page makes a sound at this moment. */
export const isLoud = (page: Page): Promise<boolean> => page.evaluate('isLoud()');

/** What was heard since the last call. */
export const takeHeard = (page: Page): Promise<Heard> => page.evaluate('takeHeard()');

/** Opens the app, and waits until music can be sent to it. It is listed as a device a moment before it first reads the
 *  queues, and stays silent for one that is playing by then, as it does after a reload. */
export async function openAsDevice(page: Page, open: () => Promise<unknown>): Promise<void> {
  await Promise.all([
    page.waitForResponse((response) => response.url().endsWith('/api/queues') && response.ok()),
    open(),
  ]);
}
