// Searches and lists while thousands of another computer's songs are arriving, as in a join.
import t, { type Test } from 'tap';
import { type PeerId, randomEpochId } from '../../../../lib/ids.ts';
import { encodeHolding, type FileDescription, holdingKey } from '../../../../lib/music/song.ts';
import { SongLookup } from '../../../../peer/library/song-lookup.ts';
import { Catalog } from '../../../../storage/library/catalog.ts';
import { OperationStore } from '../../../../storage/operation-store.ts';
import { describeFile } from '../../../fixtures/description.ts';
import { openReplica } from '../../../fixtures/replica.ts';

const OTHER = 'a'.repeat(32) as PeerId;
const MANY = 2_000;
const ALL = { limit: 1, offset: 0 };

const register = (file: FileDescription) => ({ key: holdingKey(file.song, file.file), value: encodeHolding(file) });

/** A computer whose catalog is told about arriving songs only when the test says so, and then all at once. */
async function newcomer(t: Test, count: number) {
  const { self, store, replica } = await openReplica(t, OperationStore);
  const catalog = new Catalog({ store, self, onError: (error) => t.fail(String(error)) });
  const arrived: Parameters<Catalog['refresh']>[0][] = [];
  replica.listen({ changed: (changes) => void arrived.push(changes.map(({ after }) => after)) });
  t.teardown(() => catalog.settled());
  catalog.load();
  await catalog.loaded;
  const files = Array.from({ length: count }, (_, i) => describeFile({ title: `Theirs ${i}` }));
  const epoch = randomEpochId();
  await replica.append(
    files.map((file, i) => ({ origin: OTHER, epoch, seq: i + 1, lamport: i + 1, ...register(file) })),
  );
  const people = { stations: { get: () => undefined } };
  const songs = new SongLookup(async () => ({ catalog, members: { isOnline: () => true }, people }));
  return { catalog, replica, files, songs, announce: () => catalog.refresh(arrived.splice(0).flat()) };
}

t.test('a search answers before all songs have been indexed, and decisions wait for them', async (t) => {
  const { catalog, songs, announce } = await newcomer(t, MANY);
  announce();
  const whole = catalog.library().then(({ size }) => size);
  t.ok(Number((await songs.search('theirs', ALL)).total) < MANY);
  t.equal(await whole, MANY);
  t.equal((await songs.search('theirs', ALL)).total, MANY);
});

t.test('a search waits for a few albums', async (t) => {
  const { songs, announce } = await newcomer(t, 600);
  announce();
  t.equal((await songs.search('theirs', ALL)).total, 600);
});

t.test("this computer's own new song is found at once, ahead of the arriving ones", async (t) => {
  const { replica, songs, announce } = await newcomer(t, MANY);
  await replica.write([register(describeFile({ title: 'Mine' }))]);
  announce();
  t.equal((await songs.search('mine', ALL)).total, 1);
  t.ok(Number((await songs.search('theirs', ALL)).total) < MANY);
});

t.test('a song that is asked for by id is not reported missing while it waits to be indexed', async (t) => {
  const { files, songs, announce } = await newcomer(t, MANY);
  announce();
  t.equal((await songs.get((files.at(-1) as FileDescription).song))?.title, `Theirs ${MANY - 1}`);
});
