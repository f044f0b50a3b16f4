// Dates as music apps get them.
import * as fc from 'fast-check';
import t from 'tap';
import { toSubsonicDate } from '../../../peer/http/subsonic/format/date.ts';

const YEAR_10000 = Date.UTC(10_000, 0);

t.test('a date is written exactly as toISOString writes it', async (t) => {
  for (const ms of [0, 1, -1, 999, 1.9, 86_399_999, 86_400_000, Date.UTC(2024, 1, 29, 9, 5, 7, 30), YEAR_10000 - 1])
    t.equal(toSubsonicDate(ms), new Date(ms).toISOString());
  const isSame = (ms: number): boolean => toSubsonicDate(ms) === new Date(ms).toISOString();
  // There are more runs than cached days.
  await fc.assert(fc.property(fc.noBias(fc.integer({ min: 0, max: YEAR_10000 - 1 })), isSame), { numRuns: 10_000 });
});

t.test('a year that apps cannot parse becomes 1970', async (t) => {
  for (const ms of [YEAR_10000, Number.MAX_SAFE_INTEGER, NaN]) t.equal(toSubsonicDate(ms), '1970-01-01T00:00:00.000Z');
});
