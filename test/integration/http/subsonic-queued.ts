// Calls that apps queue while they are offline and retry until they succeed, and the fields that Navic requires.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { pictureTypeOf } from '../../../lib/pictures/picture-type.ts';
import { squarePng } from '../../../lib/pictures/png.ts';
import { placeholder } from '../../../peer/library/placeholder.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { NO_ARTIST } from '../../../storage/library/other-songs.ts';
import { flac } from '../../fixtures/audio.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp, type Values } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const OK = { status: 'ok' };
/** An id that an app has kept from another server. */
const FOREIGN = 'tr-1041';
const ANNA = profileNamed('Anna').profile;
/** One pixel, which is never resized. */
const COVER = squarePng(1, 'grey', Buffer.from([0, 0x80]));
const TAGS = {
  Plain: { artist: 'Ada', album: 'Bare' },
  Covered: { artist: 'Ben', album: 'Sleeve', cover: COVER },
  Gone: { artist: 'Cleo', album: 'Lost' },
  Nameless: { comments: [['LYRICS', 'La la']] },
} as const;

const folders = await home(t);
for (const [i, [title, tags]] of Object.entries(TAGS).entries()) {
  const bytes = flac({ seconds: 0.3, frequency: 300 + 50 * i, tags: { title, ...tags } });
  await writeFile(join(folders.music, `${title}.flac`), bytes);
}
const peer = await settledPeer(t, folders);
const app = await MusicApp.of(peer);
const songs = await app.songs(4);
const [plain, covered, gone, nameless] = Object.keys(TAGS).map((name) => songs.find(({ title }) => title === name));
const goneIds: readonly string[] = [gone.id, gone.albumId, gone.artistId];

await app.ask('star', { id: goneIds });
for (const id of goneIds) await app.ask('setRating', { id, rating: 3 });
await rm(join(folders.music, 'Gone.flac'));
await app.ask('startScan');
await app.songs(3);

const shown = async ({ id }: { readonly id: string }): Promise<any> => (await app.ask('getSong', { id })).song;
const marks = (): Promise<number[]> =>
  peer.core.people(({ stars, ratings }) => [stars.count(ANNA), ratings.count(ANNA)]);

t.test('a play whose time is a date keeps that time, and counts once when it is repeated', async (t) => {
  const times = {
    '2025-03-01T10:00:00Z': '2025-03-01T10:00:00Z',
    '2025-03-02T10:00:00.000123456Z': '2025-03-02T10:00:00Z',
    '2025-03-03T11:00:00+01:00': '2025-03-03T10:00:00Z',
    '2025-03-04T11:00:00 01:00': '2025-03-04T10:00:00Z',
  };
  for (const [i, [time, expected]] of Object.entries(times).entries()) {
    for (let round = 0; round < 2; round++) t.match(await app.ask('scrobble', { id: plain.id, time }), OK);
    const { played, playCount } = await shown(plain);
    t.strictSame([Date.parse(played), playCount], [Date.parse(expected), i + 1], time);
  }
});

t.test('a play with an unreadable time counts at its arrival', async (t) => {
  const times = ['yesterday', '', '0', '-1', '9'.repeat(20), '2025-13-01T10:00:00Z', '0001-01-01T00:00:00Z'];
  for (const time of times) {
    const listener = await MusicApp.of(peer, `Person ${times.indexOf(time)}`);
    t.match(await listener.ask('scrobble', { id: covered.id, time }), OK, time);
    const { played } = (await listener.ask('getSong', { id: covered.id })).song;
    t.ok(Math.abs(Date.parse(played) - Date.now()) < 60_000, time);
  }
});

t.test('plays of songs that have gone leave the others their own times', async (t) => {
  const time = [1, 2, 3].map((day) => Date.UTC(2025, 3, day));
  t.match(await app.ask('scrobble', { id: [FOREIGN, gone.id, nameless.id], time }), OK);
  t.equal(Date.parse((await shown(nameless)).played), time[2]);
});

t.test('what has gone can lose its like and rating, but gets no new one', async (t) => {
  t.strictSame(await marks(), [3, 3]);
  t.match(await app.ask('unstar', { id: [FOREIGN, ...goneIds] }), OK);
  for (const id of goneIds) t.match(await app.ask('setRating', { id, rating: 0 }), OK);
  t.strictSame(await marks(), [0, 0]);

  for (const id of [FOREIGN, ...goneIds])
    for (const call of ['star', 'setRating']) t.match(await app.ask(call, { id, rating: 4 }), OK, `${call} ${id}`);
  t.strictSame(await marks(), [0, 0]);
});

t.test('a like of several things skips only those that have gone', async (t) => {
  const values: Values = {
    id: [gone.id, FOREIGN, plain.id],
    albumId: [gone.albumId, plain.albumId],
    artistId: [gone.artistId, plain.artistId],
  };
  t.match(await app.ask('star', values), OK);
  const { starred2 } = await app.ask('getStarred2');
  t.match(starred2, { song: [{ id: plain.id }], album: [{ id: plain.albumId }], artist: [{ id: plain.artistId }] });
  t.strictSame(await marks(), [3, 0]);

  t.match(await app.ask('unstar', values), OK);
  t.strictSame(await marks(), [0, 0]);
});

t.test('the HTTP API still refuses a like of what has gone', async (t) => {
  const api = new Listener(peer.httpUrl, folders);
  for (const things of [{ songs: [gone.id.slice('so-'.length)] }, { albums: [gone.albumId] }])
    await t.rejects(api.act('stars', { profile: 'Anna', starred: true, ...things }), /no song/);
});

t.test('deleting a deleted playlist and bookmarking a song that has gone succeed', async (t) => {
  const { id } = (await app.ask('createPlaylist', { name: 'Road trip', songId: plain.id })).playlist;
  for (const each of [id, id, FOREIGN]) t.match(await app.ask('deletePlaylist', { id: each }), OK);
  t.strictSame((await app.ask('getPlaylists')).playlists.playlist, []);

  t.match(await app.ask('createBookmark', { id: gone.id, position: 100 }), OK);
  t.strictSame((await app.ask('getBookmarks')).bookmarks.bookmark, []);
});

t.test("every artist's three image addresses return a picture without a login", async (t) => {
  const pictures: readonly (readonly [id: string, picture: Buffer])[] = [
    [covered.artistId, COVER],
    [plain.artistId, placeholder()],
    [gone.artistId, placeholder()],
    [NO_ARTIST, placeholder()],
  ];
  for (const [id, picture] of pictures) {
    const { artistInfo } = await app.ask('getArtistInfo', { id });
    t.strictSame((await app.ask('getArtistInfo2', { id })).artistInfo2, artistInfo);

    for (const size of ['small', 'medium', 'large']) {
      const response = await fetch(artistInfo[`${size}ImageUrl`]);
      const bytes = Buffer.from(await response.arrayBuffer());
      t.equal(response.headers.get('content-type'), pictureTypeOf(bytes));
      t.ok(bytes.equals(picture), `the ${size} picture of ${id}`);
    }
  }
});

t.test('lyrics name an artist even if the song has none', async (t) => {
  const { lyricsList } = await app.ask('getLyricsBySongId', { id: nameless.id });
  t.match(lyricsList.structuredLyrics, [{ displayArtist: 'Unknown artist', displayTitle: 'Nameless' }]);
});
