// The forms of LRC that lyrics programs write, and the timing of single words.
import t from 'tap';
import { parseLyrics } from '../../../../storage/scanner/tags/lyrics.ts';

const linesOf = (...lines: string[]) => parseLyrics(lines.join('\r\n'))?.lines ?? [];

t.test('every form gives the same first line', async (t) => {
  for (const form of [
    '[offset:+500]\n[00:01.50][00:05.50]over the hill\n[00:03.500]down to the mill',
    '[00:01.00]<00:01.00>over <00:01.40>the <00:01.80>hill<00:02.20>',
    '[00:01.00]<00:01.00>over<00:01.40> <00:01.40>the<00:01.80> <00:01.80>hill<00:02.20>',
    '[00:01.00] <00:01.00> over <00:01.40> the <00:01.80> hill',
    '[00:01.00]<00:01.00>o<00:01.20>ver<00:01.40> the<00:01.80> hill',
    '[00:01.00]over [00:01.40]the [00:01.80]hill[00:02.20]',
    '<00:01.00>over <00:01.40>the <00:01.80>hill',
    '[ti:Song [Live]]\n[encoding:utf-8]\n[total:10000]\n[x-made-with:Editor]\n[00:01.00]over the hill',
    '[AR:Easel][Offset: 500][00:01.50]over the hill',
    '[00:00:01.00]over the hill',
    '[00:01:00]over the hill',
    '[ 0:01,000000 ]over the hill',
    '[00:01.00]v1:<00:01.00>over <00:01.40>the <00:01.80>hill',
    '[00:01.00]v2: over the hill',
    '[00:01.00]F: over the hill',
    '[bg: <00:01.00>over <00:01.40>the <00:01.80>hill]',
  ]) {
    const [first] = linesOf(form);
    t.strictSame([first?.startMs, first?.text], [1_000, 'over the hill'], form);
    if (first?.words) t.equal(first.words.map(({ text }) => text).join(''), first.text);
  }
  t.equal(linesOf('[01:02:03.45]late')[0]?.startMs, 3_723_450);
  t.equal(linesOf('[-00:00.50]early')[0]?.startMs, 0);
});

t.test('words that only look like markup are sung', async (t) => {
  const texts = (...lines: string[]): string[] => linesOf(...lines).map(({ text }) => text);
  t.strictSame(texts('[00:01]Anna: I <3 you', '[Chorus: all]', '[00:02]V for victory'), [
    'Anna: I <3 you',
    '[Chorus: all]',
    'V for victory',
  ]);
  t.strictSame(texts('[Verse 1: Anna]', 'M: hello', 'v1: again'), ['[Verse 1: Anna]', 'M: hello', 'v1: again']);
});

t.test('words keep their start, and their end where the file gives one', async (t) => {
  t.strictSame(linesOf('[00:01.00]over<00:01.30> <00:01.40>the <00:01.80>hill<00:02.20>')[0]?.words, [
    { startMs: 1_000, endMs: 1_300, text: 'over ' },
    { startMs: 1_400, text: 'the ' },
    { startMs: 1_800, endMs: 2_200, text: 'hill' },
  ]);
  t.strictSame(linesOf('[00:01.00]over the hill[00:03.00]'), [{ startMs: 1_000, text: 'over the hill' }]);
});

t.test('word times follow the offset and each repeat of a chorus, and never run backwards', async (t) => {
  const starts = (...lines: string[]) => linesOf(...lines).map(({ words }) => words?.map(({ startMs }) => startMs));
  t.strictSame(starts('[00:01.00][00:11.00]<00:01.00>la <00:01.50>lo', '[offset:200]'), [
    [800, 1_300],
    [10_800, 11_300],
  ]);
  t.strictSame(starts('[00:02.00]<00:02.00>la <00:01.00>lo'), [[2_000, 2_000]]);
});
