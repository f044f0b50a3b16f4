import t from 'tap';
import { LookPace } from '../../../../storage/scanner/folders/look-pace.ts';
import { ManualClock } from '../../../fixtures/clocks.ts';

t.test('the pause after a scan grows with its duration, but never exceeds an hour', async (t) => {
  const clock = new ManualClock();
  const pace = new LookPace(clock);
  pace.ended(clock.now() - 1_000);
  t.equal(pace.restMs, 20_000);
  pace.ended(clock.now() - 8 * 3_600_000);
  t.equal(pace.restMs, 3_600_000);
});
