// The `import` command reads tables of songs, and accounts for every row of an export.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { RECORDS_FILE_HEADER } from '../../../peer/features/imports/readers/records-file.ts';
import { commandHouse } from '../../fixtures/houses/command-house.ts';

const timeOf = (i: number): string => `2021-03-${10 + i} 18:00`;
const extended = (length: number, title: string, more: object = {}): object[] =>
  Array.from({ length }, (_, i) => ({
    ts: timeOf(i),
    ms_played: 60_000,
    master_metadata_track_name: title,
    master_metadata_album_artist_name: 'Bo Lund',
    master_metadata_album_album_name: 'Wood',
    ...more,
  }));
const short = (length: number, names: object): object[] =>
  Array.from({ length }, (_, i) => ({ endTime: timeOf(i), msPlayed: 60_000, ...names }));
const PINE = { artistName: 'Bo Lund', trackName: 'Pine' };
const OWNED = { artistName: 'Nora Feld', trackName: 'Alpha' };

t.test('rows of an import', async (t) => {
  const { data, run } = await commandHouse(t);
  async function save(name: string, content: unknown): Promise<string> {
    const path = join(data, '..', name);
    await writeFile(path, typeof content === 'string' ? content : JSON.stringify(content));
    return path;
  }
  await run('profile', 'Pia');
  const preview = (...args: string[]): Promise<string> => run('import', ...args, '--dry-run');

  await t.test('tables from YouTube Music, Shazam, a spreadsheet and a script are imported', async (t) => {
    for (const table of [
      'Video ID,Song Title,Album Title,Artist Name 1,Artist Name 2\n1,Alpha,,Nora Feld,\n2,Pine,Wood,Bo Lund,Cal Dunn',
      'Shazam Library\nIndex,TagTime,Title,Artist\n1,2023-05-06,"Alpha","Nora Feld"\n2,2023-05-07,"Pine","Bo Lund"',
      'Title,Artist\nAlpha,Nora Feld\nPine,Bo Lund',
    ])
      t.match(await preview(await save('a.csv', table)), /in playlists +1 +0 +1\n[^]*Bo Lund[^]*read as a playlist/);
    const history = `date,artist,track,album\n${timeOf(0)},Nora Feld,Alpha,\n${timeOf(1)},Bo Lund,Pine,Wood`;
    const args = ['import', await save('scrobbles.csv', history), '--profile', 'Ben'];
    t.match(await run(...args), /Plays +1 +0 +1\n[^]*listening history: titles from "track".*times from "date"/);
    t.match(await run(...args), /Plays +0 +1 +1\n/);
    t.match(await run('wishlist', '--profile', 'Ben'), /Bo Lund/);
  });

  await t.test('short, private and repeated plays are counted, and the rest agrees with the wishlist', async (t) => {
    const file = await save('Streaming_History_Audio.json', [
      ...extended(5, 'Pine'),
      ...extended(2, 'Pine'),
      ...extended(11, 'Oak', { ms_played: 9_000 }),
      ...extended(3, 'Elm', { incognito_mode: true }),
    ]);
    t.match(await preview(file), /Plays +0 +0 +5\n\nLeft out:\n.*seconds: 11\n.*session: 3\n.*than once: 2\n\n/);
    t.has(JSON.parse(await preview(file, '--json')), { files: [{ records: 7 }], summary: { wishlist: { plays: 5 } } });
  });

  await t.test('a play in two files counts once, and one without a usable time is reported', async (t) => {
    const odd = ['', '2999-01-01 10:00'].flatMap((endTime) => short(1, { ...PINE, endTime }));
    const account = await save('a.json', [...short(3, PINE), ...short(1, OWNED), ...short(1, OWNED), ...odd]);
    const output = await preview(account, await save('b.json', extended(2, 'Pine')));
    t.match(output, /Plays +1 +0 +3\n\nLeft out:\n.*than once: 3\n.*or time: 1\n.*future: 1\n/);
  });

  await t.test('the play counts of two intros are not repeats', async (t) => {
    const intro = (album: string): string =>
      JSON.stringify({ type: 'playCount', song: { title: 'Intro', artist: 'Bo Lund', album }, count: 3 });
    const file = await save('counts', [RECORDS_FILE_HEADER, intro('Wood'), intro('Stone')].join('\n'));
    t.match(await preview(file), /Plays +0 +0 +6\n/);
  });

  await t.test("Spotify's podcast and audiobook files are skipped", async (t) => {
    const output = await preview(
      await save('StreamingHistory_music_0.json', short(2, PINE)),
      await save('StreamingHistory_podcast_0.json', short(1, { podcastName: 'Kitchen', episodeName: 'Talk' })),
      await save('StreamingHistory_audiobook_0.json', short(3, { audiobookName: 'Tales', chapterName: 'One' })),
    );
    t.match(output, /Plays +0 +0 +2\n\nLeft out:\n {2}Podcasts.*: 4\n/);
  });

  await t.test('episodes of followed podcasts are left out in either order of files, unlike owned songs', async (t) => {
    const episodes = short(3, { artistName: 'Kitchen', trackName: 'Talk' });
    const history = await save('StreamingHistory0.json', [...short(1, OWNED), ...short(2, PINE), ...episodes]);
    const shows = [{ name: 'Kitchen' }, { name: 'Nora Feld' }];
    const library = await save('YourLibrary.json', { shows, bannedTracks: [] });
    for (const output of [await preview(history, library), await preview(library, history)])
      t.match(output, /Plays +1 +0 +2\n\nLeft out:\n {2}Podcasts.*: 3\n/);
  });
});
