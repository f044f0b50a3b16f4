// Two concerts that release 0.9 took for one album are split by the update, and each keeps what that album had.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { musicOf } from '../../../peer/features/alarms/music.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { filesOf } from '../../fixtures/collections/books.ts';
import { song } from '../../fixtures/collections/files.ts';
import { computer } from '../../fixtures/computer.ts';
import { SET_LIST } from '../../fixtures/parts/concerts.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { NINTH, releasedMissing } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import type { Home } from '../../fixtures/whole-peer.ts';

const night = (DATE: string, lengths: readonly number[]) =>
  SET_LIST.map((TITLE, i) =>
    song(
      `${DATE}/0${i + 1} ${TITLE}.flac`,
      { TITLE, ARTIST: 'Ida Marsh', ALBUM: 'Live', DATE, TRACKNUMBER: i + 1 },
      { sound: TITLE + DATE, seconds: lengths[i] as number },
    ),
  );
const NIGHTS = [night('1996-08-10', [1, 1, 1, 1]), night('1996-08-11', [1, 1, 4, 4])];

const idsOf = (items: readonly any[]): string[] => items.map(({ id }) => id).sort();
const likedOn = async (api: Listener): Promise<string[]> => idsOf((await api.get('stars?profile=Anna')).albums);

async function request(url: string, { data }: Home, init: RequestInit = {}): Promise<ArrayBuffer> {
  const token = (await readFile(join(data, 'token'), 'utf8')).trim();
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/octet-stream' };
  const response = await fetch(url, { ...init, headers });
  if (!response.ok) throw new Error(await response.text());
  return response.arrayBuffer();
}

t.test('an update splits two concerts, and loses nothing', { skip: releasedMissing() }, async (t) => {
  const old = await releasedComputer(t, NINTH, await filesOf(...NIGHTS));
  const tracks = await old.api.album('Live', 6);
  const { id: heron, albumId: oldId } = tracks[0]!;
  await old.api.act('stars', { songs: [heron], albums: [oldId], starred: true });
  await old.api.act('corrections', { songs: [heron], title: 'Egret' });
  await old.api.post('pins/collections', { kind: 'album', id: oldId, pinned: true });
  const playlist = await old.api.act('playlists', { name: 'Evening', songs: idsOf(tracks) });
  const oldBackup = await request(`${old.http}/api/backup`, old);
  await old.stop();

  const desk = await computer(t, 'desk', old);
  const hall = await computer(t, 'hall');
  const { api } = desk;
  await settled(api, hall.api);
  const { albums } = await api.get('albums');
  const halves = idsOf(albums);
  const [first, second] = halves;
  const pinned = async () => idsOf(await api.get('pins/collections'));

  t.same(albums.map(({ version, songs }: any) => `${version}: ${songs}`).sort(), ['1996-08-10: 4', '1996-08-11: 4']);
  t.same(await likedOn(api), halves);
  t.same(await pinned(), halves);
  t.match(await api.get('stars?profile=Anna'), { stars: { length: 1, 0: { song: { title: 'Egret' } } } });
  t.same(
    (await api.get(`playlists/${playlist.id}`)).items.map((item: any) => item.song.id),
    idsOf(tracks),
  );

  const page = await api.get(`albums/${oldId}`);
  t.same(page.splitInto.toSorted(), halves);
  t.equal((await hall.api.get(`albums/${oldId}`)).album.id, page.album.id);
  const alarm = { profile: profileNamed('Anna').profile, music: `album:${oldId}` };
  t.equal((await musicOf(desk.peer.core, alarm))?.songs.length, 8, 'an alarm plays both');

  const app = await MusicApp.of(desk.peer);
  t.same(idsOf((await app.ask('getStarred2')).starred2.album), halves);
  const sharedBackup = await request(`${desk.peer.httpUrl}/api/backup`, old);

  await app.ask('unstar', { albumId: first as string });
  t.same(...(await eventually(() => likedOn(hall.api), [second])));
  await api.post('pins/collections', { kind: 'album', id: first, pinned: false });
  t.same(await pinned(), [second]);

  for (const [name, backup] of Object.entries({ oldBackup, sharedBackup })) {
    await api.act('stars', { albums: [page.album.id], starred: true });
    await api.act('stars', { albums: halves.filter((id) => id !== page.album.id), starred: false });
    await request(`${desk.peer.httpUrl}/api/backup/upload`, old, { method: 'POST', body: backup });
    t.same(...(await eventually(() => likedOn(api), halves)), `${name} restores the half that lacks the like`);
  }
});
