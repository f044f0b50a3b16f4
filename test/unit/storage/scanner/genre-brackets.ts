// Genres with brackets or numbers stay whole, and what people chose under their shorter names still applies.
import t from 'tap';
import { profileNamed } from '../../../../peer/user-data/base/profile.ts';
import { hiddenTracks } from '../../../../peer/library/unwanted.ts';
import { genreIdOf } from '../../../../storage/library/names.ts';
import { fingerprintsOf, hasLapsed } from '../../../../storage/library/replaced-tags.ts';
import { audioNamed, file, libraryWith } from '../../../fixtures/parts/library.ts';
import { apeFile, flacFile, id3File, id3Tag, scannerIn, wavWithId3 } from '../../../fixtures/music/tagged-files.ts';

const scan = scannerIn(t.testdir({}));
const read = async (bytes: Buffer): Promise<readonly string[]> => (await scan('song.bin', bytes)).tags.genre;
const PEAK_TIME = 'Techno (Peak Time / Driving)';

t.test('brackets and unknown numbers are part of the genre in every format', async (t) => {
  for (const genre of [PEAK_TIME, 'Blues (Delta)', '1980', '808', 'Hits (80)', '(Post) Punk', 'Folk (cut']) {
    const files = [
      flacFile({ GENRE: genre }),
      wavWithId3(id3Tag(3, { TCON: genre })),
      await id3File(2, { TCO: genre }),
      await id3File(3, { TCON: genre }),
      await id3File(4, { TCON: genre }),
    ];
    for (const bytes of files) t.strictSame(await read(bytes), [genre]);
  }
});

t.test('known numbers are codes', async (t) => {
  const cases = {
    '(17)': ['Rock'],
    '0': ['Blues'],
    '(17)Rock': ['Rock'],
    '(17)(RX)Blues (Delta)': ['Rock', 'Remix', 'Blues (Delta)'],
    '((Post) Punk': ['(Post) Punk'],
    '(255)': [],
  };
  for (const [TCON, genres] of Object.entries(cases)) t.strictSame(await read(await id3File(3, { TCON })), genres);
});

t.test('an APE tag still wins, and an audiobook stays one', async (t) => {
  t.same(await read(Buffer.concat([id3Tag(3, { TCON: '1980' }), await apeFile({ Genre: 'Soul' })])), ['Soul']);
  t.same(await read(await id3File(3, { TCON: 'Hörbuch (Krimi)' })), ['Hörbuch (Krimi)', 'Hörbuch']);
});

t.test('hiding a genre covers its bracketed forms, but not the reverse', async (t) => {
  const library = libraryWith(
    [PEAK_TIME, 'Techno', 'Techno Pop', 'Dub (Techno)'].map((name) => file(name, { genre: [name] })),
  );
  const hiding = (name: string) => {
    const hiddenBy = (_: string, what: string) => (what === 'genre' ? [{ what, id: genreIdOf(name) }] : []);
    return hiddenTracks({} as never, profileNamed('Anna').profile, library, { viewer: { hiddenBy } as never });
  };
  t.same(await hiding('Techno'), new Set([PEAK_TIME, 'Techno'].map(audioNamed)));
  t.same(await hiding(PEAK_TIME), new Set([audioNamed(PEAK_TIME)]));
});

t.test('an edited genre lapses when the tag changes, but not when more of it is read', async (t) => {
  const lapses = (before: string[], after: string[]): boolean =>
    hasLapsed('genre', fingerprintsOf('genre', [file('a', { genre: before })]), [file('a', { genre: after })]);
  t.same([lapses(['Techno'], [PEAK_TIME]), lapses([], ['1980']), lapses(['Rock'], [PEAK_TIME])], [false, false, true]);
});
