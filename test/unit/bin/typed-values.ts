// The values of options that take a size or a list of roles.
import t from 'tap';
import { parseRoles } from '../../../bin/options/roles.ts';
import { parseSize } from '../../../bin/options/sizes.ts';
import { ROLES } from '../../../lib/protocol/roles.ts';

t.test('sizes are understood as typed', async (t) => {
  for (const [text, bytes] of [
    ['10GB', 10e9],
    ['500M', 500e6],
    ['1.5 GiB', 1.5 * 2 ** 30],
    ['10%', 2_000],
    ['0', 0],
    ['64k', 64_000],
    ['100%', 20_000],
    ['12b', 12],
  ] as const) {
    t.equal(parseSize(text, 20_000), bytes, text);
  }
  for (const text of ['', 'GB', '-1', '10XB', '101%', '1e9', '10 GB please', '99999999T'])
    t.throws(() => parseSize(text, 1), { code: 'BAD_USAGE' }, text);
});

t.test('--roles is understood as typed, and what is no role is refused with those that are', async (t) => {
  for (const [text, roles] of [
    ['users', ['users']],
    [' Users,GATEWAY ', ['gateway', 'users']],
    ['music, music', ['music']],
    ['All', ROLES],
    [' none', []],
  ] as const)
    t.same(parseRoles(text), roles, text);
  for (const text of ['', 'leader', 'users,', 'all,users', 'none,users', 'gateway users', '__proto__']) {
    t.throws(() => parseRoles(text), { code: 'BAD_USAGE', message: ROLES.join(', ') }, text);
  }
});
