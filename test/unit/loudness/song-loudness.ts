// Track and album gains from a mix of tags and measurements.
import * as fc from 'fast-check';
import t from 'tap';
import type { Loudness } from '../../../lib/music/file-details.ts';
import {
  albumLoudnessOf,
  encodeMeasurement,
  type Level,
  levelsOf,
  loudnessKey,
  toMeasurement,
} from '../../../lib/music/measured-loudness.ts';
import { allUnmeasured } from '../../../peer/loudness/unmeasured.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Gains } from '../../../storage/library/song-loudness.ts';
import { audioNamed, file, libraryWith } from '../../fixtures/parts/library.ts';

/** A constant level that lasts as long as the fixture's songs. */
const steady = (lufs: number): Level[] => [{ lufs, blocks: 1_800 }];

function measure(library: Library, name: string, levels: readonly Level[], peak: number): void {
  const value = encodeMeasurement(toMeasurement(levels, peak));
  library.measurements.set({ key: loudnessKey(audioNamed(name)), value });
}

function gains(library: Library, name: string): Gains {
  const { trackLoudness, albumLoudness } = library.loudness.of(library.song(audioNamed(name)) as LibrarySong);
  return { trackLoudness, albumLoudness };
}

t.test('a half-measured album has one gain for all songs, which cannot make the others clip', async (t) => {
  const library = libraryWith([file('a'), file('b', { track: 2 }), file('single', { album: '' })]);
  measure(library, 'a', steady(-24), 0.25);
  const albumLoudness: Loudness = { gainDb: 6, peak: 1 };
  t.strictSame(gains(library, 'a'), { trackLoudness: { gainDb: 6, peak: 0.25 }, albumLoudness });
  t.strictSame(gains(library, 'b'), { trackLoudness: null, albumLoudness });
  measure(library, 'b', steady(-18), 0.5);
  t.strictSame(gains(library, 'a').albumLoudness, { gainDb: 2.04, peak: 0.5 });
  measure(library, 'single', steady(-18), 0.5);
  t.equal(gains(library, 'single').albumLoudness, null);
});

t.test("tags win, and an untagged song shares its album's tagged gain", async (t) => {
  const tags = { trackLoudness: { gainDb: -3, peak: 0.5 }, albumLoudness: { gainDb: -4, peak: 0.5 } };
  const library = libraryWith([file('a', tags), file('b', { track: 2 })]);
  measure(library, 'a', steady(-30), 0.5);
  measure(library, 'b', steady(-20), 0.75);
  t.strictSame(gains(library, 'a'), tags);
  t.strictSame(gains(library, 'b').albumLoudness, { gainDb: -4, peak: 0.75 });
});

t.test('a track gain from a tag counts towards a measured album', async (t) => {
  const trackLoudness = { gainDb: 0, peak: 0.5 };
  const library = libraryWith([
    file('a', { trackLoudness }),
    file('b', { track: 2 }),
    file('c', { album: 'Tagged', trackLoudness }),
  ]);
  measure(library, 'b', steady(-24), 0.25);
  t.strictSame(gains(library, 'a'), { trackLoudness, albumLoudness: { gainDb: 2.04, peak: 0.5 } });
  t.equal(gains(library, 'c').albumLoudness, null);
});

t.test("one computer's failure to decode a song never replaces another's measurement", async (t) => {
  const library = libraryWith([file('a')]);
  for (const levels of [[], steady(-20), []]) measure(library, 'a', levels, 0.5);
  t.equal(gains(library, 'a').trackLoudness?.gainDb, 2);
});

t.test('unmeasured songs come album by album, each once', async (t) => {
  const library = libraryWith([
    file('a1'),
    file('b1', { album: 'B' }),
    file('a2', { track: 2 }),
    file('tagged', { track: 3, trackLoudness: { gainDb: 0, peak: 1 } }),
    file('silent', { track: 4 }),
  ]);
  measure(library, 'silent', [], 0);
  const found = [...allUnmeasured(library)].flatMap((song) => song?.id ?? []);
  t.strictSame(found, ['a1', 'a2', 'b1'].map(audioNamed));
});

t.test("histograms give an album's gain within 0.5 dB", async (t) => {
  const range = (min: number, max: number) => fc.double({ min, max, noNaN: true });
  const song = fc
    .tuple(range(-35, -8), range(3, 30), fc.integer({ min: 1, max: 50 }))
    .map(([top, spread, blocks]) =>
      Array.from({ length: 200 }, (_, i) => ({ lufs: top - (spread * i) / 200, blocks })),
    );
  const isClose = (songs: readonly Level[][]): boolean => {
    const stored = songs.flatMap((levels) => levelsOf(toMeasurement(levels, 1)));
    const [exact, ours] = [songs.flat(), stored].map((levels) => albumLoudnessOf(levels, 1)?.gainDb ?? NaN);
    return Math.abs((exact as number) - (ours as number)) <= 0.5;
  };
  await t.resolves(fc.assert(fc.property(fc.array(song, { minLength: 1, maxLength: 12 }), isClose)));
});

t.test('tags without peaks keep their gains, and an album gets the peak of its loudest song', async (t) => {
  const tags = { trackLoudness: { gainDb: 5, peak: 0 }, albumLoudness: { gainDb: 4, peak: 0 } };
  const library = libraryWith([file('a', tags), file('b', { ...tags, track: 2 })]);
  t.equal([...allUnmeasured(library)].filter(Boolean).length, 2);
  measure(library, 'a', steady(-30), 0.25);
  t.equal(gains(library, 'a').albumLoudness?.peak, 1);
  measure(library, 'b', steady(-30), 0.5);
  t.strictSame(gains(library, 'a'), {
    trackLoudness: { gainDb: 5, peak: 0.25 },
    albumLoudness: { gainDb: 4, peak: 0.5 },
  });
});

t.test('a measured mono song counts as two speakers, also for its album', async (t) => {
  const library = libraryWith([file('mono', { channels: 1 }), file('stereo', { channels: 2, track: 2 })]);
  measure(library, 'mono', steady(-23.01), 0.5);
  measure(library, 'stereo', steady(-20), 0.5);
  const loudness = { gainDb: 2, peak: 0.5 };
  t.strictSame(gains(library, 'mono'), { trackLoudness: loudness, albumLoudness: loudness });
});
