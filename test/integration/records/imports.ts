// Past imports are stored, moved and backed up as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import { importCounts } from '../../../lib/user-data/import-counts.ts';
import { readable } from '../../../peer/user-data/base/merge.ts';
import { importBackup } from '../../../peer/user-data/import-backup.ts';
import { ENTRIES, encodePart, PART, PART_KEY } from '../../../peer/user-data/imports/part-records.ts';
import { pastImports } from '../../../peer/user-data/imports/past-imports.ts';
import { any, compare, compareKeys, samplesOf } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { variationsOfLine, variationsOfValue } from '../../fixtures/records/variations.ts';

const ID = 'ab'.repeat(16);
const HALF_ID = 'cd'.repeat(8);
const TAGS = { artist: 'Nina', title: 'Sinnerman', album: 'Pastel Blues', durationMs: 622_000 };
const HISTORY = { format: 'spotify', times: [1_000, 30] };
const MISSING = { tags: TAGS, path: 'a/b.mp3', track: 9, advisory: 'clean', sizeBytes: 100 };

/** Each type of entry, with and without its optional fields. */
const EVERY_ENTRY = [
  { type: 'plays', song: ID, ...HISTORY },
  { type: 'plays', song: ID, ...HISTORY, delays: [4] },
  { type: 'playCount', song: ID, count: 3, lastAt: 5 },
  { type: 'playCount', song: ID, count: 3, lastAt: undefined },
  { type: 'waitingPlays', ...MISSING, ...HISTORY, delays: [4] },
  { type: 'waitingCount', tags: TAGS, count: 3 },
  { type: 'waitingCount', ...MISSING, advisory: 'explicit', count: 3, lastAt: 5 },
  { type: 'waitingLike', artist: 'Nina', album: 'Pastel Blues' },
  ...['star', 'rating', 'hidden'].map((type) => ({ type, what: 'song', id: ID, name: 'x', value: 5, isOwned: true })),
  { type: 'star', what: 'album', id: `al-${ID}`, name: 'x', value: 0, isOwned: false },
  { type: 'rating', what: 'artist', id: `ar-${ID}`, name: 'x', value: 1, isOwned: false },
  { type: 'dateAdded', track: ID, at: 5 },
  { type: 'lateLike', tags: TAGS, at: 5, isOwned: true },
  {
    type: 'playlist',
    playlist: ID,
    name: 'x',
    fingerprint: HALF_ID,
    isPrivate: true,
    startedFollowing: true,
    isOwned: true,
  },
  { type: 'items', playlist: ID, fingerprints: [HALF_ID], ids: [HALF_ID], isOwned: true },
  { type: 'of a newer version' },
];

const keyParts = { profile: any.profile, id: any.id, part: any.halfId };
const contents = {
  atMs: any.count,
  files: fc.array(any.text, { maxLength: 2 }),
  fileCount: any.count,
  formats: fc.constantFrom([], ['spotify']),
  clearedAt: fc.constantFrom(0, 7),
  added: any.count.map((count) => importCounts(() => count)),
  entries: fc.subarray(EVERY_ENTRY, { maxLength: 3 }),
};

/** The readers of these registers treat all errors alike. */
const orUndefined = (read: (value: Uint8Array) => unknown) => (value: Uint8Array) => readable(value, read);

t.test('entries keep their fields, and the order of those', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/imports/entries.ts');
  const { decodeValue } = await earlier('lib/codec.ts');
  const values = EVERY_ENTRY.flatMap((entry) => [...variationsOfValue(Buffer.from(encode([entry])))]);
  const writtenBack = (read: (value: Uint8Array) => unknown) =>
    orUndefined((value) => Buffer.from(encode(read(value))));
  compare(t, 'writes back the same bytes', values, {
    before: writtenBack((value) => before.parseEntries(decodeValue(value))),
    now: writtenBack(ENTRIES.decode),
  });
});

t.test('a part keeps its key and its value, also on its way to another network', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/imports/past-imports.ts', 'parsePartKey', 'decodePart');
  compareKeys(t, fc.record(keyParts), { before: { of: before.partKey, parse: before.parsePartKey }, now: PART_KEY });

  const parts = samplesOf(fc.record({ ...contents, rewriteOf: fc.constantFrom(undefined, 12) }), 4);
  const invalid = { ...parts[0], files: ['x'.repeat(5_000)] };
  compare(t, 'writes the same bytes', [...parts, invalid], {
    before: (part) => before.encodePart(part, part.rewriteOf),
    now: (part) => encodePart(part, part.rewriteOf),
  });

  const values = parts.flatMap((part) => [...variationsOfValue(Buffer.from(before.encodePart(part, part.rewriteOf)))]);
  compare(t, 'accepts the same values', values, {
    before: orUndefined(before.decodePart),
    now: orUndefined((value) => {
      const { header, added, ...others } = PART.decode(value);
      return { about: { ...header, added }, ...others };
    }),
  });

  const moves = (kind: Untyped) => (value: Uint8Array) =>
    [0, 9].map((to) =>
      kind.registers.import.move(
        { key: `import/anna/${ID}/${HALF_ID}`, value },
        { clearingsOf: () => ({ from: 0, to }) },
      ),
    );
  compare(t, 'moves the same', [null, ...values], { before: moves(before.pastImports), now: moves(pastImports) });
});

t.test('a part keeps its backup line', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/import-backup.ts');
  const samples = samplesOf(fc.record({ ...keyParts, ...contents, isLast: fc.boolean() }), 4);
  const lines = samples.flatMap((line) => [...variationsOfLine({ type: 'import', ...line })]);
  // These lie on both sides of the size of a register.
  const long = Array.from({ length: 120 }, (_, extra) => ({
    ...samples[0],
    entries: [{ ...EVERY_ENTRY[0], times: Array.from({ length: VALUE_BYTES_MAX - 320 + 3 * extra }, () => 1) }],
  }));
  compare(t, 'accepts the same lines', [...lines, ...long], {
    before: (line) => JSON.stringify(before.importBackup.parsers.import(line)),
    now: (line) => JSON.stringify(importBackup.parsers.import(line)),
  });
});
