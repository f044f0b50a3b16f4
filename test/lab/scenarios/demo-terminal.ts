// Runs the demo and the commands that it prints on 80×24 terminals, in namespaces that have only a loopback interface.
import { skip } from '../world.ts'; // This comes before tap, because it runs this file again in those namespaces.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import t, { type Test } from 'tap';
import { PROGRAM } from '../../fixtures/command.ts';
import { until } from '../until.ts';

function inTerminal(t: Test, command: string) {
  const args = ['--quiet', '--return', '--command', `stty cols 80 rows 24; exec ${command}`, '/dev/null'];
  const child = spawn('script', args, { cwd: '/', env: { ...process.env, TERM: 'xterm', SHELL: '/bin/sh' } });
  t.teardown(() => child.kill());
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
  const text = (): string => stripVTControlCharacters(output);
  /** Waits for the pattern, and returns its first group. */
  const shows = async (pattern: RegExp): Promise<string> => {
    const { value } = await until(`${pattern} is shown`, text, (shown) => pattern.test(shown));
    return pattern.exec(value)?.[1] ?? '';
  };
  return { text, shows, press: (keys: string) => child.stdin.write(keys), closed: once(child, 'close') };
}

t.test('Enter stops the coordinator, and the demo and its monitor show the election', { skip }, async (t) => {
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  execFileSync('ip', ['route', 'add', 'default', 'dev', 'lo']);
  const demo = inTerminal(t, `'${process.execPath}' '${PROGRAM}' demo`);
  await demo.shows(/Press Ctrl-C/);
  t.match(demo.text(), /Generating the music[^]*Finding songs: \d+ of[^]*Copying songs: \d+ of/);
  t.match(demo.text(), 'No computer has the gateway role, because');

  const printed = await demo.shows(/monitor:\s+(.+) monitor/);
  const bare = `'${process.execPath}' '${PROGRAM}'`;
  const doctors = [printed, bare].map((program) => inTerminal(t, `${program} doctor`));
  for (const doctor of doctors) await doctor.shows(/Also running on this computer: \w+ and \w+/);

  const monitor = inTerminal(t, `${bare} monitor`);
  await monitor.shows(/(kitchen|studio|attic) .* coordinator/);
  monitor.press('3');
  const rolesCommand = await demo.shows(/roles:\s+(.+)/);
  const readRoles = async (): Promise<string> => {
    const roles = inTerminal(t, rolesCommand);
    await roles.closed;
    return roles.text();
  };
  const hasStates = (text: string): boolean => /users .*thread\)[^]*recommendations .*process\)/.test(text);
  const { value: roles } = await until('the services report their state', readRoles, hasStates);
  t.match(roles, /gateway: .* it needs port 7700/);

  // The demo refuses until every song has a copy.
  for (let refusals = 0; !demo.text().includes('has crashed'); refusals += 1) {
    demo.press('\n');
    await demo.shows(new RegExp(`has crashed|(Couldn't crash[^]*?){${refusals + 1}}`));
  }
  const stopped = await demo.shows(/(\w+) has crashed/);
  t.not(await demo.shows(/crashed[^]*? (\w+) won the Bully election/), stopped);
  // On an overloaded computer, the roles may have left the coordinator earlier.
  if (roles.includes(stopped)) await demo.shows(/the \w+ role (moved|assigned)/);
  monitor.press('/Bully\r');
  await monitor.shows(/won the Bully election/);
  await inTerminal(t, rolesCommand.replace(/roles$/, 'events')).shows(/LAMPORT +WHEN[^]*is Lamport time/);

  demo.press('\n');
  t.equal(await demo.shows(/(\w+) has restarted/), stopped);
  const folder = await demo.shows(/songs\s+in\s+(.+)/);
  t.ok(existsSync(folder));
  demo.press('\x03');
  t.strictSame(await demo.closed, [0, null]);
  t.notOk(existsSync(folder), 'Ctrl-C deletes its files');
});
