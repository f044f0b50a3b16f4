// Runs the checks that a release needs and CI can't do. As in CI, a skipped test fails it.
import { build, EVERYTHING, runNode } from './build.ts';
import { STEPS } from './release-check/steps.ts';

const USAGE = `Usage: npm run release:check [-- STEP...]
Steps: ${STEPS.map(({ name }) => name).join(', ')}`;

const words = process.argv.slice(2);
if (words.some((word) => !STEPS.some(({ name }) => name === word))) {
  console.error(USAGE);
  process.exit(2);
}
const steps = STEPS.filter(({ name }) => words.length === 0 || words.includes(name));

const problems = steps.flatMap(({ name, findMissing }) => {
  const missing = findMissing?.() ?? [];
  return missing.length > 0 ? [`The step "${name}" needs: ${missing.join(', ')}`] : [];
});
if (problems.length > 0) {
  console.error(`${problems.join('\n')}\nNothing was run. See "Releasing" in docs/internals/TESTING.md.`);
  process.exit(1);
}
if (!(await build(EVERYTHING))) process.exit(1);

const results: string[] = [];
for (const { name, command, env } of steps) {
  console.log(`==== ${name}`);
  const startedAt = performance.now();
  const hasPassed = await runNode(command, env);
  const minutes = Math.ceil((performance.now() - startedAt) / 60_000);
  results.push(`${hasPassed ? 'ok    ' : 'FAILED'} ${String(minutes).padStart(3)} min  ${name}`);
  if (!hasPassed) process.exitCode = 1;
}
console.log(`\n${results.join('\n')}`);
