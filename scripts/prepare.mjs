// Builds the program and the web app when npm installs a clone or a git URL, or packs it. The packed file ships the build
// and never runs this script. Tests and benchmarks compile what else they need.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

const PROGRAM = 'build/program/spotify-peer.js';
const VITE = 'node_modules/vite/bin/vite.js';
const { env } = process;

/**
 * @param {string} script
 * @param {string[]} args
 */
function run(script, args) {
  const { status } = spawnSync(process.execPath, [script, ...args], { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(message);
  process.exit(1);
}

/** A global install runs this script without installing devDependencies first. */
function installBuildTools() {
  const isGlobal = env['npm_config_global'] === 'true' || env['npm_config_location'] === 'global';
  const npm = env['npm_execpath'];
  if (!isGlobal || npm === undefined) {
    fail("Can't build spotify-peer because its build tools aren't installed. Run: npm install --include=dev");
  }
  // npm prepares a git URL by running `npm install` in a temporary clone, with this variable set. npm 10 and 11 pass -g
  // on to that command, so it links the global package to the clone, which is then deleted. --install-links copies it.
  if (env['_PACOTE_NO_PREPARE_'] !== undefined && env['npm_config_install_links'] !== 'true') {
    fail(
      "Can't install spotify-peer globally from a git URL: npm 10 and 11 would link it to a temporary folder.\n" +
        'Run the same command again with --install-links:\n\n' +
        '    npm install -g --install-links <git URL>\n',
    );
  }
  run(npm, [
    'ci',
    '--global=false',
    '--location=project',
    '--prefix',
    process.cwd(),
    '--include=dev',
    '--ignore-scripts',
  ]);
}

const needed = JSON.parse(readFileSync('package.json', 'utf8')).engines.node.replace('>=', '');
const { node } = process.versions;
if (Number.parseInt(node) < Number(needed))
  fail(
    `spotify-peer needs Node ${needed} or newer, but this is ${node}; download a newer version from https://nodejs.org`,
  );

// The first `npx spotify-peer` in a clone prepares it again, and `npm install --omit=dev` leaves no tools to build with.
if (existsSync(PROGRAM) && (env['npm_command'] === 'exec' || !existsSync(VITE))) process.exit(0);

if (!existsSync(VITE)) installBuildTools();
// These lines stay off stdout, where `npm pack` prints its result.
console.error('Building spotify-peer: the program (1 of 2)');
run('scripts/bundle.mjs', []);
console.error('Building spotify-peer: the web app (2 of 2)');
run(VITE, ['build', '--config', 'web/vite.config.ts']);
