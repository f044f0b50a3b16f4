// What a browser has to load before it shows the first page.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import t from 'tap';

const ASSETS = join(import.meta.dirname, '../../../web/assets');
const BYTES_MAX = 100_000;

t.test(
  'the first page is one script and one style below 100 kB, and all other pages are one more of each',
  async (t) => {
    const page = readFileSync(join(ASSETS, '../index.html'), 'utf8');
    const all = readdirSync(ASSETS);
    const first = all.filter((name) => page.includes(name));
    t.same([first.length, all.length], [2, 4], all.join());
    const script = readFileSync(join(ASSETS, first.find((name) => name.endsWith('.js')) as string), 'utf8');
    for (const only of ['home-albums', 'porch-house'])
      t.match(script, only, 'it has the first page, and the door of a closed house');
    t.notMatch(script, /(from|import)\s*["'`]\.\//, 'the first page waits for no other script');
    const bytes = first.reduce((sum, name) => sum + gzipSync(readFileSync(join(ASSETS, name))).length, 0);
    t.ok(bytes < BYTES_MAX, `${bytes} bytes`);
    t.comment(`${bytes} bytes`);
  },
);
