// Shown folders beside a computer of release 0.10, and when houses are merged, left or rebuilt.
import t from 'tap';
import { ALBUMS, laptopWithDisk, song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { librarySizesIn, shownPathsIn } from '../../fixtures/folder-registers.ts';
import { laptopFromFriend } from '../../fixtures/houses/two-houses.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { TENTH, releasedMissing } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';

const storeOf = async ({ peer }: Computer) => (await peer.core.session()).store;
const shownOn = async (one: Computer): Promise<string[]> => shownPathsIn(await storeOf(one));
const show = ({ api, music }: Computer) => api.post('folders/show', { path: music, isShown: true });

t.test('a computer of 0.10 keeps working, and passes the registers on', { skip: releasedMissing() }, async (t) => {
  const desk = await withMusic(t, 'desk', { 'Zq-tapes/Zq-one.flac': song(1) });
  const old = await releasedComputer(t, TENTH, { 'two.flac': song(2) });
  await settled(desk, old.api);
  await show(desk);
  await desk.api.post('folders/library', { path: desk.music, name: 'Kids' });
  await settled(desk, old.api);
  await desk.peer.stop();

  const { songs } = await old.api.get('songs');
  t.equal(songs.length, 2);
  await old.api.act('stars', { songs: [songs[0].id], starred: true });
  t.notMatch(JSON.stringify([songs, await old.api.get('log'), await old.api.get('status')]), /zq-/i);

  const laptop = await computer(t, 'laptop');
  await settled(laptop, old.api);
  t.strictSame(await shownOn(laptop), ['Zq-tapes/Zq-one.flac']);
  t.strictSame(await librarySizesIn(await storeOf(laptop)), { Kids: 1 });
  t.strictSame((await laptop.api.get('stars/ids?profile=Anna')).songs, [songs[0].id]);
});

t.test('merging two houses hides the folders of both', async (t) => {
  const { desk, friend, laptop, id } = await laptopFromFriend(t);
  for (const one of [desk, friend, laptop]) await show(one);

  await laptop.peer.core.network.join(id);
  await settled(desk, friend, laptop);
  for (const one of [desk, friend, laptop]) t.strictSame(await shownOn(one), []);
});

t.test('a computer that joins another house takes its names from the one that it leaves', async (t) => {
  const { friend, laptop, id } = await laptopFromFriend(t);
  await show(laptop);
  await eventually(async () => (await shownOn(friend)).length, 1);

  await laptop.peer.core.network.join(id, { alone: true, bring: true });
  t.strictSame(await shownOn(laptop), []);
  t.strictSame(...(await eventually(() => shownOn(friend), [])));
});

t.test('a backup disk restores the names of a hidden folder, and a rebuild hides folders', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t);
  await show(laptop);
  await laptop.api.post('folders/show', { path: laptop.music, isShown: false });
  await laptop.peer.stop();

  const next = await computer(t, 'next');
  await show(next);
  await next.peer.core.diskSetup.rebuild({ from: disk, to: next.music });
  await settled(next);
  t.strictSame(await shownOn(next), []);

  await show(next);
  const songs = Object.keys(ALBUMS).filter((path) => path.endsWith('.flac'));
  t.strictSame(await shownOn(next), songs.sort());
});
