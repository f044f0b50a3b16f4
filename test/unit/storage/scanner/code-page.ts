// Folders of invented albums, written in the code pages of their countries as old taggers did.
import fc from 'fast-check';
import t from 'tap';
import { type CodePage, codePageNamed, codePageOf, decodeText } from '../../../../storage/scanner/tags/code-page.ts';
import { encodeText } from '../../../fixtures/music/code-pages.ts';

/** Read back as the scanner does it: first the folder's page, then each text. */
function readFolder(texts: readonly Uint8Array[]): string[] {
  const page = codePageOf(texts);
  return texts.map((text) => decodeText(text, page));
}

interface Album {
  readonly language: string;
  readonly pages: readonly CodePage[];
  readonly titles: readonly string[];
  /** One short title is not enough: another page makes words of it as well. */
  readonly isOnlyKnownAsAlbum?: boolean;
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
    language: 'Russian in capitals',
    pages: ['windows-1251', 'koi8-u', 'ibm866'],
    titles: ['ГОРОД ПОСЛЕ ДОЖДЯ', 'ПИСЬМО САМОМУ СЕБЕ', 'НОЧНОЙ ТРАМВАЙ'],
    isOnlyKnownAsAlbum: true,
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
    isOnlyKnownAsAlbum: true,
  },
  { language: 'Arabic', pages: ['windows-1256'], titles: ['المدينة بعد المطر', 'رسالة إلى نفسي', 'آخر قطار في الليل'] },
  { language: 'Thai', pages: ['windows-874'], titles: ['เมืองหลังฝนตก', 'จดหมายถึงตัวเอง', 'รถไฟขบวนสุดท้าย'] },
];

const WESTERN: Record<string, readonly string[]> = {
  German: ['Süße Träume für Jörg', 'Müßiggang', 'GRÜNE HÜGEL', 'Käthe Böhm', 'Öde'],
  French: ['Où va l’été', 'Élodie Lefèvre', 'Ça brûle à Noël', 'Le cœur gelé', 'ÉTOILE FANÉE'],
  Spanish: ['¿Quién bailó aquí?', 'Íñigo Muñoz', 'Otoño', '¡Ándale, niña!', 'CORAZÓN DE LATÓN'],
  Portuguese: ['Canção do pão', 'Três irmãos à mesa', 'João Conceição', 'ILUSÃO', 'É só o verão'],
  Italian: ['Perché è già lunedì', 'Più giù', 'La città che non c’è'],
  Swedish: ['Åskväder över ån', 'Blåbärspaj på fjället', 'Ö', 'Märta Sjögren'],
  Danish: ['Rødgrød på Ærø', 'Søren Nørgård', 'Ål', 'Blæsevejr'],
  Icelandic: ['Þú', 'Snjór í júní', 'Þögnin við höfnina', 'Guðný Æsa', 'Kýrin á túninu', 'ÚTI Á SJÓ'],
  Estonian: ['Öö', 'Jäääärne öötöö', 'Õhtune võõras', 'Šokolaad ja küünal', 'Ülo Põld'],
  Finnish: ['Yö', 'Hääyön äänet', 'Pöllö lähtee pesästään', 'ÄITI'],
  Faroese: ['Hválvíkar summarið', 'Tjørnin', 'Bárður á Bø'],
  Irish: ['Bóthar na Trá', 'Ógánach Éireannach', 'Gráinne Ní Dhónaill'],
  Catalan: ['Cançó de la plaça', 'Això és il·lògic'],
  English: ['I can’t, won’t, shan’t', 'The “Last” Encore', 'Wait…', 'Smörgås Café', '½ Past Nine', '÷', '1999–2004'],
};

for (const { language, pages, titles, isOnlyKnownAsAlbum = false } of ALBUMS) {
  for (const page of pages) {
    t.test(
      `${language} in ${page} is read right, as an album${isOnlyKnownAsAlbum ? '' : ' and each title alone'}`,
      (t) => {
        const texts = titles.map((title) => encodeText(title, page));
        t.strictSame(readFolder(texts), titles);
        if (!isOnlyKnownAsAlbum) for (const [i, text] of texts.entries()) t.strictSame(readFolder([text]), [titles[i]]);
        t.end();
      },
    );
  }
}

for (const [language, titles] of Object.entries(WESTERN)) {
  t.test(`${language} in windows-1252 stays what it is, as an album and each title alone`, (t) => {
    const texts = titles.map((title) => encodeText(title, 'windows-1252'));
    t.equal(codePageOf(texts), 'windows-1252');
    t.strictSame(readFolder(texts), titles);
    for (const [i, text] of texts.entries()) t.strictSame(readFolder([text]), [titles[i]]);
    t.end();
  });
}

t.test('a folder of all western languages stays windows-1252', (t) => {
  t.equal(
    codePageOf(
      Object.values(WESTERN)
        .flat()
        .map((title) => encodeText(title, 'windows-1252')),
    ),
    'windows-1252',
  );
  t.end();
});

t.test('Central European and Turkish albums are told apart from western ones', (t) => {
  const albums: [CodePage, string[]][] = [
    ['windows-1250', ['Książę i żaba', 'Życie jest snem', 'Gdzieś za rzeką', 'Mała łódka', 'Śnieżna noc']],
    ['windows-1250', ['Dům u řeky', 'Poslední tramvaj už odjíždí', 'Děti z předměstí', 'Kočičí věž', 'Růžový dům']],
    [
      'windows-1254',
      ['Yağmurdan sonra şehir', 'Kendime mektup yazdım', 'Işıklar sönünce', 'Gece treni çağırıyor', 'Kış güneşi'],
    ],
  ];
  for (const [page, titles] of albums) t.strictSame(readFolder(titles.map((title) => encodeText(title, page))), titles);
  t.end();
});

t.test('the page that a person names settles what cannot be told, and leaves western albums alone', (t) => {
  const shortest = (titles: readonly string[]): string => titles.toSorted((a, b) => a.length - b.length)[0] as string;
  for (const { pages, titles } of ALBUMS)
    for (const page of pages)
      t.equal(codePageOf([encodeText(shortest(titles), page)], page), page, `${shortest(titles)} in ${page}`);
  for (const [language, titles] of Object.entries(WESTERN)) {
    for (const page of ['windows-1251', 'gbk', 'shift_jis', 'euc-kr'] as const) {
      t.equal(
        codePageOf(
          titles.map((title) => encodeText(title, 'windows-1252')),
          page,
        ),
        'windows-1252',
        `${language} where ${page} is named`,
      );
    }
  }
  t.end();
});

t.test('UTF-8 that claims to be Latin-1 is UTF-8, in languages without a sample too', (t) => {
  for (const title of ['Café Noël', 'é', '雨停之后', 'Город', 'წვიმის შემდეგ', 'Thành phố sau mưa', 'बारिश के बाद']) {
    t.equal(codePageOf([encodeText(title, 'utf-8')]), 'utf-8', title);
  }
  t.end();
});

t.test('a western or UTF-8 text in a folder of another page is still read right', (t) => {
  for (const { language, pages, titles } of ALBUMS) {
    for (const page of pages) {
      const texts = [
        ...titles.map((title) => encodeText(title, page)),
        encodeText('Café Möwe', 'windows-1252'),
        encodeText('Don’t Blink', 'windows-1252'),
        encodeText('Café Möwe', 'utf-8'),
      ];
      t.strictSame(readFolder(texts), [...titles, 'Café Möwe', 'Don’t Blink', 'Café Möwe'], `${language} in ${page}`);
    }
  }
  t.end();
});

t.test('a text that ID3v1 cut at 30 bytes loses no more than the half character', (t) => {
  for (const page of ['gbk', 'big5', 'shift_jis', 'euc-kr', 'utf-8'] as const) {
    const title = ALBUMS.find(({ pages }) => pages.includes(page === 'utf-8' ? 'gbk' : page))?.titles.join('') ?? '';
    for (const shift of ['', 'A', 'AB']) {
      const cut = encodeText(`${shift}${title}${title}`, page).subarray(0, 30);
      const [text = ''] = readFolder([cut]);
      t.ok(`${shift}${title}${title}`.startsWith(text), `${page}: ${text}`);
      t.ok(encodeText(text, page).length > 30 - (page === 'utf-8' ? 3 : 2), `${page}: ${text} is as long as it can be`);
    }
  }
  t.end();
});

t.test('a folder is judged by its first texts, and a text by its beginning', (t) => {
  const chinese = encodeText('雨停之后的城市', 'gbk');
  const russian = encodeText('Город после дождя', 'windows-1251');
  const numbered = (text: Uint8Array, count: number): Uint8Array[] =>
    Array.from({ length: count }, (_, i) => Buffer.concat([text, Buffer.from(` ${i}`)]));
  t.equal(codePageOf([...numbered(chinese, 64), ...numbered(russian, 5_000)]), 'gbk');
  t.equal(codePageOf([Buffer.concat([...numbered(chinese, 10), ...numbered(russian, 50_000)])]), 'gbk');
  t.end();
});

t.test('no bytes make it throw', (t) => {
  const pages = ['utf-8', 'windows-1252', 'gbk', 'big5', 'shift_jis', 'euc-kr', 'windows-1251', 'windows-874'] as const;
  fc.assert(
    fc.property(
      fc.array(fc.uint8Array({ maxLength: 40 }), { maxLength: 4 }),
      fc.constantFrom(...pages),
      (texts, page) => {
        readFolder(texts);
        for (const text of texts) decodeText(text, page);
      },
    ),
    { numRuns: 200 },
  );
  t.end();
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
    latin1: 'windows-1252',
    'UTF-8': 'utf-8',
  };
  for (const [name, page] of Object.entries(names)) t.equal(codePageNamed(name), page, name);
  for (const name of ['', 'klingon', 'cp437', 'constructor']) t.equal(codePageNamed(name), undefined, name);
  t.end();
});
