// Who yields to music that plays, also when it came later than the music.
import t from 'tap';
import { PlaybackGuard, QUIET_MS } from '../../../peer/streaming/playback-guard.ts';
import { ManualClock } from '../../fixtures/clocks.ts';

t.test('a listener is told at once whether music plays, and each change after that until it has ended', async (t) => {
  const clock = new ManualClock();
  const guard = new PlaybackGuard(clock);
  const [early, late]: [boolean[], boolean[]] = [[], []];
  const end = guard.onChange((playing) => early.push(playing));
  t.same(early, [false]);
  guard.touch();
  guard.touch();
  t.same(early, [false, true], 'once, however often it is read');
  // as a session of the next network does
  guard.onChange((playing) => late.push(playing));
  t.same([early, late], [[false, true], [true]]);
  end();
  await clock.advance(QUIET_MS - 1);
  guard.touch();
  await clock.advance(QUIET_MS - 1);
  t.ok(guard.isPlaying, 'each read starts the quiet time again');
  await clock.advance(1);
  t.same([early, late], [[false, true], [true, false]]);
});
