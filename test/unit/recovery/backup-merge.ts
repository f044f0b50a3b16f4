// Tests what restoring a backup leaves alone, on user data in memory. backups.ts restores whole computers.
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import t, { type Test } from 'tap';
import type { ItemId, SongId } from '../../../lib/ids.ts';
import { exportUserData } from '../../../peer/recovery/backup/export.ts';
import { encodeBackup } from '../../../peer/recovery/backup/file.ts';
import { mergeBackup } from '../../../peer/recovery/backup/merge.ts';
import { anna, annasQueue, songs } from '../../fixtures/annas-queue.ts';
import { albumFiles, libraryWith } from '../../fixtures/library.ts';
import { HERE, type PeopleInMemory, peopleInMemory } from '../../fixtures/people.ts';

const files = albumFiles(['Heron', 'Punt', 'Sluice']);
const library = libraryWith(files);
const [heron, punt, sluice] = files.map(({ song }) => song) as [SongId, SongId, SongId];
const thing = (id: SongId) => ({ what: 'song', id, name: '' }) as const;

const computer = (t: Test): PeopleInMemory =>
  peopleInMemory({ knowsSong: () => true, onError: (error) => t.error(error) });

async function backupOf({ people, store }: Pick<PeopleInMemory, 'people' | 'store'>): Promise<Buffer> {
  await people.settled();
  return buffer(encodeBackup(exportUserData({ people, store, library }), 1));
}

/** @returns the keys that the restore wrote */
async function restore({ people, store, says }: PeopleInMemory, backup: Buffer): Promise<string[]> {
  await people.settled();
  const before = new Set(store.all());
  await mergeBackup(backup, {
    people,
    library,
    match: async () => [],
    write: async (changes) => {
      for (const { key, value } of changes) says(HERE, key, value);
      return 'replicated';
    },
  });
  await people.settled();
  return store.all().flatMap((operation) => (before.has(operation) ? [] : operation.key));
}

t.test('restoring a backup never makes private listening public', async (t) => {
  const [old, fresh] = [computer(t), computer(t)];
  const settingsOn = ({ people }: PeopleInMemory) => ({
    isPrivate: people.privacy.isListeningPrivate(anna.profile),
    isUsedForRecommendations: people.plays.historyOf(anna.profile).counts,
  });
  const guarded = { isPrivate: true, isUsedForRecommendations: false };
  await old.people.plays.played(anna, heron, { listenedMs: 60_000 });
  const whilePublic = await backupOf(old);
  await old.people.privacy.setListeningPrivate(anna, true);
  await old.people.plays.setCounts(anna, false);

  await restore(old, whilePublic);
  t.strictSame(settingsOn(old), guarded, 'a backup from before it became private');
  await restore(fresh, await backupOf(old));
  t.strictSame(settingsOn(fresh), guarded, 'a new home');
  t.equal(fresh.people.plays.timesOf(heron, anna.profile), 1);
});

t.test('a private playlist is still private in a new home', async (t) => {
  const [old, fresh] = [computer(t), computer(t)];
  for (const visibility of ['collaborative', 'private', 'visible'] as const)
    await old.people.playlists.create(anna, { name: visibility, songs: [heron], visibility });
  await restore(fresh, await backupOf(old));
  t.strictSame(Object.fromEntries(fresh.people.playlists.all().map(({ name, visibility }) => [name, visibility])), {
    collaborative: 'collaborative',
    private: 'private',
    visible: 'visible',
  });
});

t.test('restoring a backup changes and removes nothing that was edited or added since', async (t) => {
  const here = computer(t);
  const { playlists, stars, ratings, hidden, bookmarks, corrections, plays } = here.people;
  const { id, items } = await playlists.create(anna, { name: 'Marsh', songs: [heron, punt], comment: 'Wet' });
  await stars.star(anna, [thing(heron)]);
  await ratings.rate(anna, thing(heron), 4);
  await hidden.hide(anna, [thing(punt)]);
  await bookmarks.save(anna, heron, { positionMs: 700 });
  await corrections.correct(anna, [heron], { year: 1999 });
  await plays.played(anna, heron, { listenedMs: 60_000 });
  const backup = await backupOf(here);

  await playlists.rename(id, 'Fen');
  await playlists.changeDetails(id, { comment: 'Dry', visibility: 'private' });
  await playlists.move(id, { item: items[1] as ItemId, to: 0 });
  await playlists.add(id, { songs: [sluice] });
  await playlists.create(anna, { name: 'Marsh', songs: [sluice] });
  await stars.star(anna, [thing(sluice)]);
  await ratings.rate(anna, thing(heron), 2);
  await hidden.hide(anna, [thing(sluice)]);
  await bookmarks.save(anna, heron, { positionMs: 9_000 });
  await corrections.correct(anna, [heron], { year: 2001 });
  await plays.played(anna, punt, { listenedMs: 60_000 });

  t.strictSame(await restore(here, backup), []);
  const kinds = new Set((await restore(computer(t), backup)).map((key) => key.split('/')[0]));
  for (const kind of ['playlist', 'item', 'star', 'rating', 'hidden', 'bookmark', 'correction', 'play'])
    t.ok(kinds.has(kind), `the backup does hold a ${kind} record`);
});

t.test('a backup holds no queues', async (t) => {
  const house = annasQueue(t);
  await house.update({ songs: songs('abc'), playing: true });
  const [, ...lines] = gunzipSync(await backupOf(house))
    .toString()
    .trim()
    .split('\n');
  t.strictSame(
    lines.map((line) => JSON.parse(line).type),
    ['profile', 'end'],
  );
});
