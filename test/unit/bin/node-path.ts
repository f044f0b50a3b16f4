// Which path to Node a service saves, in folders laid out as each installer does it.
import { mkdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { lastingFolders, lastingNode } from '../../../bin/service/node-path.ts';

interface Layout {
  readonly node: string;
  /** Each link and its target. */
  readonly links?: Readonly<Record<string, string>>;
  readonly path?: readonly string[];
  /** Windows reports the path that Node was started with, not the real one. */
  readonly startedAs?: string;
}

const OPTIONS = { skip: process.platform === 'win32' && 'needs symbolic links' };

/** @returns a function that makes a path absolute */
function install(t: Test, { node, links = {}, path = [] }: Layout): (path: string) => string {
  const root = realpathSync(t.testdir());
  const at = (inside: string): string => join(root, inside);
  for (const file of [node, 'other/node', ...Object.keys(links)]) mkdirSync(dirname(at(file)), { recursive: true });
  for (const file of [node, 'other/node']) writeFileSync(at(file), '');
  for (const [link, target] of Object.entries(links)) symlinkSync(at(target), at(link));
  const env = { PATH: path.map(at).join(delimiter), TMPDIR: at('tmp'), XDG_RUNTIME_DIR: at('run') };
  const original = { ...process.env };
  Object.assign(process.env, env);
  t.teardown(() => {
    for (const name of Object.keys(env)) delete process.env[name];
    Object.assign(process.env, original);
  });
  return at;
}

const FNM = 'fnm/node-versions/v24.1.0/installation';
const NVM = '.nvm/versions/node/v24.1.0/bin/node';
const HOMEBREW: Layout = {
  node: 'brew/Cellar/node@24/24.1.0/bin/node',
  links: { 'brew/opt/node@24': 'brew/Cellar/node@24/24.1.0' },
};

const CASES: Record<string, Layout & { readonly saved: string }> = {
  'Homebrew, even if Node is not on the PATH': { ...HOMEBREW, saved: 'brew/opt/node@24/bin/node' },
  snap: {
    node: 'snap/node/11560/bin/node',
    links: { 'snap/node/current': 'snap/node/11560' },
    saved: 'snap/node/current/bin/node',
  },
  Scoop: {
    node: 'scoop/apps/nodejs-lts/24.1.0/node.exe',
    links: { 'scoop/apps/nodejs-lts/current': 'scoop/apps/nodejs-lts/24.1.0' },
    saved: 'scoop/apps/nodejs-lts/current/node.exe',
  },
  "mise's newest version": {
    node: 'mise/installs/node/24.1.0/bin/node',
    links: { 'mise/installs/node/latest': 'mise/installs/node/24.1.0' },
    saved: 'mise/installs/node/latest/bin/node',
  },
  'an older version in mise': {
    node: 'mise/installs/node/22.12.0/bin/node',
    links: { 'mise/installs/node/22': 'mise/installs/node/22.12.0', 'mise/installs/node/latest/bin': 'other' },
    saved: 'mise/installs/node/22/bin/node',
  },
  "fnm's default version": {
    node: `${FNM}/bin/node`,
    links: { 'fnm/aliases/default': FNM, 'fnm_multishells/1_2': 'fnm/aliases/default' },
    path: ['fnm_multishells/1_2/bin'],
    saved: 'fnm/aliases/default/bin/node',
  },
  "fnm on Windows, started through a shell's link": {
    node: `${FNM}/node.exe`,
    links: { 'fnm_multishells/1_2': FNM },
    path: ['fnm_multishells/1_2'],
    startedAs: 'fnm_multishells/1_2/node.exe',
    saved: `${FNM}/node.exe`,
  },
  'nvm-windows': {
    node: 'nvm/v24.1.0/node.exe',
    links: { nodejs: 'nvm/v24.1.0' },
    startedAs: 'nodejs/node.exe',
    saved: 'nodejs/node.exe',
  },
  'any link on the PATH that leads to this Node': {
    node: 'store/nodejs-24.1.0/bin/node',
    links: { profile: 'store/nodejs-24.1.0' },
    path: ['other', 'profile/bin'],
    saved: 'profile/bin/node',
  },
  'nvm, behind temporary links': {
    node: NVM,
    links: { 'tmp/yarn--1/node': NVM, 'app/node_modules/.bin/node': NVM, 'run/shell/node': NVM },
    path: ['tmp/yarn--1', 'app/node_modules/.bin', 'run/shell'],
    saved: NVM,
  },
};

for (const [installer, layout] of Object.entries(CASES))
  t.test(`the saved path lasts with ${installer}`, OPTIONS, async (t) => {
    const at = install(t, layout);
    t.equal(lastingNode(at(layout.startedAs ?? layout.node)), at(layout.saved));
  });

t.test("a Node that was upgraded while running is replaced only by its installer's link", OPTIONS, async (t) => {
  const at = install(t, { ...HOMEBREW, path: ['other'] });
  const old = at('brew/Cellar/node@24/24.0.0/bin/node');
  t.equal(lastingNode(old), at('brew/opt/node@24/bin/node'));
  rmSync(at(HOMEBREW.node));
  t.equal(lastingNode(old), undefined);
});

t.test('the saved PATH has no temporary, relative or repeated folders', OPTIONS, async (t) => {
  const at = install(t, { node: NVM, path: ['tmp/xfs-1', 'bin', 'fnm_multishells/1_2/bin', 'tmp-tools', 'bin'] });
  process.env.PATH += `${delimiter}.`;
  t.strictSame(lastingFolders(), [at('bin'), at('tmp-tools')]);
});
