// Positions, dates, artists, genres and gains, in the many forms that taggers and people write them.
import { join } from 'node:path';
import t from 'tap';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { flac, id3v1 } from '../../../fixtures/audio.ts';
import { frame, latin1, tag, utf16 } from '../../../fixtures/music/id3v2-frames.ts';
import {
  apeFile,
  type Fields,
  flacFile,
  id3File,
  mp4File,
  scannerIn,
  wavWithId3,
} from '../../../fixtures/music/tagged-files.ts';

const scan = scannerIn(t.testdir({}));
const SONG = { TITLE: 'Boats', ARTIST: 'Lena Voss', ALBUM: 'Blue Hour' };
const scanFlac = (fields: Fields, name = 'song.flac') => scan(name, flacFile({ ...SONG, ...fields }));
const uuid = (digit: string): string => [8, 4, 4, 4, 12].map((length) => digit.repeat(length)).join('-');

async function positionOf(fields: Fields, name?: string): Promise<string> {
  const { tags } = await scanFlac(fields, name);
  return `${tags.disc}.${tags.track}`;
}

t.test('a disc without a number in its tags has that of its folder', async (t) => {
  const folders = ['CD2', 'cd 02', 'Disc 2', 'Disk_2', 'CD-2', 'Disc 2 - Night', 'Blue Hour CD2', 'Blue Hour (Disc 2)'];
  for (const folder of folders) t.equal(await positionOf({ TRACKNUMBER: '3' }, `Lena/${folder}/a.flac`), '2.3', folder);
  for (const folder of ['Disco 80s', 'Discovery 2', 'CD', 'Vol. 2', 'CD2/Other Album', 'Disco 2000'])
    t.equal(await positionOf({ TRACKNUMBER: '3' }, `Lena/${folder}/a.flac`), '0.3', folder);
  t.equal(await positionOf({ TRACKNUMBER: '3', DISCNUMBER: '1' }, 'Lena/CD2/a.flac'), '1.3', 'the tag counts');
  t.strictSame((await scanFlac({ TRACKNUMBER: '3' }, 'Lena/CD2/a.flac')).details.guessed, ['disc']);
});

t.test('each side of a record is a disc', async (t) => {
  const sides = { A1: '1.1', a2: '1.2', 'B-1': '2.1', B: '2.1', 'C03/12': '3.3', D4: '4.4' };
  for (const [TRACKNUMBER, position] of Object.entries(sides)) t.equal(await positionOf({ TRACKNUMBER }), position);
  for (const TRACKNUMBER of ['N/A', 'T01', 'I']) t.equal(await positionOf({ TRACKNUMBER }), '0.0', TRACKNUMBER);
  t.equal(await positionOf({ TRACKNUMBER: 'B1', DISCNUMBER: '1' }), '2.1', 'both sides are on the first record');
  t.equal(await positionOf({ TRACKNUMBER: 'C1', DISCNUMBER: '2' }), '3.1');
  t.equal(await positionOf({ TRACKNUMBER: 'B1', DISCNUMBER: '2' }), '4.1', 'the second record starts at A again');
  t.equal(await positionOf({ TRACKNUMBER: 'A1' }, 'Set/Disc 2/a.flac'), '3.1');
  t.match(await scan('side.mp3', await id3File(3, { TRCK: 'B2' })), {
    tags: { disc: 2, track: 2 },
    details: { discTitle: 'Side B' },
  });
});

t.test('a track number may include its disc', async (t) => {
  const numbers = { '2.03': '2.3', 'CD2-11': '2.11', '3/12': '0.3', '3 of 12': '0.3', '3-12': '0.3', Bonus: '0.0' };
  for (const [TRACKNUMBER, position] of Object.entries(numbers))
    t.equal(await positionOf({ TRACKNUMBER }), position, TRACKNUMBER);
});

t.test('a track without a number in its tags has that of its file name', async (t) => {
  t.equal(await positionOf({}, 'One/03 - Boats.flac'), '0.3');
  t.equal(await positionOf({}, 'Two/2-03 Boats.flac'), '2.3');
  t.equal(await positionOf({ TRACKNUMBER: '3' }, 'Three/2-03 Boats.flac'), '2.3', 'the name adds the disc');
  t.equal(await positionOf({ TRACKNUMBER: '15' }, 'Four/2-03 Boats.flac'), '0.15', 'unless it counts differently');
  for (const TITLE of ['99 Luftballons', '21 Guns', '5. Sinfonie', '1-800-273-8255', '22 - Over Soon'])
    t.equal(await positionOf({ TITLE }, `Titles/${TITLE}/${TITLE}.flac`), '0.0', TITLE);
  t.equal(await positionOf({ ALBUM: [] }, 'Mix/07 Boats.flac'), '0.0', 'a single is no track of its folder');
});

t.test('dates are read as far as they are certain', async (t) => {
  const dates = {
    '1981-05-24': '1981-05-24',
    '1981-05-24T07:00:00Z': '1981-05-24',
    '1981/5/4': '1981-05-04',
    '19810524': '1981-05-24',
    '1981年5月24日': '1981-05-24',
    '24.05.1981': '1981-05-24',
    '4. 5. 1981': '1981-05-04',
    '24/05/1981': '1981-05-24',
    '05/24/1981': '1981-05-24',
    '1981-05': '1981-05',
    '1981-02-30': '1981-02',
    '03/04/1981': '',
    '1981-00-00': '',
    '1981-1985': '',
    'May 24, 1981': '1981-05-24',
    '4th Sep 1981': '1981-09-04',
    'March 1981': '1981-03',
    'Summer 1981': '',
    '℗ 1981': '',
    ' 1981 ': '',
  };
  for (const [DATE, releaseDate] of Object.entries(dates)) {
    const { tags, details } = await scanFlac({ DATE });
    t.strictSame([tags.year, details.releaseDate], [1981, releaseDate], DATE);
  }
  for (const DATE of ['0000', 'unknown', '24', '123456']) t.equal((await scanFlac({ DATE })).tags.year, 0, DATE);
  t.equal((await scanFlac({ DATE: 'unknown', YEAR: '1995' })).tags.year, 1995);
});

t.test('a reissue has the year of its first edition, and both dates', async (t) => {
  const datesOf = async (name: string, file: Buffer): Promise<unknown[]> => {
    const { tags, details } = await scan(name, file);
    return [tags.year, details.releaseDate, details.originalReleaseDate];
  };
  const reissue = flacFile({ DATE: '2015-03-02', ORIGINALDATE: '1971-11-08', ORIGINALYEAR: '1971' });
  t.strictSame(await datesOf('a.flac', reissue), [1971, '2015-03-02', '1971-11-08']);
  t.strictSame(await datesOf('a.flac', flacFile({ DATE: '1971', RELEASEDATE: '2015' })), [1971, '2015', '']);
  t.strictSame(await datesOf('a.flac', flacFile({ DATE: '1971', ORIGINALDATE: '2015' })), [1971, '', '']);
  const old = await id3File(3, { TYER: '2015', TDAT: '0203', TORY: '1971' });
  t.strictSame(await datesOf('a.mp3', old), [1971, '2015-03-02', '1971']);
  t.strictSame(await datesOf('a.mp3', await id3File(4, { TDRL: '1990-02-03' })), [1990, '1990-02-03', '']);
});

t.test('guests are artists of their own, after the main artist', async (t) => {
  const credits = {
    'Lena Voss feat. Kit Arden': ['Lena Voss', 'Kit Arden'],
    'Lena Voss Ft Kit': ['Lena Voss', 'Kit'],
    'Lena Voss (featuring Kit Arden)': ['Lena Voss', 'Kit Arden'],
    'Lena Voss [feat.Kit (UK)]': ['Lena Voss', 'Kit (UK)'],
    'Lena Voss feat. Kit Arden, Ray Olm & Bo Tamm': ['Lena Voss', 'Kit Arden', 'Ray Olm', 'Bo Tamm'],
    'Lena Voss feat. Salt, Sand & Stone': ['Lena Voss', 'Salt, Sand & Stone'],
    'Lena Voss feat. Kit Arden & the Tides': ['Lena Voss', 'Kit Arden & the Tides'],
    'Salt & Stone feat. Kit': ['Salt & Stone', 'Kit'],
    'Small Feat feat. Kit': ['Small Feat', 'Kit'],
    'Lena Voss; Uma Reyl ft. Kit': ['Lena Voss', 'Uma Reyl', 'Kit'],
    'Lena Voss / Ray Olm': ['Lena Voss', 'Ray Olm'],
  };
  for (const [ARTIST, artists] of Object.entries(credits)) {
    const { tags, details } = await scanFlac({ ARTIST });
    t.strictSame([tags.artist, details.artists], [ARTIST, artists]);
  }
  t.strictSame((await scan('Lena feat. Kit - Boats.flac', flac())).details.artists, ['Lena', 'Kit'], 'in a file name');
  t.strictSame((await scanFlac({ ALBUMARTIST: 'Lena feat. Kit' })).details.albumArtists, ['Lena', 'Kit']);
});

t.test('a name that only looks like several stays whole', async (t) => {
  for (const ARTIST of ['On/Off Switch', 'Salt, Sand & Stone', 'Feather Weight', 'Soft Loft'])
    t.strictSame((await scanFlac({ ARTIST })).details.artists, [], ARTIST);
  for (const ARTIST of ['Small Feat', 'Small Feat & Friends', 'The Ft. Worth Trio', '40 Ft. Tide'])
    t.strictSame((await scanFlac({ ARTIST })).details.artists, [ARTIST], ARTIST);
});

t.test('a tag that lists the artists decides what they are', async (t) => {
  const artistsOf = async (fields: Fields) => (await scanFlac(fields)).details.artists;
  t.strictSame(await artistsOf({ ARTIST: 'Lena & Bo', ARTISTS: ['Lena', 'Bo'] }), ['Lena', 'Bo']);
  t.strictSame(await artistsOf({ ARTIST: 'Lena & Bo', ARTISTS: ['Bo', 'Lena'] }), ['Lena', 'Bo']);
  t.strictSame(await artistsOf({ ARTIST: 'Lena & Bo', ARTISTS: 'Lena;Bo' }), ['Lena', 'Bo']);
  t.strictSame(await artistsOf({ ARTIST: 'Lena; Bo', ARTISTS: 'Lena; Bo' }), ['Lena', 'Bo']);
  t.strictSame(await artistsOf({ ARTIST: 'Lena feat. Bo', ARTISTS: 'Lena' }), ['Lena', 'Bo']);
  t.strictSame(await artistsOf({ ARTIST: 'dot;dash', ARTISTS: 'dot;dash' }), []);
  t.strictSame(await artistsOf({ ARTIST: 'dot;dash & Bo', ARTISTS: ['dot;dash', 'Bo'] }), ['dot;dash', 'Bo']);
  const twoIds = { MUSICBRAINZ_ARTISTID: `${uuid('a')};${uuid('b')}` };
  t.strictSame(await artistsOf({ ARTIST: 'Lena;Bo', ARTISTS: 'Lena;Bo', ...twoIds }), ['Lena', 'Bo']);
  const { details } = await scanFlac({ ALBUMARTIST: 'Lena & Bo', ALBUMARTISTS: ['Lena', 'Bo'] });
  t.strictSame(details.albumArtists, ['Lena', 'Bo']);
});

t.test('in old ID3 tags a slash separates artists only where something else says so', async (t) => {
  const artistsOf = async (fields: Fields) => (await scan('a.mp3', await id3File(3, fields))).details.artists;
  t.strictSame(await artistsOf({ TPE1: 'Lena Voss / Ray Olm' }), ['Lena Voss', 'Ray Olm']);
  t.strictSame(await artistsOf({ TPE1: ['Lena', 'On/Off'] }), ['Lena', 'On/Off']);
  t.strictSame(await artistsOf({ TPE1: 'On/Off feat. Kit' }), ['On/Off', 'Kit']);
  t.strictSame(await artistsOf({ TPE1: 'On/Off Switch' }), []);
  t.strictSame(await artistsOf({ TPE1: 'On/Off', 'TXXX:ARTISTS': 'On/Off' }), []);
  t.strictSame(await artistsOf({ TPE1: 'On/Off & Bo', 'TXXX:ARTISTS': 'On/Off/Bo' }), ['On/Off', 'Bo']);
  const twoIds = { 'TXXX:MusicBrainz Artist Id': `${uuid('a')}/${uuid('b')}` };
  t.strictSame(await artistsOf({ TPE1: 'Lena/Bo', 'TXXX:ARTISTS': 'Lena/Bo', ...twoIds }), ['Lena', 'Bo']);
  const oldest = await id3File(2, { TP1: 'Lena / Ray', TP2: 'Uma / Bo' });
  t.match((await scan('a.mp3', oldest)).details, { artists: ['Lena', 'Ray'], albumArtists: ['Uma', 'Bo'] });
  const inWav = wavWithId3(tag(3, [frame(3, 'TPE1', latin1('On/Off')), frame(3, 'TXXX', latin1('WORK\0Op. 27/2'))]));
  const { tags, details } = await scan('a.wav', inWav);
  t.strictSame([tags.artist, details.artists, details.works], ['On/Off', [], ['Op. 27/2']]);
});

t.test('several artists have sort names if the tags have one for each', async (t) => {
  const sortsOf = async (fields: Fields) =>
    (await scanFlac({ ARTIST: 'Lena Voss & Bo Tamm', ARTISTS: ['Lena Voss', 'Bo Tamm'], ...fields })).details
      .artistSorts;
  const both = ['Voss, Lena', 'Tamm, Bo'];
  for (const ARTISTSORT of [both, both.join(' & '), both.join('; '), both.join(' feat. ')])
    t.strictSame(await sortsOf({ ARTISTSORT }), both, String(ARTISTSORT));
  t.strictSame(await sortsOf({ ARTISTSORT: 'Voss', ARTISTS_SORT: both }), both);
  t.strictSame(await sortsOf({ ARTISTSORT: 'Voss, Lena' }), []);
  const album = await scanFlac({ ALBUMARTIST: ['Lena Voss', 'Bo Tamm'], ALBUMARTISTSORT: both });
  t.strictSame(album.details.albumArtistSorts, both);
});

t.test('sort names are found in the frames that older taggers use', async (t) => {
  const file = await id3File(3, { XSOP: 'Mori, Hikari', XSOA: 'Aoi', TSOT: 'Fune', 'TXXX:ALBUMARTISTSORT': 'Mori' });
  const { details } = await scan('a.mp3', file);
  t.strictSame(details.sort, { title: 'Fune', artist: 'Mori, Hikari', album: 'Aoi', albumArtist: 'Mori' });
});

t.test('a list of genres is split, and a single genre is not', async (t) => {
  const lists = [
    'Folk; Blues',
    'Folk;Blues;',
    'Folk, Blues',
    'Folk / Blues',
    'Folk|Blues',
    'Folk\\\\Blues',
    'Folk\0Blues',
  ];
  for (const GENRE of [...lists, 'Folk, & Blues', ['Folk; Blues', 'Folk']])
    t.strictSame((await scanFlac({ GENRE })).tags.genre, ['Folk', 'Blues'], JSON.stringify(GENRE));
  for (const GENRE of ['Drum & Bass', 'Hip-Hop/Rap', 'Rock (Hard, Heavy)', 'Rhythm and Blues'])
    t.strictSame((await scanFlac({ GENRE })).tags.genre, [GENRE]);
  t.strictSame((await scan('a.mp3', await id3File(3, { TCON: 'Soul; Jazz' }))).tags.genre, ['Soul', 'Jazz']);
  const many = Array.from({ length: 40 }, (_, i) => `Style ${i}`);
  t.strictSame((await scanFlac({ GENRE: many.join(';') })).tags.genre, many.slice(0, 16));
});

t.test('gains are decibels, with any unit or none', async (t) => {
  const loudnessOf = async (gain: string, peak: string | string[] = []) => {
    const fields = { REPLAYGAIN_TRACK_GAIN: gain, REPLAYGAIN_TRACK_PEAK: peak, replaygain_album_gain: gain };
    const { details } = await scanFlac(fields);
    t.equal(details.albumLoudness?.gainDb, details.trackLoudness?.gainDb);
    return details.trackLoudness;
  };
  for (const gain of ['-7.25 dB', '-7.25', '-7.25dB', '-7,25 dB', '-7.25 LU', ' \u22127.250000  DB '])
    t.strictSame(await loudnessOf(gain), { gainDb: -7.25, peak: 0 }, gain);
  for (const gain of ['+2.50 dB', '2.50']) t.strictSame(await loudnessOf(gain, '0,98'), { gainDb: 2.5, peak: 0.98 });
  t.strictSame(await loudnessOf('0', '-20 dB'), { gainDb: 0, peak: 0.1 });
  for (const gain of ['loud', '', '-725', '-14 LUFS', '1e999']) t.equal(await loudnessOf(gain), null, gain);
  const lower = await id3File(3, { 'TXXX:replaygain_track_gain': '-7.25 dB' });
  t.equal((await scan('a.mp3', lower)).details.trackLoudness?.gainDb, -7.25);
  const ape = await apeFile({ REPLAYGAIN_ALBUM_GAIN: '-3 dB' });
  t.equal((await scan('a.mp3', ape)).details.albumLoudness?.gainDb, -3);
});

t.test('texts are read in every encoding of ID3', async (t) => {
  const name = 'Märta Sjögren';
  const bigEndian = Buffer.from(name, 'utf16le').swap16();
  const encodings = [
    latin1(name),
    utf16(`${name}\0`),
    Buffer.concat([Buffer.of(1, 0xfe, 0xff), bigEndian]),
    Buffer.concat([Buffer.of(2), bigEndian]),
    Buffer.from(`\x03${name}`),
  ];
  const audio = await id3File(4, {});
  for (const text of encodings) {
    const { details } = await scan('a.mp3', Buffer.concat([tag(4, [frame(4, 'TCOM', text)]), audio]));
    t.strictSame(details.composers, [name]);
  }
  // "Город после дождя" in Windows-1251.
  const russian = Buffer.from('c3eef0eee420efeef1ebe520e4eee6e4ff', 'hex').toString('latin1');
  const frames = [frame(3, 'TIT2', latin1(russian)), frame(3, 'COMM', latin1(`rus\0${russian}`))];
  const { details } = await scan('a.mp3', Buffer.concat([tag(3, frames), audio]));
  t.equal(details.comment, 'Город после дождя');
  const oldest = id3v1({ title: 'Boats' });
  oldest.write(russian, 97, 'latin1');
  t.equal((await scan('a.mp3', Buffer.concat([audio, oldest]))).details.comment, 'Город после дождя');
});

t.test('the tracks of a cue sheet have guests and genres like other songs', async (t) => {
  const sheet = `REM GENRE "Folk; Blues"
    PERFORMER "Lena Voss"
    FILE "image.flac" WAVE
    TRACK 01 AUDIO
    INDEX 01 00:00:00
    TRACK 02 AUDIO
    PERFORMER "Lena Voss feat. Kit Arden"
    INDEX 01 00:00:05`;
  const { cue } = await scanFile(join(t.testdir({ 'image.flac': flacFile({}), 'image.cue': sheet }), 'image.flac'));
  t.strictSame(
    cue?.tracks.map(({ tags, details }) => [tags.genre.join('+'), details.artists.join('+')]),
    [
      ['Folk+Blues', ''],
      ['Folk+Blues', 'Lena Voss+Kit Arden'],
    ],
  );
});

t.test('the album artist is read under its other names, unless the usual tag has one', async (t) => {
  const files = {
    'space.mp3': await id3File(3, { TALB: 'Mix', 'TXXX:ALBUM ARTIST': 'AC/Dee' }),
    'joined.mp3': await id3File(4, { TALB: 'Mix', 'TXXX:AlbumArtist': 'AC/Dee' }),
    'ape.mp3': await apeFile({ Album: 'Mix', AlbumArtist: 'AC/Dee' }),
    'underscore.flac': flacFile({ ALBUM: 'Mix', ALBUM_ARTIST: 'AC/Dee' }),
    'free-form.m4a': mp4File({ '©alb': 'Mix', '----:ALBUM ARTIST': 'AC/Dee' }),
    'both.mp3': await id3File(3, { TALB: 'Mix', 'TXXX:ALBUM ARTIST': 'Other', TPE2: 'AC/Dee' }),
  };
  for (const [name, bytes] of Object.entries(files))
    t.equal((await scan(name, bytes)).tags.albumArtist, 'AC/Dee', name);
  t.same((await scanFlac({ ALBUM_ARTIST: ['Al Fen', 'Bea Gorse'] })).details.albumArtists, ['Al Fen', 'Bea Gorse']);
});
