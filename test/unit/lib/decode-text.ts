// Folders of invented albums, written in the code pages of their countries as old taggers did.
import { createRequire } from 'node:module';
import * as fc from 'fast-check';
import t from 'tap';
import { type CodePage, codePageNamed, pagesNamedIn } from '../../../lib/text/code-pages.ts';
import { readFileText, readText, readZipPaths } from '../../../lib/text/decode.ts';
import { sheetTextOf } from '../../../storage/scanner/cue/sheet-text.ts';
import { type DecodeHints, tagDecoderFor } from '../../../storage/scanner/tags/tag-decoder.ts';
import { encodeText } from '../../fixtures/music/code-pages.ts';
import { OLD_ALBUMS, textsOf } from '../../fixtures/music/old-albums.ts';

const encoded = (titles: readonly string[], page: CodePage): Uint8Array[] =>
  titles.map((title) => encodeText(title, page));
const readAlbum = (texts: readonly Uint8Array[], hints?: DecodeHints): string[] =>
  texts.map(tagDecoderFor(texts, hints).decode);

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
  English: ['I can’t, won’t, shan’t', 'The “Last” Encore', 'Wait…', 'Smörgås Café', '½ Past Nine', '÷', '1999–2004'],
};

/** Reads as Greek or in another Cyrillic page unless there is a hint. */
const CAPITALS = ['ГОРОД ПОСЛЕ ДОЖДЯ', 'ПИСЬМО САМОМУ СЕБЕ', 'НОЧНОЙ ТРАМВАЙ'];

t.test('the detector is loaded only for bytes that are not Unicode', async (t) => {
  const { cache } = createRequire(import.meta.url);
  const loaded = (): string[] => Object.keys(cache).filter((path) => /jschardet/.test(path));
  // Another file's tests may have loaded it into this process.
  for (const path of loaded()) delete cache[path];

  const text = Buffer.from('Café');
  readText(text);
  readText(Buffer.from('\ufeffCafé', 'utf16le'));
  readZipPaths([text, Buffer.from('a')]);
  readAlbum([text], { earlier: { text: 'Café', tagEncoding: '' } });
  t.strictSame(loaded(), []);

  readText(Buffer.from('Café', 'latin1'));
  t.notSame(loaded(), []);
});

t.test('an album is read in its code page, as tags and as a file', async (t) => {
  for (const { language, pages, titles } of ALBUMS) {
    for (const page of pages) {
      t.strictSame(readAlbum(encoded(titles, page)), titles, `${language} in ${page}`);
      const sheet = titles.map((title, i) => `TRACK 0${i} AUDIO\r\n  TITLE "${title}"\r\n`).join('');
      t.equal(sheetTextOf(encodeText(sheet, page), {}).text, sheet, 'and in a cue sheet');
    }
  }
});

t.test('a western album stays western, also where the user has named another script', async (t) => {
  for (const [language, titles] of Object.entries(WESTERN)) {
    for (const tagEncoding of [undefined, 'windows-1251', 'gbk', 'shift_jis', 'euc-kr']) {
      const read = readAlbum(encoded(titles, 'windows-1252'), { tagEncoding });
      t.strictSame(read, titles, `${language} with ${tagEncoding}`);
    }
  }
});

t.test('most old albums are read right, and nearly all once their page is named', async (t) => {
  const shareRight = (isNamed: boolean): number => {
    const right = OLD_ALBUMS.filter((album) => {
      const read = readAlbum(encoded(textsOf(album), album.page), isNamed ? { tagEncoding: album.page } : {});
      return read.join() === textsOf(album).join();
    });
    return right.length / OLD_ALBUMS.length;
  };
  t.ok(shareRight(false) >= 0.87);
  t.ok(shareRight(true) >= 0.98);
});

t.test('several pages can be named, and no other is chosen then', async (t) => {
  const chinese = ALBUMS[0]!.titles;
  const tagEncoding = 'windows-1251,gbk';
  t.strictSame(readAlbum(encoded(CAPITALS, 'windows-1251'), { tagEncoding }), CAPITALS);
  t.strictSame(readAlbum(encoded(chinese, 'gbk'), { tagEncoding }), chinese);
  t.notSame(readAlbum(encoded(chinese, 'gbk'), { tagEncoding: 'windows-1251' }), chinese);
  t.strictSame(readAlbum(encoded(chinese, 'gbk'), { tagEncoding: 'utf-8' }), chinese, 'UTF-8 restricts nothing');
  t.strictSame(pagesNamedIn('GB2312, cp1251,gbk'), ['windows-1251', 'gbk']);
});

t.test('a few titles in another language are read right in a long English playlist', async (t) => {
  const english = Array.from({ length: 900 }, (_, i) => `The night before the morning after, take ${i}`);
  for (const { language, pages, titles } of ALBUMS.filter((album) => !album.language.includes('few accents'))) {
    const playlist = [...english, ...titles].join('\n');
    t.ok(readText(encodeText(playlist, pages[0]!)) === playlist, language);
  }
  const oneWord = [...english, 'Весна'].join('\n');
  t.ok(readText(encodeText(oneWord, 'windows-1251')) === oneWord, 'and so is a single word');
});

t.test('a table from an old Mac is read in Mac Roman, and tags only if it is named', async (t) => {
  const titles = ['Cœur d’été', 'Zoé Lefèvre', 'À demain'];
  t.equal(readText(encodeText(titles.join('\r'), 'macintosh')), titles.join('\r'));
  t.strictSame(readAlbum(encoded(titles, 'macintosh'), { tagEncoding: 'macintosh' }), titles);
});

t.test('a doubtful guess is reported, and a clear one is not', async (t) => {
  const isUnsure = (titles: readonly string[], page: CodePage): boolean =>
    readFileText(encodeText(titles.join('\n'), page)).isUnsure;
  t.ok(isUnsure(CAPITALS, 'windows-1251'));
  t.ok(isUnsure(['Cançó de la plaça', 'Això és il·lògic'], 'windows-1252'), 'Catalan, which passes for Czech');
  t.notOk(isUnsure(['Город после дождя', 'Вера Полянская'], 'windows-1251'));
  t.notOk(isUnsure(CAPITALS, 'utf-8'));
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

t.test('stored text decides the code page while the option stays the same', async (t) => {
  const texts = encoded(CAPITALS, 'windows-1251');
  t.notSame(readAlbum(texts), CAPITALS, 'the detector alone is wrong');
  for (const tagEncoding of ['', 'gbk'])
    t.strictSame(readAlbum(texts, { tagEncoding, earlier: { text: CAPITALS[0]!, tagEncoding } }), CAPITALS);

  const latvian = encoded(['Jānis Bērziņš', 'Jūras krastā'], 'windows-1257');
  t.equal(readAlbum(latvian, { earlier: { text: 'Jânis Bçrziòð', tagEncoding: '' } })[0], 'Jânis Bçrziòð');
});

t.test('stored Korean keeps the extra syllables of Windows, for which the detector rules Korean out', async (t) => {
  const titles = ['똠방각하', '커피샾에서', '편지를 쓰는 밤', '한새벽'];
  t.strictSame(readAlbum(encoded(titles, 'euc-kr'), { earlier: { text: titles.join(), tagEncoding: '' } }), titles);
});

t.test('a changed option replaces a stored name if a named page is sure, or the stored reading is not', async (t) => {
  const change = (titles: readonly string[], page: CodePage, from: string, to: string): string[] => {
    const text = readAlbum(encoded(titles, page), { tagEncoding: from }).join('\n');
    return readAlbum(encoded(titles, page), { tagEncoding: to, earlier: { text, tagEncoding: from } });
  };
  const russian = ['Город после дождя', 'Вера Полянская', 'Письмо самому себе'];
  const greek = ['Η πόλη μετά τη βροχή', 'Ένα γράμμα για μένα', 'Το τελευταίο τραμ'];

  t.strictSame(change(CAPITALS, 'windows-1251', '', 'windows-1251'), CAPITALS, 'capitals are cured');
  t.strictSame(change(greek, 'windows-1253', 'windows-1251', 'windows-1251,windows-1253'), greek, 'a page is added');
  t.strictSame(change(russian, 'windows-1251', '', 'euc-kr'), russian, 'a sure reading outlasts another page');
  t.strictSame(change(russian, 'windows-1251', 'windows-1250', ''), russian, 'a reset undoes a wrong page');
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
