// A new kind of problem needs a test that causes it on real peers, and that follows its remedy.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { KINDS } from '../../../lib/problems/kinds.ts';

const sources = ['test/integration', 'test/lab/scenarios']
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => join(folder, String(name))))
  .filter((path) => path.endsWith('.ts'))
  .map((path) => readFileSync(path, 'utf8'))
  .join('\n');

function withoutCall(assertion: string, kinds: readonly string[]): string[] {
  const calls = sources.matchAll(new RegExp(`^[^/\\n]*await ${assertion}\\(t, \\w+, '([\\w-]+)'`, 'gm'));
  const tested = new Set(Array.from(calls, ([, kind]) => kind));
  return kinds.filter((kind) => !tested.has(kind));
}

t.test('a test causes every kind of problem', async (t) => {
  t.strictSame(withoutCall('expectProblem', Object.keys(KINDS)), []);
});

t.test('a test follows every remedy that is more than advice', async (t) => {
  const fixable = Object.entries(KINDS).flatMap(([kind, [, remedy]]) => (remedy === 'advice' ? [] : kind));
  t.strictSame(withoutCall('expectFixed', fixable), []);
});
