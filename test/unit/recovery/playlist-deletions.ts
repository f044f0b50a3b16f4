// Released versions delete a playlist without recording what it was, so only a computer that had it can restore it.
import t from 'tap';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { GONE, GONE_PLAYLIST_KEY, PLAYLIST_KEY } from '../../../peer/user-data/playlists/playlist-records.ts';
import { ANNAS_PLAYLIST, annasThings, peopleInMemory } from '../../fixtures/parts/people.ts';

t.test('a playlist that an older version deleted cannot be restored by a computer that never had it', async (t) => {
  const older = annasThings([]);
  const origin = older.store.winners(PLAYLIST_KEY.of({ playlist: ANNAS_PLAYLIST }))[0]?.origin as PeerId;
  older.says(origin, PLAYLIST_KEY.of({ playlist: ANNAS_PLAYLIST }), null);
  older.says(origin, GONE_PLAYLIST_KEY.of({ playlist: ANNAS_PLAYLIST }), GONE);

  const self = contentId<PeerId>('newcomer');
  const { people, receive, written } = peopleInMemory({ self, knowsSong: () => true, onError: t.error });
  receive(older.store.all());
  await people.settled();
  t.strictSame(await people.playlists.recentlyDeleted(), []);
  await t.rejects(people.playlists.restore(ANNAS_PLAYLIST), { code: 'NOT_FOUND' });
  t.strictSame(written, []);
});
