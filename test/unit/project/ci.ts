// Tests the fixed set of .ci/run, its time budget, and the rules for reruns.
import { existsSync } from 'node:fs';
import t from 'tap';

const script = (path: string) => import(new URL(`../../../../scripts/${path}.mjs`, import.meta.url).href);
const { BUDGET_SECONDS, fixedSet, NAMED_TESTS, THRESHOLD_SECONDS } = await script('ci/fixed-set');
const { chooseReruns } = await script('ci/reruns');
const { estimateSeconds, readDurations } = await script('test-runner/durations');
const { select, slowFiles } = await script('test-runner/suites');

const PERMISSIONS = 'test/integration/http/permissions.ts';
const METRICS = 'test/integration/http/metrics.ts';
const COMPRESSION = 'test/integration/http/compression.ts';
const GATEWAY = 'test/lab/scenarios/gateway.ts';

const fixedFiles = (durations: Record<string, number>): string[] =>
  fixedSet(durations).flatMap(({ files }: { files: string[] }) => files);

t.test('the fixed set fits its budget', async (t) => {
  const durations = readDurations();
  const seconds = estimateSeconds(fixedSet(durations), durations);
  t.ok(seconds <= BUDGET_SECONDS, `${seconds} s of ${BUDGET_SECONDS} s; npm run test:plan lists the files`);
});

t.test('every file that is named in the fixed set or has a duration is a slow test', async (t) => {
  const slow = new Set(slowFiles());
  const files: string[] = [...NAMED_TESTS, ...Object.keys(readDurations())];
  t.strictSame(
    files.filter((file) => !slow.has(file)),
    [],
  );
});

t.test('the fixed set has the named files, and the integration files that are known to be quick', async (t) => {
  t.strictSame(fixedFiles({}).sort(), NAMED_TESTS.toSorted());
  const durations = {
    [PERMISSIONS]: 500,
    [METRICS]: THRESHOLD_SECONDS - 1,
    [COMPRESSION]: THRESHOLD_SECONDS,
    [GATEWAY]: 1,
  };
  t.strictSame(fixedFiles(durations).sort(), [...NAMED_TESTS, METRICS].sort());
});

t.test('an estimate allows for parallel processes, the longest file and new files', async (t) => {
  const { selected } = select(['integration']);
  const files: string[] = selected[0].files;
  const oneSecondEach = Object.fromEntries(files.map((file) => [file, 1]));
  t.ok(estimateSeconds(selected, oneSecondEach) < files.length);
  t.equal(estimateSeconds(selected, { ...oneSecondEach, [METRICS]: 900 }), 900);
  t.equal(estimateSeconds(select([METRICS, GATEWAY]).selected, { [METRICS]: 5, [GATEWAY]: 7 }), 12);
  t.ok(estimateSeconds(select([METRICS]).selected, {}) > 0);
});

t.test('two failed slow files are rerun, but none of three', async (t) => {
  t.strictSame(chooseReruns([METRICS, GATEWAY]), [METRICS, GATEWAY]);
  t.strictSame(chooseReruns([METRICS, GATEWAY, COMPRESSION]), []);
  t.strictSame(chooseReruns([METRICS, GATEWAY, PERMISSIONS]), []);
});

t.test('unit, permission and simulation tests are never rerun', async (t) => {
  const files = [
    'test/unit/project/ci.ts',
    PERMISSIONS,
    'test/lab/scenarios/closed-network.ts',
    'test/integration/sim/simulation.ts',
    'test/integration/project/household.ts',
  ];
  for (const file of files) {
    t.ok(existsSync(file), file);
    t.strictSame(chooseReruns([file, METRICS]), [METRICS], file);
  }
});
