// Tests what restoring a backup leaves alone, on user data in memory. backups.ts restores whole computers.
import t from 'tap';
import type { ItemId } from '../../../lib/ids.ts';
import { anna, annasQueue, songs } from '../../fixtures/parts/annas-queue.ts';
import { backupOf, computer, heron, linesOf, punt, restore, sluice, thing } from '../../fixtures/backups/backups.ts';
import type { PeopleInMemory } from '../../fixtures/parts/people.ts';

t.test('restoring a backup never makes private listening public', async (t) => {
  const old = computer(t);
  const fresh = computer(t);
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
  const old = computer(t);
  const fresh = computer(t);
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

  t.strictSame((await restore(here, backup)).keys, []);
  const kinds = new Set((await restore(computer(t), backup)).keys.map((key) => key.split('/')[0]));
  for (const kind of ['playlist', 'item', 'star', 'rating', 'hidden', 'bookmark', 'correction', 'play'])
    t.ok(kinds.has(kind), `the backup does hold a ${kind} record`);
});

t.test('a backup holds no queues', async (t) => {
  const house = annasQueue(t);
  await house.update({ songs: songs('abc'), playing: true });
  const [, ...lines] = linesOf(await backupOf(house));
  t.strictSame(
    lines.map((line) => line.type),
    ['profile', 'end'],
  );
});
