// What music apps learn about albums, artists and playlists, and the archives that they download.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import t from 'tap';
import { DISK_IS_AWAY } from '../../../lib/errors.ts';
import type { PlaylistId, SongId } from '../../../lib/ids.ts';
import { ChangeTimes } from '../../../peer/library/change-times.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { flac } from '../../fixtures/audio.ts';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { song } from '../../fixtures/collections/files.ts';
import { houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { flacFile } from '../../fixtures/music/tagged-files.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const MBID = '01234567-89ab-cdef-0123-456789abcdef';
const DAY = {
  ARTIST: 'Nora',
  ALBUM: 'Day/Night',
  GENRE: 'Folk',
  MUSICBRAINZ_ALBUMID: MBID,
  MUSICBRAINZ_ARTISTID: MBID,
};
const FILES = [
  flacFile({ ...DAY, TITLE: '../Dawn: 1?', TRACKNUMBER: '1' }, 300),
  flacFile({ ...DAY, TITLE: 'é'.repeat(120), TRACKNUMBER: '3' }, 400),
  flacFile({ ARTIST: 'Kit', ALBUM: 'Sea', GENRE: 'Folk', TITLE: 'Tide' }, 500),
].map((bytes) => Buffer.from(bytes));

/** Reads an uncompressed archive by its central directory, and checks the checksums. */
async function unzip(response: Response): Promise<[name: string, bytes: Buffer][]> {
  const zip = Buffer.from(await response.arrayBuffer());
  let at = zip.readUInt32LE(zip.length - 6);
  return Array.from({ length: zip.readUInt16LE(zip.length - 12) }, () => {
    const nameBytes = zip.readUInt16LE(at + 28);
    const name = zip.toString('utf8', at + 46, at + 46 + nameBytes);
    const start = zip.readUInt32LE(at + 42) + 30 + nameBytes;
    const bytes = zip.subarray(start, start + zip.readUInt32LE(at + 24));
    if (crc32(bytes) !== zip.readUInt32LE(at + 16)) throw new Error(`${name} is damaged`);
    at += 46 + nameBytes;
    return [name, bytes];
  });
}

t.test('on an open network', async (t) => {
  const folders = await home(t);
  for (const [i, bytes] of FILES.entries()) await writeFile(join(folders.music, `${i}.flac`), bytes);
  const peer = await settledPeer(t, folders);
  const app = await MusicApp.of(peer);
  const songs = await app.songs(FILES.length);
  const [dawn, long, tide] = ['Dawn', 'é', 'Tide'].map((word) => songs.find(({ title }) => title.includes(word)));
  const albums = async (type: string): Promise<string[]> =>
    (await app.ask('getAlbumList2', { type })).albumList2.album.map(({ name }: any) => name);

  await t.test('albums have a name in the older list too, which py-opensonic requires', async (t) => {
    const { albumList } = await app.ask('getAlbumList', { type: 'newest' });
    t.strictSame(
      albumList.album.map(({ name }: { name: string }) => name),
      await albums('newest'),
    );
  });

  await t.test('an album or playlist downloads as an archive of the original files, with safe names', async (t) => {
    const response = await app.send('download', { id: dawn.albumId });
    t.match(response.headers.get('content-disposition'), 'attachment; filename="Nora - Day_Night.zip"');
    t.strictSame(await unzip(response), [
      ['01 - Nora - .._Dawn_ 1_.flac', FILES[0]],
      [`03 - Nora - ${'é'.repeat(94)}.flac`, FILES[1]],
    ]);
    const { playlist } = await app.ask('createPlaylist', { name: 'Twice', songId: [tide.id, tide.id] });
    t.strictSame(await unzip(await app.send('download', { id: playlist.id })), [
      ['01 - Kit - Tide.flac', FILES[2]],
      ['02 - Kit - Tide.flac', FILES[2]],
    ]);
    t.match(await app.ask('download', { id: `al-${'0'.repeat(32)}` }), { error: { code: 70 } });
  });

  await t.test('plays without a date are counted, but not shown as played', async (t) => {
    const song = dawn.id.slice('so-'.length) as SongId;
    await peer.core.people(({ plays }) => plays.played(profileNamed('Anna'), song, { at: 1, listenedMs: 0 }));
    const { album } = await app.ask('getAlbum', { id: dawn.albumId });
    for (const { playCount, played } of [album, album.song[0]]) t.strictSame([playCount, played], [1, undefined]);
    t.strictSame(await albums('recent'), []);
    await app.ask('scrobble', { id: long.id, time: Date.UTC(2020, 0) });
    t.match((await app.ask('getAlbum', { id: dawn.albumId })).album, { playCount: 2, played: '2020-01-01T00:00' });
  });

  await t.test("an album's own rating ranks it, and otherwise that of its best song", async (t) => {
    await app.ask('setRating', { id: tide.albumId, rating: 4 });
    t.strictSame(await albums('highest'), ['Sea']);
    await app.ask('setRating', { id: dawn.id, rating: 5 });
    t.strictSame(await albums('highest'), ['Day/Night', 'Sea']);
    await app.ask('setRating', { id: dawn.albumId, rating: 2 });
    t.strictSame(await albums('highest'), ['Sea', 'Day/Night']);
  });

  await t.test('artist and album info has MusicBrainz IDs and similar artists', async (t) => {
    for (const id of [dawn.artistId, dawn.albumId, dawn.id]) {
      const { artistInfo2 } = await app.ask('getArtistInfo2', { id });
      t.equal(artistInfo2.musicBrainzId, MBID);
      t.strictSame(
        artistInfo2.similarArtist.map(({ name, roles }: any) => [name, roles]),
        [['Kit', ['albumartist', 'artist']]],
      );
    }
    t.strictSame((await app.ask('getArtistInfo', { id: dawn.artistId, count: 0 })).artistInfo.similarArtist, []);
    for (const id of [dawn.albumId, dawn.id])
      t.strictSame((await app.ask('getAlbumInfo2', { id })).albumInfo, { musicBrainzId: MBID });
  });

  await t.test("a playlist's time of change grows with every edit, and only then", async (t) => {
    let { playlist } = await app.ask('createPlaylist', { name: 'Growing', songId: dawn.id });
    const { id } = playlist;
    t.ok(playlist.changed >= playlist.created);
    for (const edit of [{ songIdToAdd: tide.id }, { songIndexToRemove: 1 }, { name: 'Grown' }, { comment: 'Hi' }]) {
      const before = playlist.changed;
      await app.ask('updatePlaylist', { playlistId: id, ...edit });
      ({ playlist } = await app.ask('getPlaylist', { id }));
      t.ok(playlist.changed > before, JSON.stringify(edit));
    }
    t.equal((await app.ask('getPlaylist', { id })).playlist.changed, playlist.changed);

    const { changeTimes, people } = await peer.core.session();
    const stored = people.playlists.all().find(({ name }) => name === 'Grown')?.id as PlaylistId;
    const released = JSON.stringify([
      'Grown',
      'Hi',
      true,
      '',
      (await people.playlists.items(stored)).map(({ track }) => track),
    ]);
    const changedAt = await changeTimes.of(`playlist/${stored}`, released);
    t.equal(changedAt, Date.parse(playlist.changed), 'the contents are noted as earlier releases noted them');
  });

  await t.test('the index of artists is only sent if it has changed', async (t) => {
    const { lastModified } = (await app.ask('getIndexes')).indexes;
    const since = async (ifModifiedSince: number) => (await app.ask('getIndexes', { ifModifiedSince })).indexes.index;
    t.equal(await since(lastModified), undefined);
    for (const time of [lastModified - 1, 0, -1]) t.equal((await since(time)).length, 2);
    await app.ask('star', { artistId: tide.artistId });
    t.equal((await since(lastModified)).length, 2);
  });

  await t.test('people can look up themselves, even on their first login, but nobody else', async (t) => {
    const newcomer = await MusicApp.of(peer, ' New  Person');
    for (const username of [undefined, ' New  Person', 'new person'])
      t.match(await newcomer.ask('getUser', { username }), { user: { streamRole: true } });
    t.match(await newcomer.ask('getUser', { username: 'Nobody' }), { error: { code: 50 } });
  });
});

t.test('a failed disk is given as the reason, before and after it is known to be missing', async (t) => {
  const folders = await home(t);
  await writeFile(join(folders.music, '0.flac'), FILES[0]!);
  const peer = await settledPeer(t, folders);
  const app = await MusicApp.of(peer);
  const [{ id, albumId }] = await app.songs(1);
  t.teardown(failWith('EIO', folders.music).resume);
  const failure = { error: { message: DISK_IS_AWAY } };
  t.match(await app.ask('download', { id: albumId }), failure);
  const read = () => peer.core.songs.get(id.slice('so-'.length));
  await until('the folder is missing', read, (song) => song?.machines === 0);
  t.match(await app.ask('download', { id: albumId }), failure);
  t.match(await app.ask('stream', { id }), failure);
});

t.test('private listening stays out of what other people see', async (t) => {
  const { apps, songs, secret } = await houseWithEveryRole(t);
  const id = `so-${songs[0]}`;
  await apps.Anna.ask('scrobble', { id });
  for (const [app, rating] of [
    [apps.Anna, 1],
    [apps.Ben, 4],
    [apps.Nora, 5],
  ] as const)
    await app.ask('setRating', { id, rating });
  const seenBy = async (app: MusicApp): Promise<unknown[]> => {
    const { song } = await app.ask('getSong', { id });
    return [song.averageRating, (await app.ask('getAlbum', { id: song.albumId })).album.playCount];
  };
  t.strictSame(await seenBy(apps.Anna), [3.33, 1]);
  t.strictSame(await seenBy(apps.Ben), [4.5, undefined]);
  t.strictSame(await seenBy(apps.Gil), [undefined, undefined]);
  t.match(await apps.Ben.ask('download', { id: `pl-${secret}` }), { error: { code: 70 } });
  t.equal((await unzip(await apps.Anna.send('download', { id: `pl-${secret}` }))).length, 2);
});

t.test('the archive of an album whose track numbers repeat is numbered in playing order', async (t) => {
  const folders = await home(t);
  const parts = [1, 2, 1].map((track, i) =>
    flac({ frequency: 300 + i, tags: { title: `Part ${i + 1}`, artist: 'Ona', album: 'Saga', track } }),
  );
  for (const [i, bytes] of parts.entries()) await writeFile(join(folders.music, `Saga_${i + 1}.flac`), bytes);
  const app = await MusicApp.of(await settledPeer(t, folders));
  const [{ albumId }] = await app.songs(parts.length);

  t.strictSame(
    await unzip(await app.send('download', { id: albumId })),
    parts.map((bytes, i) => [`0${i + 1} - Ona - Part ${i + 1}.flac`, bytes]),
  );
});

t.test('times of change survive a restart, and grow even if the clock goes back', async (t) => {
  const saved = new Map<string, Uint8Array>();
  const store = {
    summary: async (name: string) => saved.get(name),
    saveSummary: async (name: string, bytes: Uint8Array) => void saved.set(name, bytes),
  };
  const before = new ChangeTimes(store, () => 9_000);
  await before.of('list', 'ab', 1_000);
  t.equal(await before.of('list', 'a', 1_000), 9_000);
  const after = new ChangeTimes(store, () => 5_000);
  t.equal(await after.of('list', 'a', 1_000), 9_000);
  t.equal(await after.of('list', '', 1_000), 9_001);
});

t.test("apps get an album's own artists and dates, and its number of songs in folder form too", async (t) => {
  const duo = { ARTIST: 'Mia Arco', ALBUMARTIST: ['Mia Arco', 'Ned Mano'], ALBUM: 'Duo' };
  const century = { ALBUM: 'Century', COMPILATION: 1, DATE: 2000 };
  const hits = [1966, 1973, 1973, 1998].map((ORIGINALDATE, i) =>
    song(`Century/${i + 1}.flac`, { ...century, TITLE: `Hit ${i}`, ARTIST: `Star ${i}`, ORIGINALDATE }),
  );
  const reissue = song('Duo/1.flac', { ...duo, TITLE: 'Bow', DATE: 2015, ORIGINALDATE: 1971 });

  const where = await home(t);
  for (const [path, bytes] of [...hits, reissue]) await fill(where.music, { [path]: await bytes });
  const app = await MusicApp.of(await settledPeer(t, where));

  const { album: albums } = (await app.ask('getAlbumList2', { type: 'alphabeticalByName' })).albumList2;
  t.has(albums, [
    { name: 'Century', year: 2000, releaseDate: { year: 2000 } },
    { artist: 'Mia Arco, Ned Mano', displayArtist: 'Mia Arco, Ned Mano', originalReleaseDate: { year: 1971 } },
  ]);
  t.notOk('originalReleaseDate' in albums[0], 'a compilation has no original date of its own');

  const { albumList } = await app.ask('getAlbumList', { type: 'alphabeticalByName' });
  t.has(albumList.album, [{ songCount: 4 }, { songCount: 1 }]);
});
