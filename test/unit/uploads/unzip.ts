// The names and compression methods of uploaded ZIPs.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { unzip } from '../../../peer/features/uploads/unzip.ts';
import { encodeText } from '../../fixtures/music/code-pages.ts';
import { zipOf, type ZipOptions } from '../../fixtures/clients/uploading.ts';

/** A folder and two titles, and the same text as another program encoded it, in base64. */
const ALBUMS = [
  [
    'Danish and Portuguese in cp850',
    'Søren Brühl/Grüße|Frühling|São João',
    'U5tyZW4gQnKBaGwvR3KB4WV8RnKBaGxpbmd8U8ZvIEpvxm8=',
  ],
  ['German in cp437', 'Jörg Müßig/Grüße|Früh am Café|Öde', 'SpRyZyBNgeFpZy9HcoHhZXxGcoFoIGFtIENhZoJ8mWRl'],
  ['Spanish in cp850', 'Íñigo Muñoz/Ángeles|Canción|Otoño', '1qRpZ28gTXWkb3ovtW5nZWxlc3xDYW5jaaJufE90b6Rv'],
  ['French in cp1252', 'Zoé/Cœur d’été|Où va la forêt|Noël', 'Wm/pL0OcdXIgZJLpdOl8T/kgdmEgbGEgZm9y6nR8Tm/rbA=='],
  [
    'Russian in cp866',
    'Северный ветер/Дорога|Первый снег|Вечерняя песня',
    'kaWipeCt66kgoqXipeAvhK7grqOgfI+l4KLrqSDhraWjfIKl56Xgre/vIK+l4a3v',
  ],
  [
    'Russian in cp1251',
    'Северный ветер/Дорога|Первый снег|Вечерняя песня',
    '0eXi5fDt++kg4uXy5fAvxO7w7uPgfM/l8OL76SDx7eXjfMLl9+Xw7f//IO/l8e3/',
  ],
  [
    'Polish in cp852',
    'Michał Żak/Późna jesień|Ścieżka|Gołębie',
    'TWljaGGIIL1hay9QoqtuYSBqZXNpZeR8l2NpZb5rYXxHb4ipYmll',
  ],
  [
    'Czech in cp852',
    'Jiří Dvořák/Příští léto|Žlutý měsíc|Děti',
    'Smn9oSBEdm/9oGsvUP2h53ShIGyCdG98pmx1dOwgbdhzoWN8RNh0aQ==',
  ],
  [
    'Turkish in cp857',
    'Barış Doğan/Kış güneşi|Yağmurlu akşam|Işıklar',
    'QmFyjZ8gRG+nYW4vS42fIGeBbmWfaXxZYadtdXJsdSBha59hbXxJn41rbGFy',
  ],
  ['Greek in cp737', 'Ελένη/Η πόλη|Ένα γράμμα|Το τραμ', 'hKLipJ4vhiCn5qKefOukmCCaqOGjo5h8kqYgq6iYow=='],
  [
    'Hebrew in cp862',
    'שרה לוי/העיר אחרי הגשם|מכתב לעצמי|הרכבת',
    'mZiEIIyFiS+EkomYIICHmIkghIKZjXyOi5qBIIySlo6JfISYi4Ga',
  ],
  ['Arabic in cp720', 'نور/المدينة بعد المطر|رسالة|آخر قطار', '6+2pL5/p6qfv66EgoOOnIJ/p6uGpfKmrn+mhfJmmqSDn4Z+p'],
  [
    'Japanese in cp932',
    '山田花子/夜のソナタ|春の表情|ソラの歌',
    'jlKTY4nUjnEvlumCzINcg2mDXnyPdILMlVyP7nyDXIOJgsyJzA==',
  ],
  ['Chinese in gbk', '陈小北/雨停之后|小|明年的自己', 's8LQobGxL9PqzaPWrrrzfNChfMP3xOq1xNfUvLo='],
  ['Chinese in big5', '許小北/雨停之後|功夫|誰在樓下', 's1ykcKVfL6tCsLGkp6vhfKVcpNJ8vdamYrzTpFU='],
  ['Korean in cp949', '한새벽/정류장|편지|비 오는 밤', 'x9G79bquL8Gkt/nA5XzG7cH2fLrxIL/AtMIgueM='],
] as const;

async function unpacked(t: Test, paths: readonly string[], options: ZipOptions): Promise<string[]> {
  const folder = t.testdir();
  const staged = join(folder, 'a.zip');
  await writeFile(staged, zipOf(Object.fromEntries(paths.map((path) => [path, 'audio'])), options));
  const { signal } = new AbortController();
  const to = join(folder, 'out');
  const files = await unzip({ path: 'a.zip', staged }, { to, filesMax: 9, reserve: async () => {}, signal });
  return files.map(({ path }) => path.slice('a.zip/'.length));
}

function pathsIn(album: string): string[] {
  const [folder, ...titles] = album.split('|');
  return titles.map((title, i) => `${folder}/0${i + 1} ${title}.mp3`);
}

for (const [name, text, base64] of ALBUMS) {
  const raw = pathsIn(Buffer.from(base64, 'base64').toString('latin1'));
  for (const separator of ['/', '\\'])
    t.test(`names are read as ${name}, with ${separator} between folders`, async (t) => {
      const encode = (path: string): Buffer => Buffer.from(path.replaceAll('/', separator), 'latin1');
      t.strictSame(await unpacked(t, raw, { encode }), pathsIn(text));
    });
}

t.test('a single short name is read in code page 437', async (t) => {
  t.strictSame(await unpacked(t, ['Caf\x82.mp3'], { encode: (path) => Buffer.from(path, 'latin1') }), ['Café.mp3']);
});

t.test('UTF-8 names from a Mac survive beside names that Windows added', async (t) => {
  const paths = ['Café/Déjà vu.mp3', 'Дорога/Первый снег.mp3'];
  const encode = (path: string): Uint8Array => encodeText(path, path === paths[0] ? 'utf-8' : 'ibm866');
  t.strictSame(await unpacked(t, paths, { encode }), paths);
});

t.test('a path in the Unicode field needs no guessing', async (t) => {
  t.strictSame(await unpacked(t, ['ა.mp3'], { encode: () => Buffer.from('_.mp3'), hasUnicodePaths: true }), ['ა.mp3']);
});

for (const [method, message] of [
  [9, /uses Deflate64.*unpack it/],
  [14, /uses a compression method/],
] as const)
  t.test(`compression method ${method} is named as the cause, even in a later entry`, async (t) => {
    const methodOf = (path: string): number => (path === 'b.wav' ? method : 8);
    await t.rejects(unpacked(t, ['a.jpg', 'b.wav'], { methodOf }), { code: 'BAD_ZIP', message });
  });
