// Runs test files in this process, one after another. A small file spends most of its time loading tap and
// the modules that it tests.
import { registerHooks } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const files = process.argv.splice(2).map((file) => pathToFileURL(resolve(file)).href);
// Tap names temporary folders after the script, and several of these processes run at once.
process.argv[1] = resolve(`build/shared-${process.pid}`);
const { default: root } = await import('tap');
const timeout = Number(process.env['TAP_TIMEOUT']) * 1_000;

// Each file gets a subtest in place of tap's root, so that the peers that it starts at its top level stop with it.
registerHooks({
  resolve(specifier, context, next) {
    const index = specifier === 'tap' ? files.indexOf(context.parentURL ?? '') : -1;
    if (index < 0) return next(specifier, context);
    return { url: `data:text/javascript,export default globalThis.testOfFile; // ${index}`, shortCircuit: true };
  },
});

for (const file of files) {
  root.jobs = 1;
  root.setTimeout(timeout);
  await root.test('file', { timeout }, async (testOfFile) => {
    Object.assign(globalThis, { testOfFile });
    await import(file);
  });
  // Tap runs this after all tests of the file.
  await root.test('end of file', async () => undefined);
}
