// What a path says of a song without tags, by names as people, rippers and shops write them.
import t, { type Test } from 'tap';
import { folderNamesOf, type Guess, guessTags } from '../../../../storage/scanner/tags/guess-tags.ts';

type Row = readonly [
  path: string,
  title: string,
  artist?: string,
  album?: string,
  track?: number,
  more?: { disc?: number; year?: number; albumArtist?: string },
];

/** @param beside other files in the folder */
const guess = (path: string, beside: readonly string[] = []): Guess =>
  guessTags(path, folderNamesOf([path.split(/[\\/]/).at(-1) as string, ...beside]));

function check(t: Test, rows: readonly Row[], beside: readonly string[] = []): void {
  for (const [path, title, artist = '', album = '', track = 0, more = {}] of rows) {
    t.strictSame(
      guess(path, beside),
      { title, artist, album, albumArtist: '', track, disc: 0, year: 0, ...more },
      path,
    );
  }
}

t.test('artist, album and year come from the folders, title and track from the name', async (t) => {
  check(t, [
    [
      'Nora Feld/Blue Hour (2011)/01 - Nora Feld - Lantern Street.mp3',
      'Lantern Street',
      'Nora Feld',
      'Blue Hour',
      1,
      { year: 2011 },
    ],
    ['Nora Feld/Blue Hour (2011)/Track 03.mp3', 'Track 03', 'Nora Feld', 'Blue Hour', 3, { year: 2011 }],
    ['Ivo Stern/First Boats/Track 03.mp3', 'Track 03', 'Ivo Stern', 'First Boats', 3],
    ['Ivo Stern - Paper Boats.mp3', 'Paper Boats', 'Ivo Stern'],
    ['Ivo Stern\\First Boats\\02 Harbour.mp3', 'Harbour', 'Ivo Stern', 'First Boats', 2],
    ['Nora Feld/Blue Hour/Lantern Street.mp3', 'Lantern Street', 'Nora Feld', 'Blue Hour'],
    [
      'Nora Feld/Blue Hour/02 - Nora Feld feat. Ivo Stern - Harbour.mp3',
      'Harbour',
      'Nora Feld feat. Ivo Stern',
      'Blue Hour',
      2,
      { albumArtist: 'Nora Feld' },
    ],
    ['!!!/First/02 Harbour.mp3', 'Harbour', '!!!', 'First', 2],
    ['Nora Feld/Blue Hour/Harbour - Nora Feld.mp3', 'Harbour', 'Nora Feld', 'Blue Hour'],
  ]);
});

t.test('a number in front of the title is the track, however it is written', async (t) => {
  for (const name of [
    '05 Boats',
    '05. Boats',
    '05 - Boats',
    '05 – Boats',
    '05-Boats',
    '05.Boats',
    '05Boats',
    '(05) Boats',
    '[05] Boats',
    '05) Boats',
    '05_Boats',
    '5. Boats',
    '5 - Boats',
    'Track 05 - Boats',
    '005 - Boats',
  ]) {
    check(t, [[`Ivo Stern/First/${name}.mp3`, 'Boats', 'Ivo Stern', 'First', 5]]);
  }
  check(t, [
    ['Ivo Stern/First/01_Boats_With_Underscores.mp3', 'Boats With Underscores', 'Ivo Stern', 'First', 1],
    ['Ivo Stern/First/04深き森.mp3', '深き森', 'Ivo Stern', 'First', 4],
    ['Ivo Stern/First/AudioTrack 07.wav', 'AudioTrack 07', 'Ivo Stern', 'First', 7],
    ['Ivo Stern/First/track07.cdda.wav', 'track07.cdda', 'Ivo Stern', 'First', 7],
    ['Ivo Stern/First/08.wav', '08', 'Ivo Stern', 'First', 8],
    ['01 Boats.mp3', 'Boats', '', '', 1],
    ['Ivo Stern - First Boats - 05 - Harbour.mp3', 'Harbour', 'Ivo Stern', 'First Boats', 5],
    ['12 - Ivo Stern - Harbour.mp3', 'Harbour', 'Ivo Stern', '', 12],
  ]);
});

t.test('a number that may begin a title is the track only among files that are numbered like it', async (t) => {
  for (const title of [
    '21 Guns',
    '16 Tons',
    '10 Years',
    '25 or 6 to 4',
    '22 Acacia Avenue',
    '101 Dalmatians',
    '110 in the Shade',
    'B1 Boats',
  ]) {
    for (const beside of [[], ['Harbour.mp3', '7 Seconds.mp3', '99 Luftballons.mp3', '12 Stones.mp3']]) {
      check(
        t,
        [
          [`${title}.mp3`, title],
          [`Party/${title}.mp3`, title, 'Party'],
          [`Nora Feld/Blue Hour/${title}.mp3`, title, 'Nora Feld', 'Blue Hour'],
        ],
        beside,
      );
    }
    check(t, [
      [
        `Nora Feld - Blue Hour - ${title}.mp3`,
        /^\d\d /.test(title) ? title : `Blue Hour - ${title}`,
        'Nora Feld',
        /^\d\d /.test(title) ? 'Blue Hour' : '',
      ],
    ]);
  }
  check(t, [['Party/21 Guns.mp3', '21 Guns', 'Party']], ['01 Sky.mp3', 'Harbour.mp3', 'Lantern.mp3']);
  check(
    t,
    [
      ['Ivo Stern/First/12 Boats.mp3', 'Boats', 'Ivo Stern', 'First', 12],
      ['First/12 Boats.mp3', 'Boats', '', 'First', 12],
    ],
    ['01 Harbour.mp3', '02 Sky.mp3'],
  );
  check(
    t,
    [['Ivo Stern - First Boats - 12 Harbour.mp3', 'Harbour', 'Ivo Stern', 'First Boats', 12]],
    ['Ivo Stern - First Boats - 01 Sky.mp3'],
  );
  check(t, [['Ivo Stern/First/103 Boats.mp3', 'Boats', 'Ivo Stern', 'First', 3, { disc: 1 }]], ['101 Harbour.mp3']);
  check(t, [['Party/A1 - Take on Me.mp3', 'Take on Me', 'A1', 'Party']], ['A1 - Caught in the Middle.mp3']);
});

t.test('disc and track are told apart, and each side of a record is a disc', async (t) => {
  check(t, [
    ['Ivo Stern/First/1-03 Boats.mp3', 'Boats', 'Ivo Stern', 'First', 3, { disc: 1 }],
    ['Ivo Stern/First/2-12 Boats.mp3', 'Boats', 'Ivo Stern', 'First', 12, { disc: 2 }],
    ['Ivo Stern/First/CD1/02 Boats.mp3', 'Boats', 'Ivo Stern', 'First', 2, { disc: 1 }],
    ['Ivo Stern/First/Disc 2 - Live/02 Boats.mp3', 'Boats', 'Ivo Stern', 'First', 2, { disc: 2 }],
    ['Ivo Stern/First [Disc 2]/02 Boats.mp3', 'Boats', 'Ivo Stern', 'First', 2, { disc: 2 }],
    ['Ivo Stern/First CD2/02 Boats.mp3', 'Boats', 'Ivo Stern', 'First', 2, { disc: 2 }],
    ['Ivo Stern/First - Disc 2/02 Boats.mp3', 'Boats', 'Ivo Stern', 'First', 2, { disc: 2 }],
    ['Ivo Stern/First, Disc 2/02 Boats.mp3', 'Boats', 'Ivo Stern', 'First', 2, { disc: 2 }],
  ]);
  check(
    t,
    [
      ['Ivo Stern/First/A1 - Boats.mp3', 'Boats', 'Ivo Stern', 'First', 1, { disc: 1 }],
      ['Ivo Stern/First/B2. Boats.mp3', 'Boats', 'Ivo Stern', 'First', 2, { disc: 2 }],
    ],
    ['A2 Harbour.mp3', 'B1 Sky.mp3'],
  );
});

t.test('a folder of an album may name artist, year and format too', async (t) => {
  for (const folder of [
    'Ivo Stern - First (2003) [FLAC]',
    'Ivo Stern/2003 - First',
    'Ivo Stern/(2003) First',
    'Ivo Stern/[2003-05-01] First [24bit FLAC]',
    'Ivo Stern - 2003 - First',
    'Ivo Stern/Ivo Stern - First (2003)',
    'Ivo Stern - First - 2003',
    'Rock/Ivo Stern - First (2003)',
    'Music/I/Ivo Stern/First (2003) (320 kbps)',
  ])
    check(t, [[`${folder}/02 Boats.mp3`, 'Boats', 'Ivo Stern', 'First', 2, { year: 2003 }]]);
  check(t, [
    ['Prince/1999/02 Boats.mp3', 'Boats', 'Prince', '1999', 2],
    ['Prince - 1999/02 Boats.mp3', 'Boats', 'Prince', '1999', 2],
    ['Queen/Jazz/02 Boats.mp3', 'Boats', 'Queen', 'Jazz', 2],
    ['Nora Feld/Blue Hour - Deluxe Edition/02 Boats.mp3', 'Boats', 'Nora Feld', 'Blue Hour - Deluxe Edition', 2],
    ['Nora Feld/Blue Hour (Live)/02 Boats.mp3', 'Boats', 'Nora Feld', 'Blue Hour (Live)', 2],
  ]);
});

t.test('songs of a compilation have artists of their own, and one album artist', async (t) => {
  const albumArtist = 'Various Artists';
  check(t, [
    ['Various Artists/Summer/01 - Ivo Stern - Boats.mp3', 'Boats', 'Ivo Stern', 'Summer', 1, { albumArtist }],
    ['Compilations/Summer/01 Boats.m4a', 'Boats', '', 'Summer', 1, { albumArtist }],
    ['Various Artists/Ivo Stern - Boats.mp3', 'Boats', 'Ivo Stern'],
  ]);
  check(
    t,
    [
      ['VA - Summer (2003)/12 Ivo Stern - Boats.mp3', 'Boats', 'Ivo Stern', 'Summer', 12, { albumArtist, year: 2003 }],
      ['Summer Hits/12 - Ivo Stern - Boats.mp3', 'Boats', 'Ivo Stern', 'Summer Hits', 12, { albumArtist }],
    ],
    ['01 Nora Feld - Harbour.mp3'],
  );
  check(
    t,
    [['Summer Hits/21 Savage - Boats.mp3', 'Boats', '21 Savage', 'Summer Hits', 0, { albumArtist }]],
    ['Nora Feld - Harbour.mp3'],
  );
});

t.test('a folder alone is an album if its songs are numbered, else an artist', async (t) => {
  check(t, [
    ['Blue Hour/01 Boats.mp3', 'Boats', '', 'Blue Hour', 1],
    ['Blue Hour/Track 03.mp3', 'Track 03', '', 'Blue Hour', 3],
    ['Blue Hour (2011)/Boats.mp3', 'Boats', '', 'Blue Hour', 0, { year: 2011 }],
    ['Nora Feld/Boats.mp3', 'Boats', 'Nora Feld'],
    ['Nora Feld/Boats - Live.mp3', 'Boats - Live', 'Nora Feld'],
    ['Nora Feld/01 - Nora Feld - Boats.mp3', 'Boats', 'Nora Feld', '', 1],
  ]);
});

t.test('a folder is the same thing for all its files', async (t) => {
  const guessAll = (folder: string, files: readonly string[]): string[] => {
    const names = folderNamesOf(files);
    return files
      .map((file) => guessTags(`${folder}/${file}`, names))
      .map(({ title, artist, album, albumArtist }) => [title, artist, album, albumArtist].join('|'));
  };
  t.strictSame(
    guessAll('Party', ['Boats.mp3', '21 Guns.mp3', '05 Sky.mp3', 'Ivo Stern - Harbour.mp3', 'Nora Feld - Lantern.mp3']),
    [
      'Boats||Party|Various Artists',
      '21 Guns||Party|Various Artists',
      'Sky||Party|Various Artists',
      'Harbour|Ivo Stern|Party|Various Artists',
      'Lantern|Nora Feld|Party|Various Artists',
    ],
  );
  t.strictSame(
    guessAll('Nora Feld', [
      'Boats.mp3',
      '05 Sky.mp3',
      'Harbour.mp3',
      'Love - Hate.mp3',
      'Lantern.mp3',
      'Kettle.mp3',
      'Nora Feld - Moon.mp3',
    ]),
    [
      'Boats|Nora Feld||',
      'Sky|Nora Feld||',
      'Harbour|Nora Feld||',
      'Love - Hate|Nora Feld||',
      'Lantern|Nora Feld||',
      'Kettle|Nora Feld||',
      'Moon|Nora Feld||',
    ],
  );
  t.strictSame(guessAll('Blue Hour', ['01 Boats.mp3', '02 Sky.mp3', '03 Love - Hate.mp3', 'Bonus.mp3']), [
    'Boats||Blue Hour|',
    'Sky||Blue Hour|',
    'Love - Hate||Blue Hour|',
    'Bonus||Blue Hour|',
  ]);
  t.strictSame(guessAll('Blue Hour', ['Nora Feld - Boats.mp3', 'Nora Feld feat. Ivo Stern - Sky.mp3']), [
    'Boats|Nora Feld|Blue Hour|',
    'Sky|Nora Feld feat. Ivo Stern|Blue Hour|Nora Feld',
  ]);
  t.match(
    guessTags('Nora Feld/Boats.mp3', folderNamesOf([])),
    { artist: 'Nora Feld', album: '' },
    'a folder that cannot be listed',
  );
  t.strictSame(guessAll('Salt & Rye', ['Salt & Rye - Boats.mp3', 'Sky.mp3']), [
    'Boats|Salt & Rye||',
    'Sky|Salt & Rye||',
  ]);
  t.strictSame(guessAll('Hits', ['Salt & Rye - Boats.mp3', 'Salt & Rye - Sky.mp3']), [
    'Boats|Salt & Rye|Hits|',
    'Sky|Salt & Rye|Hits|',
  ]);
});

t.test('folders that say nothing are neither artist nor album', async (t) => {
  for (const folder of [
    'Music',
    'mp3',
    'Downloads',
    'New Folder (2)',
    'Téléchargements',
    'Te\u0301le\u0301chargements',
    'Unknown Artist/Unknown Album (12-3-2009 4-11-32 PM)',
    'Unsorted',
    'Musik/Neuer Ordner',
    '音楽',
    '',
  ]) {
    check(t, [
      [`${folder}/Ivo Stern - Boats.mp3`, 'Boats', 'Ivo Stern'],
      [`${folder}/Boats.mp3`, 'Boats'],
    ]);
  }
  check(t, [
    ['Nora Feld/Unknown Album/01 Boats.mp3', 'Boats', 'Nora Feld', '', 1],
    ['Unknown Artist/Blue Hour/Boats.mp3', 'Boats', '', 'Blue Hour'],
  ]);
});

t.test('what video sites add to a title is left out', async (t) => {
  for (const end of [
    ' [dQw4w9WgXcQ]',
    ' (Official Video)',
    ' (Official Music Video) [HD]',
    ' (Lyrics)',
    ' (Clip Officiel)',
    ' (320 kbps)',
  ])
    check(t, [[`Ivo Stern - Boats${end}.mp3`, 'Boats', 'Ivo Stern']]);
  for (const end of ['(Live)', '(Official Remix)', '[Alternative]', '(feat. Nora Feld)', '(1999)'])
    check(t, [[`Ivo Stern - Boats ${end}.mp3`, `Boats ${end}`, 'Ivo Stern']]);
});

t.test('titles that look like patterns stay whole, alone and on an album', async (t) => {
  for (const title of [
    '99 Luftballons',
    '7 Seconds',
    '1999',
    '50 Ways to Leave',
    "4'33",
    'Anti-Hero',
    '1-800-273-8255',
    '24-7',
    '9-11',
    '3-Way',
    '2.0',
    '1979 (Live)',
    'U2',
    '100%',
  ]) {
    check(t, [
      [`${title}.mp3`, title],
      [`Nora Feld/${title}.mp3`, title, 'Nora Feld'],
      [`Nora Feld/Blue Hour/${title}.mp3`, title, 'Nora Feld', 'Blue Hour'],
      [`Nora Feld/Blue Hour/04 ${title}.mp3`, title, 'Nora Feld', 'Blue Hour', 4],
      [`Nora Feld/Blue Hour/04 - ${title}.mp3`, title, 'Nora Feld', 'Blue Hour', 4],
    ]);
  }
  check(t, [
    ['22 - Over Soon.mp3', '22 - Over Soon'],
    ['Nora Feld/Blue Hour/04 - 22 - Over Soon.mp3', '22 - Over Soon', 'Nora Feld', 'Blue Hour', 4],
    ['Nora Feld/Blue Hour/04 Love - Hate - 20 Years.mp3', 'Love - Hate - 20 Years', 'Nora Feld', 'Blue Hour', 4],
    ['Nora Feld/Blue Hour/Love - Hate.mp3', 'Love - Hate', 'Nora Feld', 'Blue Hour'],
    ['Nora Feld/Blue Hour/04 Love - Hate.mp3', 'Love - Hate', 'Nora Feld', 'Blue Hour', 4],
    ['AC-DC - T.N.T..mp3', 'T.N.T.', 'AC-DC'],
    ['AC_DC/High Voltage/AC-DC - T.N.T..mp3', 'T.N.T.', 'AC-DC', 'High Voltage'],
    ['50 Cent - In da Club.mp3', 'In da Club', '50 Cent'],
  ]);
});

t.test('any text gives a title in one line of composed characters', async (t) => {
  for (const path of [
    '',
    '/',
    '.mp3',
    '///.mp3',
    'a/ .mp3',
    '[FLAC].mp3',
    '(Official Video).mp3',
    'Nora/Blue/01 - .mp3',
    '\u0001.mp3',
    ' - .mp3',
    '- - -.mp3',
    '[]/().mp3',
  ]) {
    t.match(guess(path).title, /^\S/, JSON.stringify(path));
  }
  check(t, [
    ['Nora\u0007Feld/Bele\u0301m/01 Cafe\u0301\nNoir.mp3', 'Café Noir', 'Nora Feld', 'Belém', 1],
    ['Кино/Группа крови/02 Закрой за мной.mp3', 'Закрой за мной', 'Кино', 'Группа крови', 2],
  ]);
});
