// `npm run mutants`: breaks the product in every way of test/sim/mutations, and has the simulator or a named test find out each of them.
//   npm run mutants -- half-delta base-unchecked        only these
//   --faults                                            only those of test/sim/mutations/faults.ts, without their control runs
//   --seed S                                            another start
//   --explain                                           the smallest scenario of each, and the end of its trace
// A mutation that no longer fits the code, or that gets away, fails.
import { parseArgs } from 'node:util';
import { describeHunt, huntAll } from '../test/sim/hunt.ts';
import { MUTATIONS } from '../test/sim/mutations.ts';
import { FAULTS } from '../test/sim/mutations/faults.ts';
import { SIMULATOR_PROCESSES } from './test-runner/concurrency.mjs';

function asked() {
  try {
    const { values, positionals } = parseArgs({
      options: { seed: { type: 'string', default: '0' }, explain: { type: 'boolean', default: false }, faults: { type: 'boolean', default: false } },
      allowPositionals: true,
    });
    const first = Number(values.seed);
    if (!Number.isSafeInteger(first) || first < 0) throw new Error('--seed takes a whole number');
    const unknown = positionals.filter((name) => !MUTATIONS.some((mutation) => mutation.name === name));
    if (unknown.length > 0) throw new Error(`no mutation ${unknown.join(', ')}: ${MUTATIONS.map(({ name }) => name).join(', ')}`);
    const names = [...positionals, ...(values.faults ? FAULTS.map(({ name }) => name) : [])];
    return { first, explain: values.explain, skipsControl: values.faults, mutations: MUTATIONS.filter(({ name }) => names.length === 0 || names.includes(name)) };
  } catch (error) {
    console.error(error.message);
    process.exit(2);
  }
}

const { first, explain, skipsControl, mutations } = asked();
let away = 0;
function fail(error) {
  console.error(error.message);
  process.exit(1);
}
await huntAll(mutations, {
  first,
  explain,
  skipsControl,
  workers: SIMULATOR_PROCESSES,
  told: (hunted) => {
    if (!hunted.caught) away += 1;
    console.log(describeHunt(hunted));
    if (hunted.caught?.explanation) console.log(`${hunted.caught.explanation}\n`);
  },
}).catch(fail);
console.log(`${mutations.length} mutations, ${away} got away`);
process.exit(away === 0 ? 0 : 1);
