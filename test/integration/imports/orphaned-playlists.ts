// A playlist that follows a folder or file outlives the computer that read it.
import { cp, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { DUSK, homeWithPlaylist, playlistsOn, save, shows, storedOn } from '../../fixtures/music/followed-playlist.ts';
import { settled } from '../../fixtures/settled.ts';
import { type Home, home } from '../../fixtures/whole-peer.ts';

t.jobs = TESTS_AT_ONCE;

const CAR = { ...DUSK, album: 'Car', titles: ['Lane', 'Road'] };
const FOLLOWED = ['Car (flac) (follows): Lane Road', 'Evening (follows): Owl Bat'];
const ORDINARY = ['Car (flac): Lane Road', 'Evening: Owl Bat'];
const CHANGED = ['Car (flac) (follows): Lane Road Turn', 'Evening (follows): Owl Bat Fox'];

/** @returns the ids of the folder's playlist and the file's */
async function followBoth({ api, music }: Computer, profile = 'Anna'): Promise<string[]> {
  const car = await api.post('folders/playlist', { profile, path: join(music, 'Car (flac)'), follow: true });
  const evening = await api.post('playlists/import', { profile, path: join(music, 'Evening.m3u'), follow: true });
  return [car.id, evening.id];
}

async function changeBoth({ music }: Home): Promise<void> {
  await writeAlbum(music, { ...CAR, titles: ['Turn'] });
  await save(join(music, 'Evening.m3u'), ['Owl', 'Bat', 'Fox']);
}

async function rescan(one: Computer): Promise<void> {
  await one.api.post('folders/rescan', {});
  await settled(one);
}

async function copyOf(t: Test, { music }: Home): Promise<Home> {
  const copy = await home(t);
  await cp(music, copy.music, { recursive: true });
  return copy;
}

/** The laptop has followed its folder and its file, and is off. The hall's computer has an exact copy of both. */
async function houseWithoutLaptop(t: Test) {
  const folders = await homeWithPlaylist(t, ['Owl', 'Bat']);
  await writeAlbum(folders.music, CAR);
  const copy = await copyOf(t, folders);
  const [laptop, hall] = await Promise.all([computer(t, 'laptop', folders), computer(t, 'hall', copy)]);
  const ids = await followBoth(laptop);
  await rescan(laptop);
  await settled(laptop, hall);
  await laptop.peer.stop();
  const forgetOn = ({ api }: Computer) => api.post('forget', { peer: laptop.peer.core.id });
  return { laptop, hall, ids, forgetOn };
}

t.test("the playlists become ordinary without a write, and don't follow a housemate's copies", async (t) => {
  const { hall, forgetOn } = await houseWithoutLaptop(t);
  t.same(await playlistsOn(hall.api), FOLLOWED, 'a computer that is only off keeps them');
  const before = await storedOn(hall);
  await forgetOn(hall);
  t.same(await playlistsOn(hall.api), ORDINARY);
  await rescan(hall);
  await hall.peer.stop();
  const restarted = await computer(t, 'hall', hall);
  await rescan(restarted);
  t.same(await playlistsOn(restarted.api), ORDINARY);
  t.same(await storedOn(restarted), before);

  await changeBoth(restarted);
  await rescan(restarted);
  await followBoth(restarted, 'Ben');
  t.same(await playlistsOn(restarted.api), [...ORDINARY, ...CHANGED], 'Ben gets playlists of his own');
});

t.test('a forgotten computer that returns continues a playlist, unless it has been edited', async (t) => {
  const { laptop, hall, ids, forgetOn } = await houseWithoutLaptop(t);
  await forgetOn(hall);
  const [{ id: item }] = (await hall.api.get(`playlists/${ids[1]}`)).items;
  await hall.api.post(`playlists/${ids[1]}/move`, { item, to: 1 });
  await changeBoth(laptop);
  const back = await computer(t, 'laptop', laptop);
  await settled(back, hall);
  await rescan(back);
  for (const { api } of [back, hall]) t.same(...(await shows(api, CHANGED[0]!, 'Evening: Bat Owl')));
});

t.test('exact copies on the replacement computer continue the playlists', async (t) => {
  const { laptop, hall, forgetOn } = await houseWithoutLaptop(t);
  const desktop = await computer(t, 'desktop', await copyOf(t, laptop));
  await settled(desktop, hall);
  await rescan(desktop);
  await forgetOn(desktop);
  t.same(...(await shows(desktop.api, ...FOLLOWED)));
  await changeBoth(desktop);
  await rescan(desktop);
  t.same(...(await shows(hall.api, ...CHANGED)));
});

t.test('another computer with the same shared folder continues the playlists', async (t) => {
  const { laptop, hall, forgetOn } = await houseWithoutLaptop(t);
  await forgetOn(hall);
  await changeBoth(laptop);
  const { music, data } = await home(t);
  const mount = join(dirname(music), 'mount');
  await symlink(laptop.music, mount, 'junction');
  await computer(t, 'desktop', { music: mount, data });
  t.same(...(await shows(hall.api, ...CHANGED)));
});

t.test('following again continues the same playlists, and an edited version goes to the trash', async (t) => {
  const { hall, ids, forgetOn } = await houseWithoutLaptop(t);
  await forgetOn(hall);
  await hall.api.post(`playlists/${ids[1]}/rename`, { name: 'Late' });
  const [{ id: item }] = (await hall.api.get(`playlists/${ids[1]}`)).items;
  await hall.api.post(`playlists/${ids[1]}/move`, { item, to: 1 });
  await changeBoth(hall);
  await rescan(hall);
  t.same(await followBoth(hall), ids);
  t.same(await playlistsOn(hall.api), [CHANGED[0], 'Late (follows): Owl Bat Fox']);
  for (const { id } of await hall.api.get('playlists/deleted')) await hall.api.post(`playlists/${id}/restore`, {});
  t.same((await playlistsOn(hall.api)).slice(2), ['Late-2: Bat Owl']);
});
