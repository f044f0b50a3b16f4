// `npm run mutants`: breaks the product in every way of test/sim/mutations, and has the simulator or a named test catch each.
//   npm run mutants -- half-delta base-unchecked   only these
//   --faults    only those of test/sim/mutations/faults.ts, without their control runs
//   --seed S    another start
//   --explain   the failed assertion of each, or its smallest scenario and the end of its trace
// A mutation that no longer fits the code, or that gets away, fails.
import { parseArgs } from 'node:util';
import { describeHunt, type Hunted, huntAll } from '../test/sim/hunt.ts';
import { MUTATIONS } from '../test/sim/mutations.ts';
import { FAULTS } from '../test/sim/mutations/faults.ts';
import { SIMULATOR_PROCESSES } from './test-runner/concurrency.ts';

function exitWith(code: number, error: unknown): never {
  console.error((error as Error).message);
  process.exit(code);
}

function readArguments() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        seed: { type: 'string', default: '0' },
        explain: { type: 'boolean', default: false },
        faults: { type: 'boolean', default: false },
      },
    });
    const first = Number(values.seed);
    if (!Number.isSafeInteger(first) || first < 0) throw new Error('--seed takes a whole number');

    const known = MUTATIONS.map(({ name }) => name);
    const unknown = positionals.filter((name) => !known.includes(name));
    if (unknown.length > 0) throw new Error(`no mutation ${unknown.join(', ')}: ${known.join(', ')}`);

    const names = [...positionals, ...(values.faults ? FAULTS.map(({ name }) => name) : [])];
    const mutations = MUTATIONS.filter(({ name }) => names.length === 0 || names.includes(name));
    return { mutations, first, explain: values.explain, skipsControl: values.faults };
  } catch (error) {
    return exitWith(2, error);
  }
}

const { mutations, ...options } = readArguments();
let escaped = 0;

function report(hunted: Hunted): void {
  if (!hunted.caught) escaped += 1;
  console.log(describeHunt(hunted));
  if (hunted.caught?.explanation) console.log(`${hunted.caught.explanation}\n`);
}

await huntAll(mutations, { ...options, workers: SIMULATOR_PROCESSES, told: report }).catch((error) =>
  exitWith(1, error),
);
console.log(`${mutations.length} mutations, ${escaped} got away`);
process.exitCode = escaped === 0 ? 0 : 1;
