// Runs what is too slow for a release check, with new seeds. It finds what happens once in a hundred runs.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { build, EVERYTHING, runNode } from './build.ts';
import { ITEMS, longForms } from './soak/items.ts';
import { select } from './test-runner/suites.ts';

/** @import { Item, Run } from './soak/items.ts' */

const DEFAULT_MINUTES = 60;
const USAGE = `Usage: npm run soak [-- [ROUNDS] [WORD...] [--minutes N]]
  ROUNDS       run each item this often, instead of for ${DEFAULT_MINUTES} minutes
  WORD...      only these items ("long" means every long-… item), or else the tests that npm test would select
  --minutes N  start nothing after this time
Items: ${ITEMS.map(({ name }) => name).join(', ')}`;

/** @param {string} word */
const itemsNamed = (word) => ITEMS.filter(({ name }) => name === word || name.startsWith(`${word}-`));

/** @type {(words: readonly string[]) => readonly Item[]} */
function chooseItems(words) {
  if (words.length === 0) return ITEMS;
  if (words.every((word) => itemsNamed(word).length > 0)) return words.flatMap(itemsNamed);
  const [unmatched] = select(words).unmatched;
  if (unmatched !== undefined) throw new Error(`No test file matches "${unmatched}".`);
  return [longForms(words.join(' '), words)];
}

function parse() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: { minutes: { type: 'string' } },
    });
    const rounds = /^[1-9]\d*$/.test(positionals[0] ?? '') ? Number(positionals.shift()) : Infinity;
    const minutes = Number(values.minutes ?? (rounds === Infinity ? DEFAULT_MINUTES : Infinity));
    if (!(minutes > 0)) throw new Error('--minutes takes a positive number.');
    return { items: chooseItems(positionals), rounds, minutes };
  } catch (error) {
    console.error(`${/** @type {Error} */ (error).message}\n${USAGE}`);
    return process.exit(2);
  }
}

/** @param {Run} run */
const commandLineOf = ({ command, env = {} }) =>
  [...Object.entries(env).map(([name, value]) => `${name}=${value}`), 'node', ...command].join(' ');

/**
 * One soak has no time for every item, so they run in a random order.
 * @param {readonly Item[]} items
 */
function shuffled(items) {
  /** @type {Item[]} */
  const result = [];
  for (const item of items) result.splice(randomInt(result.length + 1), 0, item);
  return result;
}

/**
 * @param {{ items: readonly Item[], rounds: number, minutes: number }} options
 * @returns {Promise<Run[]>} the runs that failed
 */
async function soak({ items, rounds, minutes }) {
  const deadline = performance.now() + minutes * 60_000;
  const passing = new Set(shuffled(items));
  const failures = [];
  for (let round = 1; round <= rounds && passing.size > 0; round++) {
    for (const item of passing) {
      const run = item.withSeed(randomInt(2 ** 31));
      console.log(`==== ${item.name}, round ${round}\n${commandLineOf(run)}`);
      if (!(await runNode(run.command, run.env))) {
        failures.push(run);
        passing.delete(item);
      }
      if (performance.now() >= deadline) return failures;
    }
  }
  return failures;
}

const options = parse();
if (!(await build(EVERYTHING))) process.exit(1);
const failures = await soak(options);
console.log(failures.length > 0 ? 'These commands repeat the failures:' : 'Nothing failed.');
for (const run of failures) console.log(`  ${commandLineOf(run)}`);
process.exitCode = failures.length > 0 ? 1 : 0;
