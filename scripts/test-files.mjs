// Runs test files in one process, one after the other. A small file spends most of its time on loading tap and the
// program, and code that has run before runs faster. `npm test` hands over a file when the one before is over.
//   node --import ./scripts/before-tests.mjs scripts/test-files.mjs by-hand build/test/unit/{gossip,seal}.js
import { once } from 'node:events';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const [name, ...files] = process.argv.splice(2);
// tap names the folders of its tests by the script
process.argv[1] = resolve(`build/test/${name}`);
const { default: t } = await import('tap');

/** Time for one file. */
const FILE_MS = Number(process.env.TAP_TIMEOUT ?? 200) * 1_000;

/** @returns the next file, or null when there is none. @param isClean of the one before */
async function next(isClean) {
  if (process.send === undefined) return files.shift() ?? null;
  process.send({ isClean });
  // tap lets a process end that only waits for its parent
  process.channel.ref();
  const [{ file = null }] = await once(process, 'message');
  process.channel.unref();
  return file;
}

let isClean = true;
for (let file = await next(isClean); file !== null; file = await next(isClean)) {
  const failures = t.counts.fail;
  t.jobs = 1;
  await import(pathToFileURL(resolve(file)).href);
  // a shorter time of its own would end the process, and the files that wait
  t.setTimeout(FILE_MS);
  // tap runs this after all tests of the file
  await t.test(`end of ${file}`, async () => undefined);
  isClean = t.counts.fail === failures;
}
if (process.connected) process.disconnect();
