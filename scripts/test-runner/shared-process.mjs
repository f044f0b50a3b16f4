// Runs compiled test files in this process, one after another. A small file spends most of its time loading tap and
// the modules that it tests.
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const files = process.argv.splice(2);
// Tap names temporary folders after the script, and several of these processes run at once.
process.argv[1] = resolve(`build/test/shared-${process.pid}`);
const { default: t } = await import('tap');

for (const file of files) {
  t.jobs = 1;
  t.setTimeout(Number(process.env['TAP_TIMEOUT']) * 1_000);
  await import(pathToFileURL(resolve(file)).href);
  // Tap runs this after all tests of the file.
  await t.test('end of file', async () => undefined);
}
