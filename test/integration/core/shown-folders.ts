// The names in a music folder reach other computers only while it is shown, and only in the house that it was shown to.
import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { contentId } from '../../../lib/ids.ts';
import { SHOWN_FOLDER, SHOWN_FOLDER_KEY } from '../../../lib/protocol/folder-registers.ts';
import { m4a, wav } from '../../fixtures/audio.ts';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { librarySizesIn, shownPathsIn, valuesIn } from '../../fixtures/folder-registers.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

t.jobs = TESTS_AT_ONCE;

const tagged = (title: string, seconds: number, album = 'Live'): Buffer =>
  wav({ seconds, tags: { title, album, artist: 'Nora Lind' } });
const ONE = 'Zq-tapes/Zq-attic/Zq-one.wav';
const TWO = 'Zq-small/Zq-two.wav';
const SECRET = /zq-/i;

async function deskWithMusic(t: Test): Promise<Computer> {
  const folders = await home(t);
  await fill(folders.music, { [ONE]: tagged('One', 1), [TWO]: tagged('Two', 2, 'Lullabies'), 'Zq-diary.txt': 'x' });
  return computer(t, 'desk', folders);
}

const storeOf = async ({ peer }: Computer) => (await peer.core.session()).store;
const shownOn = async (one: Computer): Promise<string[]> => shownPathsIn(await storeOf(one));
const show = ({ api, music }: Computer) => api.post('folders/show', { path: music, isShown: true });
const isShown = async ({ api }: Computer): Promise<boolean> => (await api.get('folders'))[0].isShown === true;

/** Every register and log line of a computer, and its answers about the music. */
async function knownTo(one: Computer): Promise<string> {
  const texts = [JSON.stringify(one.events)];
  for await (const operations of (await storeOf(one)).registers(''))
    texts.push(...operations.map(({ key, value }) => key + Buffer.from(value ?? []).toString('latin1')));

  const { songs } = await one.api.get('songs');
  const ofSongs = songs.flatMap(({ id, albumId }: any) => [`songs/${id}`, `albums/${albumId}`]);
  for (const route of ['songs', 'albums', 'search?q=live', 'tree', 'status', 'log', 'folders', ...ofSongs])
    texts.push(JSON.stringify(await one.api.get(route)));
  return texts.join('\n');
}

t.test('another computer has names only while their folder is shown', async (t) => {
  const desk = await deskWithMusic(t);
  const laptop = await computer(t, 'laptop');
  const events: unknown[] = [];
  laptop.peer.core.onEvent((event) => events.push(event));

  t.match((await desk.run('folders', 'library', join(desk.music, 'Zq-small'), 'Bed', 'time')).stdout, 'Bed time');
  await settled(desk, laptop);
  t.strictSame(await librarySizesIn(await storeOf(laptop)), { 'Bed time': 1 });
  t.notMatch(await knownTo(laptop), SECRET, 'a library has no names');

  await desk.run('folders', 'show', desk.music);
  await settled(desk, laptop);
  t.strictSame(await shownOn(laptop), [TWO, ONE]);
  t.notMatch(await knownTo(laptop), desk.music, 'the path to the music folder stays private');
  t.match((await desk.run('folders')).stdout, /\(shown\)\n {2}.*Zq-small \(library: Bed time\)/);

  const [{ id, name }] = (await laptop.api.get('tree')).folders;
  const songs = (await laptop.api.get(`tree/songs?folder=${id}`)).songs.map((song: any) => song.id);
  const queue = `queues/Anna/${contentId('phone')}`;
  await laptop.api.post(queue, { songs, source: { name, href: `/folders/${id}` }, playing: false });
  t.equal((await laptop.api.get(`${queue}/entries`)).source.name, 'Zq-small');

  await desk.run('folders', 'hide', desk.music);
  await settled(desk, laptop);
  t.notMatch(JSON.stringify(await laptop.api.get(`${queue}/entries`)), SECRET, 'a queue loses the name');
  t.notMatch(await knownTo(laptop), SECRET, 'hiding clears them');
  t.notMatch(JSON.stringify(events), SECRET);

  await show(desk);
  await desk.api.post('folders/remove', { path: desk.music });
  t.strictSame([await shownOn(desk), await librarySizesIn(await storeOf(desk))], [[], {}]);
  t.notMatch(await desk.api.post('folders/add', { path: desk.music }), [{ isShown: true }], 'removing drops marks');
  t.notMatch(await readFile(join(desk.data, 'settings.json'), 'utf8'), 'marks');
});

t.test('bad input is refused, and renaming, moving and retagging keep likes and places', async (t) => {
  const desk = await deskWithMusic(t);
  const { api, music } = desk;
  const small = join(music, 'Zq-small');
  await t.rejects(api.post('folders/show', { path: small, isShown: true }), /only a whole music folder/);
  await t.rejects(api.post('folders/show', { path: desk.data, isShown: true }), /not in any of/);
  await t.rejects(api.post('folders/library', { path: desk.data, name: 'Kids' }), /not in any of/);
  await t.rejects(api.post('folders/library', { path: join(music, 'Typo'), name: 'Kids' }), /no folder at/);
  await t.rejects(api.post('folders/library', { path: small, name: ' \u200b' }), /is empty/);
  await t.rejects(api.post('folders/library', { path: small, name: 'MÚSICA' }), /built-in/);
  await t.rejects(api.post('folders/library', { path: small, name: null }), /not a library/);

  const book = (title: string): Buffer => m4a({ seconds: 300, tags: { title, album: 'Tide', artist: 'Ida Wren' } });
  await fill(music, { 'Zq-book.m4b': book('Tdie') });
  await api.post('folders/rescan', {});
  await show(desk);
  await settled(desk);
  await api.post('folders/library', { path: small, name: 'Kids' });
  const [{ id }] = (await api.album('Live', 1, 'wav')) as [any];
  await api.act('stars', { songs: [id], starred: true });
  const [chapter] = (await api.get('search?q=Tdie')).songs;
  await api.act('bookmarks', { places: [{ song: chapter.id, positionMs: 120_000 }] });

  await rename(join(music, ONE), join(small, 'Moved.wav'));
  await writeFile(join(small, 'Moved.wav'), tagged('Uno', 1));
  await rm(join(music, TWO));
  await rm(join(music, 'Zq-book.m4b'));
  await fill(music, { 'Tide/Tide.m4b': book('Tide') });
  await api.post('folders/rescan', {});
  t.strictSame(...(await eventually(() => shownOn(desk), ['Tide/Tide.m4b', 'Zq-small/Moved.wav'])));
  await settled(desk);

  const { title, files } = await api.get(`songs/${id}`);
  const pieces = (await valuesIn(await storeOf(desk), SHOWN_FOLDER_KEY.prefix({}))).map(SHOWN_FOLDER.decode);
  t.equal(title, 'Uno');
  t.match(pieces.find(({ path }) => path[0] === 'Zq-small')?.files, [{ song: id, file: files[0].id }]);
  t.strictSame(await librarySizesIn(await storeOf(desk)), { Kids: 1 });
  t.strictSame((await api.get('stars/ids?profile=Anna')).songs, [id]);
  t.match(JSON.stringify(await api.get('bookmarks?profile=Anna')), '"positionMs":120000');

  const missing = async () => (await api.get('status')).missingLibraries;
  for (const [from, to, expected] of [
    [small, `${music}-outside`, ['Kids']],
    [`${music}-outside`, small, undefined],
  ] as const) {
    await rename(from, to);
    await api.post('folders/rescan', {});
    t.strictSame(...(await eventually(missing, expected)), "House names a library while its folder's path is gone");
  }

  await rm(small, { recursive: true });
  t.notMatch(await api.post('folders/library', { path: small, name: null }), [{ libraries: Array }]);
});

t.test('a forgotten computer returns with its folders hidden', async (t) => {
  const desk = await deskWithMusic(t);
  const laptop = await computer(t, 'laptop');
  await show(desk);
  await settled(desk, laptop);
  const { id } = desk.peer.core;
  await desk.peer.stop();
  await laptop.peer.core.forget(id);

  const { replica, catalog } = await laptop.peer.core.session();
  const order: string[] = [];
  replica.listen({ changed: (_, winners) => order.push(...winners.map(({ key }) => key.slice(0, 14))) });
  const returned = await computer(t, 'desk', desk);
  await eventually(async () => catalog.isForgotten(id), false);

  t.strictSame(await shownOn(laptop), []);
  t.ok(order.lastIndexOf('holding/folder') < order.indexOf('here'), 'the names go before it counts again');
  t.notOk(await isShown(returned));
  await show(returned);
  t.strictSame(await shownOn(returned), [TWO, ONE], 'it can be shown again');
});

t.test("opening a private house takes no computer's names along", async (t) => {
  const first = await deskWithMusic(t);
  await show(first);
  const { code } = await first.peer.core.network.close({ newKey: false });
  await first.peer.stop();
  const desk = await computer(t, 'desk', first, { network: undefined });
  t.strictSame([await isShown(desk), await shownOn(desk)], [true, [TWO, ONE]], 'going private keeps it shown');

  const folders = await home(t);
  await fill(folders.music, { 'Zq-attic.wav': tagged('Three', 3) });
  const attic = await computer(t, 'attic', folders);
  await attic.peer.core.network.join(code!);
  await settled(desk, attic);
  await show(attic);
  await settled(desk, attic);
  t.equal((await shownOn(desk)).length, 3);
  await attic.peer.stop();

  await desk.peer.core.network.open();
  t.notOk(await isShown(desk));
  t.notMatch(
    await valuesIn(await storeOf(desk), 'holding/')
      .then(Buffer.concat)
      .then(String),
    SECRET,
  );
});

t.test('folders are hidden in another house, even if the switch was not finished by this program', async (t) => {
  const first = await deskWithMusic(t);
  await show(first);
  await first.api.post('folders/library', { path: first.music, name: 'Kids' });
  await first.peer.stop();

  const elsewhere = await computer(t, 'desk', first, { network: `other-${process.pid}` });
  t.strictSame([await isShown(elsewhere), await shownOn(elsewhere)], [false, []]);
  t.strictSame(await librarySizesIn(await storeOf(elsewhere)), { Kids: 2 }, 'libraries stay');
  await elsewhere.peer.stop();

  const back = await computer(t, 'desk', first);
  t.strictSame(await shownOn(back), [], 'the names that it left in the first house are cleared');
});
