// Mutations patch exact lines of the sources, and name tests. This quick check notices when a change or a move
// leaves one behind.
import { readFileSync } from 'node:fs';
import t from 'tap';
import { MUTANTS } from '../../household/mutants.ts';
import { storyOf } from '../../household/story.ts';
import { LIAR } from '../../lab/liar.ts';
import { broken } from '../../sim/mutation.ts';
import { MUTATIONS } from '../../sim/mutations.ts';
import { testFileOf } from '../../sim/named-test.ts';

const TOP_LEVEL_TITLE = /^(?:await |for .*\n  )?(?:t\.)?test\(\s*(['"`])((?:\\.|(?!\1).)*)\1/gm;

t.test('every mutation fits the code, and leaves it valid TypeScript', async (t) => {
  for (const mutation of [...MUTATIONS, ...MUTANTS, LIAR]) t.doesNotThrow(() => broken(mutation), mutation.name);
});

t.test('every mutation has its own name, and either seeds or a test', async (t) => {
  t.equal(new Set(MUTATIONS.map(({ name }) => name)).size, MUTATIONS.length);
  for (const { name, seeds, trace } of MUTATIONS) t.ok(seeds ?? trace, name);
});

t.test('every test that a mutation names exists', async (t) => {
  for (const { name, trace } of MUTATIONS) {
    if (!trace) continue;
    const source = readFileSync(testFileOf(trace), 'utf8');
    const titles = Array.from(source.matchAll(TOP_LEVEL_TITLE), ([, , title = '']) => title.replaceAll('\\', ''));
    t.equal(titles.filter((title) => title.includes(trace.claim)).length, 1, `${name}: ${trace.claim}`);
  }
});

t.test("every excerpt of a story still has the actions that reveal the household's mutant", async (t) => {
  for (const { name, excerpt, revealedBy } of MUTANTS) {
    if (!excerpt) continue;
    const story = storyOf(excerpt.seed);
    t.match(excerpt.steps.map((index) => story[index]?.action).join(), revealedBy.join(), name);
  }
});
