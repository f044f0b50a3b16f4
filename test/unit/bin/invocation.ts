// The commands that hints tell the user to type.
import { chmodSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { type Installation, invocationOf } from '../../../bin/invocation.ts';

const SCRIPT = 'node_modules/spotify-peer/build/program/spotify-peer.js';
const installed = { 'spotify-peer': { build: { program: { 'spotify-peer.js': '' } } } };

function hints(installation: Installation): [program: string, isClone: boolean, startLine: string] {
  const { program, isClone, startLine } = invocationOf(installation);
  return [program, isClone, startLine('--network attic')];
}

t.test('a clone is started through npm, in a form that PowerShell 5 accepts on Windows', async (t) => {
  t.same(hints({ platform: 'linux', script: '/src/build/program/spotify-peer.js', pathFolders: [] }), [
    '/src/build/program/spotify-peer.js',
    true,
    'npm install && npm start -- --network attic',
  ]);
  t.same(hints({ platform: 'win32', script: 'C:\\src\\build\\program\\spotify-peer.js', pathFolders: [] }), [
    'node "C:\\src\\build\\program\\spotify-peer.js"',
    true,
    'cmd /c "npm install && npm start -- --network attic"',
  ]);
});

t.test("a global install on Windows is recognised by npm's batch file", async (t) => {
  const prefix = realpathSync(t.testdir({ 'spotify-peer.cmd': '', node_modules: installed }));
  chmodSync(join(prefix, 'spotify-peer.cmd'), 0o755);
  const global = { platform: 'win32', script: join(prefix, SCRIPT), pathFolders: [prefix] } as const;
  t.same(hints(global), ['spotify-peer.cmd', false, 'spotify-peer.cmd start --network attic']);
  const local = (script: string) => [`node "${script}"`, false, `node ${SCRIPT} start --network attic`];
  const other = join(prefix, 'other', SCRIPT);
  t.same(hints({ ...global, pathFolders: [] }), local(global.script), 'not when it is missing from the PATH');
  t.same(hints({ ...global, script: other }), local(other), 'not when another copy is running');
});

t.test(
  'a symlink on the PATH counts as a global install, unless npm put it there for a script',
  { skip: process.platform === 'win32' && 'npm makes no symlinks on Windows' },
  async (t) => {
    const folder = realpathSync(
      t.testdir({
        bin: { 'spotify-peer': t.fixture('symlink', `../${SCRIPT}`) },
        node_modules: { ...installed, '.bin': { 'spotify-peer': t.fixture('symlink', `../../${SCRIPT}`) } },
      }),
    );
    const script = join(folder, SCRIPT);
    chmodSync(script, 0o755);
    t.equal(invocationOf({ platform: 'linux', script, pathFolders: [join(folder, 'bin')] }).program, 'spotify-peer');
    t.equal(
      invocationOf({ platform: 'linux', script, pathFolders: [join(folder, 'node_modules/.bin')] }).program,
      invocationOf({ platform: 'linux', script, pathFolders: [] }).program,
    );
  },
);

t.test('a path in the home folder begins with a tilde, which stays outside the quotes', async (t) => {
  const programOf = (script: string) =>
    invocationOf({ platform: 'linux', script, home: '/home/anna', pathFolders: [] }).program;
  t.equal(programOf('/home/anna/my apps/spotify-peer.js'), "~/'my apps/spotify-peer.js'");
  t.equal(programOf('/home/annabel/spotify-peer.js'), '/home/annabel/spotify-peer.js');
});

const download = (platform: NodeJS.Platform, script: string, pathFolders: string[] = []) =>
  hints({ platform, script, pathFolders, isDownload: true });

t.test('an unpacked download is run by the full path of its launcher, quoted if necessary', async (t) => {
  t.same(download('linux', '/home/anna/peer-0.1.0/build/program/spotify-peer.js'), [
    '/home/anna/peer-0.1.0/spotify-peer',
    false,
    './spotify-peer start --network attic',
  ]);
  t.equal(
    download('darwin', "/Users/anna/Anna's $apps/build/program/spotify-peer.js")[0],
    "'/Users/anna/Anna'\\''s $apps/spotify-peer'",
  );
  t.same(download('win32', 'C:\\Users\\Zoë\\peer\\build\\program\\spotify-peer.js'), [
    'C:\\Users\\Zoë\\peer\\spotify-peer.cmd',
    false,
    '.\\spotify-peer.cmd start --network attic',
  ]);
  t.equal(
    download('win32', 'C:\\Program Files\\peer\\build\\program\\spotify-peer.js')[0],
    'cmd /c call "C:\\Program Files\\peer\\spotify-peer.cmd"',
  );
});

t.test(
  'a download whose launcher is on the PATH is run by name',
  { skip: process.platform === 'win32' && 'needs symlinks' },
  async (t) => {
    const folder = realpathSync(
      t.testdir({ bin: { 'spotify-peer': t.fixture('symlink', '../opt/spotify-peer') }, opt: { 'spotify-peer': '' } }),
    );
    chmodSync(join(folder, 'opt/spotify-peer'), 0o755);
    const run = (root: string) =>
      download('linux', join(folder, root, 'build/program/spotify-peer.js'), [join(folder, 'bin')]);
    t.same(run('opt'), ['spotify-peer', false, 'spotify-peer start --network attic']);
    t.match(run('other')[0], 'other/spotify-peer', 'not when the PATH leads to another copy');
  },
);

t.test('in a container, hints are commands for the Docker host', async (t) => {
  const installation = { platform: 'linux', script: `/${SCRIPT}`, pathFolders: [], container: 'music' } as const;
  t.same(hints(installation), [
    'docker exec -it music spotify-peer',
    false,
    'docker compose run --rm spotify-peer start --network attic',
  ]);
  t.equal(invocationOf(installation).startLine(), 'docker compose up -d');
});
