// A backup file's own lines are written and read as in release 0.10.
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import t from 'tap';
import { codeOf, messageOf } from '../../../lib/errors.ts';
import { BACKUP_SERIES_MAX } from '../../../lib/limits.ts';
import * as now from '../../../peer/recovery/backup/file.ts';
import { parseRecord } from '../../../peer/recovery/backup/records.ts';
import { moduleOfTenth, releasedMissing } from '../../fixtures/released.ts';
import { damagedLines } from '../../fixtures/stored-records/damage.ts';

const SONG = { type: 'song', id: 'ab'.repeat(16), artist: 'Nina', title: 'Sinnerman', album: '', durationMs: 622_000 };
const RECORDS = [SONG, { ...SONG, grewInto: 'cd'.repeat(16) }, { type: 'cover', base64: 'AAAA' }];
const privateHouse = { accounts: [{ name: 'Anna', rank: 'owner' }] };
const series = { name: '0123abcd-4567abcd', rank: 2, includes: { other: 3 } };
const HEADER = { format: 'spotify-peer-backup', version: 1, createdAtMs: 5, personal: true, privateHouse, series };
const END = { type: 'end', records: 0 };

const variationsOfLine = (line: object): object[] => [
  line,
  ...damagedLines(JSON.stringify(line)).flatMap(([, cases]) => Object.values(cases).map((one) => JSON.parse(`${one}`))),
];

t.test(
  'a line that is no record, or has too large a cover, is treated the same',
  { skip: releasedMissing() },
  async (t) => {
    const before = await moduleOfTenth('peer/recovery/backup/records.ts');
    const hugeCover = { type: 'cover', base64: 'A'.repeat(20_000_000) };
    const outcomesOf = (parse: (line: any) => unknown): unknown[] =>
      [null, 1, 'song', [], {}, { type: 1 }, { type: 'newer' }, hugeCover].map((line) => {
        try {
          return parse(line);
        } catch (error) {
          return codeOf(error);
        }
      });
    t.strictSame(outcomesOf(parseRecord), outcomesOf(before.parseRecord));
  },
);

t.test('a file has the same first and last lines', { skip: releasedMissing() }, async (t) => {
  const before = await moduleOfTenth('peer/recovery/backup/file.ts');
  for (const options of [undefined, { isPersonal: false }, { isPersonal: true, privateHouse, series }, { series }]) {
    const textOf = async (code: any): Promise<string> =>
      gunzipSync(await buffer(code.encodeBackup(RECORDS, 5, options))).toString();
    t.equal(await textOf(now), await textOf(before));
  }
});

t.test(
  'the same first and last lines are accepted, or refused for the same reason',
  { skip: releasedMissing() },
  async (t) => {
    const before = await moduleOfTenth('peer/recovery/backup/file.ts');
    const seriesOf = (length: number) => ({ ...series, includes: { ...Array.from({ length }, () => 1) } });
    const headers = [
      ...variationsOfLine(HEADER),
      ...variationsOfLine({ ...HEADER, version: 2, privateHouse: 'newer' }),
      ...[BACKUP_SERIES_MAX, BACKUP_SERIES_MAX + 1].map((length) => ({ ...HEADER, series: seriesOf(length) })),
      ...[null, 1, 'text', []],
    ];
    const files = [...headers.map((header) => [header, END]), ...variationsOfLine(END).map((end) => [HEADER, end])];
    const read = async (code: any, lines: unknown[]): Promise<string> => {
      const file = Buffer.from(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
      const records: unknown[] = [];
      try {
        for await (const record of code.decodeBackup(file)) records.push(record);
        return JSON.stringify(records);
      } catch (error) {
        return `${codeOf(error)}: ${messageOf(error)}`;
      }
    };
    const readAll = (code: any): Promise<string[]> => Promise.all(files.map((lines) => read(code, lines)));
    t.strictSame(await readAll(now), await readAll(before));
  },
);
