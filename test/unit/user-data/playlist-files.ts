// Playlist files as programs save them, and our own. Every file is made here.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import t from 'tap';
import { codeOf, messageOf } from '../../../lib/errors.ts';
import { PLAYLIST_FILE_BYTES_MAX, PLAYLIST_FILE_ENTRIES_MAX, PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import type { PlaylistEntry } from '../../../peer/user-data/playlists/files/entries.ts';
import { type PlaylistFile, readPlaylistFile } from '../../../peer/user-data/playlists/files/read.ts';
import { writeM3u8 } from '../../../lib/music/m3u8.ts';

const read = (text: string | Uint8Array, fileName = 'Road trip.m3u'): PlaylistFile =>
  readPlaylistFile(Buffer.from(text as string), fileName);
const entriesOf = (text: string | Uint8Array, fileName?: string): readonly PlaylistEntry[] =>
  read(text, fileName).entries;
const pathsOf = (text: string): readonly (string | undefined)[] => entriesOf(text).map(({ path }) => path);

// --- M3U

t.test('an extended M3U says artist, title, album and length; a plain one says paths', async (t) => {
  const text = [
    '#EXTM3U',
    '#PLAYLIST:Summer, with a comma',
    '#EXTINF:213,Nora Feld - Lantern Street',
    '#EXTALB:Blue Hour',
    'C:\\Users\\Ann\\Music\\Nora Feld\\Blue Hour\\01 Lantern Street.mp3',
    '# a comment',
    '#EXTINF:-1,Boats, Again',
    '../Ivo Stern/Boats.ogg',
    '',
    '01 Harbour.flac',
    '01 Harbour.flac',
  ].join('\n');
  t.strictSame(read(text), {
    name: 'Summer, with a comma',
    entries: [
      {
        path: 'C:\\Users\\Ann\\Music\\Nora Feld\\Blue Hour\\01 Lantern Street.mp3',
        title: 'Lantern Street',
        artist: 'Nora Feld',
        album: 'Blue Hour',
        durationMs: 213_000,
      },
      { path: '../Ivo Stern/Boats.ogg', title: 'Boats, Again' },
      { path: '01 Harbour.flac' },
      { path: '01 Harbour.flac' },
    ],
    streams: 0,
  });
  t.equal(read('a.mp3').name, 'Road trip', 'without a name of its own it is called like the file');
});

t.test('attributes in front of a title are no part of it', async (t) => {
  const described = (line: string): readonly PlaylistEntry[] => entriesOf(`#EXTM3U\n${line}\na.mp3`);
  const song = [{ path: 'a.mp3', title: 'Boats, Again', artist: 'Ivo Stern', durationMs: 61_500 }];
  t.strictSame(described('#EXTINF:61.5 tvg-id="1,2" group-title="Rock, Pop",Ivo Stern - Boats, Again'), song);
  t.strictSame(described('#extinf: 61.5 , Ivo Stern - Boats, Again '), song);
  t.strictSame(described('#EXTINF:-1,"Boats" - by "Ivo"')[0]?.title, 'by "Ivo"');
});

t.test('a description that is padded with megabytes of spaces is read like any other', async (t) => {
  const padding = ' '.repeat(2_000_000);
  const entries = entriesOf(`#EXTM3U\n#EXTINF:${padding}3,Boats\na.mp3\n#EXTINF:${padding}Quay\nb.mp3`);
  t.match(entries, [{ title: 'Boats', durationMs: 3_000 }, { title: 'Quay' }]);
});

t.test('"Title - Artist" of Apple is turned round where the folders show it', async (t) => {
  const [apple, other] = entriesOf(
    '#EXTM3U\r#EXTINF:213,Lantern Street - Nora Feld\r/Users/ann/Music/Nora Feld/Blue Hour/01 Lantern Street.m4a\r' +
      '#EXTINF:213,Ivo Stern - Blue Hour\r/Users/ann/Music/Nora Feld/Blue Hour/02 Blue Hour.m4a',
  );
  t.match(apple, { title: 'Lantern Street', artist: 'Nora Feld' });
  t.match(other, { title: 'Blue Hour', artist: 'Ivo Stern' });
  const [escaped] = entriesOf(
    '#EXTM3U\n#EXTINF:213,Lantern Street - Nora Feld\nNora%20Feld/Blue%20Hour/01%20Lantern%20Street.m4a',
  );
  t.match(escaped, { title: 'Lantern Street', artist: 'Nora Feld' });
});

// --- PLS

t.test('PLS: songs are in order of their numbers, however keys are written, and a gap is no song', async (t) => {
  const text =
    '[Playlist]\nnumberofentries=3\ntitle10=Ivo Stern - Boats = Birds\nLENGTH2=213\nFile10 = /music/Boats.mp3\nfile2=/music/Harbour.mp3\nVersion=2\nLength10=-1\n';
  t.strictSame(entriesOf(text, 'a.pls'), [
    { path: '/music/Harbour.mp3', durationMs: 213_000 },
    { path: '/music/Boats.mp3', title: 'Boats = Birds', artist: 'Ivo Stern' },
  ]);
  t.strictSame(entriesOf(`${text}${text}`).length, 4, 'two files in one are two lists');
  t.strictSame(
    entriesOf('File1="C:\\a.mp3"\nTitle1="Boats"\nLength1="9"', 'a.pls'),
    [{ path: 'C:\\a.mp3', title: 'Boats', durationMs: 9_000 }],
    'without a head, and quoted',
  );
});

// --- XSPF

const xspf = (tracks: string, head = ''): string =>
  `<?xml version="1.0" encoding="UTF-8"?>${head}<playlist version="1" xmlns="http://xspf.org/ns/0/"><title>Tea &amp; toast</title><trackList>${tracks}</trackList></playlist>`;

t.test('XSPF: tags, numbers and lengths are read, and what a program keeps for itself is not', async (t) => {
  const track =
    '<track><location>file:///home/ann/Nora%20Feld/%C3%9Cber.mp3</location><title>&#220;ber &lt;3</title><creator><![CDATA[Nora & Ivo]]></creator>' +
    '<album>Blue Hour</album><annotation>old</annotation><trackNum>7</trackNum><duration>213456</duration>' +
    '<extension application="x"><title>wrong</title><location>wrong.mp3</location></extension></track>';
  const entries = [
    {
      path: '/home/ann/Nora Feld/Über.mp3',
      title: 'Über <3',
      artist: 'Nora & Ivo',
      album: 'Blue Hour',
      track: 7,
      durationMs: 213_456,
    },
  ];
  t.strictSame(read(xspf(track)), { name: 'Tea & toast', entries, streams: 0 });
  t.strictSame(entriesOf(xspf(track).replace(/<(\/?)(?=\w)/g, '<$1x:')), entries, 'with a prefix before every name');
  t.strictSame(entriesOf(xspf(track.toUpperCase())).length, 1, 'in capitals');
  t.strictSame(
    entriesOf(xspf('<track><location/><title>Boats</title></track>')),
    [{ title: 'Boats' }],
    'without a place',
  );
});

t.test('XSPF that is not quite XML is read as it is meant', async (t) => {
  t.strictSame(
    entriesOf(xspf('<track><title>I <3 tea & toast &nbsp; &#99999999;</title><!-- <track> --><creator>Ivo</track>')),
    [{ title: 'I <3 tea & toast &nbsp; &#99999999;' }],
  );
});

t.test('a file cannot define entities: neither a bomb nor the name of another file is expanded', async (t) => {
  const bomb = Array.from({ length: 40 }, (_, i) => `<!ENTITY a${i + 1} "&a${i};&a${i};">`).join('');
  const entries = entriesOf(
    xspf(
      '<track><title>&a40;&file;</title></track>',
      `<!DOCTYPE playlist [<!ENTITY a0 "ha">${bomb}<!ENTITY file SYSTEM "file:///etc/hostname">]>`,
    ),
  );
  t.strictSame(entries, [{ title: '&a40;&file;' }]);
});

// --- all of them

t.test('a format is found by what a file contains', async (t) => {
  t.strictSame(entriesOf('#EXTM3U\nBoats.mp3', 'a.pls'), [{ path: 'Boats.mp3' }]);
  t.strictSame(entriesOf('[playlist]\nFile1=Boats.mp3', 'a.m3u'), [{ path: 'Boats.mp3' }]);
  t.strictSame(entriesOf(xspf('<track><location>Boats.mp3</location></track>'), 'a.txt'), [{ path: 'Boats.mp3' }]);
  t.strictSame(entriesOf('[playlist] Best of/Boats.mp3', 'a.m3u'), [{ path: '[playlist] Best of/Boats.mp3' }]);
});

t.test('places are paths as people read them', async (t) => {
  for (const [written, path] of [
    ['file:///C:/My%20Music/Boats.mp3', 'C:/My Music/Boats.mp3'],
    ['file://localhost/music/Boats.mp3', '/music/Boats.mp3'],
    ['file:/music/Boats%2520.mp3', '/music/Boats%20.mp3'],
    ['file://nas/music/Boats.mp3', '//nas/music/Boats.mp3'],
    ['smb://nas/music/Boats.mp3', '//nas/music/Boats.mp3'],
    ['file:///music/100% #1.mp3', '/music/100% #1.mp3'],
    ['file:///music/caf%E9.mp3', '/music/café.mp3'],
    ['Ivo%20Stern/Boats%20%28live%29.mp3', 'Ivo Stern/Boats (live).mp3'],
    ['Ivo Stern/100%25.mp3', 'Ivo Stern/100%25.mp3'],
    ['C:\\music\\100%25.mp3', 'C:\\music\\100%25.mp3'],
    ['"C:\\My Music\\Boats.mp3"', 'C:\\My Music\\Boats.mp3'],
    ['\\\\nas\\music\\Boats.mp3', '\\\\nas\\music\\Boats.mp3'],
    ['.\\Boats.mp3\0', 'Boats.mp3'],
  ] as const) {
    t.strictSame(pathsOf(written), [path], written);
  }
});

t.test('WPL and ZPL list their songs as attributes', async (t) => {
  const text = `<?zpl version="2.0"?><smil><head><title>Tea &amp; toast</title></head><body>
    <seq><media src="..\\Lines\\02 Park &amp; Ride.mp3"/><media src="http://radio.example/live"/></seq>
    <seq><MEDIA trackTitle="Ann's Tram" SRC='D:\\1.wma' trackArtist="Commuter" albumTitle="Lines" duration="9000"></MEDIA></seq>
    </body></smil>`;
  t.strictSame(read(text), {
    name: 'Tea & toast',
    entries: [
      { path: '..\\Lines\\02 Park & Ride.mp3' },
      { path: 'D:\\1.wma', title: "Ann's Tram", artist: 'Commuter', album: 'Lines', durationMs: 9_000 },
    ],
    streams: 1,
  });
});

t.test('songs on a server keep their names, but not the address', async (t) => {
  const text =
    '#EXTINF:9,Ruth - Icicle\nhttp://a.example/stream?id=1\nhttp://me:pw@a.example/x/Ruth/Thaw/02%20Puddle.mp3?p=pw';
  t.strictSame(entriesOf(text), [
    { title: 'Icicle', artist: 'Ruth', durationMs: 9_000 },
    { path: '/Ruth/Thaw/02 Puddle.mp3' },
  ]);
});

t.test('radio stations are counted and left out', async (t) => {
  const text = '#EXTINF:-1,Radio Sun\nhttp://radio.example/live\n#EXTINF:3,Boats\nBoats.mp3\nmms://radio.example/2\n';
  t.strictSame(read(text), {
    name: 'Road trip',
    entries: [{ path: 'Boats.mp3', title: 'Boats', durationMs: 3_000 }],
    streams: 2,
  });
  t.strictSame(
    read(xspf('<track><location>https://radio.example</location><location>Boats.mp3</location></track>')).streams,
    0,
    'a song that is here and there is here',
  );
});

const WESTERN = ['Über die Brücke', 'Señor Café', 'Smörgås à Nîmes'];
/** The detector tells Mac Roman from these titles, but not from the ones above. */
const FRENCH = ['Cœur d’été', 'Zoé Lefèvre', 'La forêt gelée'];
const RUSSIAN = ['Письмо самому себе', 'Первый снег', 'Дорога домой'];
/** What Buffer cannot write, by the byte of each letter. */
const encoder =
  (page: string) =>
  (text: string): Buffer => {
    const bytes = new Map(
      Array.from({ length: 256 }, (_, byte) => [new TextDecoder(page).decode(Uint8Array.of(byte)), byte]),
    );
    return Buffer.from(Array.from(text, (letter) => bytes.get(letter) as number));
  };

t.test('one list reads the same in every encoding, with every line end', async (t) => {
  const bigEndian = (text: string): Buffer => Buffer.from(text, 'utf16le').swap16();
  const utf = {
    'UTF-8': Buffer.from,
    'UTF-16': (text: string) => Buffer.from(text, 'utf16le'),
    'UTF-16, big end first': bigEndian,
  };
  const cases: (readonly [string, readonly string[], (text: string) => Buffer, string])[] = [
    ...Object.entries(utf).flatMap(([name, encode]) =>
      ['\n', '\r\n', '\r', '\n\n \n'].flatMap((end) => [
        [name, RUSSIAN, encode, end] as const,
        [`${name} with a mark`, WESTERN, (text: string) => encode(`\ufeff${text}`), end] as const,
      ]),
    ),
    ['Windows', WESTERN, encoder('windows-1252'), '\r\n'],
    ['Windows', RUSSIAN, encoder('windows-1251'), '\r\n'],
    ['Linux of old', RUSSIAN, encoder('koi8-u'), '\n'],
    ['Mac', FRENCH, encoder('macintosh'), '\r'],
  ];
  for (const [name, titles, encode, end] of cases) {
    const lines = titles.flatMap((title, i) => [
      `#EXTINF:${i + 1},Nora Feld - ${title}`,
      `/music/Nora Feld/${title}.mp3`,
    ]);
    const songs = titles.map((title, i) => ({
      path: `/music/Nora Feld/${title}.mp3`,
      title,
      artist: 'Nora Feld',
      durationMs: 1_000 * (i + 1),
    }));
    t.strictSame(entriesOf(encode(['#EXTM3U', ...lines, ''].join(end))), songs, `${name} ${JSON.stringify(end)}`);
    const pls = titles.flatMap((title, i) => [
      `File${i + 1}=/music/Nora Feld/${title}.mp3`,
      `Title${i + 1}=Nora Feld - ${title}`,
      `Length${i + 1}=${i + 1}`,
    ]);
    t.strictSame(
      entriesOf(encode(['[playlist]', ...pls, ''].join(end)), 'a.pls'),
      songs,
      `PLS, ${name} ${JSON.stringify(end)}`,
    );
  }
});

t.test('an encoding that the file names counts, unless the bytes show another', async (t) => {
  const greek = encoder('windows-1253');
  t.strictSame(entriesOf(greek('#EXTM3U\n#EXTENC: windows-1253\nΩ.mp3')), [{ path: 'Ω.mp3' }]);
  t.strictSame(entriesOf(greek(xspf('<track><title>Ω</title></track>').replace('UTF-8', 'Windows-1253'))), [
    { title: 'Ω' },
  ]);
  t.strictSame(entriesOf('#EXTM3U\n#EXTENC: windows-1253\nΩ.mp3'), [{ path: 'Ω.mp3' }], 'in UTF-8 all the same');
});

t.test('what is not a playlist is refused with one line that says why', async (t) => {
  const refused = (bytes: Uint8Array, code: string, line: RegExp, name = 'C:\\Lists\\a\nb.m3u'): void => {
    try {
      readPlaylistFile(bytes, name);
      t.fail(`read, and not ${code}`);
    } catch (error) {
      t.equal(codeOf(error), code);
      t.match(messageOf(error), line);
    }
  };
  refused(new Uint8Array(), 'BAD_USAGE', /^a b\.m3u is empty$/);
  refused(Buffer.from('\ufeff\r\n \r\n'), 'BAD_USAGE', /^a b\.m3u is empty$/);
  refused(Buffer.from('<!DOCTYPE html><html>not found</html>'), 'UNSUPPORTED', /^a b\.m3u is not a playlist/);
  refused(
    Buffer.from('Dear Nora,\nbuy milk, e.g. two bottles.\n'),
    'UNSUPPORTED',
    /^letter\.txt is not a playlist/,
    'letter.txt',
  );
  refused(
    Uint8Array.from({ length: 4_096 }, (_, i) => (i * i) >> 3),
    'UNSUPPORTED',
    /^a b\.m3u is not a playlist/,
  );
  refused(Buffer.alloc(PLAYLIST_FILE_BYTES_MAX + 1, 'a'), 'TOO_LARGE', /^a b\.m3u is too large/);
});

t.test('a file with too many songs or entries is refused while it is read, in every format', async (t) => {
  const repeat = (count: number, line: (i: number) => string): string =>
    Array.from({ length: count }, (_, i) => line(i)).join('\n');
  const formats: Record<string, (count: number, place: string) => string> = {
    M3U: (count, place) => repeat(count, () => place),
    PLS: (count, place) => `[playlist]\n${repeat(count, (i) => `File${i}=${place}`)}`,
    XSPF: (count, place) => xspf(repeat(count, () => `<track><location>${place}</location></track>`)),
  };
  for (const [format, file] of Object.entries(formats)) {
    t.equal(entriesOf(file(PLAYLIST_ITEMS_MAX, 'a.mp3')).length, PLAYLIST_ITEMS_MAX, format);
    t.throws(() => read(file(PLAYLIST_ITEMS_MAX + 1, 'a.mp3')), { code: 'TOO_LARGE', message: /10,000 songs/ }, format);
    const stations = file(PLAYLIST_FILE_ENTRIES_MAX + 1, 'http://radio.example');
    t.throws(() => read(stations), { code: 'TOO_LARGE', message: /50,000 entries/ }, format);
  }
});

// --- writing

t.test('a path with control characters is written as a URL, and reads back the same', async (t) => {
  for (const control of ['\x1b[2J', '\x07', '\b', '\t', '\x7f', '\x9b', '\u2028']) {
    for (const path of [`/music/a${control}b.mp3`, `a${control}b.mp3`, `C:\\Music\\a${control}b.mp3`]) {
      const text = writeM3u8({ name: control, entries: [{ path, title: `a${control}b` }] });
      t.notMatch(text.replaceAll('\n', ''), /[\p{Cc}\u2028]/u);
      t.same(pathsOf(text), [path]);
    }
  }
});

t.test('a newline in a path adds no line', async (t) => {
  t.equal(
    writeM3u8({ name: 'Trip', entries: [{ path: '/music/a\nb\r\nc.mp3', title: 'Boats' }] }),
    '#EXTM3U\n#PLAYLIST:Trip\n#EXTINF:-1,Boats\nfile:///music/a%0Ab%0D%0Ac.mp3\n',
  );
});

t.test('a playlist that was written reads the same', async (t) => {
  const entries = [
    {
      path: '/home/ann/Nora Feld/01 Boats.mp3',
      title: 'Boats',
      artist: 'Nora Feld',
      album: 'Blue Hour',
      durationMs: 213_000,
    },
    { path: '#1 Hits/#1.mp3', title: '#EXTINF:1,x', artist: 'Jay-Z - live' },
    { title: 'Love - Hate' },
    { path: 'C:\\100%25\\a.mp3' },
    { path: 'C:\\100%25\\a.mp3' },
    { path: '/a\nb.mp3' },
    { path: 'a%20b.mp3', artist: 'Nora Feld' },
    { path: 'Nora Feld/Blue Hour/a.mp3', title: 'Nora Feld', artist: 'Boats' },
  ];
  const text = writeM3u8({ name: 'Road\ntrip', entries });
  t.strictSame(read(text, 'x.m3u8'), { name: 'Road trip', entries, streams: 0 });
  t.match(
    text,
    '#EXTINF:213,Nora Feld - Boats\n#EXTALB:Blue Hour\n/home/ann/Nora Feld/01 Boats.mp3\n',
    'as other players write it',
  );
});

t.test('whatever people call their songs, none becomes another line', async () => {
  const text = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 12 }),
    fc
      .array(
        fc.constantFrom(
          '#',
          '\n',
          '\r',
          ' - ',
          ' ',
          ',',
          '"',
          '%20',
          'EXTINF:',
          'http://',
          'file:',
          '/',
          './',
          '\\',
          'a',
          'ß',
          '.mp3',
        ),
        { maxLength: 6 },
      )
      .map((parts) => parts.join('')),
  );
  const entry = fc.record(
    { path: text, title: text, artist: text, album: text, durationMs: fc.nat(9).map((seconds) => seconds * 1_000) },
    { requiredKeys: ['title'] },
  );
  await fc.assert(
    fc.property(fc.array(entry, { maxLength: 5 }), (entries) => {
      const once = read(writeM3u8({ name: 'a', entries })).entries;
      for (const field of ['title', 'artist'] as const) {
        const oneLine = entries.flatMap(
          (one) =>
            one[field]
              ?.toWellFormed()
              .replace(/[\s\p{Cc}]+/gu, ' ')
              .trim() || [],
        );
        assert.deepEqual(
          once.flatMap((one) => one[field] ?? []),
          oneLine,
        );
      }
      assert.deepEqual(read(writeM3u8({ name: 'a', entries: once })).entries, once);
    }),
    { numRuns: 1_000 },
  );
});

t.test('a path may begin with a number sign, but an entry that was commented out stays out', async (t) => {
  const numbered = ['#1 Hits\\01 Topper.flac', '#9 Tram.flac'];
  const comments = ['# a comment', '#1 favourite', '#02 Bat.flac', '#12 Fox.flac', '#Dusk/Owl.mp3', '#1999/Owl.mp3'];
  const bytes = Buffer.from([...numbered, '#Selfie.mp3', ...comments].join('\n'));
  const read = (beside?: string[]) => readPlaylistFile(bytes, 'a.m3u', beside).entries.map(({ path }) => path);
  t.strictSame(read(), numbered);
  t.strictSame(read(['#1 hits', '9 Tram.flac', '#Selfie.mp3', 'Dusk']), [numbered[0], '#Selfie.mp3']);
});
