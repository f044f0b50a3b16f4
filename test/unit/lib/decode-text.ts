// Folders of invented albums, written in the code pages of their countries as old taggers did.
import { createRequire } from 'node:module';
import * as fc from 'fast-check';
import t from 'tap';
import { CODE_PAGES, type CodePage, codePageNamed } from '../../../lib/text/code-pages.ts';
import { type DecodeHints, decoderFor, readText, readZipPaths } from '../../../lib/text/decode.ts';
import { encodeText } from '../../fixtures/music/code-pages.ts';

const encoded = (titles: readonly string[], page: CodePage): Uint8Array[] =>
  titles.map((title) => encodeText(title, page));
const readAlbum = (texts: readonly Uint8Array[], hints?: DecodeHints): string[] => texts.map(decoderFor(texts, hints));

interface Album {
  readonly language: string;
  readonly pages: readonly CodePage[];
  readonly titles: readonly string[];
}

const ALBUMS: readonly Album[] = [
  { language: 'Chinese', pages: ['gbk'], titles: ['雨停之后的城市', '陈小北', '把信寄给明年的自己'] },
  {
    language: 'Chinese in traditional characters',
    pages: ['big5', 'gbk'],
    titles: ['雨停之後的城市', '把信寄給明年的自己', '誰在樓下彈鋼琴'],
  },
  { language: 'Japanese', pages: ['shift_jis'], titles: ['雨上がりの駅で', '北川みなと', 'ガラスのシンフォニー'] },
  { language: 'Korean', pages: ['euc-kr'], titles: ['비 갠 뒤의 정류장', '한새벽', '편지를 쓰는 밤'] },
  {
    language: 'Russian',
    pages: ['windows-1251', 'koi8-u', 'ibm866'],
    titles: ['Город после дождя', 'Вера Полянская', 'Письмо самому себе'],
  },
  {
    language: 'Ukrainian',
    pages: ['windows-1251', 'koi8-u'],
    titles: ['Місто після дощу', 'Лист у майбутнє', 'Нічний трамвай їде додому'],
  },
  {
    language: 'Greek',
    pages: ['windows-1253'],
    titles: ['Η πόλη μετά τη βροχή', 'Ένα γράμμα για μένα', 'Το τελευταίο τραμ'],
  },
  {
    language: 'Hebrew',
    pages: ['windows-1255'],
    titles: ['העיר אחרי הגשם', 'מכתב לעצמי', 'הרכבת האחרונה הביתה'],
  },
  { language: 'Arabic', pages: ['windows-1256'], titles: ['المدينة بعد المطر', 'رسالة إلى نفسي', 'آخر قطار في الليل'] },
  {
    language: 'Korean with extra syllables',
    pages: ['euc-kr'],
    titles: ['똠방각하', '커피샾에서', '편지를 쓰는 밤', '한새벽'],
  },
  {
    language: 'Polish',
    pages: ['windows-1250'],
    titles: ['Książę i żaba', 'Życie jest snem', 'Gdzieś za rzeką', 'Mała łódka', 'Śnieżna noc'],
  },
  { language: 'Polish with few accents', pages: ['windows-1250'], titles: ['Jeźdźcy', 'Czarne słońca', 'Wstać'] },
  {
    language: 'Czech',
    pages: ['windows-1250'],
    titles: ['Dům u řeky', 'Poslední tramvaj už odjíždí', 'Děti z předměstí', 'Kočičí věž'],
  },
  {
    language: 'Turkish',
    pages: ['windows-1254'],
    titles: ['Yağmurdan sonra şehir', 'Kendime mektup yazdım', 'Işıklar sönünce', 'Kış güneşi'],
  },
  { language: 'Latvian', pages: ['windows-1257'], titles: ['Jānis Bērziņš', 'Vējš', 'Jūras krastā', 'Mīlestība'] },
  { language: 'French', pages: ['macintosh'], titles: ['Cœur d’été', 'Zoé Lefèvre', 'À demain'] },
  { language: 'Thai', pages: ['windows-874'], titles: ['เมืองหลังฝนตก', 'จดหมายถึงตัวเอง', 'รถไฟขบวนสุดท้าย'] },
];

const WESTERN: Record<string, readonly string[]> = {
  German: ['Süße Träume für Jörg', 'Müßiggang', 'GRÜNE HÜGEL', 'Käthe Böhm', 'Öde'],
  French: ['Où va l’été', 'Élodie Lefèvre', 'Ça brûle à Noël', 'Le cœur gelé', 'ÉTOILE FANÉE'],
  Spanish: ['¿Quién bailó aquí?', 'Íñigo Muñoz', 'Otoño', '¡Ándale, niña!', 'CORAZÓN DE LATÓN'],
  Portuguese: ['Canção do pão', 'Três irmãos à mesa', 'João Conceição', 'ILUSÃO', 'É só o verão'],
  Italian: ['Perché è già lunedì', 'Più giù', 'La città che non c’è', 'Così sarà la libertà', 'Un caffè per favore'],
  Swedish: ['Åskväder över ån', 'Blåbärspaj på fjället', 'Ö', 'Märta Sjögren'],
  Danish: ['Rødgrød på Ærø', 'Søren Nørgård', 'Ål', 'Blæsevejr'],
  Icelandic: ['Þú', 'Snjór í júní', 'Þögnin við höfnina', 'Guðný Æsa', 'Kýrin á túninu', 'ÚTI Á SJÓ'],
  Estonian: ['Öö', 'Jäääärne öötöö', 'Õhtune võõras', 'Šokolaad ja küünal', 'Ülo Põld'],
  Finnish: ['Yö', 'Hääyön äänet', 'Pöllö lähtee pesästään', 'ÄITI'],
  Faroese: ['Hválvíkar summarið', 'Tjørnin', 'Bárður á Bø'],
  Irish: ['Bóthar na Trá', 'Ógánach Éireannach', 'Gráinne Ní Dhónaill'],
  'English with dashes': ['Nora Feld – Blue Hour', 'Nora Feld – Boats', 'Kit – Sun'],
  Catalan: ['Cançó de la plaça', 'Això és il·lògic'],
  English: ['I can’t, won’t, shan’t', 'The “Last” Encore', 'Wait…', 'Smörgås Café', '½ Past Nine', '÷', '1999–2004'],
};

/** Reads as Greek or in another Cyrillic page unless there is a hint. */
const CAPITALS = ['ГОРОД ПОСЛЕ ДОЖДЯ', 'ПИСЬМО САМОМУ СЕБЕ', 'НОЧНОЙ ТРАМВАЙ'];

/** Alone, these score so much better in another page that naming the right one doesn't help. */
const MISREAD_ALONE = ['Mała łódka', 'Jeźdźcy', 'Yağmurdan sonra şehir', 'ПИСЬМО САМОМУ СЕБЕ'];

t.test('the detector is loaded only for bytes that are not Unicode', async (t) => {
  const { cache } = createRequire(import.meta.url);
  const loaded = (): string[] => Object.keys(cache).filter((path) => /jschardet/.test(path));
  // Another file's tests may have loaded it into this process.
  for (const path of loaded()) delete cache[path];

  const text = Buffer.from('Café');
  readText(text);
  readText(Buffer.from('\ufeffCafé', 'utf16le'));
  readZipPaths([text, Buffer.from('a')]);
  readAlbum([text], { earlier: { text: 'Café', named: undefined } });
  t.strictSame(loaded(), []);

  readText(Buffer.from('Café', 'latin1'));
  t.notSame(loaded(), []);
});

t.test('an album is read in its code page, as tags and as a file', async (t) => {
  for (const { language, pages, titles } of ALBUMS) {
    for (const page of pages) {
      t.strictSame(readAlbum(encoded(titles, page)), titles, `${language} in ${page}`);
      const sheet = titles.map((title, i) => `TRACK 0${i} AUDIO\r\n  TITLE "${title}"\r\n`).join('');
      t.equal(readText(encodeText(sheet, page)), sheet, 'and in a cue sheet');
    }
  }
});

t.test('a western album stays western, also where the user has named another script', async (t) => {
  for (const [language, titles] of Object.entries(WESTERN)) {
    for (const named of [undefined, 'windows-1251', 'gbk', 'shift_jis', 'euc-kr'] as const) {
      t.strictSame(readAlbum(encoded(titles, 'windows-1252'), { named }), titles, `${language} with ${named}`);
    }
  }
});

t.test(
  'the page that the user names settles a single title, but leaves an album in another script alone',
  async (t) => {
    for (const { pages, titles } of [...ALBUMS, { pages: ['windows-1251'] as const, titles: CAPITALS }]) {
      for (const named of pages) {
        for (const title of titles.filter((title) => !MISREAD_ALONE.includes(title)))
          t.equal(readText(encodeText(title, named), { named }), title, `${title} in ${named}`);
      }
    }
    const { titles } = ALBUMS[0]!;
    t.strictSame(readAlbum(encoded(titles, 'gbk'), { named: 'windows-1251' }), titles);
  },
);

t.test('a mixed library reads well under each page that the user names, and after it is reset', async (t) => {
  const western = ['German', 'French', 'Spanish', 'Portuguese'].map((language): Album => ({
    language,
    pages: ['windows-1252'],
    titles: WESTERN[language]!,
  }));
  const garbled: string[] = [];
  for (const { language, pages, titles } of [...ALBUMS, ...western]) {
    const text = titles.join('\n');
    for (const page of pages) {
      for (const named of CODE_PAGES) {
        const scans: Record<string, DecodeHints> = {
          fresh: { named },
          stored: { named, earlier: { text, named: undefined } },
          reset: { earlier: { text, named } },
        };
        for (const [scan, hints] of Object.entries(scans)) {
          if (readAlbum(encoded(titles, page), hints).join('\n') !== text)
            garbled.push(`${language} in ${page}, with ${named}, ${scan}`);
        }
      }
    }
  }

  const closeCalls = [
    'Polish with few accents in windows-1250, with windows-1252',
    'French in macintosh, with windows-1250',
    'French in macintosh, with windows-1257',
  ];
  t.strictSame(
    garbled,
    closeCalls.flatMap((call) => [`${call}, fresh`, `${call}, stored`]),
    'but for close calls',
  );
});

t.test('UTF-8 stays UTF-8 among other texts, unless it is valid only by chance', async (t) => {
  const russian = ['Город после дождя', 'Вера Полянская'];
  t.strictSame(readAlbum([...encoded(russian, 'windows-1251'), Buffer.from('Café')]), [...russian, 'Café']);

  const chinese = ['雨停之后的城市', '把信寄给明年的自己', '小说'];
  t.strictSame(readAlbum(encoded(chinese, 'gbk')), chinese);
});

t.test('a file that declares its encoding is read in it', async (t) => {
  for (const page of ['windows-1251', 'iso-8859-5']) {
    for (const text of [`#EXTENC: ${page}\nЯ`, `<?xml version="1.0" encoding="${page}"?><a>Я</a>`])
      t.equal(readText(encodeText(text, page)), text);
  }
});

t.test('stored text decides the code page, until the user names another', async (t) => {
  const texts = encoded(CAPITALS, 'windows-1251');
  const earlier = { text: CAPITALS[0]!, named: undefined };
  t.notSame(readAlbum(texts), CAPITALS, 'the detector alone is wrong');
  t.strictSame(readAlbum(texts, { earlier }), CAPITALS);
  t.strictSame(readAlbum(texts, { earlier, named: 'gbk' }), CAPITALS, 'a page for other albums changes nothing');

  const latvian = encoded(['Jānis Bērziņš', 'Jūras krastā'], 'windows-1257');
  const garbled = { text: 'Jânis Bçrziòð', named: undefined };
  t.equal(readAlbum(latvian, { earlier: garbled })[0], garbled.text);
  t.equal(readAlbum(latvian, { earlier: garbled, named: 'windows-1257' })[0], 'Jānis Bērziņš');
  t.equal(readAlbum(latvian, { earlier: { ...garbled, named: 'windows-1252' } })[0], 'Jānis Bērziņš', 'or resets it');
});

t.test('no bytes make it throw', async (t) => {
  const albums = fc.array(fc.uint8Array({ maxLength: 40 }), { maxLength: 4 });
  const read = (texts: Uint8Array[]): void => void [readAlbum(texts), texts.map((text) => readText(text))];
  await t.resolves(fc.assert(fc.property(albums, read), { numRuns: 100, seed: 1 }));
});

t.test('a page is known by the names that people type', (t) => {
  const names: Record<string, CodePage> = {
    gbk: 'gbk',
    GB2312: 'gbk',
    cp936: 'gbk',
    Big5: 'big5',
    sjis: 'shift_jis',
    'Shift-JIS': 'shift_jis',
    cp932: 'shift_jis',
    'EUC-KR': 'euc-kr',
    cp949: 'euc-kr',
    'windows-1251': 'windows-1251',
    cp1251: 'windows-1251',
    ' 1251 ': 'windows-1251',
    'koi8-r': 'koi8-u',
    cp866: 'ibm866',
    cp1257: 'windows-1257',
    MacRoman: 'macintosh',
    latin1: 'windows-1252',
    'UTF-8': 'utf-8',
  };
  for (const [name, page] of Object.entries(names)) t.equal(codePageNamed(name), page, name);
  for (const name of ['', 'klingon', 'cp437', 'constructor']) t.equal(codePageNamed(name), undefined, name);
  t.end();
});
