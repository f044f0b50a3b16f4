// `npm run bench`: every measurement behind bench/RESULTS.md, one after the other, on an otherwise quiet machine.
//   npm run bench -- scale idle     only these
//   npm run bench -- years covers   one benchmark, with arguments of its own
import { spawnSync } from 'node:child_process';
import { cpus, loadavg } from 'node:os';
import { basename } from 'node:path';
import { build } from './build.ts';

// Paths below bench/. A benchmark is selected by its file name.
const all = [
  'years',
  'requested-song',
  'own-library',
  'backup-disk',
  'copying/copying',
  'scale',
  'sweep',
  'music-apps',
  'restart',
  'marks',
  'idle',
  'idle-abroad',
  'paces/paces',
  'first-byte',
  'new-computer',
  'reactions',
  'sound',
  'loudness',
  'library/computer-filter',
  'library/folders',
  'library/merges',
  'library/store-titles',
  'library/waits',
  'web-app',
  'downloads',
  'coordination/coordination',
  'coordination/gateway-name',
  'exchange/exchange',
  'worst-cases',
  'network-speakers',
  'in-step/in-step',
  'in-step/speakers-in-step',
];
const words = process.argv.slice(2);
const chosen = all.filter((path) => words.length === 0 || words.includes(basename(path)));
const args = words.filter((word) => !chosen.some((path) => basename(path) === word));
if (args.length > 0 && chosen.length !== 1) {
  console.error(`Arguments need exactly one of these benchmarks: ${all.map((path) => basename(path)).join(', ')}`);
  process.exit(2);
}

if (!(await build(['program', 'web']))) process.exit(1);

console.log(
  `${new Date().toISOString().slice(0, 10)}, Node ${process.version}, ${cpus().length} cores (${cpus()[0]?.model}), load ${loadavg()[0].toFixed(1)}`,
);
// Node reads extra certificates before it runs anything, which would count as part of every start.
delete process.env['NODE_EXTRA_CA_CERTS'];
let failed = false;
for (const path of chosen) {
  console.log(`\n## ${basename(path)}`);
  const { status } = spawnSync(process.execPath, [`bench/${path}.ts`, ...args], { stdio: 'inherit' });
  failed ||= status !== 0;
}
process.exit(failed ? 1 : 0);
