// The titles that stations send, in ICY blocks and Ogg comments.
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import t from 'tap';
import type { CodePage } from '../../../lib/text/code-pages.ts';
import { watchOggComments, withoutIcyBlocks } from '../../../peer/features/stations/titles.ts';
import { oggFlac, opus } from '../../fixtures/audio.ts';
import { encodeText } from '../../fixtures/music/code-pages.ts';

async function icyTitles(sent: readonly string[], ...pages: CodePage[]): Promise<string[]> {
  const blocks = sent.map((title, i) => {
    const text = encodeText(`StreamTitle='${title}';StreamUrl='';`, pages[i] ?? pages[0] ?? 'utf-8');
    const units = Math.ceil(text.length / 16);
    return Buffer.concat([Buffer.from('a'), Buffer.of(units), text], 2 + 16 * units);
  });
  const titles: string[] = [];
  await buffer(withoutIcyBlocks(Readable.from(blocks), 1, (title) => titles.push(title)));
  return titles;
}

t.test('titles are read in the code pages that tags are', async (t) => {
  const titles: readonly (readonly [CodePage, string])[] = [
    ['windows-1251', 'Северный ветер - Дорога домой'],
    ['windows-1251', 'Город'],
    ['koi8-u', 'Вера Полянская - Письмо'],
    ['windows-1252', 'Zoé - Cœur d’été – live'],
    ['windows-1252', 'It’s late'],
    ['windows-1252', 'Jörg Müßig - Früh am Café'],
    ['windows-1253', 'Ελένη - Το τελευταίο τραμ'],
    ['shift_jis', '山田花子 - 春の表情'],
    ['gbk', '陈小北 - 雨停之后的城市'],
    ['utf-8', '김하람 - 밤'],
  ];
  for (const [page, title] of titles) t.strictSame(await icyTitles([title], page), [title]);
});

t.test('a station may play songs that were tagged in different code pages', async (t) => {
  const songs: readonly (readonly [CodePage, string])[] = [
    ['windows-1251', 'Северный ветер - Дорога домой'],
    ['windows-1251', 'Вера Полянская - Письмо'],
    ['windows-1252', 'Zoé - Cœur d’été'],
    ['windows-1252', 'Jörg Müßig - Früh am Café'],
    ['windows-1250', 'Wacław Śliwa - Późny świt nad łąką'],
    ['windows-1253', 'Ελένη - Το τελευταίο τραμ'],
    ['windows-1254', 'Barış Işık - Dağların ardında'],
    ['gbk', '陈小北 - 雨停之后的城市'],
    ['euc-kr', '김하람 - 좋은 밤의 노래'],
  ];
  const titles = songs.map(([, title]) => title);
  t.strictSame(await icyTitles(titles, ...songs.map(([page]) => page)), titles);
});

t.test("iHeartRadio's fields become an artist and a title", async (t) => {
  const shown = {
    'Ada Reed - text="Pond" song_spot="M" MediaBaseId="1" itunesTrackId="0" length="00:03:11"': 'Ada Reed - Pond',
    'title="Pond",artist="ADA REED",url="song_spot="F" MediaBaseId="0" length="00:04:08""': 'ADA REED - Pond',
    'artist="Ada",title="Pond, Lake - Sea"': 'Ada - Pond, Lake - Sea',
    'Jay-Ada - Bo - text="The "Pond" (12" mix)" song_spot="M"': 'Jay-Ada - Bo - The "Pond" (12" mix)',
    ' - text="Morning Show" song_spot="T"': 'Morning Show',
    'title="",artist="",url="song_spot="T""': '',
    'Ada Reed - text="Cut off her': 'Ada Reed - Cut off her',
  };
  t.strictSame(await icyTitles(Object.keys(shown)), Object.values(shown));
  t.strictSame(await icyTitles(['title="表",artist="山田花子の歌",url=""'], 'shift_jis'), ['山田花子の歌 - 表']);
});

t.test('other titles keep their quotes and equals signs', async (t) => {
  const titles = ['Ada Reed - "Pond" (12" mix)', 'Ada - E="mc2"', 'Ada - Subtitle="None"'];
  t.strictSame(await icyTitles(titles), titles);
});

for (const [codec, song] of Object.entries({ FLAC: oggFlac, Opus: opus }))
  t.test(`each song of an Ogg ${codec} station has its title, however the stream is split`, async (t) => {
    const stream = Buffer.concat([1, 2, 3].map((n) => song({ tags: { artist: 'Íñigo', title: `Link ${n}` } })));
    for (const size of [7, 1_000]) {
      const parts = Array.from({ length: Math.ceil(stream.length / size) }, (_, i) =>
        stream.subarray(i * size, (i + 1) * size),
      );
      const titles = new Set<string>();
      t.ok(stream.equals(await buffer(watchOggComments(Readable.from(parts), (title) => titles.add(title)))));
      t.strictSame(
        [...titles].filter((title) => title.includes(' - ')),
        ['Íñigo - Link 1', 'Íñigo - Link 2', 'Íñigo - Link 3'],
      );
    }
  });
