// The rules by which speakers and the web app follow a queue.
import t from 'tap';
import {
  actionFor,
  anchorAt,
  correctionOf,
  isPrimary,
  OffsetThrottle,
  type PlayerState,
  reportDelayMs,
  secondsAt,
  targetSeconds,
  type Timeline,
} from '../../../lib/playback/follower.ts';

const PLAYING: Timeline = { entry: 7, playing: true, positionMs: 10_000, placeAtMs: 500_000 };
const PAUSED: Timeline = { ...PLAYING, playing: false };
const PLAYER: PlayerState = { hasSong: true, isPaused: false, toleranceSeconds: 0.5 };
const DEVICES = ['kitchen', 'phone', 'laptop'];

t.test("a queue's position advances only while it is playing", async (t) => {
  t.equal(secondsAt(PLAYING, 502_500), 12.5);
  t.equal(secondsAt(PAUSED, 502_500), 10);
  t.equal(secondsAt({ ...PLAYING, positionMs: 0 }, 499_900), -0.1, 'before a synchronised start');
});

t.test('only the entry that the queue is playing has a target position', async (t) => {
  t.equal(targetSeconds(PLAYING, 7, 501_000), 11);
  t.equal(targetSeconds(PLAYING, 8, 501_000), undefined);
  t.equal(targetSeconds(PAUSED, 7, 501_000), undefined);
});

t.test('an anchor has a whole, non-negative position and loses no precision', async (t) => {
  for (const seconds of [0, 12.345, 12.345_4, 12.345_6, -0.02]) {
    const anchor = anchorAt(seconds, 500_000);
    t.ok(Number.isInteger(anchor.positionMs) && anchor.positionMs >= 0, `the position for ${seconds}`);
    t.ok(Math.abs(secondsAt({ ...PLAYING, ...anchor }, 500_000) - seconds) < 1e-9, `the timeline for ${seconds}`);
  }
});

t.test('a correction is conditional on the timeline that it replaces', async (t) => {
  t.same(correctionOf(PLAYING, anchorAt(10.5, 501_000)), {
    positionMs: 10_500,
    placeAtMs: 501_000,
    ifBeganAtMs: 490_000,
  });
});

t.test("devices take turns to report a new song, in the queue's order", async (t) => {
  t.strictSame(
    [...DEVICES, 'other'].map((device) => reportDelayMs(DEVICES, device)),
    [0, 2_000, 4_000, undefined],
  );
  t.same(
    DEVICES.filter((device) => isPrimary(DEVICES, device)),
    ['kitchen'],
  );
});

t.test('a player on another song loads the current one, even at the same position', async (t) => {
  t.equal(actionFor({ ...PLAYER, hasSong: false, seconds: 10 }, 10), 'load');
});

t.test('a player seeks only if it is off by more than its tolerance', async (t) => {
  t.same(
    [9.4, 9.6, 10.4, 10.6].map((seconds) => actionFor({ ...PLAYER, seconds }, 10)),
    ['seek', 'none', 'none', 'seek'],
  );
});

t.test("a player that lags is left alone while the queue's timeline is unchanged", async (t) => {
  t.equal(actionFor({ ...PLAYER, seconds: 8, expectedSeconds: 10 }, 10), 'none');
  t.equal(actionFor({ ...PLAYER, seconds: 8, expectedSeconds: 10 }, 30), 'seek');
});

t.test('a player that is still loading starts again if someone seeks', async (t) => {
  t.equal(actionFor({ ...PLAYER, expectedSeconds: 10 }, 30), 'load');
  t.equal(actionFor({ ...PLAYER, expectedSeconds: 10 }, 10), 'none');
  t.equal(actionFor(PLAYER, 30), 'none', 'unless nothing is known about its position');
});

t.test('a paused player resumes, unless the queue has moved', async (t) => {
  const paused = { ...PLAYER, isPaused: true };
  t.equal(actionFor(paused, 10), 'resume');
  t.equal(actionFor({ ...paused, seconds: 10 }, 10), 'resume');
  t.equal(actionFor({ ...paused, seconds: 10 }, 30), 'seek');
});

t.test('an offset is reported every two seconds, and cleared once', async (t) => {
  const throttle = new OffsetThrottle();
  t.notOk(throttle.shouldReport(undefined, 0), 'there is nothing to clear at first');
  t.same(
    [0, 1_999, 2_000, 2_200].map((now) => throttle.shouldReport(5, now)),
    [true, false, true, false],
  );
  t.same(
    [2_400, 9_000].map((now) => throttle.shouldReport(undefined, now)),
    [true, false],
  );
  t.ok(throttle.shouldReport(0, 9_100), 'reports start again at once');
});
