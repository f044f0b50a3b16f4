// Checks the commands in hints when the program is not on the PATH.
import { execSync, spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { Client } from '../../../bin/client.ts';
import { version } from '../../../bin/program.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { startProgram } from '../../fixtures/released.ts';
import { home, networkOf } from '../../fixtures/whole-peer.ts';

const IN_FOLDER = './build/program/spotify-peer.js';
const skip = process.platform === 'win32' && 'needs a Unix shell';

async function start(t: Test, homeFolder?: string) {
  const { music, data } = await home(t);
  const bin = t.testdir({ node: t.fixture('symlink', process.execPath) });
  const env = { ...process.env, HOME: homeFolder ?? dirname(data), PATH: bin };
  const { http } = await startProgram(t, PROGRAM, [music, '--data', data, '--network', networkOf(t)], env);
  const get = async (path: string, headers = {}) => (await fetch(`${http}/api/${path}`, { headers })).text();
  return {
    data,
    env,
    get,
    sessionCommand: async (headers = {}): Promise<string> => JSON.parse(await get('session', headers)).command,
    versionFrom: (command?: string) => execSync(`${command} --version`, { cwd: music, env, encoding: 'utf8' }).trim(),
  };
}

t.test("the computer's own user gets commands that work anywhere, and visitors get no path", { skip }, async (t) => {
  const { data, env, get, sessionCommand, versionFrom } = await start(t);
  const { command } = await (await Client.local(data)).api('GET /api/session');
  t.equal(versionFrom(command), version);
  t.match(command, ` --data ${data}`, 'the app shows this command after Stop');
  const refused = [PROGRAM, 'user', 'add', 'Anna', '--owner', '--password-stdin', '--data', data];
  const { stderr } = spawnSync(process.execPath, refused, { env, input: 'a long password\n', encoding: 'utf8' });
  t.match(stderr, `: ${command} house close`, "the terminal completes a hint in the peer's error");
  t.equal(await sessionCommand(), IN_FOLDER);
  t.match(await get('folders'), `\`${IN_FOLDER} login\``);
});

t.test('only a browser on this computer gets a path inside the home folder', { skip }, async (t) => {
  const { sessionCommand, versionFrom } = await start(t, join(realpathSync(PROGRAM), '../..'));
  t.equal(versionFrom(await sessionCommand()), version);
  t.equal(await sessionCommand({ 'x-forwarded-for': '192.168.1.20' }), IN_FOLDER);
});

t.test('only advice for this computer repeats the chosen data folder', { skip }, async (t) => {
  const { data, env, get, sessionCommand } = await start(t);
  const printed = (args: readonly string[], more = {}): string =>
    spawnSync(process.execPath, [PROGRAM, ...args], { env: { ...env, ...more }, cwd: dirname(data), encoding: 'utf8' })
      .stdout;
  t.match(printed(['house', '--data', basename(data)]), ` --data ${realpathSync(data)} house close\n`);
  const [, advised] = /run: (.* house) close\n/.exec(printed(['house'], { SPOTIFY_PEER_DATA: data })) ?? [];
  t.match(execSync(`${advised}`, { env, encoding: 'utf8' }), ` --data ${data} house close\n`, 'without the variable');
  const inContainer = { SPOTIFY_PEER_DATA: data, SPOTIFY_PEER_CONTAINER: 'music' };
  t.match(printed(['house'], inContainer), 'docker exec -it music spotify-peer house close\n');
  t.notMatch(printed(['--data', data, 'help', 'house', 'close']), data);

  for (const response of [await sessionCommand(), await get('folders'), await get('status')])
    t.notMatch(response, '--data');

  const closed = printed(['house', 'close', '--data', data]);
  t.match(closed, /running on it:\n {2}\S+ house join \S+\n/);
  t.match(closed, ` --data ${data} user add NAME --owner\n`);
});
