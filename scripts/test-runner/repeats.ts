// Repeats each failed file alone. With some 900 files, even a rare race would otherwise fail many runs.
import { renameSync } from 'node:fs';
import type { Report } from './report.ts';
import { outputPathOf, runFiles } from './run.ts';

/** Call it once for these files, when nothing else is running. The report names those that then pass as flaky. */
export async function repeatFailures(files: readonly string[], report: Report): Promise<void> {
  for (const file of report.failures.filter((failure) => files.includes(failure))) {
    const firstOutput = outputPathOf(file).replace(/\.tap$/, '.first-run.tap');
    renameSync(outputPathOf(file), firstOutput);
    console.log(`Running ${file} again, alone. The output of its first run is in ${firstOutput}.`);
    await runFiles([file], report);
  }
}
