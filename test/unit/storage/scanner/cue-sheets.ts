// The tracks that a scan finds for cue sheets in their many forms, and what it reports about broken ones.
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import t, { type Test } from 'tap';
import { CUE_SHEET_BYTES_MAX, CUE_TRACKS_MAX } from '../../../../lib/limits.ts';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { type FixtureTags, flac, mp3 } from '../../../fixtures/audio.ts';
import { cueSheet, cueTrack, withCueBlock } from '../../../fixtures/music/cue.ts';
import { frame, latin1, tag } from '../../../fixtures/music/id3v2-frames.ts';
import { home } from '../../../fixtures/whole-peer.ts';

const image = (tags: FixtureTags = {}): Buffer => flac({ seconds: 4, tags });
const IMAGE = image();
const lines = (...parts: readonly (string | readonly string[])[]): string => parts.flat().join('\n');

interface Result {
  readonly whole: FileDescription;
  readonly tracks: readonly FileDescription[];
  readonly titles: readonly string[];
  /** Start and end of each track, in frames. */
  readonly ranges: readonly (readonly unknown[])[];
  readonly problems: readonly string[];
  /** The sheet that is stored for restores. */
  readonly stored: string | undefined;
}

/** Writes the files into a new folder and scans one of them. */
async function scan(t: Test, files: Record<string, Buffer | string>, name = 'Image.flac'): Promise<Result> {
  const { music } = await home(t);
  for (const [file, content] of Object.entries({ [name]: IMAGE, ...files })) writeFileSync(join(music, file), content);
  const { description: whole, cue } = await scanFile(join(music, name));
  const tracks = cue?.tracks ?? [];
  return {
    whole,
    tracks,
    titles: tracks.map(({ tags }) => tags.title),
    ranges: tracks.map(({ excerpt }) => [excerpt?.startFrames, excerpt?.endFrames]),
    problems: cue?.problems.map(({ path, reason }) => `${basename(path)} ${reason}`) ?? [],
    stored: cue?.sheetBytes && Buffer.from(cue.sheetBytes).toString(),
  };
}

t.test('tracks cover the whole file: pauses stay with the previous track, and track 1 starts at zero', async (t) => {
  const sheet = lines(
    'FILE "Image.wav" WAVE',
    cueTrack(1, 'One', '00 00:00:00', '01 00:00:32'),
    cueTrack(2, 'Two', '00 00:01:00', '01 00:01:30', '02 00:02:00'),
    ['TRACK 03 AUDIO', 'PREGAP 00:02:00', 'INDEX 01 00:03:00'],
  );
  const { whole, tracks, ranges, problems } = await scan(t, { 'Image.cue': sheet });
  t.same(ranges, [
    [0, 105],
    [105, 225],
    [225, null],
  ]);
  t.same(
    tracks.map(({ durationMs }) => durationMs),
    [1_400, 1_600, 1_000],
  );
  t.same(
    tracks.map(({ excerpt }) => excerpt?.index),
    [1, 2, 3],
  );
  for (const { song, file } of tracks) t.same([song, file], [whole.song, whole.file]);
  t.same(whole.tags, (await scan(t, {})).whole.tags, 'the whole file is described as without a sheet');
  t.same(problems, []);
});

t.test('encodings, line endings, letter case and quoting do not change the tracks', async (t) => {
  const text = cueSheet('Image.wav', ['Café', 'Straße']);
  const forms: Record<string, Buffer | string> = {
    'UTF-8 with a BOM': `\ufeff${text}`,
    'UTF-16LE': Buffer.from(`\ufeff${text}`, 'utf16le'),
    'UTF-16LE without a BOM': Buffer.from(text, 'utf16le'),
    'UTF-16BE': Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
    'Latin-1': Buffer.from(text, 'latin1'),
    'Latin-1 with CR': Buffer.from(text.replaceAll('\r\n', '\r'), 'latin1'),
    'decomposed accents': text.normalize('NFD'),
    LF: text.replaceAll('\r\n', '\n'),
    CR: text.replaceAll('\r\n', '\r'),
    'lower-case commands': text.replace(/\b[A-Z]{3,}\b/g, (word) => word.toLowerCase()),
    tabs: text.replace(/(?<=^|[A-Z]) +/gm, '\t'),
    'no quotes': text.replaceAll('"', ''),
    'Ctrl+Z at the end': `${text.trimEnd()}\x1a`,
  };
  const shown = ({ tracks, ranges, problems }: Result): unknown => [tracks.map(({ tags }) => tags), ranges, problems];
  const expected = await scan(t, { 'Sheet.cue': text });
  t.same(expected.titles, ['Café', 'Straße']);
  for (const [form, sheet] of Object.entries(forms))
    t.same(shown(await scan(t, { 'Sheet.CUE': sheet })), shown(expected), form);
});

t.test('old code pages are detected', async (t) => {
  const cases = [
    [
      ['c3eef0eee420efeef1ebe520e4eee6e4ff', 'c2e5f0e0'],
      ['Город после дождя', 'Вера'],
    ],
    [
      ['d3eabaf3b5c4b3c7cad0', 'b3c2d0a1b1b1'],
      ['雨后的城市', '陈小北'],
    ],
    [
      ['82b382ad82e782cc89d4', '89c482cc8e7682a28f6f'],
      ['さくらの花', '夏の思い出'],
    ],
  ] as const;
  for (const [encoded, titles] of cases) {
    const sheet = cueSheet(
      'Image.wav',
      encoded.map((hex) => Buffer.from(hex, 'hex').toString('latin1')),
    );
    t.same((await scan(t, { 'Image.cue': Buffer.from(sheet, 'latin1') })).titles, titles);
  }
});

t.test('a sheet finds its file by name, by another extension or by its own name', async (t) => {
  const pairs = [
    ['Sheet.cue', 'Image.flac'],
    ['Sheet.cue', 'IMAGE.WAV'],
    ['Sheet.cue', 'Image'],
    ['Sheet.cue', 'C:\\Rips\\Harbour\\Image.ape'],
    ['image.cue', 'CDImage.wav'],
    ['Image.flac.cue', 'CDImage.wav'],
    ['Image.wav.cue', 'CDImage.wav'],
  ] as const;
  for (const [sheet, file] of pairs)
    t.same((await scan(t, { [sheet]: cueSheet(file, ['A', 'B']) })).titles, ['A', 'B'], `${sheet}: ${file}`);
  const other = await scan(t, { 'Image.cue': cueSheet('Other.wav', ['A', 'B']), 'Other.flac': IMAGE });
  t.same([other.titles, other.problems], [[], []], 'a sheet that names another file leaves this one alone');
});

t.test('several pairs share a folder, and their names give the disc numbers', async (t) => {
  const files = {
    'CD1.flac': IMAGE,
    'CD1.cue': cueSheet('Range.wav', ['A', 'B']),
    'CD2.flac': IMAGE,
    'CD2.cue': cueSheet('Range.wav', ['C', 'D']),
  };
  t.match((await scan(t, files, 'CD1.flac')).tracks, [{ tags: { title: 'A', disc: 1 } }, { tags: { title: 'B' } }]);
  t.match((await scan(t, files, 'CD2.flac')).tracks, [
    { tags: { title: 'C', disc: 2 }, details: { guessed: ['disc'] } },
    {},
  ]);
});

t.test('an album that is already split gets no tracks and no complaints', async (t) => {
  const appended = lines(
    'FILE "01.wav" WAVE',
    cueTrack(1, 'L', '01 00:00:00'),
    cueTrack(2, 'R', '00 00:03:00'),
    'FILE "02.wav" WAVE',
    'INDEX 01 00:00:00',
  );
  const prepended = lines(
    'FILE "01.wav" WAVE',
    cueTrack(1, 'L', '01 00:00:00'),
    'FILE "02.wav" WAVE',
    cueTrack(2, 'R', '00 00:00:00', '01 00:02:00'),
  );
  for (const sheet of [appended, prepended]) {
    for (const name of ['01.flac', '02.flac', 'Album.flac']) {
      const { titles, problems } = await scan(t, { 'Album.cue': sheet }, name);
      t.same([titles, problems], [[], []], name);
    }
  }
  const copied = cueSheet('Range.wav', ['A', 'B', 'C', 'D', 'E', 'F']);
  const { titles, problems } = await scan(t, {
    'Image.flac': image({ title: 'B', track: 2, comments: [['CUESHEET', copied]] }),
  });
  t.same([titles, problems], [[], []], "nor does a track that inherited the image's embedded sheet");
});

t.test('one number that is too high for a frame makes the whole sheet count hundredths of a second', async (t) => {
  const startsWith = async (last: string): Promise<unknown> => {
    const tracks = ['0:0:00', '0:1:40', last].map((time, i) => cueTrack(i + 1, 'A', `01 ${time}`));
    const { ranges } = await scan(t, { 'Image.cue': lines('FILE "Image.flac" WAVE', ...tracks) });
    return ranges.map(([start]) => start);
  };
  t.same(await startsWith('0:2:81'), [0, 105, 211]);
  t.same(await startsWith('0:2:74'), [0, 115, 224]);
});

t.test("a folder's only sheet divides its only audio file, unless something speaks against that", async (t) => {
  const only = { 'Old Name.cue': cueSheet('Old Name.wav', ['A', 'B']) };
  const found = await scan(t, { ...only, '._Image.flac': 'left by a Mac' });
  t.same([found.titles, found.problems], [['A', 'B'], []]);
  t.same((await scan(t, { ...only, 'Image.flac': image({ album: 'Harbour (Remastered)' }) })).titles, ['A', 'B']);

  const doubts = {
    'another audio file': { 'Other.flac': IMAGE },
    'another sheet': { 'Other.cue': cueSheet('Other.wav', ['C', 'D']) },
    'tags of another album': { 'Image.flac': image({ album: 'Meadow' }) },
  };
  for (const [doubt, files] of Object.entries(doubts)) {
    const { titles, problems } = await scan(t, { ...only, ...files });
    t.same(titles, [], doubt);
    t.match(problems[0], /refers to "Old Name.wav", which is not in its folder/);
  }

  const embedded = image({ comments: [['CUESHEET', cueSheet('Any.wav', ['Tag 1', 'Tag 2'])]] });
  t.same((await scan(t, { ...only, 'Image.flac': embedded })).titles, ['Tag 1', 'Tag 2']);
  const { tracks } = await scan(t, { ...only, 'Image.flac': withCueBlock(IMAGE, [[0], [88_200]]) });
  t.match(tracks[1], { tags: { title: 'B' }, excerpt: { startFrames: 150 } }, 'it names the tracks of a cue block');
  t.ok(tracks[1]?.details.guessed.includes('title'));
});

t.test('a sheet names an untagged track, as a guess, and never overrules a tag', async (t) => {
  const sheet = lines(
    ['REM DATE 1998', 'PERFORMER "Nora Feld"', 'TITLE "Harbour"'],
    ['FILE "First.wav" WAVE', ...cueTrack(1, 'Gull', '01 00:00:00')],
    ['FILE "Image.wav" WAVE', ...cueTrack(2, 'Tern', '01 00:00:00'), 'PERFORMER "Nora Feld feat. Bo Tamm"'],
  );
  const named = (tags: FixtureTags): Promise<Result> => scan(t, { 'Rip.cue': sheet, 'Image.flac': image(tags) });

  const { whole, tracks, problems, stored } = await named({});
  t.same([tracks, problems, stored], [[], [], sheet]);
  t.has(whole.tags, { title: 'Tern', album: 'Harbour', albumArtist: 'Nora Feld', track: 2, year: 1998 });
  t.same(whole.details.artists, ['Nora Feld', 'Bo Tamm']);
  t.same(whole.details.guessed, ['title', 'artist', 'album', 'albumArtist', 'track', 'year']);

  const partly = await named({ title: 'Track 07', artist: 'Ivo', album: 'Boats', track: 7 });
  t.has(partly.whole.tags, { title: 'Tern', artist: 'Ivo', album: 'Boats', albumArtist: '', track: 7 });
  t.has((await named({ title: 'Own' })).whole.tags, { title: 'Own', album: '', year: 0 });
});

t.test('a sheet can divide several files', async (t) => {
  const sheet = lines(
    ['FILE "A.wav" WAVE', 'TITLE "Harbour"'],
    cueTrack(1, 'One', '01 00:00:00'),
    cueTrack(2, 'Two', '01 00:02:00'),
    cueTrack(3, 'Three', '00 00:03:00'),
    ['FILE "B.wav" WAVE', 'INDEX 01 00:00:00'],
  );
  const files = { 'Album.cue': sheet, 'A.flac': IMAGE, 'B.flac': IMAGE };
  t.same((await scan(t, files, 'A.flac')).ranges, [
    [0, 150],
    [150, null],
  ]);
  const { tracks, ranges } = await scan(t, files, 'B.flac');
  t.same(ranges, [[0, null]]);
  t.match(tracks, [
    { tags: { title: 'Three', album: 'Harbour', track: 3 }, excerpt: { index: 1 }, details: { tracks: 3 } },
  ]);
});

t.test('data tracks are not songs', async (t) => {
  const last = await scan(t, {
    'Image.cue': lines(cueSheet('Image.wav', ['A', 'B']), 'TRACK 03 MODE2/2352', 'INDEX 01 61:00:00'),
  });
  t.same(
    [last.titles, last.ranges, last.problems],
    [
      ['A', 'B'],
      [
        [0, 75],
        [75, null],
      ],
      [],
    ],
  );
  const first = lines(
    'FILE "Image.wav" WAVE',
    'TRACK 01 MODE1/2352',
    'INDEX 01 00:00:00',
    cueTrack(2, 'A', '01 00:01:00'),
    cueTrack(3, 'B', '01 00:02:00'),
  );
  t.same((await scan(t, { 'Image.cue': first })).ranges, [
    [75, 150],
    [150, null],
  ]);
});

t.test('a repeated number is corrected, and a track without an index is reported', async (t) => {
  const twice = lines('FILE "Image.wav" WAVE', cueTrack(1, 'A', '01 00:00:00'), cueTrack(1, 'B', '01 00:01:00'));
  t.same(
    (await scan(t, { 'Image.cue': twice })).tracks.map(({ tags }) => tags.track),
    [1, 2],
  );
  const { titles, problems } = await scan(t, {
    'Image.cue': lines(cueSheet('Image.wav', ['A', 'B']), cueTrack(3, 'C')),
  });
  t.same(titles, ['A', 'B']);
  t.match(problems, [/^Image.cue gives no start time for cue track 3/]);
});

t.test("tags come from the sheet, then from the file, without the file's per-track details", async (t) => {
  const id = '11111111-2222-3333-4444-555555555555';
  const comments = [
    ...([
      ['MUSICBRAINZ_TRACKID', id],
      ['MUSICBRAINZ_RELEASETRACKID', id],
      ['MUSICBRAINZ_ALBUMID', id],
    ] as const),
    ...([
      ['REPLAYGAIN_TRACK_GAIN', '-3 dB'],
      ['REPLAYGAIN_ALBUM_GAIN', '-4 dB'],
      ['LYRICS', 'la'],
      ['TITLESORT', 'x'],
    ] as const),
  ];
  const file = image({ title: 'Whole', artist: 'Tagged', album: 'Tagged Album', year: 2001, genre: 'Jazz', comments });
  const bare = lines(
    'FILE "Image.wav" WAVE',
    cueTrack(1, undefined, '01 00:00:00'),
    cueTrack(2, 'Track02', '01 00:01:00'),
  );
  const { tracks, titles } = await scan(t, { 'Image.flac': file, 'Image.cue': bare });
  t.same(titles, ['Track 01', 'Track 02']);
  t.match(tracks[0]?.tags, { artist: 'Tagged', album: 'Tagged Album', year: 2001, genre: ['Jazz'], track: 1 });
  const { guessed, musicBrainz, trackLoudness, albumLoudness, hasLyrics, sort } = (tracks[0] as FileDescription)
    .details;
  t.strictSame(
    [guessed, trackLoudness, albumLoudness?.gainDb, hasLyrics, sort.title],
    [['title'], null, -4, false, ''],
  );
  t.strictSame([musicBrainz.recording, musicBrainz.track, musicBrainz.release], ['', '', id.replaceAll('-', '')]);

  const full = lines(
    ['REM GENRE "Folk Rock"', 'REM DISCNUMBER 2', 'REM REPLAYGAIN_ALBUM_GAIN -7.50 dB'],
    cueSheet('Image.wav', ['A', 'The "B" Side']),
    ['PERFORMER "Guest"', 'SONGWRITER "Writer"', 'ISRC DEA129800001', 'REM REPLAYGAIN_TRACK_GAIN +1.25 dB'],
  );
  const [first, second] = (await scan(t, { 'Image.flac': file, 'Image.cue': full })).tracks;
  const album = { album: 'Harbour', albumArtist: 'Nora Feld', disc: 2, year: 1998, genre: ['Folk Rock'] };
  t.strictSame(first?.tags, { ...album, title: 'A', artist: 'Nora Feld', track: 1 });
  t.strictSame(second?.tags, { ...album, title: 'The "B" Side', artist: 'Guest', track: 2 });
  t.strictSame(second?.details.guessed, []);
  t.match(second?.details, {
    composers: ['Writer'],
    isrcs: ['DEA129800001'],
    trackLoudness: { gainDb: 1.25 },
    albumLoudness: { gainDb: -7.5 },
  });

  const [untagged] = (await scan(t, { 'Image.cue': bare, 'Image.flac': IMAGE }, 'Ivo Stern - Boats.flac')).tracks;
  t.equal(untagged, undefined, 'an unrelated file is not divided');
  const [named] = (await scan(t, { 'Ivo Stern - Boats.cue': bare }, 'Ivo Stern - Boats.flac')).tracks;
  t.match(named?.tags, { artist: 'Ivo Stern', album: 'Boats' });
  t.strictSame(named?.details.guessed, ['title', 'artist', 'album']);
});

t.test('embedded sheets are read, and the best source wins', async (t) => {
  const text = cueSheet('Anything.wav', ['Tag 1', 'Tag 2']);
  const block = [[0], [44_100, 88_200], [132_300]];
  const both = withCueBlock(image({ comments: [['cuesheet', text]] }), block);
  const titlesWith = async (sheet: string): Promise<unknown> =>
    (await scan(t, { 'Image.flac': both, 'Image.cue': sheet })).titles;
  t.same((await scan(t, { 'Image.flac': withCueBlock(IMAGE, block) })).ranges, [
    [0, 150],
    [150, 225],
    [225, null],
  ]);
  t.same((await scan(t, { 'Image.flac': both })).titles, ['Tag 1', 'Tag 2']);
  t.same(await titlesWith(cueSheet('Image.wav', ['A', 'B'])), ['A', 'B']);
  t.same(await titlesWith(cueSheet('Image.wav', [undefined, undefined])), ['Tag 1', 'Tag 2']);
  t.same(await titlesWith('broken'), ['Tag 1', 'Tag 2']);
  const id3 = tag(3, [frame(3, 'TXXX', latin1(`CUESHEET\0${text}`))]);
  t.same((await scan(t, { 'Mix.mp3': Buffer.concat([id3, await mp3({ seconds: 2 })]) }, 'Mix.mp3')).titles, [
    'Tag 1',
    'Tag 2',
  ]);
});

t.test('a broken sheet is reported with its reason, and the file stays one song', async (t) => {
  const good = cueSheet('Image.wav', ['A', 'B']);
  const cases: readonly (readonly [string | Buffer, RegExp])[] = [
    ['', /it has no audio tracks/],
    [IMAGE.subarray(0, 5_000), /it has no audio tracks/],
    [good.replace('00:01:00', '00:xx:00'), /line 10 has an invalid time/],
    [good.replace('00:01:00', '00:61:00'), /line 10 has an invalid time/],
    [good.replace('00:01:00', '00:00:00'), /track 2 does not start after track 1/],
    [good.replace('00:01:00', '00:04:00'), /track 2 starts after the end of "Image.flac"/],
    [good.replace('00:01:00', '120:00:00'), /track 2 starts after the end/],
    [good.replace('TRACK 02 AUDIO', ''), /line 10 gives track 1 a second start time/],
    [good.replace(/INDEX.*/g, ''), /its tracks have no start times/],
    [cueSheet('Missing.wav', [...'ABCDEF']), /refers to "Missing.wav", which is not in its folder/],
    [good.padEnd(CUE_SHEET_BYTES_MAX + 1), /it is too large/],
    [good + 'TRACK 03 AUDIO\n'.repeat(CUE_TRACKS_MAX), /it has more than 500 tracks/],
  ];
  for (const [sheet, reason] of cases) {
    const { whole, titles, problems } = await scan(t, { 'Sheet.cue': sheet });
    t.same([titles, whole.durationMs, problems.length], [[], 4_000, 1]);
    t.match(problems[0], new RegExp(`^Sheet.cue is a cue sheet that .*${reason.source}`));
  }
  const embedded = await scan(t, { 'Image.flac': image({ comments: [['CUESHEET', 'nonsense']] }) });
  t.same(embedded.problems, ['Image.flac has an embedded cue sheet that cannot be used: it has no audio tracks']);
  t.match((await scan(t, { 'Image.flac': withCueBlock(IMAGE, [[44_100], [0]]) })).problems, [/cue block is damaged/]);
});
