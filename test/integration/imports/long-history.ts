// A long history that is imported before most of its music.
import { isDeepStrictEqual } from 'node:util';
import t from 'tap';
import type { ImportRecord } from '../../../peer/features/imports/readers/records.ts';
import { effort, seeded } from '../../fixtures/effort.ts';
import { importingComputer } from '../../fixtures/parts/importing-computer.ts';
import { file } from '../../fixtures/parts/library.ts';

const SONGS = effort({ short: 2_500, long: 25_000 });
const PLAYS = 8 * SONGS;

t.test('adding nine tenths of the music later gives the same history as importing afterwards', async (t) => {
  const random = seeded(t);
  const songs = Array.from({ length: SONGS }, (_, i) => ({
    artist: `Band ${Math.floor(i / 20)}`,
    album: `Album ${Math.floor(i / 10)}`,
    title: `Tune ${i}`,
  }));
  const files = songs.map((song, i) => file(song.title, { ...song, track: 1 + (i % 10) }));
  const plays = Array.from({ length: PLAYS }, (_, i): ImportRecord => {
    const song = songs[i < SONGS ? i : Math.floor(SONGS * random() ** 2)]!;
    return { type: 'play', song, at: Date.UTC(2015, 0, 1) + i * 600_000, listenedMs: 180_000 };
  });

  const before = importingComputer(t);
  before.addMusic(files.filter((_, i) => i % 10 === 0));
  await before.import({ 'Spotify history': plays });
  await before.resolve();
  t.equal(Object.keys(before.history()).length, SONGS / 10);
  before.addMusic(files.filter((_, i) => i % 10 !== 0));
  await before.resolve();
  t.strictSame(await before.counts(), { plays: PLAYS, likes: 0, waiting: 0 });

  const after = importingComputer(t);
  after.addMusic(files);
  await after.import({ 'Spotify history': plays });
  t.ok(isDeepStrictEqual(before.history(), after.history()));
});
