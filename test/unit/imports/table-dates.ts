// Dates in tables, as spreadsheets and people write them.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { readExport } from '../../../peer/features/imports/read-export.ts';

const path = join(t.testdir(), 'upload');

interface Format {
  readonly name?: string;
  readonly headings: string;
  /** The cells before the date. */
  readonly cells: string;
}

const EXPORTIFY = { headings: 'Track URI,Track Name,Artist Name(s),Added At', cells: '1,Oak,Tess' };
const PLAYLIST = { headings: 'Title,Artist,Date added', cells: 'Oak,Tess' };
const HISTORY = { headings: 'Title,Artist,Played at', cells: 'Oak,Tess' };
const LISTS = [PLAYLIST, EXPORTIFY, { ...PLAYLIST, name: 'Liked.csv' }, { ...EXPORTIFY, name: 'Liked.csv' }];
const HISTORIES = [
  HISTORY,
  { headings: 'artist,track,utc_time', cells: 'Tess,Oak' },
  { headings: '', cells: 'Tess,Wood,Oak' },
];

/** Reads a table with one song for each date. */
async function read({ name = 'Mix.csv', headings, cells }: Format, dates: readonly string[]) {
  writeFileSync(path, [headings, ...dates.map((date) => `${cells},"${date}"`), ''].join('\n'));
  const times: (number | undefined)[] = [];
  let dropped = 0;
  for await (const { record } of readExport({ path, name })) {
    if (record.type === 'droppedDate') dropped += 1;
    if (record.type === 'playlist') times.push(...record.songs.map(({ addedAt }) => addedAt));
    if (record.type === 'play' || record.type === 'like') times.push(record.at);
  }
  return { times: times.map((time) => time && new Date(time).toISOString().slice(0, 16)), dropped };
}

await t.test('a time with only one meaning is read in every format', async (t) => {
  for (const date of [
    '13/06/2025 20:55',
    '6/13/2025 8:55 PM',
    '6/13/25, 8:55:00\u202fp.m.',
    '13.06.2025 20:55:00',
    '2025/06/13 20:55',
    '13-Jun-25 20:55',
    '13 Jun 2025, 20:55',
    '13. Juni 2025, 20:55 Uhr',
    '13.06.2025 20:55 Uhr',
    'Jun 13, 2025 8:55 PM',
    '2025-06-13 20:55:00 UTC',
    '2025-06-13 8:55 GMT-12',
  ])
    for (const format of [...LISTS, ...HISTORIES])
      t.strictSame(await read(format, [date]), { times: ['2025-06-13T20:55'], dropped: 0 }, date);
});

await t.test('short Spanish, German and French months are read without seconds', async (t) => {
  const months = { ene: 1, 'janv.': 1, Mrz: 3, Mär: 3, Mai: 5, mai: 5, ago: 8, août: 8, Okt: 10, dic: 12, 'déc.': 12 };
  for (const [name, month] of Object.entries(months)) {
    const times = [`2025-${String(month).padStart(2, '0')}-13T20:55`];
    for (const format of [...LISTS, ...HISTORIES])
      t.strictSame(await read(format, [`13 ${name} 2025 20:55`]), { times, dropped: 0 }, name);
  }

  const { times } = await read(HISTORY, ['13. Mai 2025 um 20:55 Uhr', '13 mai 2025 à 20:55']);
  t.strictSame(times, ['2025-05-13T20:55', '2025-05-13T20:55']);
});

await t.test('a day that the calendar lacks is no date in any notation', async (t) => {
  const impossible = [
    '31 Feb 2025 20:55',
    '31 Feb 2025, 20:55:00',
    'Feb 31, 2025 8:55 PM',
    '31.02.2025 20:55',
    '2025-02-31',
    '2025-02-31T20:55:00Z',
    '2025-02-29 20:55',
    '2025-04-31 20:55',
    '20250231',
  ];
  for (const date of impossible) {
    for (const format of LISTS) t.strictSame(await read(format, [date]), { times: [undefined], dropped: 1 }, date);
    for (const format of HISTORIES)
      await t.rejects(read(format, ['13 Jun 2025 20:55', date]), { code: 'BAD_FILE', message: /is unclear/ }, date);
  }

  const { times } = await read(HISTORY, ['29 Feb 2024 20:55', '2024-02-29T23:55-02:00']);
  t.strictSame(times, ['2024-02-29T20:55', '2024-03-01T01:55'], 'a leap day is one');
});

await t.test('midnight and noon are read on a 12-hour clock', async (t) => {
  const { times } = await read(HISTORY, ['6/13/2025 12:05 AM', '6/13/2025 12:05 PM']);
  t.strictSame(times, ['2025-06-13T00:05', '2025-06-13T12:05']);
});

await t.test('a day alone means the same in every notation', async (t) => {
  const dates = [
    '2025-06-13',
    '13/06/2025',
    '20250613',
    'Friday, June 13th, 2025',
    '13 de junio de 2025',
    '13. Juni 2025',
  ];
  t.strictSame(await read(PLAYLIST, dates), { times: dates.map(() => '2025-06-13T12:00'), dropped: 0 });
});

await t.test('the whole column decides the order of day and month', async (t) => {
  // The deciding date comes after the part of the file by which its format is recognised.
  const unclear = Array<string>(1_000).fill('01/02/2024 18:05');
  for (const format of [...LISTS, ...HISTORIES]) {
    t.equal((await read(format, [...unclear, '13/02/2024 18:05'])).times[0], '2024-02-01T18:05');
    t.equal((await read(format, [...unclear, '02/13/2024 18:05'])).times[0], '2024-01-02T18:05');
  }
});

await t.test('an undecided or contradictory column refuses a history, and drops dates added', async (t) => {
  const clear = ['2024-03-01 18:05', '05/05/2024 18:05'];
  for (const unclear of [
    ['01/02/2024 18:05', '03/04/2024 18:05'],
    ['13/02/2024 18:05', '02/13/2024 18:05'],
  ]) {
    const dates = [...clear, ...unclear];
    const times = ['2024-03-01T18:05', '2024-05-05T18:05', undefined, undefined];
    for (const format of LISTS) t.strictSame(await read(format, dates), { times, dropped: 2 });
    for (const format of HISTORIES)
      await t.rejects(read(format, dates), { code: 'BAD_FILE', message: /whether days or months come first/ });
  }
});

await t.test('an unreadable date added is dropped and counted, unlike an empty one', async (t) => {
  const unreadable = ['-', 'yes', '2020', '31/02/2024', '25-06-13', '13 Jui 2025', '2025-06-13 20:55 CEST'];
  for (const format of LISTS) {
    const { times, dropped } = await read(format, [...unreadable, '']);
    t.strictSame([times, dropped], [Array(unreadable.length + 1).fill(undefined), unreadable.length]);
  }
});

await t.test('a placeholder for a time leaves out only its own play', async (t) => {
  t.strictSame((await read(HISTORY, ['n/a', '2024-03-01 18:05'])).times, ['2024-03-01T18:05']);
});

await t.test('dots put the day first, unless their column shows otherwise', async (t) => {
  for (const format of [...LISTS, ...HISTORIES]) {
    const dotted = await read(format, ['11.10.2017 08:05', '12. 10. 17 21:47']);
    t.strictSame(dotted, { times: ['2017-10-11T08:05', '2017-10-12T21:47'], dropped: 0 });
    t.equal((await read(format, ['11.10.2017 08:05', '11.13.2017 08:05'])).times[0], '2017-11-10T08:05');
  }

  const contradictory = ['11.10.2017 08:05', '13.11.2017 08:05', '11.13.2017 08:05'];
  await t.rejects(read(HISTORY, contradictory), { code: 'BAD_FILE', message: /"11.10.2017 08:05" is unclear/ });
});

await t.test("a spreadsheet's day numbers are read", async (t) => {
  const times = ['2017-10-11T08:05', '2017-10-12T21:47'];
  for (const format of [...LISTS, HISTORY])
    t.strictSame(await read(format, ['43019.3368055556', '43020,9076388889']), { times, dropped: 0 });

  t.strictSame((await read(PLAYLIST, ['45821'])).times, ['2025-06-13T12:00']);
  const withClock = { headings: 'Title,Artist,Date,Time', cells: 'Oak,Tess,45821' };
  t.strictSame((await read(withClock, ['20:55'])).times, ['2025-06-13T20:55']);
});

await t.test('years, lengths and Unix times are no day numbers', async (t) => {
  for (const numbers of [['2017'], ['215'], ['215000'], ['43019', '215000']]) {
    await t.rejects(read(HISTORY, numbers), { code: 'BAD_FILE', message: /is unclear/ });
    t.equal((await read(PLAYLIST, numbers)).dropped, numbers.length);
  }

  const { times } = await read(HISTORY, ['1507709100', '1507709100000']);
  t.strictSame(times, ['2017-10-11T08:05', '2017-10-11T08:05']);
});
