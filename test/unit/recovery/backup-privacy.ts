// A restore gives each playlist the strictest visibility that it is known to have had.
import t, { type Test } from 'tap';
import type { Visibility } from '../../../lib/api/playlists.ts';
import { encode } from '../../../lib/codec.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { restoredId } from '../../../peer/user-data/playlists/derived-ids.ts';
import { GONE, GONE_PLAYLIST_KEY, PLAYLIST_KEY } from '../../../peer/user-data/playlists/playlist-records.ts';
import { backupOf, computer, heron, punt, restore } from '../../fixtures/backups/backups.ts';
import type { PeopleInMemory } from '../../fixtures/parts/people.ts';

const ben = profileNamed('Ben');
const shown = ({ people }: PeopleInMemory): string[] => people.playlists.all().map(({ visibility }) => visibility);

async function backedUp(t: Test, visibility: Visibility = 'collaborative') {
  const here = computer(t);
  const { playlists } = here.people;
  const { id, items } = await playlists.create(ben, { name: 'Marsh', songs: [heron, punt], visibility });
  return { here, playlists, id, items, backup: await backupOf(here) };
}

t.test('a restored playlist has the stricter of its visibilities, whoever deleted it', async (t) => {
  const order = ['private', 'visible', 'collaborative'] as const;
  for (const [i, before] of order.entries()) {
    for (const [j, after] of order.entries()) {
      for (const deleter of ['nobody', 'this computer', 'an older computer']) {
        const { here, playlists, id, backup } = await backedUp(t, before);
        await playlists.changeDetails(id, { visibility: after });
        if (deleter === 'this computer') await playlists.delete(id);
        if (deleter === 'an older computer') {
          here.says('b'.repeat(32) as PeerId, PLAYLIST_KEY.of({ playlist: id }), null);
          here.says('b'.repeat(32) as PeerId, GONE_PLAYLIST_KEY.of({ playlist: id }), GONE);
        }
        const { skipped } = await restore(here, backup);
        t.strictSame(
          [shown(here), skipped.lessPrivate],
          [[order[Math.min(i, j)]], Number(j < i)],
          `${before}, then ${after}, deleted by ${deleter}`,
        );
      }
    }
  }
});

t.test('a playlist stays private through any number of deletions and restores', async (t) => {
  const { here, playlists, id, backup } = await backedUp(t);
  await playlists.delete(id);
  await playlists.changeDetails((await playlists.restore(id)).id, { visibility: 'private' });
  for (let round = 0; round < 12; round += 1) {
    const current = playlists.currentId(id);
    await playlists.delete(current);
    await (round % 2 === 0 ? restore(here, backup) : playlists.restore(current));
    await here.people.settled();
    t.strictSame(shown(here), ['private']);
  }
});

t.test("on a new installation, an older backup doesn't publish what a newer one has under a later id", async (t) => {
  const { here, playlists, id, backup } = await backedUp(t);
  await playlists.delete(id);
  const later = (await playlists.restore(id)).id;
  await playlists.rename(later, 'Fen');
  await playlists.changeDetails(later, { visibility: 'private' });
  const fresh = computer(t);
  for (const file of [await backupOf(here), backup]) await restore(fresh, file);
  t.strictSame(shown(fresh), ['private', 'private']);
});

t.test('a playlist returns as private if its owner has replaced it with a private one', async (t) => {
  for (const [name, expected] of [
    ['Ben', 'private'],
    ['Anna', 'collaborative'],
  ] as const) {
    const { here, playlists, id, backup } = await backedUp(t);
    await playlists.delete(id);
    await playlists.create(profileNamed(name), { name: 'marsh', songs: [heron], visibility: 'private' });
    await restore(here, backup);
    t.equal(playlists.playlist(playlists.currentId(id)).visibility, expected, name);
  }
});

t.test('a shared playlist becomes private before the songs of a private backup return to it', async (t) => {
  const { here, playlists, id, items, backup } = await backedUp(t, 'private');
  await playlists.remove(id, items.slice(1));
  await playlists.changeDetails(id, { visibility: 'visible' });
  t.match(await restore(here, backup), { added: { settings: 1, playlistSongs: 1 } });
  const written = here.store
    .all()
    .toSorted((a, b) => a.lamport - b.lamport)
    .slice(-2);
  t.strictSame(
    written.map(({ key }) => key.split('/')[0]),
    ['visibility', 'item'],
  );
  t.strictSame(shown(here), ['private']);
});

t.test('without accounts, a restore asks before it shows what was made private after the backup', async (t) => {
  for (const hidden of ['nothing', 'playlist', 'listening']) {
    const { here, playlists, id, backup } = await backedUp(t);
    if (hidden === 'playlist') await playlists.changeDetails(id, { visibility: 'private' });
    if (hidden === 'listening') await here.people.privacy.setListeningPrivate(ben, true);
    await playlists.delete(id);
    const { question } = await restore(here, backup, { ask: true });
    t.strictSame([question, shown(here)], hidden === 'nothing' ? [null, ['collaborative']] : ['exposed', []], hidden);
  }
});

t.test('a playlist that was made private on a computer out of reach is private after a restore too', async (t) => {
  for (const visibility of ['collaborative', 'visible'] as const) {
    const { here, playlists, id, backup } = await backedUp(t, visibility);
    await playlists.delete(id);
    await playlists.delete((await playlists.restore(id)).id);
    await restore(here, backup);
    t.strictSame(shown(here), [visibility]);
    here.says('b'.repeat(32) as PeerId, `visibility/${id}`, encode(['private']));
    await here.people.settled();
    t.strictSame(shown(here), ['private']);
    await playlists.changeDetails(playlists.currentId(id), { visibility });
    await playlists.delete(playlists.currentId(id));
    await playlists.restore(restoredId(restoredId(id)));
    await here.people.settled();
    t.strictSame(shown(here), [visibility], 'its owner can share it again');
  }
});
