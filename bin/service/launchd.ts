// Manages the service on macOS, as a LaunchAgent that starts the supervisor at login.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { PeerError } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';
import type { Account } from './account.ts';
import { clearFailure, readFailure } from './failure.ts';
import { dataNote, type Job } from './job.ts';
import { logFile } from './log-file.ts';
import type { Service } from './service.ts';
import { readUnit, runTool, tryTool, writeUnit } from './tools.ts';

const LABEL = 'spotify-peer';
/** launchd kills a job that hasn't stopped after 20 seconds. */
const UNLOAD_MS: Millis = 30_000;
const POLL_MS: Millis = 200;

const string = (text: string): string =>
  `<string>${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')}</string>`;

/** Without `ProcessType`, launchd throttles the job's CPU and disk use, which slows scans and can interrupt audio. */
export const launchAgent = ({ command, data, args, path }: Job): string => `<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE plist PUBLIC "-//Apple//DTD PLIST 1.0//EN" "http://www.apple.com/DTDs/PropertyList-1.0.dtd">
<!-- ${dataNote(data)} -->
<plist version="1.0">
<dict>
  <key>Label</key>
  ${string(LABEL)}
  <key>ProgramArguments</key>
  <array>
    ${[...command, 'service', 'run', `--data=${data}`, '--', ...args].map(string).join('\n    ')}
  </array>
  <key>EnvironmentVariables</key>
  <dict>
    <key>PATH</key>
    ${string(path)}
  </dict>
  <key>ProcessType</key>
  <string>Interactive</string>
  <key>RunAtLoad</key>
  <true/>
  <key>KeepAlive</key>
  <dict>
    <key>SuccessfulExit</key>
    <false/>
  </dict>
</dict>
</plist>
`;

export function commandInAgent(plist: string): string[] {
  const [, words = ''] = /<key>ProgramArguments<\/key>\s*<array>(.*?)<\/array>/s.exec(plist) ?? [];
  return Array.from(words.matchAll(/<string>([^<]*)<\/string>/g), ([, word = '']) =>
    word.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&'),
  );
}

export function launchdService({ uid, home }: Account): Service {
  const file = join(home, 'Library', 'LaunchAgents', `${LABEL}.plist`);
  const domain = `gui/${uid}`;
  const target = `${domain}/${LABEL}`;
  const isLoaded = async (): Promise<boolean> => (await tryTool('launchctl', 'print', target)) !== undefined;
  const hasProcess = async (): Promise<boolean> =>
    /^\s*pid = \d+/m.test((await tryTool('launchctl', 'print', target)) ?? '');
  const unload = async (): Promise<void> => {
    await tryTool('launchctl', 'bootout', target);
    const deadline = performance.now() + UNLOAD_MS;
    while ((await isLoaded()) && performance.now() < deadline) await sleep(POLL_MS);
  };
  return {
    kind: 'launchd',
    title: `LaunchAgent ${LABEL}`,
    file,
    render: launchAgent,
    find: () => readUnit(file, commandInAgent),
    async checkAccess() {
      if ((await tryTool('launchctl', 'print', domain)) === undefined)
        throw new PeerError('UNSUPPORTED', "you aren't logged in to this Mac's desktop; log in there and try again");
    },
    async install(job) {
      await writeUnit(file, launchAgent(job));
      await runTool('launchctl', 'enable', target);
      return { file, data: job.data };
    },
    uninstall: () => rm(file, { force: true }),
    async start({ data }) {
      await clearFailure(data);
      // launchd keeps the command that it loaded at login, even if the file has been repaired since.
      if (!(await hasProcess())) await unload();
      // Loading fails if the agent is already loaded. If it failed for another reason, so does the next step.
      await tryTool('launchctl', 'bootstrap', domain, file);
      await runTool('launchctl', 'kickstart', target);
    },
    stop: unload,
    async activity({ data }) {
      const problem = await readFailure(data);
      return { running: problem === undefined && (await hasProcess()), problem };
    },
    startsAt: async () => 'login',
    logs: ({ data }) => logFile(data),
  };
}
