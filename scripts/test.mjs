// `npm test`: the linter, the rules of imports and all tests, as parallel as they can be. Ends with what was skipped or is to do, and why,
// so that no machine passes by leaving something out in silence.
//   npm test -- replication gossip     only the files whose names hold one of these words
//
// The files are run by Node alone. The runner that comes with tap would load hooks for its coverage into every process that a test
// starts, in the hosts of the lab too: peers that are not those of users, and twice the time for a command.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const labOnly = process.argv.includes('--lab');
const words = process.argv.slice(2).filter((word) => !word.startsWith('--'));
const startedAt = performance.now();

/** The longest first, so that none of them is begun when all others are over. */
const LONGEST = [
  ...['app', 'engine', 'peer', 'commands', 'album-commands', 'subsonic-calls', 'web-logins', 'services', 'copies-peers', 'scanner', 'odd-files', 'released', 'house-networks', 'house-accounts', 'former-networks', 'song-fetch', 'discovery-sockets', 'copies-here', 'duties', 'metrics', 'copy-director'],
  ...['simulation', 'durability', 'coordination'],
];
/** Tests that wait for nothing and claim no time. They get the processor when all others leave it. */
const COMPUTING = ['coordination', 'durability', 'membership', 'simulation'];
/** Long forms of scenarios that claim times of a second or some run two at a time, and where a tenth of one is
 *  heard, alone. */
const IN_PAIRS = ['coordination', 'gateway', 'lossy', 'role-names'];
const ALONE = ['plays'];

/** These set something for their whole process, count its threads or its memory, or claim times of a second or some.
 *  Each has a process of its own. Other files share a few processes, which load the program once. */
const APART = [
  ...['app', 'copies-here', 'engine', 'listening', 'paths', 'released', 'runner', 'scanner', 'search', 'services', 'song-fetch', 'transcoding'],
];
const SHARED_PROCESSES = 3;

/** Scenarios of the lab whose claims are shown by quicker tests too, concern the lab itself, or take minutes.
 *  `npm run soak` plays them, and `npm test -- NAME`. */
const SOAKED = [
  'accounts', 'album', 'clocks', 'clones', 'closed-network', 'collection', 'coordination', 'copies', 'damage', 'doctor', 'faults', 'firewall', 'five-hosts', 'harness',
  'house-keys', 'house-page', 'lossy', 'lost-disks', 'music-apps', 'party', 'plays', 'replication', 'role-names', 'rooms', 'suggestions', 'two-networks', 'two-of-a-house', 'web-survival',
];
/** Tests that are left to `npm run soak` for the same reasons: of the simulator, and of roles in real time. */
const SOAKED_UNITS = ['mutants', 'roles', 'sim', 'small-worlds'];
/** Tests by chance: `npm test` plays some cases of each, and `npm run soak` many. */
const BY_CHANCE = [...COMPUTING, 'people'];

// Each start of Node reads the certificates that it names, which takes longer than the start itself. Tests ask nobody
// outside.
delete process.env.NODE_EXTRA_CA_CERTS;

const BEFORE_TESTS = new URL('before-tests.mjs', import.meta.url).href;
/** Several test processes already share the cores, so parallel garbage collection only adds overhead. */
const FLAGS = ['--single-threaded-gc'];
const SEVERAL_FILES = fileURLToPath(new URL('test-files.mjs', import.meta.url));

/** What was compiled from a source that is gone stays in build/. */
const isLeftOver = (file) => existsSync('test') && !existsSync(file.replace(/^build\//, '').replace(/js$/, 'ts'));

const filesIn = (folder) =>
  existsSync(folder)
    ? readdirSync(folder)
        .filter((name) => name.endsWith('.js') && !isLeftOver(join(folder, name)) && (words.length === 0 || words.some((word) => name.includes(word))))
        .sort()
        .map((name) => join(folder, name))
    : [];

const isOneOf = (names) => (file) => names.includes(basename(file, '.js'));
const but = (names) => (file) => !isOneOf(names)(file);
const place = (file) => (LONGEST.indexOf(basename(file, '.js')) + 1 || LONGEST.length + 1);
const all = { unit: filesIn('build/test/unit'), lab: filesIn('build/test/lab/scenarios') };
const isWhole = labOnly || words.length > 0;
const unit = isWhole ? all.unit : all.unit.filter(but(SOAKED_UNITS));
const scenarios = labOnly ? [...all.lab, ...all.unit.filter(isOneOf([...SOAKED_UNITS, ...BY_CHANCE]))] : isWhole ? all.lab : all.lab.filter(but(SOAKED));

/** Processes of a layer: some run one file, and others share the rest. Files in a browser are first, since they take
 *  longest and mostly wait. */
function processesFor(files, { shared }) {
  const sorted = [...files].sort((a, b) => place(a) - place(b));
  const together = shared ? sorted.filter(but(APART)) : [];
  const apart = sorted.filter((file) => !together.includes(file)).map((file) => ({ name: file, files: [file] }));
  const sharing = Array.from({ length: together.length && SHARED_PROCESSES }, (_, i) => ({ name: `shared-${i + 1}`, files: together, isShared: true }));
  const waitsLong = ({ name }) => name.startsWith('build/test/browser/');
  return [...apart.filter(waitsLong), ...sharing, ...apart.filter((one) => !waitsLong(one))];
}

/** Longer than a file may take: its own tests end earlier, and say what hung. */
const FILE_SECONDS_MAX = labOnly || process.env.SPOTIFY_PEER_LONG ? 1_800 : 300;
/** In which a file says what hung. */
const SAID_SECONDS = 20;
/** Of those that wait for all others. */
const COMPUTING_SECONDS_MAX = 500;
const { PRIORITY_BELOW_NORMAL, PRIORITY_LOW } = constants.priority;
const browser = filesIn('build/test/browser').filter(but(['chromium']));
/** The soak plays one layer after the other. `npm test` plays all at once: a scenario of the lab has five peers and
 *  mostly waits, and has a processor when it needs one, since it claims times of a second or some. */
const layers = labOnly
  ? [
      { name: 'lab-together', files: scenarios.filter(but([...IN_PAIRS, ...ALONE])), jobs: 2 },
      { name: 'lab-pairs', files: scenarios.filter(isOneOf(IN_PAIRS)), jobs: 2 },
      { name: 'lab-alone', files: scenarios.filter(isOneOf(ALONE)), jobs: 1 },
    ]
  : [
      { name: 'lab', files: scenarios, jobs: 1 },
      { name: 'unit', files: [...unit.filter(but(COMPUTING)), ...browser], jobs: 3, shared: words.length === 0, priority: PRIORITY_BELOW_NORMAL },
      { name: 'computing', files: unit.filter(isOneOf(COMPUTING)), jobs: 1, priority: PRIORITY_LOW, secondsMax: Math.max(COMPUTING_SECONDS_MAX, FILE_SECONDS_MAX) },
    ];

/** What was printed before the end is read long before. */
const LEFT_BEHIND_MS = 2_000;

/** Of a failed assertion: what was wanted, what was found, and where. */
const DIAGNOSTIC_LINES = 30;

let failed = 0;
let passed = 0;
const skipped = new Set();
const toDo = new Set();
const secondsSince = (at) => (performance.now() - at) / 1000;

const tellOf = (name, { isClean, startedAt }) => console.log(`${isClean ? 'ok    ' : 'FAILED'} ${secondsSince(startedAt).toFixed(1).padStart(6)} s  ${name}`);

/** @returns what it printed, and whether it came to its end without a failure */
async function runProcess({ name, files, isShared = false }, { priority, secondsMax = FILE_SECONDS_MAX }) {
  const program = isShared ? [SEVERAL_FILES, name] : files;
  const child = spawn(process.execPath, [...FLAGS, '--import', BEFORE_TESTS, ...program], {
    stdio: ['ignore', 'pipe', 'inherit', ...(isShared ? ['ipc'] : [])],
    env: { ...process.env, TAP_TIMEOUT: String(secondsMax) },
  });
  const end = () => {
    child.kill('SIGKILL');
    child.stdout.destroy();
  };
  const endMs = (secondsMax + SAID_SECONDS) * 1000;
  let timer = setTimeout(end, endMs);
  let file;
  let startedAt;
  child.on('message', ({ isClean }) => {
    // tap tells its parent how much time it has
    if (isClean === undefined) return;
    if (file !== undefined) tellOf(file, { isClean, startedAt });
    file = files.shift();
    startedAt = performance.now();
    clearTimeout(timer);
    timer = setTimeout(end, endMs);
    child.send(file ?? null);
  });
  // a process that it started may live on with its output, which then has no end
  let left = false;
  let leaving;
  child.once('exit', () => (leaving = setTimeout(() => (left = true, child.stdout.destroy()), LEFT_BEHIND_MS)));
  try {
    if (priority !== undefined) setPriority(child.pid, priority);
  } catch {
    // it has ended already
  }
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text) => (output += text));
  const [code, signal] = await new Promise((resolve) => child.once('close', (...end) => resolve(end)));
  clearTimeout(timer);
  clearTimeout(leaving);
  if (left) console.log(`${name} has ended, and a process that it started has not`);
  if (file !== undefined) tellOf(file, { isClean: false, startedAt });
  const killed = signal === null ? '' : `# ${file ?? name} ended with ${signal}; it may take ${secondsMax} s\n`;
  return { output: output + killed, isClean: code === 0 && (isShared || /^ok /m.test(output)) };
}

/** @param layer.after layers whose places this one takes when they are over */
async function runLayer({ name, files, jobs, shared = false, after = [], ...how }) {
  const waiting = processesFor(files, { shared });
  const results = [];
  const work = async () => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      if (next.files.length === 0) continue;
      const startedAt = performance.now();
      const { output, isClean } = await runProcess(next, how);
      const seconds = secondsSince(startedAt).toFixed(1);
      results.push(`# Subtest: ${next.name}\n${output.replace(/^(?=.)/gm, '    ')}${isClean ? '' : 'not '}ok ${results.length + 1} - ${next.name} # time=${seconds}s\n`);
      tellOf(next.name, { isClean, startedAt });
    }
  };
  await Promise.all([...Array.from({ length: jobs }, work), ...after.map((other) => other.then(work))]);
  const lines = `TAP version 14\n${results.join('\n')}\n1..${results.length}\n`.split('\n');
  writeFileSync(`build/results/${name}.tap`, lines.join('\n'));
  let depth = 0;
  for (const [i, line] of lines.entries()) {
    const result = /^( *)(not )?ok \d+ - (.*)$/.exec(line);
    if (!result) continue;
    const [, { length: indent }, not, what] = result;
    const skip = /^(.*?)\s*# SKIP\s*(.*)$/i.exec(what);
    const later = /^(.*?)\s*# TODO\s*(.*)$/i.exec(what);
    if (skip) skipped.add(`${name}: ${skip[1]} (${skip[2]})`);
    else if (later) toDo.add(`${name}: ${later[1]} (${later[2]})`);
    else if (not) {
      failed += 1;
      // what encloses a failure follows it, and fails too
      if (indent >= depth) console.log(lines.slice(i, i + DIAGNOSTIC_LINES).join('\n'));
      depth = indent;
    } else passed += 1;
  }
}

// beside the tests: on a fresh clone they wait for the disk most of the time
let checks = [];
if (words.length === 0 && !labOnly) {
  checks = [['scripts/diagram.mjs', '--check'], ['node_modules/oxlint/bin/oxlint', '--quiet']].map(
    (check) => new Promise((resolve) => spawn(process.execPath, check, { stdio: 'inherit' }).once('exit', resolve)),
  );
}

mkdirSync('build/results', { recursive: true });
async function run(layer) {
  if (layer.files.length > 0) {
    await runLayer(layer);
    console.log(`${layer.name}: over after ${Math.round(secondsSince(startedAt))} s`);
  } else if (words.length === 0) {
    failed += 1;
    console.log(`FAILED ${layer.name}: there are no tests`);
  }
}
if (labOnly) for (const layer of layers) await run(layer);
else {
  const [lab, units, computing] = layers;
  const before = [run(lab), run(computing)];
  await Promise.all([...before, run({ ...units, after: before })]);
}

for (const status of await Promise.all(checks)) {
  if (status === 0) passed += 1;
  else failed += 1;
}

if (!isWhole && all.lab.length > 0) skipped.add(`lab: ${SOAKED.join(', ')}; unit: ${SOAKED_UNITS.join(', ')} (npm run soak)`);
for (const line of skipped) console.log(`skipped ${line}`);
for (const line of toDo) console.log(`to do   ${line}`);
console.log(`${Math.round(secondsSince(startedAt))} seconds`);
console.log(`${passed} passed, ${failed} failed, ${skipped.size} skipped, ${toDo.size} to do`);
process.exit(failed === 0 && passed > 0 ? 0 : 1);
