// The monitor on a real terminal: it fills the screen, and leaves it as it was, whatever ends it.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { recorded, recordingHead } from '../../../bin/monitor/recording.ts';
import { GROUP_BASE, GROUP_PORT } from '../../../discovery/group.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { Talker } from '../../fixtures/faults/talker.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';

/** util-linux has a `script` that gives a command a terminal; that of other systems has other options. */
const skip = spawnSync('script', ['--version']).stdout?.includes('util-linux')
  ? false
  : 'no `script` of util-linux here';

const folder = t.testdir();
const recording = join(folder, 'a.pcapng');
const talker = new Talker();
const beats = Array.from({ length: 3 }, (_, i) =>
  recorded({
    at: Date.UTC(2026, 2, 5) + i * 200,
    from: '10.99.0.1',
    fromPort: 1,
    to: GROUP_BASE,
    toPort: GROUP_PORT,
    bytes: talker.beat(),
  }),
);
writeFileSync(recording, Buffer.concat([recordingHead(), ...beats]));

/** An error that nobody caught, as a bug of ours throws it. */
const BUG = 'data:text/javascript,process.on("SIGUSR2", () => { throw new Error("a bug") })';

/** Replays the recording in a terminal. At the end of the recording, `act` ends the program.
 *  @returns what the terminal got, and how it was set afterwards */
async function inTerminal(
  act: (keys: NodeJS.WritableStream, pid: number) => void,
  env: NodeJS.ProcessEnv = {},
): Promise<string> {
  const program = `'${process.execPath}' --import '${BUG}' '${PROGRAM}' monitor --replay '${recording}' --data '${folder}'`;
  const command = `stty cols 80 rows 24; sh -c 'echo "<$$>"; exec "$@"' sh ${program}; echo "ended with $?"; stty -a`;
  const child = spawn('script', ['--quiet', '--command', command, '/dev/null'], {
    env: { ...process.env, TERM: 'xterm', NO_COLOR: '', ...env },
    timeout: PATIENCE_MS,
  });
  let shown = '';
  let acted = false;
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    shown += text;
    if (acted || !shown.includes('end of file')) return;
    acted = true;
    act(child.stdin, Number(/<(\d+)>/.exec(shown)?.[1]));
  });
  await once(child, 'close');
  return shown;
}

const ENTER = '\x1b[?1049h';
const LEAVE = '\x1b[?25h\x1b[?1049l';

t.test('a terminal is left as it was', { skip }, async (t) => {
  for (const [what, code, act] of [
    ['q', 0, (keys) => keys.write('q')],
    ['Ctrl-C', 0, (keys) => keys.write('\x03')],
    ['SIGTERM', 0, (_keys, pid) => process.kill(pid, 'SIGTERM')],
    ['an error of our own', 1, (_keys, pid) => process.kill(pid, 'SIGUSR2')],
  ] as const satisfies readonly (readonly [string, number, Parameters<typeof inTerminal>[0]])[]) {
    const shown = await inTerminal(act);
    const [before = '', after = ''] = shown.split(LEAVE);
    t.ok(before.includes(ENTER) && before.includes(talker.peer.slice(0, 8)), `${what}: it was shown`);
    t.match(after, new RegExp(`ended with ${code}`), what);
    t.match(after, /[^-]icanon[^]*[^-]echo /, `${what}: keys are echoed again`);
    // Newer versions of Node print their own stack frames in grey.
    t.notMatch(after.replace(/\x1b\[90m +at .*\x1b\[39m/g, ''), /\x1b/, `${what}: nothing is painted any more`);
    if (code === 1) t.match(after, /a bug/, 'its message can be read');
  }
});

t.test('colours and the screen are for terminals whose owner wants them', { skip }, async (t) => {
  const quit = (keys: NodeJS.WritableStream): void => void keys.write('q');
  t.match(await inTerminal(quit), /\x1b\[1m/);
  t.notMatch(await inTerminal(quit, { NO_COLOR: '1' }), /\x1b\[\d*m/);
  const dumb = await inTerminal(quit, { TERM: 'dumb' });
  t.notMatch(dumb, /\x1b/);
  t.equal(dumb.match(/members .* beat: pulse/g)?.length, 3);
});
