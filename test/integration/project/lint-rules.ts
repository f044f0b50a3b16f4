// Runs oxlint with the project's configuration on a sample test file.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';

const ROOT = join(import.meta.dirname, '../../../..');

const FORBIDDEN = [
  't.match(value, []);',
  't.has(value, { list: [] });',
  't.hasStrict(value, [{ deep: { list: [] } }]);',
  't.notMatch(value, { list: [] as string[] });',
  't.rejects(value, { list: value ? [1] : [] });',
];
const ALLOWED = [
  't.strictSame(value, { list: [] });',
  't.matchOnly(value, { list: [] });',
  't.match(read({ list: [] }), { list: [1] });',
  't.match(value, { id: idOf([]) });',
];

t.test('the linter reports an empty array in a pattern that would match any array', async (t) => {
  const lines = [...FORBIDDEN, ...ALLOWED];
  const cwd = t.testdir({
    '.oxlintrc.json': readFileSync(join(ROOT, '.oxlintrc.json')),
    scripts: { 'lint-rules.mjs': readFileSync(join(ROOT, 'scripts/lint-rules.mjs')) },
    test: { 'sample.ts': lines.join('\n') },
  });
  const oxlint = join(ROOT, 'node_modules/oxlint/bin/oxlint');
  const { status, stdout } = spawnSync(process.execPath, [oxlint, '--format=unix', 'test/sample.ts'], {
    cwd,
    encoding: 'utf8',
  });
  const reported = [...stdout.matchAll(/sample\.ts:(\d+):.*no-empty-array-pattern/g)].map(
    ([, line]) => lines[Number(line) - 1],
  );
  t.strictSame(reported.sort(), FORBIDDEN.toSorted());
  t.equal(status, 1);
});
