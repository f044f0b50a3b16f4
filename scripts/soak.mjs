// Runs what is too slow for a release check, with new seeds. It finds what happens once in a hundred runs.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { build, runNode } from './build.mjs';
import { readJson, writeJson } from './json-file.mjs';
import { commandLineOf, openFailures, printOpenFailures, recordResult } from './soak/failures.mjs';
import { ITEMS, longForms } from './soak/items.mjs';
import { EVERYTHING, select } from './test-runner/suites.mjs';

/** @import { Item, Run } from './soak/items.mjs' */

const DEFAULT_MINUTES = 60;
/** When each item last started. One soak has no time for all of them, so the next continues with the others. */
const LAST_STARTS = 'build/soak.json';
const USAGE = `Usage: npm run soak [-- [ROUNDS] [WORD...] [--minutes N] | --failed]
  ROUNDS       run each item this often, instead of for ${DEFAULT_MINUTES} minutes
  WORD...      only these items ("long" means every long-… item), or else the tests that npm test would select
  --minutes N  start nothing after this time
  --failed     repeat the open failures with their seeds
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
      options: { minutes: { type: 'string' }, failed: { type: 'boolean' } },
    });
    const rounds = /^[1-9]\d*$/.test(positionals[0] ?? '') ? Number(positionals.shift()) : Infinity;
    const minutes = Number(values.minutes ?? (rounds === Infinity ? DEFAULT_MINUTES : Infinity));
    if (!(minutes > 0)) throw new Error('--minutes takes a positive number.');
    return { items: chooseItems(positionals), rounds, minutes, repeatsFailures: values.failed };
  } catch (error) {
    console.error(`${/** @type {Error} */ (error).message}\n${USAGE}`);
    return process.exit(2);
  }
}

/** @param {Run} run */
async function runAndRecord(run) {
  console.log(commandLineOf(run));
  const hasPassed = await runNode(run.command, run.env);
  recordResult(run, hasPassed);
  if (!hasPassed) process.exitCode = 1;
  return hasPassed;
}

/** @param {{ items: readonly Item[], rounds: number, minutes: number }} options */
async function soak({ items, rounds, minutes }) {
  const deadline = performance.now() + minutes * 60_000;
  /** @type {Record<string, number>} */
  const lastStarts = readJson(LAST_STARTS) ?? {};
  const passing = new Set(items.toSorted((a, b) => (lastStarts[a.name] ?? 0) - (lastStarts[b.name] ?? 0)));
  for (let round = 1; round <= rounds && passing.size > 0; round++) {
    for (const item of passing) {
      console.log(`==== ${item.name}, round ${round}`);
      lastStarts[item.name] = Date.now();
      writeJson(LAST_STARTS, lastStarts);
      if (!(await runAndRecord(item.withSeed(randomInt(2 ** 31))))) passing.delete(item);
      if (performance.now() >= deadline) return console.log('The time is up.');
    }
  }
}

const { repeatsFailures, ...options } = parse();
if (!(await build(EVERYTHING))) process.exit(1);
if (repeatsFailures) for (const failure of openFailures()) await runAndRecord(failure);
else await soak(options);
printOpenFailures();
