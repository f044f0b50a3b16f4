// Corrections are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import { correctionBackup } from '../../../peer/user-data/correction-backup.ts';
import {
  CORRECTION_KEY,
  decodeCorrection,
  encodeCorrection,
  FIELDS,
} from '../../../peer/user-data/correction-records.ts';
import { corrections } from '../../../peer/user-data/correction.ts';
import { any, compare, compareKeys, compareValues } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory } from '../../fixtures/records/earlier.ts';
import { compareKinds } from '../../fixtures/records/kinds.ts';
import { variationsOfLine } from '../../fixtures/records/variations.ts';

const SONG = 'ab'.repeat(16);
const FINGERPRINTS = ['0'.repeat(16)];
const EXAMPLES: Readonly<Record<string, string | number>> = { track: 9_999, year: 9_999, added: 1e12, cover: SONG };

t.test('a correction keeps its key and its value', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/correction.ts');
  compareKeys(t, fc.record({ song: any.id, field: fc.constantFrom(...FIELDS) }), {
    before: { of: before.correctionKey, parse: before.parseCorrectionKey },
    now: CORRECTION_KEY,
  });
  const fields = { value: any.text, by: any.profile, at: any.count, rest: any.rest };
  const replaced = fc.constant(FINGERPRINTS);
  for (const more of [{}, { madeFor: any.id }, { replaced }, { madeFor: any.id, replaced }]) {
    compareValues(t, fc.record({ ...fields, ...more }), {
      before: { encode: before.encodeCorrection, decode: (value) => before.decodeCorrection('artist', value) },
      now: { encode: encodeCorrection, decode: (value) => decodeCorrection('artist', value) },
    });
  }
  const samples = FIELDS.map((field) => [`correction/${SONG}/${field}`, [EXAMPLES[field] ?? 'x', 'anna', 5]] as const);
  compareKinds(t, samples, { before: before.corrections, now: corrections }, { destination: { credit: () => 'ben' } });
});

t.test('a correction keeps its backup lines', needsHistory, async (t) => {
  const before = (await earlier('peer/user-data/correction-backup.ts')).correctionBackup;
  const common = { song: SONG, profile: 'anna', atMs: 5, track: SONG, replaced: FINGERPRINTS };
  const lines = FIELDS.flatMap((field) => [...variationsOfLine({ ...common, field, value: EXAMPLES[field] ?? 'x' })]);
  compare(t, 'accepts the same lines', lines, {
    before: (line) => JSON.stringify(before.parsers.edit(line)),
    now: (line) => JSON.stringify(correctionBackup.parsers.edit(line)),
  });
});
