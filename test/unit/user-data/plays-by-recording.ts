// Plays are added up by recording, and after a play only that recording is added up again.
import t from 'tap';
import { contentId, type PeerId, type PlayId, type SongId } from '../../../lib/ids.ts';
import { integerBetween, seededRandom } from '../../../lib/random.ts';
import { encodePlay, PLAY_KEY } from '../../../peer/user-data/play-records.ts';
import type { Profile } from '../../../peer/user-data/base/profile.ts';
import { UNRELATED } from '../../../peer/user-data/base/song-relations.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const ANNA = 'anna' as Profile;
const ATTIC = contentId<PeerId>('attic');
const SONGS = Array.from({ length: 9 }, (_, i) => contentId<SongId>(`${i}`));

t.test('totals follow plays and their removal under any id of a recording', async (t) => {
  const storedIds = (id: SongId): SongId[] => SONGS.filter((_, i) => i % 3 === SONGS.indexOf(id) % 3);
  const idOf = (id: SongId): SongId => storedIds(id)[0] as SongId;
  const recordings = { ...UNRELATED, storedIds, idOf };
  const { people, says } = peopleInMemory({
    knowsSong: () => true,
    recordings: () => recordings,
    onError: (error) => t.error(error),
  });
  const random = seededRandom(5);
  const plays: { readonly key: string; readonly song: SongId }[] = [];
  for (let at = 1; at <= 100; at++) {
    const [removed] = random() < 0.45 ? plays.splice(integerBetween(random, 0, plays.length), 1) : [];
    const song = SONGS[integerBetween(random, 0, SONGS.length - 1)] as SongId;
    const key = PLAY_KEY.of({ profile: ANNA, song, play: contentId(`play ${at}`).slice(0, 16) as PlayId });
    if (removed) says(ATTIC, removed.key, null);
    else says(ATTIC, key, encodePlay({ at, listenedMs: 1 }));
    if (!removed) plays.push({ key, song });
    await people.settled();
    if (random() < 0.3) continue;
    const expected: Record<string, number> = {};
    for (const play of plays) expected[idOf(play.song)] = (expected[idOf(play.song)] ?? 0) + 1;
    t.strictSame(Object.fromEntries(people.plays.times(ANNA)), expected);
  }
});
