// The last stage of .ci/run: the slow tests of every run, and then one shard of the others.
import { build, EVERYTHING } from './build.ts';
import { chooseShards } from './ci/options.ts';
import { LEFT_OUT, planCi, SHARD_COUNT } from './ci/plan.ts';
import { writeDurations } from './test-runner/durations.ts';
import { repeatFailures } from './test-runner/repeats.ts';
import { Report } from './test-runner/report.ts';
import { runFiles } from './test-runner/run.ts';

/** A run is killed after 90 minutes. The shard ends early enough for its failed files to be repeated. */
const LAST_MINUTE = 70;

const report = new Report({ forbidsSkips: true });
const summary: string[] = [];

function shardsToRun(): number[] {
  try {
    return chooseShards(process.argv.slice(2).filter((arg) => arg !== '--check'));
  } catch (error) {
    console.error((error as Error).message);
    return process.exit(2);
  }
}

/** .ci/run says how many seconds its earlier stages took. */
function lastMinute(): AbortSignal {
  const elapsedSeconds = Number(process.env['CI_ELAPSED_SECONDS'] ?? 0) + process.uptime();
  const leftMs = Math.round((LAST_MINUTE * 60 - elapsedSeconds) * 1_000);
  return leftMs > 0 ? AbortSignal.timeout(leftMs) : AbortSignal.abort();
}

async function runPart(title: string, files: readonly string[], signal?: AbortSignal): Promise<void> {
  console.log(`=== ${title}`);
  const startedAt = performance.now();
  const notRun = await runFiles(files, report, signal);
  await repeatFailures(files, report);

  const seconds = Math.round((performance.now() - startedAt) / 1_000);
  summary.push(`${title}: ${files.length - notRun.length} of ${files.length} files in ${seconds} s`);
  summary.push(...notRun.map((file) => `not run ${file}: the shard ended at minute ${LAST_MINUTE}`));
}

const chosen = shardsToRun();
// .ci/run has its options checked first, so that a typo doesn't cost the time of the earlier stages.
if (process.argv.includes('--check')) process.exit(0);
if (!(await build(EVERYTHING))) process.exit(1);

const { everyRun, shards } = planCi();
await runPart('Every run', everyRun);
for (const number of chosen) {
  const signal = chosen.length === 1 ? lastMinute() : undefined;
  await runPart(`Shard ${number} of ${SHARD_COUNT}`, shards[number - 1] ?? [], signal);
}
writeDurations(report.durations);

for (const [path, reason] of Object.entries(LEFT_OUT)) console.log(`left out ${path}: ${reason}`);
console.log(summary.join('\n'));
report.print();
process.exitCode = report.isSuccess ? 0 : 1;
