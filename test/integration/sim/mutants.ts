// The simulator bites: whatever is broken on purpose (test/sim/mutations.ts) is found, by what it should be found by.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import t from 'tap';
import { describeHunt, type Hunted, hunt, huntAll } from '../../sim/hunt.ts';
import { makeMutant, type Mutation } from '../../sim/mutation.ts';
import { MUTATIONS } from '../../sim/mutations.ts';
import { type SubjectName, SUBJECTS } from '../../sim/subjects.ts';
import { THROWS } from '../../sim/world.ts';

/** One in so many is tried here, of those that the simulator finds soon. `npm run mutants` tries all. */
const TRIED = 20;
const SEEDS_MAX: { readonly [Name in SubjectName]: number } = { replication: 60, coordination: 20 };
const OPTIONS = { first: 0, explain: false };
const SCENARIO_SEEDS = 3;

const isQuick = ({ subject = 'replication', seeds = 0, trace }: Mutation): boolean => seeds <= SEEDS_MAX[subject] && !trace;
const tried = MUTATIONS.filter(isQuick).filter((_, i) => i % TRIED === 0);

t.test('what is broken on purpose is found within the seeds that it names', async (t) => {
  const hunts: Hunted[] = [];
  await huntAll(tried, { ...OPTIONS, workers: 2, told: (hunted) => hunts.push(hunted) });
  for (const hunted of hunts) {
    t.ok(hunted.caught, describeHunt(hunted));
    // a patch that only makes the code fall over proves nothing
    t.not(hunted.caught?.violation.invariant, THROWS, hunted.mutation.name);
  }
  t.equal(hunts.length, tried.length);
});

t.test('a scenario written for a mutation passes where nothing is broken', async (t) => {
  for (const name of Object.keys(SUBJECTS) as SubjectName[]) {
    const { play, written } = SUBJECTS[name];
    const seeds = Array.from({ length: SCENARIO_SEEDS }, (_, seed) => seed);
    for (const scenario of written) for (const seed of seeds) t.equal(play(scenario, { seed }).violation, null, `${scenario.name}, seed ${seed}`);
  }
});

const untouched: Mutation = { name: 'nothing', why: 'Nothing is broken.', patches: [], seeds: 3 };

t.test('a copy in which nothing is broken gets away', async (t) => {
  const hunted = await hunt(untouched, OPTIONS);
  t.equal(hunted.caught, null);
  t.match(describeHunt(hunted), /^nothing: GOT AWAY, 3 seeds/);
});

t.test('a mutation that does not fit the code says so, and the sources stay whole', async (t) => {
  const file = 'lib/protocol/vector.ts';
  const before = readFileSync(file, 'utf8');
  for (const [find, times] of [['is nowhere in it', 0], ['return', before.split('return').length - 1]] as const) {
    t.throws(() => makeMutant({ ...untouched, patches: [{ file, find, replace: '' }] }), new RegExp(`mutation nothing does not fit ${file}: what it replaces is there ${times} times, not once`));
  }
  const renamed = (replace: string): Mutation => ({ ...untouched, patches: [{ file, find: 'export function covers', replace }] });
  t.throws(() => makeMutant(renamed('export function (')), new RegExp(`mutation nothing breaks the syntax of ${file}`));
  using mutant = makeMutant(renamed('export function spans'));
  t.match(readFileSync(`${mutant.folder}/${file}`, 'utf8'), /spans/);
  t.equal(readFileSync(file, 'utf8'), before);
});

const SAFE_NAMES = { file: 'recovery/file-names', claim: 'names that Windows, macOS or the scanner would trip over are changed' };
const inSafeName = (code: string, trace = SAFE_NAMES): Mutation => ({
  ...untouched,
  patches: [{ file: 'peer/recovery/file-names.ts', find: 'export function safeName(', replace: `export function safeName() { ${code} }\nfunction unused(` }],
  trace,
});

t.test('a named test only catches a mutant by failing an assertion', async (t) => {
  t.ok((await hunt(inSafeName("return 'wrong';"), OPTIONS)).caught, 'a wrong result');
  t.equal((await hunt({ ...untouched, trace: SAFE_NAMES }, OPTIONS)).caught, null, 'no change');
  const broke = /neither passed nor failed an assertion/;
  await t.rejects(hunt(inSafeName('return missing.name;'), OPTIONS), broke, 'an exception');
  await t.rejects(hunt(inSafeName('} missing(); {'), OPTIONS), broke, 'a module that does not load');
  await t.rejects(hunt(inSafeName("return 'wrong';", { ...SAFE_NAMES, claim: 'no such title' }), OPTIONS), broke, 'a test that does not exist');
  await t.rejects(hunt({ ...untouched, trace: { ...SAFE_NAMES, file: 'nowhere' } }, OPTIONS), /there is no test file nowhere/);
});

t.test("a mutant's bundled program is broken too", async (t) => {
  using mutant = makeMutant({ ...untouched, patches: [{ file: 'bin/manifest.ts', find: 'const isSource', replace: "console.log('mutated'); const isSource" }] });
  t.match(execFileSync(process.execPath, [await mutant.bundle(), '--version'], { encoding: 'utf8' }), /^mutated\n/);
});
