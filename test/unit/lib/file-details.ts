// What a register says of a file beyond its tags: whole on the wire, within its bounds, and readable for older peers.
import * as fc from 'fast-check';
import t from 'tap';
import { decode } from '../../../lib/codec.ts';
import { type FileDetails, ARTIST_PICTURE_PLACES, GUESSABLE, NO_DETAILS } from '../../../lib/music/file-details.ts';
import { GENRE_CHARACTERS_MAX, TAG_CHARACTERS_MAX, TAG_VALUES_MAX, VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import { decodeHolding, encodeHolding, type FileDescription } from '../../../lib/music/song.ts';
import { describeFile } from '../../fixtures/description.ts';

/** With the prototype that a literal has. */
const record = <T>(model: { [K in keyof T]: fc.Arbitrary<T[K]> }): fc.Arbitrary<T> =>
  fc.record(model, { noNullPrototype: true }) as fc.Arbitrary<T>;
const id = fc.stringMatching(/^[0-9a-f]{32}$/);
const text = fc.string({ maxLength: 20 });
const name = fc.string({ minLength: 1, maxLength: 20 });
const texts = fc.array(name, { maxLength: 3 });
const date = fc.constantFrom('', '1971', '1971-11', '1971-11-08');
const count = fc.nat({ max: 100_000 });
const loudness = fc.option(
  record({
    gainDb: fc.integer({ min: -6_000, max: 6_000 }).map((steps) => steps / 100),
    peak: fc.nat({ max: 20_000 }).map((steps) => steps / 10_000),
  }),
);
const details: fc.Arbitrary<FileDetails> = record({
  guessed: fc.subarray([...GUESSABLE]),
  addedMs: fc.nat({ max: 2 ** 41 }),
  changedMs: fc.nat({ max: 2 ** 41 }),
  compilation: fc.boolean(),
  tracks: count,
  discs: count,
  samplesPerSecond: count,
  channels: count,
  bitsPerSample: count,
  encoderDelay: count,
  encoderPadding: count,
  trackLoudness: loudness,
  albumLoudness: loudness,
  cover: fc.option(record({ id, place: fc.constantFrom('tags' as const, 'folder' as const) })),
  artistPicture: fc.option(record({ id, place: fc.constantFrom(...ARTIST_PICTURE_PLACES) })),
  hasLyrics: fc.boolean(),
  lyricsFile: fc.oneof(fc.constant(''), id),
  artists: texts,
  albumArtists: texts,
  composers: texts,
  folder: id,
  formerAlbums: fc.array(id, { maxLength: 3 }),
  musicBrainz: record({
    recording: id,
    track: fc.constant(''),
    release: id,
    releaseGroup: id,
    artists: fc.array(id, { maxLength: 3 }),
    albumArtists: fc.array(id, { maxLength: 3 }),
  }),
  sort: record({ title: text, artist: text, album: text, albumArtist: text }),
  formerArtists: fc.array(id, { maxLength: 3 }),
  artistSorts: texts,
  albumArtistSorts: texts,
  discTitle: text,
  albumVersion: text,
  trackVersion: text,
  releaseDate: date,
  originalReleaseDate: date,
  releaseTypes: texts,
  recordLabels: texts,
  bpm: count,
  explicit: fc.constantFrom('' as const, 'explicit' as const, 'clean' as const),
  isrcs: texts,
  moods: texts,
  groupings: texts,
  works: texts,
  movements: fc.array(record({ name: text, number: fc.integer({ min: 1, max: 99 }), count }), { maxLength: 2 }),
  contributors: fc.array(fc.oneof(record({ role: name, name }), record({ role: name, name, subRole: name }))),
  comment: text,
  chapters: fc.array(record({ startMs: count, title: name }), { maxLength: 3 }),
});

/** As a peer gets it. */
const received = (file: FileDescription): FileDescription => decodeHolding(file, encodeHolding(file));

t.test('details arrive as they were sent', async () => {
  await fc.assert(
    fc.property(details, (sent) => {
      t.strictSame(received({ ...describeFile(), details: sent }).details, sent);
    }),
    { numRuns: 200, seed: 13 },
  );
});

t.test('a register without details is that of a peer which knows none', async (t) => {
  const file = describeFile();
  t.equal((decode(encodeHolding(file), { bytesMax: VALUE_BYTES_MAX, code: 'BAD_FILE' }) as unknown[]).length, 6);
  t.strictSame(received(file).details, NO_DETAILS);
});

t.test('of the longest tags the details are cut, the least important first, and no register is too long', async (t) => {
  const long = '夜'.repeat(TAG_CHARACTERS_MAX);
  const tags = {
    title: long,
    artist: long,
    album: long,
    albumArtist: long,
    genre: Array<string>(TAG_VALUES_MAX).fill('夜'.repeat(GENRE_CHARACTERS_MAX)),
  };
  const sent = {
    ...NO_DETAILS,
    changedMs: 5,
    samplesPerSecond: 44_100,
    cover: { id: 'a'.repeat(32), place: 'tags' as const },
    artists: [long, long],
    composers: [long],
  };
  const file: FileDescription = { ...describeFile(tags), details: sent };
  t.ok(encodeHolding(file).byteLength <= VALUE_BYTES_MAX);
  const { tags: whole, details: cut } = received(file);
  t.match(whole, tags);
  t.strictSame(cut, { ...sent, artists: [], composers: [] });

  const some = received({
    ...describeFile({ title: 'short' }),
    details: { ...sent, artists: ['A', 'B'], composers: Array<string>(10).fill(long) },
  });
  t.strictSame([some.details.artists, some.details.composers], [['A', 'B'], []], 'what still fits stays');
});

t.test('a song is shown although nobody can read its details', async (t) => {
  const file = describeFile({ title: 'still here' });
  const value = encodeHolding({ ...file, details: { ...NO_DETAILS, tracks: 12 } });
  // the details are the last bytes
  value[value.byteLength - 1] = 0xff;
  const { tags, details: none } = decodeHolding(file, value);
  t.strictSame([tags.title, none], ['still here', NO_DETAILS]);
});
