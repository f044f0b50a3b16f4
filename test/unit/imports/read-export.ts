import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { readExport } from '../../../peer/features/imports/read-export.ts';
import type { ImportRecord } from '../../../peer/features/imports/readers/records.ts';
import { zipOf as zip } from '../../fixtures/clients/uploading.ts';

const path = join(t.testdir(), 'upload');

async function read(name: string, contents: Buffer | string): Promise<ImportRecord[]> {
  writeFileSync(path, contents);
  const records: ImportRecord[] = [];
  for await (const { record } of readExport({ path, name }))
    if (record.type !== 'leftOut' && record.type !== 'unsureText') records.push(record);
  return JSON.parse(JSON.stringify(records)) as ImportRecord[];
}

const song = { title: 'Café', artist: 'Nora Feld', album: 'Blue Hour' };
const at = Date.UTC(2024, 2, 1, 18, 5);
const play = { type: 'play', song, at };
const dict = (fields: Record<string, string>): string =>
  `<dict>${Object.entries(fields)
    .map(([key, value]) => `<key>${key}</key>${value.startsWith('<') ? value : `<string>${value}</string>`}`)
    .join('\n')}</dict>`;
const items = `<array>${dict({ 'Track ID': '1' })}${dict({ 'Track ID': '2' })}</array>`;
const library = `<?xml version="1.0"?><plist>${dict({
  Tracks: dict({
    1: dict({
      'Track ID': '1',
      Name: 'A &#38; B',
      Location: 'file://localhost/G:/A%20B.mp3',
      Rating: '80',
      Loved: '<true/>',
      'Play Count': '3',
    }),
    2: dict({ 'Track ID': '2', Name: 'News', Podcast: '<true/>', 'Play Count': '1' }),
  }),
  Playlists: `<array>${dict({ Name: 'All', Master: '<true/>' })}${dict({ Name: 'Mix', 'Playlist Items': items })}</array>`,
})}</plist>`;
const row = {
  ts: '2024-03-01T18:06:00Z',
  ms_played: 60_000,
  ip_addr: '192.0.2.1',
  master_metadata_track_name: song.title,
  master_metadata_album_artist_name: song.artist,
  master_metadata_album_album_name: song.album,
};
const history = JSON.stringify([row, { ...row, ms_played: 29_999 }, { ...row, incognito_mode: true }]);

await t.test('an iTunes library gives marks, counts and playlists, without podcasts or built-in lists', async (t) => {
  const one = { path: 'G:/A B.mp3', title: 'A & B' };
  t.strictSame(await read('Library.xml', library), [
    { type: 'like', song: one },
    { type: 'rating', song: one, rating: 4 },
    { type: 'playCount', song: one, count: 3 },
    { type: 'playlist', name: 'Mix', description: '', songs: [one] },
  ]);
});

await t.test('an iTunes text playlist is read in UTF-16, with translated headings', async (t) => {
  const cells = Object.assign(Array(31).fill(''), { 0: '"Open', 1: 'Ivo', 11: '200', 30: 'HD:Music:a.mp3' });
  const text = `\ufeff${Array(31).fill('Spalte').join('\t')}\r${cells.join('\t')}\r`;
  const songs = [{ path: 'HD/Music/a.mp3', title: '"Open', artist: 'Ivo', durationMs: 200_000 }];
  t.strictSame(await read('Mix.txt', Buffer.from(text, 'utf16le')), [{ type: 'playlist', name: 'Mix', songs }]);
});

await t.test("Spotify's archive gives only music, without short or private plays", async (t) => {
  const archive = zip({
    'Data/Userdata.json': '{"email":"ann@example.com"}',
    'Data/a.json': history,
    'Data/b.json': '[{"endTime":"2024-03-01 18:06","artistName":"Ivo","trackName":"Rain","msPlayed":60000}]',
    'Data/c.json': '{"tracks":[],"artists":[{"name":"Ivo"}],"bannedTracks":[{"track":"Rain"}]}',
    'Data/d.json': '{"playlists":[{"name":"Mix","items":[{"localTrack":{"uri":"spotify:local:::My+Song:"}},{}]}]}',
  });
  t.strictSame(await read('data.zip', archive), [
    { ...play, listenedMs: 60_000 },
    { ...play, song: { title: 'Rain', artist: 'Ivo' }, listenedMs: 60_000 },
    { type: 'likeArtist', artist: 'Ivo' },
    { type: 'hide', song: { title: 'Rain' } },
    { type: 'playlist', name: 'Mix', description: '', songs: [{ title: 'My Song' }] },
  ]);
});

await t.test('Exportify files are read in both layouts, and after a spreadsheet saved them', async (t) => {
  const csv = 'Track URI,Track Name,Album Name,Artist Name(s)\nspotify:track:1,Café,Blue Hour,Nora Feld\n';
  const translated =
    'Titel-URI,a,Künstler-URI,b,c,d,e,f,g,h,i,j,k\nspotify:track:1,Café,x,Nora Feld,x,Blue Hour,,,,,,,\n';
  for (const contents of [csv, translated, Buffer.from(`My list;;;\r\n;;;\r\n${csv.replaceAll(',', ';')}`, 'latin1')])
    t.strictSame(await read('Road_trip.csv', contents), [{ type: 'playlist', name: 'Road trip', songs: [song] }]);
  t.strictSame(await read('Liked_Songs.csv', csv), [{ type: 'like', song }]);
});

await t.test('every form of a Last.fm history gives the same play', async (t) => {
  const track = { name: 'Café', artist: { '#text': 'Nora Feld' }, album: { '#text': 'Blue Hour' } };
  for (const contents of [
    'Nora Feld,Blue Hour,Café,01 Mar 2024 18:05\nIvo,,Rain,\n',
    `# Libre.fm\nArtist,Track,Album,Time\nNora Feld,Café,Blue Hour,${at / 1_000}\n`,
    JSON.stringify([{ track: [track, { ...track, date: { uts: String(at / 1_000) } }] }]),
    `#TZ/UTC\nNora Feld\tBlue Hour\tCafé\t1\t\tL\t${at / 1_000}\t\nIvo\t\tRain\t1\t9\tS\t1\t\n`,
  ])
    t.strictSame(await read('history', contents), [play]);
});

await t.test("ListenBrainz's feedback takes its names from a listen", async (t) => {
  const names = { track_name: song.title, artist_name: song.artist, release_name: song.album };
  const listen = JSON.stringify({ listened_at: at / 1_000, track_metadata: { ...names, recording_msid: 'a' } });
  const archive = zip({
    'listens/2024/3.jsonl': `${listen}\n${listen}\n`,
    'feedback.jsonl': '{"score":1,"recording_msid":"a"}\n',
  });
  t.strictSame(await read('export.zip', archive), [play, { type: 'like', song }, play]);
  t.strictSame(await read('old.json', `[${listen}]`), [play]);
});

await t.test("ListenBrainz's feedback alone is refused only if none of its likes has names", async (t) => {
  const names = { track_name: song.title, artist_name: song.artist, release_name: song.album };
  const named = JSON.stringify({ score: 1, recording_msid: 'a', track_metadata: names });
  const unnamed = JSON.stringify({ score: 1, recording_msid: 'b', track_metadata: null });
  t.strictSame(await read('feedback.json', `[${unnamed},${named},${unnamed}]`), [{ type: 'like', song }]);
  await t.rejects(read('feedback.json', `[${unnamed}]`), { message: /whole ZIP file/ });
});

await t.test("a note below TuneMyMusic's rows is no song, but a song without a type is refused", async (t) => {
  const table = 'Track name,Artist name,Album,Playlist name,Type,ISRC\nCafé,Nora Feld,Blue Hour,,Favorite,\n';
  t.strictSame(await read('Library.csv', `${table}Saved in March,,,,,\n`), [{ type: 'like', song }]);
  await t.rejects(read('Library.csv', `${table}Rain,Ivo,,,,\n`), { message: /unknown type/ });
});

await t.test('a row of totals is no song, and a length may have wide digits or its unit', async (t) => {
  const songs = [{ title: 'Total', artist: 'Ivo', durationMs: 200_000 }];
  for (const text of [
    'Name\tArtist\tTime\tLocation\nTotal\tIvo\t２００\t\nTotal\t\t200\t\n',
    'Track URI,Track Name,Artist Name(s),Duration (ms)\n1,Total,Ivo,200000 ms\n',
  ])
    t.strictSame(await read('Mix.txt', text), [{ type: 'playlist', name: 'Mix', songs }]);
});

await t.test('an M3U file is a playlist', async (t) => {
  t.strictSame(await read('Mix.m3u', 'a.mp3\n'), [{ type: 'playlist', name: 'Mix', songs: [{ path: 'a.mp3' }] }]);
});

await t.test('a damaged, oversized or unknown file gets an error that names it', async (t) => {
  for (const [code, contents] of [
    ['BAD_FILE', library.slice(0, -20)],
    ['BAD_FILE', history.slice(0, -1)],
    ['BAD_FILE', zip({ 'a.json': history }).subarray(0, 100)],
    ['BAD_FILE', 'uts,artist,track\n1709316300,"Nora'],
    ['BAD_FILE', 'uts,artist,track\n1709316300,Nora'],
    ['BAD_FILE', 'Track URI,Track Name,Artist Name(s),Album Name\n1,Café,No'],
    ['BAD_FILE', 'Nora Feld,Blue Hour,Café,01/03/2024 18:05\n'],
    ['BAD_FILE', JSON.stringify([{ ...row, ts: '01/03/2024 18:06' }])],
    ['TOO_LARGE', zip({ 'a.json': ' '.repeat(9_000_000) })],
    ['UNSUPPORTED', zip({ 'a.json': '{}' })],
    ['UNSUPPORTED', ''],
  ] as const)
    await t.rejects(read('my-file', contents), { code, message: /my-file/ });
});

await t.test('deep nesting and huge entries are refused in every format, before they are parsed', async (t) => {
  const long = 'x'.repeat(1_200_000);
  const many = 1_100_000;
  const spotify = '{"playlists":[{"name":"Mix","items":[';
  const records = '{"format":"spotify-peer import"}\n{"type":"playlist","songs":[';
  const plist = '<plist><dict><key>Tracks</key><dict><key>1</key><dict><key>Name</key>';
  const table = 'uts,artist,track\n1709316300,Nora,';
  const attributes = Array.from({ length: 150_000 }, (_, i) => ` a${i}=""`).join('');
  // Every file is also cut off, which a parser would report instead if it got that far.
  const deep = /my-file.*nested too deeply/;
  const large = /my-file.*entries is too large/;
  const cases: Record<string, readonly [Buffer | string, RegExp]> = {
    'nested JSON': [spotify + '['.repeat(7_000_000), deep],
    'nested JSON in an archive': [zip({ 'a.json': spotify + '{"a":'.repeat(100) }), deep],
    'a long JSON text': [`${spotify}"${long}`, large],
    'a long JSON number': [spotify + '1'.repeat(many), large],
    'many JSON values': [spotify + '0,'.repeat(many), large],
    'nested records': [records + '['.repeat(100), deep],
    'a long text in a record': [`${records}"${long}`, large],
    'many values in a record': [records + '{},'.repeat(many), large],
    'nested XML': [plist + '<array>'.repeat(100), deep],
    'a long XML text': [`${plist}<string>${long}`, large],
    'many XML attributes': [`${plist}<string${attributes}`, large],
    'many XML values': [`${plist}<array>${'<a/>'.repeat(many)}`, large],
    'a long cell': [`${table}"${long}`, large],
    'many empty cells': [`${table}${','.repeat(2 * many)}"`, large],
  };
  for (const [what, [contents, message]] of Object.entries(cases))
    await t.rejects(read('my-file', contents), { code: 'TOO_LARGE', message }, what);
});

await t.test('brackets and quotes in titles, and long files of small entries, are within the limits', async (t) => {
  const title = `\\"${'['.repeat(100)}\\`;
  const entry = { track: { trackName: title, artistName: title, albumName: title }, episode: null, localTrack: null };
  const playlists = [{ name: 'Mix', items: Array(10_000).fill(entry) }];
  const [playlist] = await read('Playlist1.json', JSON.stringify({ playlists }));
  t.strictSame(playlist?.type === 'playlist' && [playlist.songs.length, playlist.songs[0]?.title], [10_000, title]);
  const rows = `1709316300,Nora,${'x'.repeat(500)}\n`.repeat(5_000);
  t.equal((await read('history.csv', `uts,artist,track\n${rows}`)).length, 5_000);
  const track = dict({ Name: 'x'.repeat(500), Loved: '<true/>' });
  const tracks = dict(Object.fromEntries(Array.from({ length: 5_000 }, (_, i) => [i, track])));
  t.equal((await read('Library.xml', `<plist>${dict({ Tracks: tracks })}</plist>`)).length, 5_000);
});

t.test('an iTunes library may start with a blank line', async (t) => {
  t.same(await read('Library.xml', `\n${library}`), await read('Library.xml', library));
});
