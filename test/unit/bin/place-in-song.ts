// When a terminal saves the place in a recording.
import t from 'tap';
import { PlaceInSong } from '../../../bin/player/place-in-song.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { Place } from '../../../lib/playback/progress.ts';

const MINUTE = 60_000;
const SET = { id: 'set', durationMs: 60 * MINUTE, genre: [] as string[], albumId: null } as unknown as SongJson;

function follow(startMs: number, song = SET): { readonly place: PlaceInSong; readonly saved: Place[] } {
  const saved: Place[] = [];
  const save = async (place: Place): Promise<boolean> => saved.push(place) > 0;
  return { place: new PlaceInSong(song, startMs, { save, startOf: async () => ({ positionMs: startMs }) }), saved };
}

t.test('the place is saved every minute, and only once at a pause that ends in an exit', async (t) => {
  const { place, saved } = follow(10 * MINUTE);
  for (let ms = 10 * MINUTE; ms <= 12.5 * MINUTE; ms += 1_000) place.isAt(ms);
  place.save({ isLeaving: false });
  place.save({ isLeaving: true });
  t.strictSame(
    saved.map(({ positionMs }) => positionMs / MINUTE),
    [10, 11, 12, 12.5],
  );
});

t.test('moving on during the credits finishes it, but stopping there does not', async (t) => {
  for (const isLeaving of [true, false]) {
    const { place, saved } = follow(SET.durationMs - 20_000);
    place.isAt(SET.durationMs - 20_000);
    place.save({ isLeaving });
    t.equal(saved.at(-1)?.isOver ?? false, isLeaving);
  }
});

t.test("a player that reports nothing or couldn't start at the place doesn't move it", async (t) => {
  for (const positions of [[], [0, 20 * MINUTE]]) {
    const { place, saved } = follow(10 * MINUTE);
    for (const ms of positions) place.isAt(ms);
    place.save({ isLeaving: true });
    t.strictSame(saved, []);
  }
});

t.test('an ordinary song has no place', async (t) => {
  const { place, saved } = follow(0, { ...SET, durationMs: 3 * MINUTE });
  place.isAt(2 * MINUTE);
  t.strictSame(saved, []);
});
