import * as fc from 'fast-check';
import t from 'tap';
import { safeName } from '../../../peer/recovery/file-names.ts';
import { trials } from '../../fixtures/effort.ts';

t.test('names that Windows, macOS or the scanner would trip over are changed, and others are not', async (t) => {
  const names = {
    'AC/DC': 'AC_DC',
    'What?': 'What_',
    '..': '_',
    '.hidden': '_hidden',
    'R.E.M.': 'R.E.M',
    nul: '_nul',
    'COM1.txt': '_COM1.txt',
    Console: 'Console',
    'Bjo\u0308rk': 'Björk',
    東京事変: '東京事変',
    'gnp.\u202eexe': 'gnp._exe',
    '  ': 'Untitled',
  };
  for (const [text, name] of Object.entries(names)) t.equal(safeName(text, 'Untitled'), name);
});

t.test('any text becomes one short, visible path segment', async (t) => {
  const text = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 300 }),
    fc.string({ unit: fc.constantFrom(...'./\\ :con') }),
  );
  const isSafe = (name: string): boolean =>
    Buffer.byteLength(name) <= 121 &&
    /^[^.\s]/.test(name) &&
    /[^.\s]$/.test(name) &&
    !/[<>:"/\\|?*\p{Cc}]|^con(\.|$)/iu.test(name);
  await t.resolves(
    fc.assert(
      fc.property(text, (tag) => isSafe(safeName(tag, 'Untitled'))),
      { seed: 41, numRuns: trials(1_000) },
    ),
  );
});
