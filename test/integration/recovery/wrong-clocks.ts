// A computer with a wrong clock neither destroys nor hides anything, on real peers and across restarts.
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import { type Clock, type Millis, systemClock } from '../../../lib/time.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home } from '../../fixtures/whole-peer.ts';

const DAY_MS = 86_400_000;

const wrongBy = (ms: Millis): Clock => ({ ...systemClock, wall: () => systemClock.wall() + ms });

/** The numbers of deleted songs and playlists that a computer lists. */
const deletedOn = async ({ api }: Computer): Promise<number[]> => [
  (await api.get('trash')).total,
  (await api.get('playlists/deleted')).length,
];

t.test('what is deleted with a clock that is 400 days behind can be restored for 30 days', async (t) => {
  const folders = await home(t);
  const album = await writeAlbum(folders.music, STANDARD);
  const hashes = Object.values(await hashesIn(album)).sort();
  let attic = await computer(t, 'attic', folders, { clock: wrongBy(-400 * DAY_MS) });
  let hall = await computer(t, 'hall');
  await protectedSongs(attic, 4);
  const songs = (await attic.api.album('Updraft', 4)).map(({ id }) => id);
  const first = await hall.api.act('playlists', { name: 'Road trip', songs });
  const second = await attic.api.act('playlists', { name: 'Kitchen', songs });
  for (const each of [attic, hall]) await eventually(async () => (await each.api.get('playlists')).length, 2);
  await attic.api.post(`playlists/${first.id}/delete`, {});
  await rm(album, { recursive: true });
  t.strictSame(...(await eventually(() => deletedOn(hall), [4, 1])));
  await hall.peer.stop();
  await attic.api.post(`playlists/${second.id}/delete`, {});

  await attic.peer.stop();
  attic = await computer(t, 'attic', attic);
  const clock = new SkippingClock();
  hall = await computer(t, 'hall', hall, { clock });
  for (const each of [attic, hall]) {
    t.strictSame(...(await eventually(() => deletedOn(each), [4, 2])));
    const [{ deletedAtMs }] = (await each.api.get('trash')).songs;
    t.ok(Date.now() - deletedAtMs < DAY_MS, 'the songs are shown as deleted today');
  }

  const newcomer = await computer(t, 'newcomer');
  await hall.api.act('playlists', { name: 'Welcome' });
  await eventually(async () => (await newcomer.peer.core.status()).members.map(({ inSync }) => inSync), [true, true]);
  t.strictSame(await deletedOn(newcomer), [0, 0], 'a computer that joins does not take old deletions for new ones');
  await newcomer.peer.stop();

  const to = join(dirname(attic.music), 'out');
  await eventually(async () => (await attic.api.get('trash')).songs[0]?.copy, 'online');
  await attic.api.post('restore', { to });
  await eventually(async () => (await attic.api.get('restore')).state, 'done');
  t.strictSame(Object.values(await hashesIn(to)).sort(), hashes);
  await attic.peer.stop();

  await clock.skip(TRASH_KEPT_MS - DAY_MS);
  t.strictSame(await deletedOn(hall), [4, 2]);
  await hall.api.post(`playlists/${first.id}/restore`, {});
  t.strictSame(await deletedOn(hall), [4, 1]);
  await clock.skip(DAY_MS);
  t.strictSame(await deletedOn(hall), [0, 0]);
});

t.test('songs that were deleted with a fast clock are emptied from the trash on another computer', async (t) => {
  const folders = await home(t);
  const album = await writeAlbum(folders.music, STANDARD);
  const attic = await computer(t, 'attic', folders, { clock: wrongBy(600_000) });
  let hall = await computer(t, 'hall');
  await protectedSongs(attic, 4);
  await rm(album, { recursive: true });
  await eventually(() => deletedOn(hall), [4, 0]);

  await hall.api.post('trash/empty', {});
  t.strictSame(await deletedOn(hall), [0, 0]);
  t.equal((await hall.peer.core.status()).cache.songs, 0);
  await hall.peer.stop();
  hall = await computer(t, 'hall', hall);
  for (const each of [attic, hall]) t.strictSame(...(await eventually(() => deletedOn(each), [0, 0])));
});

t.test('a history that was cleared with a clock years ahead shows new plays, and no earlier ones', async (t) => {
  const folders = await home(t);
  await writeAlbum(folders.music, STANDARD);
  let attic = await computer(t, 'attic', folders);
  const [song] = (await attic.api.album('Updraft', 4)).map(({ id }) => id as SongId);
  if (song === undefined) throw new Error('the album has no songs');
  const anna = profileNamed('Anna');
  const firstAtMs = Date.now() - 60_000;
  const play = (at: number): Promise<unknown> =>
    attic.peer.core.people(({ plays }) => plays.played(anna, song, { listenedMs: 60_000, at, once: true }));
  const playsOn = async ({ api }: Computer): Promise<number> => (await api.get('history?profile=Anna')).plays;
  const restart = async (clock = systemClock): Promise<void> => {
    await attic.peer.stop();
    attic = await computer(t, 'attic', attic, { clock });
  };

  await play(firstAtMs);
  await restart(wrongBy(1_000 * DAY_MS));
  await attic.api.act('history/forget', {});
  await restart();
  await play(firstAtMs);
  t.equal(await playsOn(attic), 0, 'a repeated report stays cleared');
  await play(Date.now());
  t.equal(await playsOn(attic), 1);
  const backup = gunzipSync(await buffer(await attic.peer.core.backups.create())).toString();
  t.equal(backup.match(/"type":"play"/g)?.length, 1, 'a backup has the new play, and not the cleared one');
  await restart();
  const hall = await computer(t, 'hall');
  for (const each of [attic, hall]) t.equal(...(await eventually(() => playsOn(each), 1)));
});
