// `npm run bench`: every measurement behind bench/RESULTS.md, one after the other, on an otherwise quiet machine.
//   npm run bench -- start meet     only these
import { spawnSync } from 'node:child_process';
import { cpus, loadavg } from 'node:os';
import { basename } from 'node:path';

// Paths below bench/. A benchmark is selected by its file name.
const all = [
  'own-library',
  'scale',
  'start',
  'idle',
  'idle-abroad',
  'first-byte',
  'own-file',
  'meet',
  'reactions',
  'restore',
  'verify',
  'imports',
  'library/scan',
  'sound',
  'suggestions',
  'library/search',
  'library/merges',
  'library/store-titles',
  'years-of-use',
  'web-app',
  'house-page',
  'replication/replication-writes',
  'replication/replication-join',
  'replication/replication-sim',
  'replication/network-keys',
  'coordination/coordination-sim',
  'coordination/coordination',
  'coordination/gateway-name',
  'exchange/exchange',
  'exchange/distant-start',
  'monitor',
  'worst-cases',
  'network-speakers',
  'in-step/in-step',
  'in-step/speakers-in-step',
  'in-step/remote-control',
];
const words = process.argv.slice(2);

console.log(
  `${new Date().toISOString().slice(0, 10)}, Node ${process.version}, ${cpus().length} cores (${cpus()[0]?.model}), load ${loadavg()[0].toFixed(1)}`,
);
let failed = false;
for (const path of all.filter((path) => words.length === 0 || words.includes(basename(path)))) {
  console.log(`\n## ${basename(path)}`);
  const { status } = spawnSync(process.execPath, [`build/bench/${path}.js`], { stdio: 'inherit' });
  failed ||= status !== 0;
}
process.exit(failed ? 1 : 0);
