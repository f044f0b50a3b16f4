// Workarounds for older releases must say when they can be removed.
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import t from 'tap';
import { lacks, RELEASES, supports } from '../../../lib/protocol/features.ts';

const ROOT = join(import.meta.dirname, '../../../..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

t.test('every file in a compat folder names the last release that needs it', async (t) => {
  const files = ['bin', 'discovery', 'lib', 'peer', 'storage', 'web']
    .flatMap((top) =>
      readdirSync(join(ROOT, top), { recursive: true, encoding: 'utf8' }).map((path) => join(top, path)),
    )
    .filter((path) => path.includes(`${sep}compat${sep}`));
  t.ok(files.length > 0);
  for (const file of files) {
    const named = /^\/\/ Needed for release (\S+) and earlier\./.exec(read(file))?.[1];
    t.ok(
      RELEASES.some((release) => release === named),
      file,
    );
  }
});

t.test('the known releases are the documented ones', async (t) => {
  const rows = read('docs/reference/releases.md').matchAll(/^\| (\d[\d.]*) \|/gm);
  t.strictSame(
    [...rows].map(([, release]) => release),
    RELEASES,
  );
});

t.test('a feature is supported from the release that introduced it', async (t) => {
  const versions = ['0.1', '0.1/0.2', '0.2', '0.3', '0.4.0', '0.10.0', '1.0.0-rc.1'];
  const supporting = versions.filter((programVersion) => supports({ programVersion }, 'tunnel-addresses'));
  t.strictSame(supporting, ['0.3', '0.4.0', '0.10.0', '1.0.0-rc.1']);
});

t.test('a build that reports a low version number is not mistaken for an older release', async (t) => {
  t.ok(supports({ programVersion: '0.0.0-dev' }, 'last-copies'));
});

t.test('a peer of unknown version neither supports nor lacks a feature', async (t) => {
  t.notOk(supports(undefined, 'last-copies'));
  t.notOk(supports({}, 'last-copies'));
  t.notOk(lacks({}, 'last-copies'));
});
