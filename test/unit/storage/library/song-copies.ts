// One sound in several files with different tags: which tags everybody sees, and which file is played.
import t from 'tap';
import { NO_DETAILS } from '../../../../lib/music/file-details.ts';
import type { PeerId, SongId } from '../../../../lib/ids.ts';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { type Holding, mergeSong, type Song } from '../../../../storage/library/song-view.ts';
import { describeFile } from '../../../fixtures/description.ts';

const [ANN, BEN] = ['a', 'b'].map((digit) => digit.repeat(32) as PeerId) as [PeerId, PeerId];
const song = 'f'.repeat(32) as SongId;

const merge = (self: PeerId, ...holdings: readonly Holding[]): Song =>
  mergeSong(song, holdings, { self, copies: new Map() })!;
const titleFor = (...holdings: readonly Holding[]): readonly string[] =>
  [ANN, BEN]
    .flatMap((self) => [merge(self, ...holdings), merge(self, ...holdings.toReversed())])
    .map(({ shown }) => shown.description.tags.title);

const full = describeFile({ song, title: 'Lantern Street' });
const bare = describeFile({ song, title: 'Track 01', artist: '', album: '', track: 0 });
const guessed: FileDescription = {
  ...describeFile({ song, title: 'Track 01', artist: 'attic', album: 'attic' }),
  details: { ...NO_DETAILS, guessed: ['title', 'artist', 'album', 'track'] },
};

t.test('the fullest tags are shown on every machine, also where only the untagged copy lies', async (t) => {
  t.strictSame(
    new Set(titleFor({ origin: ANN, description: full }, { origin: BEN, description: bare })),
    new Set(['Lantern Street']),
  );
});

t.test('any tag beats a guess from the name of a file', async (t) => {
  const title = describeFile({ song, title: 'A tag', artist: '', album: '', track: 2 });
  t.strictSame(
    new Set(titleFor({ origin: ANN, description: guessed }, { origin: BEN, description: title })),
    new Set(['A tag']),
  );
  t.strictSame(
    new Set(titleFor({ origin: ANN, description: bare }, { origin: BEN, description: guessed })),
    new Set([guessed.tags.title]),
  );
});

t.test('of equally full tags the latest edit is shown', async (t) => {
  const edited = (title: string, changedMs: number): FileDescription => ({
    ...describeFile({ song, title }),
    details: { ...NO_DETAILS, changedMs },
  });
  t.strictSame(
    new Set(
      titleFor(
        { origin: ANN, description: edited('Right', 2_000) },
        { origin: BEN, description: edited('Wrong', 1_000) },
      ),
    ),
    new Set(['Right']),
  );
});

t.test('equal files under two names are shown by the better name, on every machine', async (t) => {
  const named = (title: string, artist: string): FileDescription => ({
    ...full,
    tags: { ...full.tags, title, artist, album: '', track: 0 },
    details: { ...NO_DETAILS, guessed: artist === '' ? ['title'] : ['title', 'artist'] },
  });
  t.strictSame(
    new Set(
      titleFor(
        { origin: ANN, description: named('x', '') },
        { origin: BEN, description: named('Lantern Street', 'Nora Feld') },
      ),
    ),
    new Set(['Lantern Street']),
  );
});

t.test('a corrected title is shown although the other copy has a genre and a year', async (t) => {
  const junk: FileDescription = {
    ...describeFile({ song, title: 'Papr Boats', genre: ['Other'], year: 1900 }),
    details: { ...NO_DETAILS, changedMs: 1 },
  };
  const mended: FileDescription = {
    ...describeFile({ song, title: 'Paper Boats' }),
    details: { ...NO_DETAILS, changedMs: 2 },
  };
  t.strictSame(
    new Set(titleFor({ origin: ANN, description: junk }, { origin: BEN, description: mended })),
    new Set(['Paper Boats']),
  );
});

t.test('a title from a version that marks no guesses is one when nothing else was tagged', async (t) => {
  const alone = describeFile({ song, title: 'Track 01', artist: '', album: '', track: 0 });
  const said: FileDescription = {
    ...describeFile({ song, title: 'Lantern', artist: '', album: '', track: 0 }),
    details: { ...NO_DETAILS, guessed: ['title'], changedMs: 9 },
  };
  t.strictSame(
    new Set(titleFor({ origin: ANN, description: alone }, { origin: BEN, description: said })),
    new Set(['Lantern']),
  );
});

t.test("one's own file is played, whatever its tags", async (t) => {
  const { files, shown } = merge(BEN, { origin: ANN, description: full }, { origin: BEN, description: bare });
  t.equal(files[0].description.file, bare.file);
  t.equal(shown.description.file, full.file);
});
