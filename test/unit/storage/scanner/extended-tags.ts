// Credits, works and release facts: the same song tagged in every kind of tag gives the same details.
import t from 'tap';
import { CONTRIBUTORS_MAX, TAG_CHARACTERS_MAX, VALUE_BYTES_MAX } from '../../../../lib/limits.ts';
import { type ExtendedTags, NO_EXTENDED_TAGS } from '../../../../lib/music/extended-tags.ts';
import { decodeHolding, encodeHolding } from '../../../../lib/music/song.ts';
import {
  apeFile,
  asfFile,
  type Fields,
  flacFile,
  id3File,
  id3Tag,
  mp4File,
  scannerIn,
  wavWithId3,
} from '../../../fixtures/music/tagged-files.ts';

const scan = scannerIn(t.testdir({}));

/** As another computer receives them. */
async function read(file: Buffer): Promise<ExtendedTags & { readonly composers: readonly string[] }> {
  const description = await scan('song.bin', file);
  const { details } = decodeHolding(description, encodeHolding(description));
  const names = [...Object.keys(NO_EXTENDED_TAGS), 'composers'];
  return Object.fromEntries(Object.entries(details).filter(([name]) => names.includes(name))) as never;
}

const EXPECTED = {
  ...NO_EXTENDED_TAGS,
  composers: ['Anton Weidlich', 'Ida Feld'],
  discTitle: 'Night',
  albumVersion: 'Deluxe Edition',
  releaseDate: '2015-03-02',
  originalReleaseDate: '1971',
  releaseTypes: ['album', 'live'],
  recordLabels: ['Harbour A/S'],
  bpm: 96,
  explicit: 'explicit',
  isrcs: ['DEAB11500001'],
  moods: ['Calm', 'Warm'],
  groupings: ['Late works'],
  works: ['Sinfonia, Op. 27/2'],
  movements: [{ name: 'Adagio', number: 2, count: 4 }],
  contributors: [
    { role: 'conductor', name: 'Marta Quiroga' },
    { role: 'lyricist', name: 'Uma Reyl' },
    { role: 'remixer', name: 'Bo Tamm' },
    { role: 'producer', name: 'Ray Olm' },
    { role: 'performer', name: 'Kit Arden', subRole: 'piano' },
  ],
  comment: 'Second take',
};

/** Fields that formats without a name of their own keep under the Vorbis one. */
const FREE_FORM = { ALBUMVERSION: 'Deluxe Edition', ITUNESADVISORY: '1', WORK: 'Sinfonia, Op. 27/2' };
const MOVEMENT = { MOVEMENTNAME: 'Adagio', MOVEMENT: '2', MOVEMENTTOTAL: '4' };
const PLAIN = {
  DISCSUBTITLE: 'Night',
  ORIGINALYEAR: '1971',
  LABEL: 'Harbour A/S',
  ISRC: 'de-ab1-15-00001',
  MOOD: ['Calm', 'Warm'],
  CONDUCTOR: 'Marta Quiroga',
  LYRICIST: 'Uma Reyl',
  PRODUCER: 'Ray Olm',
  PERFORMER: 'Kit Arden (piano)',
};
const VORBIS = {
  ...FREE_FORM,
  ...MOVEMENT,
  ...PLAIN,
  COMPOSER: EXPECTED.composers,
  BPM: '95.8',
  GROUPING: 'Late works',
  COMMENT: 'Second take',
};
const prefixed = (prefix: string, fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [prefix + name, value]));
const ID3 = {
  ...prefixed('TXXX:', FREE_FORM),
  TSST: 'Night',
  TPUB: 'Harbour A/S',
  TBPM: '96',
  TSRC: 'DEAB11500001',
  GRP1: 'Late works',
  MVNM: 'Adagio',
  MVIN: '2/4',
  TPE3: 'Marta Quiroga',
  TEXT: 'Uma Reyl',
  TPE4: 'Bo Tamm',
  'COMM:iTunNORM': ' 00000A2B 00000B1C',
  'COMM:': 'Second take',
};
const ID3V24 = {
  ...ID3,
  TCOM: EXPECTED.composers,
  TDRC: '2015-03-02',
  TDOR: '1971',
  TMOO: ['Calm', 'Warm'],
  'TXXX:MusicBrainz Album Type': ['album', 'live'],
  TIPL: ['producer', 'Ray Olm'],
  TMCL: ['piano', 'Kit Arden'],
};
const ID3V23 = {
  ...ID3,
  TCOM: 'Anton Weidlich/Ida Feld',
  TYER: '2015',
  TDAT: '0203',
  TORY: '1971',
  'TXXX:MOOD': 'Calm/Warm',
  'TXXX:MusicBrainz Album Type': 'album/live',
  IPLS: ['producer', 'Ray Olm', 'piano', 'Kit Arden'],
};

const FILES = {
  'Vorbis comments': flacFile({ ...VORBIS, DATE: '2015-03-02', RELEASETYPE: ['album', 'live'], REMIXER: 'Bo Tamm' }),
  APEv2: apeFile({ ...VORBIS, Year: '2015-03-02', MUSICBRAINZ_ALBUMTYPE: 'album; live', MixArtist: 'Bo Tamm' }),
  'ID3v2.4': id3File(4, ID3V24),
  'ID3v2.3': id3File(3, ID3V23),
  'ID3v2.4 inside WAV': wavWithId3(id3Tag(4, ID3V24)),
  'ID3v2.3 inside WAV': wavWithId3(id3Tag(3, ID3V23)),
  MP4: mp4File(
    {
      ...prefixed('----:', { ...PLAIN, REMIXER: 'Bo Tamm', 'MusicBrainz Album Type': ['album', 'live'] }),
      '----:MusicBrainz Album Comment': 'Deluxe Edition',
      '©wrt': 'Anton Weidlich; Ida Feld',
      '©day': '2015-03-02T08:00:00Z',
      '©grp': 'Late works',
      '©wrk': 'Sinfonia, Op. 27/2',
      '©mvn': 'Adagio',
      '©cmt': 'Second take',
    },
    { tmpo: 96, rtng: 4, '©mvi': 2, '©mvc': 4 },
  ),
  ASF: asfFile({
    ...FREE_FORM,
    ...MOVEMENT,
    'WM/Composer': EXPECTED.composers,
    'WM/SetSubTitle': 'Night',
    'WM/Year': '2015-03-02',
    'WM/OriginalReleaseYear': '1971',
    'MusicBrainz/Album Type': ['album', 'live'],
    'WM/Publisher': 'Harbour A/S',
    'WM/BeatsPerMinute': '96',
    'WM/ISRC': 'DEAB11500001',
    'WM/Mood': 'Calm;Warm',
    'WM/ContentGroupDescription': 'Late works',
    'WM/Conductor': 'Marta Quiroga',
    'WM/Writer': 'Uma Reyl',
    'WM/ModifiedBy': 'Bo Tamm',
    'WM/Producer': 'Ray Olm',
    Performer: 'Kit Arden (piano)',
    Description: 'Second take',
  }),
};

for (const [kind, file] of Object.entries(FILES))
  t.test(`all extended tags are read from ${kind}`, async (t) => t.strictSame(await read(await file), EXPECTED));

t.test('TIT1 is the grouping, unless iTunes has put the work there', async (t) => {
  const both = async (fields: Fields) => {
    const { groupings, works } = await read(await id3File(3, fields));
    return { groupings, works };
  };
  t.strictSame(await both({ TIT1: 'Summer' }), { groupings: ['Summer'], works: [] });
  t.strictSame(await both({ TIT1: 'Sinfonia', GRP1: 'Summer' }), { groupings: ['Summer'], works: ['Sinfonia'] });
  t.strictSame(await both({ TIT1: 'Sinfonia', MVNM: 'Adagio' }), { groupings: [], works: ['Sinfonia'] });
});

t.test('the data that programs keep in comments is no comment', async (t) => {
  const hex = ' 00000000 00000210 000007E8 0000000000A2F608';
  const frames = { 'COMM:iTunSMPB': hex, 'COMM:iTunPGAP': '0', 'COMM:Songs-DB_Custom1': 'x', 'COMM:': hex };
  t.equal((await read(await id3File(3, frames))).comment, '');
  t.equal((await read(flacFile({ COMMENT: ['9A0B3C0D', 'Live\r\nin 1981'] }))).comment, 'Live in 1981');
});

t.test('values that make no sense are left out', async (t) => {
  const fields = { BPM: 'fast', ISRC: '000000000000', ITUNESADVISORY: '0', MOVEMENT: '2', MOOD: ' ; ', WORK: '\u0007' };
  t.strictSame(await read(flacFile(fields)), { ...NO_EXTENDED_TAGS, composers: [] });
  t.equal((await read(flacFile({ ITUNESADVISORY: '2' }))).explicit, 'clean');
});

t.test('huge tags are cut, and cost the song none of its other details', async (t) => {
  t.equal((await read(flacFile({ COMMENT: 'la '.repeat(50_000) }))).comment.length, TAG_CHARACTERS_MAX);
  const players = Array.from({ length: 500 }, (_, i) => `Player ${i} (violin)`);
  t.equal((await read(flacFile({ PERFORMER: players }))).contributors.length, CONTRIBUTORS_MAX);
  const file = flacFile({ WORK: 'Sinfonia', PERFORMER: players.map((name) => name.padEnd(500, '夜')) });
  t.ok(encodeHolding(await scan('song.flac', file)).byteLength <= VALUE_BYTES_MAX);
  const { works, contributors } = await read(file);
  t.strictSame([works, contributors], [['Sinfonia'], []]);
});
