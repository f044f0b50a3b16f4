// What the scanner reads of a file beyond title, artist and album, and in which format it says the file is.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { contentTypeOf } from '../../../../storage/scanner/formats/formats.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { FolderFactsCache } from '../../../../storage/scanner/tags/folder-facts.ts';
import { tagsOf, TagTexts } from '../../../../storage/scanner/tags/tags.ts';
import { flac, m4a, mp3, opus } from '../../../fixtures/audio.ts';
import { frame, latin1, tag, utf16 } from '../../../fixtures/music/id3v2-frames.ts';
import { encodeText } from '../../../fixtures/music/code-pages.ts';

const folder = t.testdir({});
async function scan(name: string, bytes: Buffer): Promise<FileDescription> {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, bytes);
  return (await scanFile(path, { name })).description;
}

const uuid = (digit: string): string => [8, 4, 4, 4, 12].map((length) => digit.repeat(length)).join('-');

t.test('FLAC: names one by one, names to sort by, totals, loudness and MusicBrainz ids', async (t) => {
  const { tags, details } = await scan(
    'all.flac',
    flac({
      tags: {
        title: 'Both',
        comments: [
          ['ARTIST', 'Ann'],
          ['ARTIST', 'Ben'],
          ['ARTISTSORT', 'Ann, the one'],
          ['COMPOSER', 'Cat'],
          ['COMPILATION', '1'],
          ['TRACKNUMBER', '3'],
          ['TRACKTOTAL', '9'],
          ['DISCNUMBER', '1'],
          ['DISCTOTAL', '2'],
          ['LYRICS', 'la la'],
          ['REPLAYGAIN_TRACK_GAIN', '-7.25 dB'],
          ['REPLAYGAIN_TRACK_PEAK', '0.98'],
          ['REPLAYGAIN_ALBUM_GAIN', '-6 dB'],
          ['MUSICBRAINZ_TRACKID', uuid('a')],
          ['MUSICBRAINZ_ALBUMID', uuid('b')],
          ['MUSICBRAINZ_ARTISTID', uuid('c')],
        ],
      },
    }),
  );
  t.match(tags, { artist: 'Ann, Ben', albumArtist: 'Various Artists', track: 3, disc: 1 });
  t.match(details, {
    guessed: ['albumArtist'],
    compilation: true,
    artists: ['Ann', 'Ben'],
    composers: ['Cat'],
    tracks: 9,
    discs: 2,
    samplesPerSecond: 44_100,
    channels: 1,
    bitsPerSample: 16,
    hasLyrics: true,
    trackLoudness: { gainDb: -7.25, peak: 0.98 },
    albumLoudness: { gainDb: -6, peak: 0 },
    sort: { artist: 'Ann, the one' },
    musicBrainz: { recording: 'a'.repeat(32), release: 'b'.repeat(32), artists: ['c'.repeat(32)] },
  });
  t.ok(details.addedMs > Date.now() - 60_000 && details.changedMs > Date.now() - 60_000);
});

/** Puts the header of LAME into the first frame of a mono MP3, where its side information ends. */
function withLameHeader(
  audio: Buffer,
  { delay, padding }: { readonly delay: number; readonly padding: number },
): Buffer {
  const bytes = Buffer.from(audio);
  const at = 4 + 17;
  bytes.fill(0, 4, at + 60);
  bytes.write('Info\0\0\0\0LAME3.100', at, 'latin1');
  bytes.writeUIntBE(delay * 4_096 + padding, at + 8 + 21, 3);
  return bytes;
}

t.test('MP3: a compilation, the gap that LAME left, and "AC/DC" is one artist', async (t) => {
  const frames = [
    frame(3, 'TIT2', latin1('Song')),
    frame(3, 'TPE1', latin1('AC/DC')),
    frame(3, 'TCMP', latin1('1')),
    frame(3, 'TRCK', latin1('2/11')),
    frame(3, 'TSOP', utf16('AC DC')),
  ];
  const { tags, details } = await scan(
    'gap.mp3',
    Buffer.concat([tag(3, frames), withLameHeader(await mp3(), { delay: 576, padding: 1_234 })]),
  );
  t.match(tags, { artist: 'AC/DC', albumArtist: 'Various Artists', track: 2 });
  t.strictSame(details.artists, []);
  t.match(details, {
    compilation: true,
    encoderDelay: 576,
    encoderPadding: 1_234,
    tracks: 11,
    samplesPerSecond: 44_100,
    channels: 1,
    sort: { artist: 'AC DC' },
  });
});

t.test('Opus: gains by R128 are told as ReplayGain, and the samples to skip as delay', async (t) => {
  const { details } = await scan(
    'gain.opus',
    opus({
      tags: {
        comments: [
          ['R128_TRACK_GAIN', '-512'],
          ['R128_ALBUM_GAIN', '256'],
        ],
      },
    }),
  );
  t.match(details, {
    trackLoudness: { gainDb: 3 },
    albumLoudness: { gainDb: 6 },
    encoderDelay: 312,
    samplesPerSecond: 48_000,
  });
});

t.test(
  'the cover is the picture in the tags, else the one beside the file, else that of the album around a disc',
  async (t) => {
    const picture = Buffer.from('one picture');
    const other = Buffer.from('another picture');
    const inside = (await scan('covers/a.flac', flac({ tags: { cover: picture } }))).details.cover;
    t.equal(inside?.place, 'tags');
    writeFileSync(join(folder, 'covers', 'back.jpg'), other);
    writeFileSync(join(folder, 'covers', 'Cover.JPG'), picture);
    t.strictSame(
      (await scan('covers/b.flac', flac())).details.cover,
      { id: inside?.id, place: 'folder' },
      'equal pictures have one id',
    );
    for (const disc of ['CD 2', 'Disc.2', 'Disque 3', 'CD 4 - Live'])
      t.strictSame(
        (await scan(`covers/${disc}/c.flac`, flac())).details.cover,
        { id: inside?.id, place: 'folder' },
        disc,
      );
    t.equal((await scan('covers/Live/d.flac', flac())).details.cover, null);
  },
);

t.test('the facts of a folder hold until a file comes to it or leaves it', async (t) => {
  const surroundings = new FolderFactsCache();
  const path = join(folder, 'changing', 'a.flac');
  const picture = join(folder, 'changing', 'cover.jpg');
  const place = async (): Promise<string | undefined> =>
    (await scanFile(path, { surroundings })).description.details.cover?.place;
  mkdirSync(dirname(path));
  writeFileSync(path, flac());
  t.equal(await place(), undefined);
  t.equal(
    await surroundings.of(path),
    await surroundings.of(join(dirname(path), 'b.flac')),
    'a folder is looked at once',
  );
  // Times of files go on in steps of some milliseconds.
  await sleep(20);
  writeFileSync(picture, 'a picture');
  t.equal(await place(), 'folder');
  await sleep(20);
  rmSync(picture);
  t.equal(await place(), undefined);
});

t.test('a title that was cut at 30 bytes loses only its half character', async (t) => {
  const title = 'A雨停之后的城市把信寄给明年的自己';
  const sound = await mp3({ seconds: 0.2 });
  for (const [page, characters] of [
    ['gbk', 15],
    ['utf-8', 10],
  ] as const) {
    const cut = Buffer.concat([Buffer.of(0), encodeText(title, page).subarray(0, 30)]);
    const path = join(folder, `cut ${page}.mp3`);
    writeFileSync(path, Buffer.concat([tag(3, [frame(3, 'TIT2', cut)]), sound]));
    t.equal((await scanFile(path)).description.tags.title, title.slice(0, characters), page);
  }
});

t.test('the code page is that of the album, whatever else lies in the folder', async (t) => {
  // Город после дождя, Письмо самому себе and Ночной трамвай in KOI8; 雨停之后的城市 and 把信寄给明年的自己 in GBK
  const albums = {
    Russian: [
      'e7cfd2cfc420d0cfd3ccc520c4cfd6c4d1',
      'f0c9d3d8cdcf20d3c1cdcfcdd520d3c5c2c5',
      'eecfdececfca20d4d2c1cdd7c1ca',
    ],
    Chinese: ['d3eacda3d6aebaf3b5c4b3c7cad0', 'b0d1d0c5bcc4b8f8c3f7c4eab5c4d7d4bcba'],
  };
  const files = Object.entries(albums).flatMap(([album, titles]) =>
    titles.map((title, i) => ({ album, title, path: join(folder, 'mixed', `${album} ${i}.mp3`) })),
  );
  mkdirSync(join(folder, 'mixed'));
  const sound = await mp3({ seconds: 0.2 });
  for (const { album, title, path } of files) {
    writeFileSync(
      path,
      Buffer.concat([
        tag(3, [
          frame(3, 'TALB', latin1(album)),
          frame(3, 'TIT2', Buffer.concat([Buffer.of(0), Buffer.from(title, 'hex')])),
        ]),
        sound,
      ]),
    );
  }
  const surroundings = new FolderFactsCache();
  const titles: string[] = [];
  for (const { path } of files) titles.push((await scanFile(path, { surroundings })).description.tags.title);
  t.strictSame(titles, [
    'Город после дождя',
    'Письмо самому себе',
    'Ночной трамвай',
    '雨停之后的城市',
    '把信寄给明年的自己',
  ]);
});

t.test('lyrics beside a file are its lyrics', async (t) => {
  mkdirSync(join(folder, 'sung'));
  writeFileSync(join(folder, 'sung', 'A.lrc'), '[00:01.00]la');
  t.equal((await scan('sung/a.flac', flac())).details.hasLyrics, true);
  t.equal((await scan('sung/b.flac', flac())).details.hasLyrics, false);
});

/** Title, artist, album and album artist, and which of all are guesses. */
async function shown(name: string, fields: Readonly<Record<string, string>>): Promise<readonly string[]> {
  const { tags, details } = await scan(name, flac({ tags: { comments: Object.entries(fields) } }));
  return [tags.title, tags.artist, tags.album, tags.albumArtist, details.guessed.join(' '), details.artists.join()];
}

t.test('a field has the texts of its own tags, although another field begins with the same name', async (t) => {
  for (const fields of [
    ['ALBUMARTIST', 'ARTIST'],
    ['ARTIST', 'ALBUMARTIST'],
  ]) {
    const comments = fields.flatMap((field): [string, string][] =>
      field === 'ARTIST'
        ? [
            [field, 'Nora'],
            [field, 'Ivo'],
          ]
        : [[field, 'Nora']],
    );
    const { tags } = await scan('two.flac', flac({ tags: { comments } }));
    t.strictSame([tags.artist, tags.albumArtist], ['Nora, Ivo', 'Nora'], fields.join());
  }
  for (const [version, artist, albumArtist, joint] of [
    [2, 'TP1', 'TP2', '/'],
    [3, 'TPE1', 'TPE2', '/'],
    [4, 'TPE1', 'TPE2', ', '],
  ] as const) {
    const frames = [
      frame(version, artist, latin1('Nora')),
      frame(version, artist, latin1('Ivo')),
      frame(version, albumArtist, latin1('Nora')),
    ];
    const { tags } = await scan('two.mp3', Buffer.concat([tag(version, frames), await mp3()]));
    t.strictSame([tags.artist, tags.albumArtist], [`Nora${joint}Ivo`, 'Nora'], `ID3v2.${version}`);
  }
});

t.test('the words of a ripper that knows no names are no tags', async (t) => {
  const tags = {
    ARTIST: 'Unknown Artist',
    ALBUMARTIST: 'Unbekannter Künstler',
    ALBUM: 'Unknown Album (12.3.2009 4:11:32)',
  };
  for (const TITLE of ['Track 1', 'AudioTrack 01', 'Titel 3', 'Piste 12', 'Трек 4']) {
    t.strictSame(
      await shown('Nora Feld/Blue Hour/01 Lantern Street.flac', { ...tags, TITLE }),
      ['Lantern Street', 'Nora Feld', 'Blue Hour', '', 'title artist album track', ''],
      TITLE,
    );
  }
  t.strictSame(await shown('Track 01.flac', { ...tags, TITLE: 'Track 1' }), [
    'Track 01',
    '',
    tags.ALBUM,
    '',
    'title album track',
    '',
  ]);
  t.strictSame(await shown('x7.flac', { ...tags, TITLE: 'Track 1' }), [
    'Track 1',
    '',
    tags.ALBUM,
    '',
    'title album',
    '',
  ]);
  for (const TITLE of ['Track', 'Track 1 - Boats', 'Soundtrack 1', 'Titel 3 Mal']) {
    t.strictSame(
      await shown('Nora Feld/Blue Hour/01.flac', { TITLE, ARTIST: 'Unknown Mortals', ALBUM: 'Unknown Pleasures' }),
      [TITLE, 'Unknown Mortals', 'Unknown Pleasures', '', 'track', ''],
    );
  }
});

t.test(
  'a song without an album is of the album of its folder, if that is by the same artist or by several',
  async (t) => {
    const album = async (name: string, ARTIST: string): Promise<readonly string[]> =>
      (await shown(name, { TITLE: 'Boats', ARTIST })).slice(1, 4);
    for (const artist of ['Nora Feld feat. Ivo Stern', 'Nora Feld & Ivo Stern'])
      t.strictSame(await album('Nora Feld/Blue Hour/a.flac', artist), [artist, 'Blue Hour', 'Nora Feld']);
    for (const artist of ['Nora Feld', 'NORA FELD', 'Nora-Feld'])
      t.strictSame(await album('Nora Feld/Blue Hour/a.flac', artist), [artist, 'Blue Hour', '']);
    t.strictSame(await album('!!!/First/a.flac', '!!!'), ['!!!', 'First', '']);
    t.strictSame(await album('Various Artists/Winter Hits/a.flac', 'Ivo Stern'), [
      'Ivo Stern',
      'Winter Hits',
      'Various Artists',
    ]);
    t.strictSame(await album('Nora Feld/Blue Hour/a.flac', 'Ivo Stern'), ['Ivo Stern', '', '']);
    t.strictSame(await album('Unknown Artist/Blue Hour/a.flac', 'Ivo Stern'), ['Ivo Stern', '', '']);
  },
);

t.test('names are looked at only for a file that lacks a title, an artist, an album or a track number', async (t) => {
  let looks = 0;
  const folderNames = { numbers: new Set<string>(), isNumbered: false, artists: new Set<string>(), artist: '' };
  const read = (common: Readonly<Record<string, string>>): void => {
    const parsed = { format: {}, common: { ...common, trackNumber: 1 }, native: {} };
    tagsOf(parsed, new TagTexts(parsed, String), {
      name: 'a.mp3',
      folder: {
        get songNames() {
          return ((looks += 1), folderNames);
        },
      },
    });
  };
  read({ title: 'Boats', artist: 'Ivo Stern', album: 'First' });
  t.equal(looks, 0);
  read({ title: 'Boats', artist: 'Ivo Stern' });
  t.equal(looks, 1);
});

t.test('lyrics with times in an MP3 are its lyrics', async (t) => {
  const sung = frame(3, 'SYLT', Buffer.concat([Buffer.from('\0eng\x02\x01\0la\0', 'latin1'), Buffer.alloc(4)]));
  t.equal(
    (await scan('timed.mp3', Buffer.concat([tag(3, [frame(3, 'TIT2', latin1('Sung')), sung]), await mp3()]))).details
      .hasLyrics,
    true,
  );
});

t.test('an MP4 file is called by what is in it', async (t) => {
  const aac = m4a();
  t.match(await scan('a.m4a', aac), { codec: 'aac', suffix: 'm4a' });
  for (const [name, codec] of [
    ['Opus', 'opus'],
    ['fLaC', 'flac'],
    ['alac', 'alac'],
    ['ac-3', 'ac-3'],
    ['ec-3', 'ec-3'],
    ['.mp3', 'mp3'],
  ] as const) {
    const bytes = Buffer.from(aac);
    bytes.write(name, bytes.indexOf('mp4a'), 'latin1');
    t.match(await scan(`${codec}.m4a`, bytes), { codec, suffix: 'm4a' });
  }
});

t.test('the edit list of an MP4 file says what its encoder added', async (t) => {
  const { details } = await scan('edited.m4a', m4a({ silence: [1_024, 300] }));
  t.match(details, { encoderDelay: 1_024, encoderPadding: 300 });
});

t.test('every kind of file is served with its media type', async (t) => {
  const types = {
    mp3: 'audio/mpeg',
    mp2: 'audio/mpeg',
    mp1: 'audio/mpeg',
    spx: 'audio/ogg',
    oga: 'audio/ogg',
    opus: 'audio/ogg',
    m4a: 'audio/mp4',
    flac: 'audio/flac',
    wv: 'audio/x-wavpack',
  };
  for (const [suffix, type] of Object.entries(types)) t.equal(contentTypeOf(suffix), type, suffix);
  t.equal(contentTypeOf('exe'), 'application/octet-stream');
});
