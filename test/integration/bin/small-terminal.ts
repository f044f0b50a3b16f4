// Reads the output of the real program in a terminal of 80 by 24.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import t, { type Test } from 'tap';
import { terminalMissing } from '../../fixtures/clients/terminal.ts';
import { wav } from '../../fixtures/audio.ts';
import { PROGRAM, run } from '../../fixtures/command.ts';
import { computer } from '../../fixtures/computer.ts';
import { LOOPBACK_NAME } from '../../fixtures/loopback.ts';
import { home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const COLUMNS = 80;
const ROWS = 24;

function openTerminal(t: Test, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const words = [process.execPath, PROGRAM, ...args].map((word) => `'${word}'`).join(' ');
  const command = `stty cols ${COLUMNS} rows ${ROWS}; exec ${words}`;
  const child = spawn('script', ['--quiet', '--command', command, '/dev/null'], {
    env: { ...process.env, TERM: 'xterm', SSH_CONNECTION: '', WAYLAND_DISPLAY: '', ...env },
  });
  t.teardown(() => void child.kill());
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
  // The progress bar is erased on a real screen.
  const shown = (): string => stripVTControlCharacters(output).replaceAll(/\r|  (scanning|indexing) .*\r\n/g, '');
  return { shown, closed: once(child, 'close').then(shown) };
}

/** Only a line that holds nothing but a link, a path or a command may be wider than the terminal. */
const tooWide = (text: string): string[] =>
  text.split('\n').filter((line) => line.length > COLUMNS && !/^( {2}sharing)? *(http:|(node )?['/~])/.test(line));

for (const hasDesktop of [true, false]) {
  const computer = hasDesktop ? 'a desktop with music' : 'a server without music';
  t.test(`the first screen of ${computer} ends with the setup link`, { skip: terminalMissing }, async (t) => {
    const { music, data } = await home(t);
    if (hasDesktop) await writeFile(join(music, 'Morning.wav'), wav({ seconds: 1 }));
    const where = ['--network', networkOf(t), '--interface', LOOPBACK_NAME, '--port', '0', '--http', '127.0.0.1:0'];
    const start = openTerminal(t, ['start', music, '--data', data, ...where], { DISPLAY: hasDesktop ? ':0' : '' });
    await until('the scan is over', start.shown, (text) => /^ {2}music /m.test(text));
    const status = await openTerminal(t, ['status', '--data', data]).closed;
    const json = await openTerminal(t, ['status', '--json', '--data', data]).closed;
    await run('stop', '--data', data);
    const text = await start.closed;

    t.match(text, /\n {2}next [^]*\n\n {2}set up +open this link.*\n +http:\S+token=\S+\n/);
    const rows = text.slice(text.indexOf('  set up')).match(new RegExp(`.{1,${COLUMNS}}|^$`, 'gm')) ?? [];
    t.ok(rows.length <= ROWS, 'later lines leave the link on the screen');
    t.notMatch(text, /^ {2}election /m, 'the first coordinator is no change');
    t.strictSame(tooWide(text + status), []);
    t.match(status, /^computer /);
    t.ok(JSON.parse(json).peer, 'JSON is not wrapped');
  });
}

t.test('the join code stays on the screen', { skip: terminalMissing }, async (t) => {
  const { peer, data } = await computer(t, 'attic');
  await peer.core.network.close({ newKey: false });
  const text = await openTerminal(t, ['house', 'show', '--data', data]).closed;
  t.match(text, 'this join code');
  t.ok(text.split('\n').length <= ROWS, text);
});

t.test('an error wraps at spaces', { skip: terminalMissing }, async (t) => {
  const text = await openTerminal(t, ['playlist', 'sing']).closed;
  t.match(text, /^spotify-peer: unknown command[^]* playlist --help\n$/);
  t.strictSame(tooWide(text), []);
});
