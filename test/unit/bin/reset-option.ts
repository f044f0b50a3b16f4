// The settings that `start --reset` returns to their defaults.
import t from 'tap';
import { parseStart, type StartOptions } from '../../../bin/options/start.ts';

const parse = (options: object) =>
  parseStart([], { data: t.testdirName, group: '239.255.83.80', ...options } as StartOptions);

t.test('the tag encoding can be reset like any other saved setting', async (t) => {
  t.has(await parse({ reset: ['tag-encoding'] }), { tagEncoding: 'auto' });
  t.strictSame((await parse({ reset: ['tag-encoding,cache'] })).reset, ['cacheBytes']);
  t.has(await parse({ reset: ['all'] }), { tagEncoding: 'auto' });
  t.equal((await parse({ reset: ['name'] })).tagEncoding, undefined, 'resetting another setting leaves it alone');
  t.equal((await parse({ tagEncoding: 'CP1251, gb2312,1251' })).tagEncoding, 'windows-1251,gbk');
  await t.rejects(parse({ tagEncoding: 'gbk,klingon' }), { code: 'BAD_USAGE', message: "'klingon'" });
  t.equal((await parse({ reset: ['all'], tagEncoding: 'gbk' })).tagEncoding, 'gbk');
  await t.rejects(parse({ reset: ['all,colour'] }), { code: 'BAD_USAGE', message: /'colour'.*tag-encoding or all/ });
});
