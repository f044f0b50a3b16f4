// Quotes in the commands that people copy and type on Windows.
import t from 'tap';
import { checkQuotes } from '../../../bin/options/windows-quotes.ts';
import { quoted } from '../../../bin/output/text.ts';

t.test('suggested commands work in Command Prompt, and expand nothing in PowerShell', async (t) => {
  t.equal(quoted('E: 2', 'win32'), '"E: 2"');
  t.equal(quoted('E:\\', 'win32'), '"E:\\\\"');
  t.equal(quoted("A$AP's", 'win32'), "'A$AP''s'");
});

t.test('a path whose backslash has escaped its closing quote is refused with a remedy', async (t) => {
  t.throws(() => checkQuotes(['--from', 'E:" --to C:\\My', 'Music']), /type "E:\/"/);
  t.throws(() => checkQuotes(['.\\My Music"']), { code: 'BAD_USAGE' });
  t.doesNotThrow(() => checkQuotes(['E:\\', '12" mix', '"Heroes"', 'B: 7" edits']));
});
