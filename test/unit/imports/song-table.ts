// Tables that no particular program wrote are read by their headings.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { readExport } from '../../../peer/features/imports/read-export.ts';
import { zipOf } from '../../fixtures/clients/uploading.ts';

const path = join(t.testdir(), 'upload');
const song = { title: 'Oak', artist: 'Tess' };
const playlist = (name: string): object => ({ type: 'playlist', name, songs: [song] });
const play = { type: 'play', song, at: Date.UTC(2024, 2, 1, 18, 5) };
const incomplete = { type: 'leftOut', reason: 'incomplete' };

async function read(contents: Buffer | string): Promise<unknown[]> {
  writeFileSync(path, contents);
  const records: unknown[] = [];
  for await (const { record } of readExport({ path, name: 'Mix.csv' })) records.push(record);
  return records;
}

await t.test('titles and artists are found among similar columns, and other dates make no history', async (t) => {
  for (const text of [
    'Artista;Título\nTess;Oak',
    'Track,Name,Album Artist,Artist\n1,Oak,Various,Tess',
    'Name,Song,Artist 2,Artist 1\nAnna,Oak,Ivo,Tess',
    'Date,Time,Title,Artist\n2024-03-01,3:35,Oak,Tess',
    'Date,Title,Artist\n2024-03-01 00:00:00,Oak,Tess',
    'Date,Title,Artist\n3/13/2024 12:00:00 AM,Oak,Tess',
    'Title,Artist,Time,Date\nOak,Tess,03:35,2024-03-01',
    '| Title | Artist |\n|---|---|\n| Oak | Tess |',
  ])
    t.strictSame(await read(text), [playlist('Mix')], text);
});

await t.test('a column of playlists gives one for each name', async (t) => {
  t.strictSame(await read('Playlist,Title,Artist\nA,Oak,Tess\nB,Oak,Tess'), [playlist('A'), playlist('B')]);
});

await t.test('an entry keeps the time at which it was added', async (t) => {
  t.has(await read('Added at,Title,Artist\n2024-03-01 18:05,Oak,Tess'), [{ songs: [{ addedAt: play.at }] }]);
});

await t.test('a typed table needs no final line break, nor the empty cells of its last row', async (t) => {
  for (const text of ['Title,Artist,Album\nOak,Tess', 'Name,Artist,Location\nOak,Tess'])
    t.strictSame(await read(text), [playlist('Mix')], text);
  t.strictSame(await read('Artist,Track,Time,Album\nTess,Oak,2024-03-01 18:05'), [play]);
});

await t.test('a list called Liked Songs becomes likes', async (t) => {
  const records = await read('Playlist,Title,Artist\nLiked_Songs,Oak,Tess\nLiked once,Oak,Tess');
  t.strictSame(records, [{ type: 'like', song, at: undefined }, playlist('Liked once')]);
});

await t.test('times of plays make a history', async (t) => {
  for (const text of [
    'played_at,Title,Artist\n2024-03-01T20:05:00+02:00,Oak,Tess',
    'Timestamp,Title,Artist\n1709316300,Oak,Tess',
    'Date,Time,Track,Artist\n2024-03-01,18:05,Oak,Tess',
    'Artist,Title,Time,Date\nTess,Oak,18:05,2024-03-01',
    'Played at,Title,Artist\n１７０９３１６３００,Oak,Tess',
    'Played at,Title,Artist\n1.7093163E+09,Oak,Tess',
    'Date,Time,Track,Artist\n1 March 2024,6:05 PM,Oak,Tess',
  ])
    t.strictSame(await read(text), [play], text);
  t.strictSame(await read('endTime,trackName,artistName,msPlayed\n2024-03-01 18:06,Oak,Tess,60000'), [
    { ...play, listenedMs: 60_000 },
  ]);
});

await t.test('a placeholder for the length of a play does not make it too short', async (t) => {
  const history = (length: string): string => `Played at,Title,Artist,ms played\n2024-03-01 18:05,Oak,Tess,${length}`;
  for (const length of ['', 'NULL', '#N/A', 'NaN', '-']) t.strictSame(await read(history(length)), [play], length);
  t.strictSame(await read(history('0')), [{ type: 'leftOut', reason: 'short' }]);
});

await t.test('rows without an artist or a time are reported', async (t) => {
  t.strictSame(await read('Track,Artist\n'), []);
  const text = 'Date,Title,Artist\n,Elm,Tess\n2024-03-01 18:05,Oak,Tess\n,Total,';
  t.strictSame(await read(text), [incomplete, play, incomplete]);
});

await t.test('unclear times and shifted cells are refused', async (t) => {
  for (const [message, text] of [
    [/"01\/03\/2024 18:05" is unclear/, 'Date,Title,Artist\n01/03/2024 18:05,Oak,Tess'],
    [/"15352.75" is unclear/, 'Date,Title,Artist\n15352.75,Oak,Tess'],
    [/"1.71E\+09" is unclear/, 'Date,Title,Artist\n1.71E+09,Oak,Tess'],
    [/"Oak" has more cells/, 'Title,Artist\nOak, Elm,Tess'],
  ] as const)
    await t.rejects(read(text), { code: 'BAD_FILE', message });
});

await t.test("an archive's tables are read unless it has a known export", async (t) => {
  const table = { 'A.csv': 'Title,Artist\nOak,Tess' };
  t.strictSame(await read(zipOf(table)), [playlist('A')]);
  t.strictSame(await read(zipOf({ ...table, 'B.csv': 'uts,artist,track\n1709316300,Tess,Oak' })), [play]);
});
