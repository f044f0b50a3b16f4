import t from 'tap';
import { BETWEEN_SONGS_MS, StayAwake } from '../../../lib/system/stay-awake.ts';
import { ManualClock } from '../../fixtures/clocks.ts';

const MINUTE = 60_000;

function setUp() {
  const calls: string[] = [];
  const clock = new ManualClock();
  const awake = new StayAwake(() => {
    calls.push('take');
    return () => calls.push('release');
  }, clock);
  return { awake, calls, clock };
}

t.test('one inhibitor lasts until the buffered songs have been played', async (t) => {
  const { awake, calls, clock } = setUp();
  awake.served(MINUTE);
  awake.served(20 * MINUTE);
  awake.served(MINUTE);
  awake.hold()();
  await clock.advance(20 * MINUTE);
  t.same(calls, ['take']);
  await clock.advance(BETWEEN_SONGS_MS);
  t.same(calls, ['take', 'release']);
  awake.served(600 * MINUTE);
  await clock.advance(60 * MINUTE);
  t.equal(calls.length, 4, 'sampling an audiobook does not hold it for hours');
});

t.test('a hold outlasts the music, but not the peer', async (t) => {
  const { awake, calls, clock } = setUp();
  awake.hold();
  awake.served();
  await clock.advance(600 * MINUTE);
  t.same(calls, ['take']);
  awake.stop();
  awake.served();
  t.same(calls, ['take', 'release']);
});
