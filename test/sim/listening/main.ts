// `npm run simulate -- listening FIRST [LAST]` plays the stories of these seeds, and prints those that fail.
// `--verbose` prints every story, with the writes of its pages.
import { parseArgs } from 'node:util';
import { bundlePage } from './page.ts';
import { describeFailure, playStory } from './story.ts';

const { values, positionals } = parseArgs({ options: { verbose: { type: 'boolean' } }, allowPositionals: true });
const [first = NaN, last = first] = positionals.map(Number);
if (!Number.isSafeInteger(first) || !Number.isSafeInteger(last) || last < first || positionals.length > 2) {
  console.error('Usage: npm run simulate -- listening FIRST [LAST] [--verbose]');
  process.exit(2);
}

const loadPage = await bundlePage();
let failures = 0;
for (let seed = first; seed <= last; seed += 1) {
  const outcome = await playStory(seed, loadPage, { isVerbose: values.verbose });
  if (outcome.fault) failures += 1;
  if (outcome.fault) console.log(`${describeFailure(outcome)}\n`);
  else if (values.verbose) console.log(outcome.story.join('\n'));
}

console.log(`${last - first + 1 - failures} passed, ${failures} failed`);
process.exitCode = failures > 0 ? 1 : 0;
