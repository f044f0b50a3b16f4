// Imports songs and albums under the names that Navidrome gives them.
import t from 'tap';
import type { FileDescription } from '../../../lib/music/song.ts';
import type { ImportedSong, ImportRecord } from '../../../peer/features/imports/readers/records.ts';
import { calledBy } from '../../../peer/user-data/playlists/files/entries.ts';
import { MissingMusic } from '../../../peer/features/wishlist/missing-music.ts';
import { Releases } from '../../../peer/features/wishlist/releases.ts';
import { describeFile } from '../../fixtures/description.ts';
import { anna, importingComputer } from '../../fixtures/parts/importing-computer.ts';

const rip = (album: string, title: string, payloadBytes: number): FileDescription => ({
  ...describeFile({ artist: 'Ada Reed', album, title }),
  prefixBytes: 0,
  payloadBytes,
  suffixBytes: 0,
});

const untagged = (title: string, sizeBytes: number): ImportedSong => ({
  path: `[Unknown Artist]/[Unknown Album]/${title}.mp3`,
  artist: '[Unknown Artist]',
  album: '[Unknown Album]',
  title,
  durationMs: 1_000,
  sizeBytes,
});

for (const first of ['music', 'import'])
  t.test(`untagged songs are told apart by size, or stay missing, when the ${first} comes first`, async (t) => {
    const computer = importingComputer(t);
    const found = [rip('Fells', 'Track 01', 100), rip('Dusk', 'Track 01', 101), rip('Shore', 'Swan', 100)];
    const files = [...found, rip('Hail', 'Track 01', 102), rip('Rain', 'Track 01', 102)];
    const songs = [100, 101, 102, 103].map((size) => untagged('Track 01', size));
    songs.push({ ...untagged('03 Swan', 100), durationMs: 60_000 });
    if (first === 'music') computer.addMusic(files);
    await computer.import({ server: songs.map((song, i) => ({ type: 'playCount', song, count: i + 1 })) });
    if (first === 'import') computer.addMusic(files);
    await computer.resolve();
    const plays = computer.people.plays.of(anna.profile);
    const counts = files.map((file) => plays.find(({ song }) => song === file.song)?.times);
    t.strictSame(counts, [1, 2, 5, undefined, undefined]);
  });

t.test('an import with sizes repeats no entry of one without them, as release 0.6 made it', async (t) => {
  const computer = importingComputer(t);
  computer.addMusic([rip('Fells', 'Track 01', 100), rip('Dusk', 'Track 01', 101)]);
  for (const sizes of [
    [0, 0],
    [100, 101],
  ]) {
    const songs = sizes.map((size) => untagged('Track 01', size));
    await computer.import({ server: [{ type: 'playlist', name: 'Rips', songs }] });
  }
  const { playlists } = computer.people;
  const lengths = playlists.all(anna.profile).map(({ id }) => playlists.storedItems(id).length);
  t.strictSame(lengths, [2]);
});

t.test('a missing untagged song is named after its file', async (t) => {
  const expected = { artist: 'Ada Reed', title: 'Swan', album: '', durationMs: 1_000 };
  t.strictSame(calledBy(untagged('Ada Reed - Swan', 100)), expected);
});

t.test('the wishlist recommends no placeholder', async (t) => {
  const music = new MissingMusic((song) => song);
  for (const title of ['Track 01', 'Ada Reed - Swan']) music.addSong(calledBy(untagged(title, 100)), 'like');
  const artists = (await music.rank()).albums.flat().map(({ artist }) => artist);
  t.strictSame(artists, ['Ada Reed']);
});

t.test('a liked album may have its version or "- EP" appended, but a single is not its album', async (t) => {
  const computer = importingComputer(t);
  const solo = rip('Solo', 'Swan', 100);
  computer.addMusic([
    { ...solo, details: { ...solo.details, albumVersion: 'Japan pressing' } },
    rip('Frost', 'Rime', 100),
    rip('Hail - Single', 'Hail', 100),
    ...['Thaw', 'Drip', 'Slush', 'Mud'].map((title) => rip('Thaw', title, 100)),
  ]);
  const like = (album: string): ImportRecord => ({ type: 'likeAlbum', artist: 'Ada Reed', album });
  await computer.import({ server: ['Solo (Live)', 'Thaw - Single', 'Hail'].map(like) });
  t.has(await computer.counts(), { likes: 0, waiting: 3 });
  await computer.import({ server: ['Solo (Japan pressing)', 'Frost - EP'].map(like) });
  t.has(await computer.counts(), { likes: 2, waiting: 3 });
});

for (const artist of ['Ada Reed; Bo Lind', 'Ada Reed & Bo Lind', 'Ada Reed • Bo Lind', 'Ada Reed'])
  t.test(`an album by "A • B" is found if its tags say "${artist}"`, async (t) => {
    const computer = importingComputer(t);
    computer.addMusic([describeFile({ artist, album: 'Fells' })]);
    await computer.import({ server: [{ type: 'likeAlbum', artist: 'Ada Reed • Bo Lind', album: 'Fells' }] });
    t.has(await computer.counts(), { likes: 1, waiting: 0 });
  });

t.test('a missing album by "A • B" keeps the id that "Not wanted" is stored with', async (t) => {
  const { id } = new Releases().of({ artist: 'Ada Reed • Bo Lind', album: 'Fells' });
  t.equal(id, '6f1dec0861d40ca0984d642864fc7601');
});
