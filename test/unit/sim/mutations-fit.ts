// Mutations patch exact lines of the built code. This quick check notices when a change or a move leaves one behind.
import { existsSync } from 'node:fs';
import t from 'tap';
import { broken } from '../../sim/mutation.ts';
import { MUTATIONS } from '../../sim/mutations.ts';

t.test('every mutation fits the code', async (t) => {
  for (const mutation of MUTATIONS) t.doesNotThrow(() => broken(mutation), mutation.name);
});

t.test('every test that a mutation names exists', async (t) => {
  for (const { name, trace } of MUTATIONS)
    if (trace) t.ok(existsSync(new URL(`../${trace.file}.js`, import.meta.url)), name);
});
