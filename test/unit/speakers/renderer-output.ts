// The renderer output on a manual clock, against devices with quirks that the real renderers of the lab don't have.
import assert from 'node:assert/strict';
import t from 'tap';
import type { OutputEvent } from '../../../peer/speakers/output.ts';
import { Position } from '../../../peer/speakers/renderer-position.ts';
import { RendererError } from '../../../peer/speakers/problem.ts';
import { RendererOutput } from '../../../peer/speakers/renderer-output.ts';
import type { Loss } from '../../../peer/speakers/renderer-startup.ts';
import type { Media, Renderer, RendererStatus } from '../../../peer/speakers/renderer.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import { ManualClock } from '../../fixtures/clocks.ts';

const PATIENCE_MS = 25_000;

const songOf = (id: string, durationMs = 600_000) => ({ id, title: id, durationMs }) as SongJson;
const STATION = { ...songOf('fm', 0), isStation: true } as SongJson;

function start({ refuses = [] as string[], ignores = [] as string[], canStartLate = true, isTakeover = false } = {}) {
  const clock = new ManualClock();
  const device = {
    ...{ state: 'stopped' as RendererStatus['state'], url: '', seconds: 0, since: 0 },
    ...{ speed: 1, hasPosition: true, isDead: false, hasRequested: true, hasDropout: false },
  };
  const calls: string[] = [];
  const events: OutputEvent['kind'][] = [];
  const losses: Loss[] = [];
  /** The positions that the queue was told to take. */
  const moves: number[] = [];
  const secondsNow = () =>
    device.seconds + (device.state === 'playing' ? (device.speed * (clock.now() - device.since)) / 1_000 : 0);
  const set = (change: Partial<typeof device>) =>
    Object.assign(device, { seconds: secondsNow(), since: clock.now() }, change);
  const nameOf = (media?: Media) => media?.url.split('/').at(-1);
  const act = async (name: string, change: Partial<typeof device>, detail?: unknown) => {
    if (refuses.includes(name)) throw new RendererError('UNSUPPORTED', { why: 'refused', code: 'format' });
    calls.push(detail === undefined ? name : `${name} ${detail}`);
    if (!ignores.includes(name)) set(change);
  };
  const renderer = {
    status: async () => {
      if (device.isDead) throw new PeerError('TIMED_OUT', 'the speaker is not responding');
      return {
        state: device.state,
        url: device.url,
        seconds: device.hasPosition ? Math.floor(secondsNow()) : undefined,
      };
    },
    load: (media: Media) => act('load', { url: media.url, seconds: 0, hasDropout: false }, nameOf(media)),
    loadNext: (media?: Media) => act('next', {}, nameOf(media)),
    play: () => act('play', { state: 'playing' }),
    pause: () => act('pause', { state: 'paused' }),
    stop: () => act('stop', { state: 'stopped', seconds: 0 }),
    seek: (seconds: number) => act('seek', { seconds }, seconds),
  } as Renderer;
  const position = async () => (await output.place())?.seconds ?? Number.NaN;
  const output: RendererOutput = new RendererOutput({
    renderer,
    clock,
    isTakeover,
    mediaOf: async ({ id }, fromSeconds) => {
      if (id === 'missing') throw new PeerError('NOT_FOUND', 'there is no such song');
      const startSeconds = canStartLate ? Math.floor(fromSeconds) : 0;
      const reports = { wasRequested: () => device.hasRequested, hasDropout: () => device.hasDropout };
      return { url: `http://192.0.2.1/${id}@${startSeconds}`, startSeconds, ...reports } as never;
    },
    onEvent: ({ kind }) => (kind === 'moved' ? position().then((seconds) => moves.push(seconds)) : events.push(kind)),
    onLoss: (loss) => losses.push(loss),
  });
  const wait = (ms: number) => clock.advance(0).then(() => clock.advance(ms));
  const until = async (claim: string, holds: () => boolean) => {
    for (const since = clock.now(); !holds(); await wait(100)) assert(clock.now() - since < PATIENCE_MS, claim);
  };
  const hears = async (kind: OutputEvent['kind']) => {
    await until(kind, () => events.includes(kind));
    events.splice(0, events.indexOf(kind) + 1);
  };
  const play = async (song: SongJson, atSeconds = 0) => {
    output.play(song, { atSeconds, paused: false });
    await hears('playing');
  };
  const lost = () => until('a loss', () => losses.length > 0).then(() => losses);
  const called = (call: string) => until(call, () => calls.includes(call));
  const callsOf = (...names: string[]) => calls.filter((call) => names.some((name) => call.startsWith(name)));
  return { output, device, set, calls, events, moves, position, wait, hears, play, lost, called, callsOf };
}

t.test('a start in mid-song needs no seek, unless the stream can only start at the beginning', async (t) => {
  const late = start();
  await late.play(songOf('a'), 100);
  t.same(late.callsOf('load', 'seek'), ['load a@100']);
  t.ok(((await late.output.place())?.seconds ?? 0) >= 100);
  const whole = start({ canStartLate: false });
  await whole.play(songOf('a'), 100);
  t.same(whole.callsOf('load', 'seek'), ['load a@0', 'seek 100']);
});

t.test('a device without Seek and Pause gets a new stream for both', async (t) => {
  const { output, play, wait, hears, called, callsOf } = start({ refuses: ['seek', 'pause'] });
  await play(songOf('a'));
  output.seek(200);
  await hears('playing');
  output.pause();
  await wait(0);
  t.equal(callsOf('stop').length, 3);
  output.seek(300);
  output.resume();
  await called('load a@300');
  t.same(callsOf('load'), ['load a@0', 'load a@200', 'load a@300']);
});

t.test('a device without gapless playback gets the next song when it stops', async (t) => {
  const { output, set, play, hears, callsOf } = start({ refuses: ['next'] });
  await play(songOf('a', 2_500));
  output.next(songOf('b'));
  set({ state: 'stopped', seconds: 0 });
  await hears('next');
  await hears('playing');
  t.same(callsOf('load'), ['load a@0', 'load b@0']);
});

t.test('a device that goes on by itself is not interrupted', async (t) => {
  const { output, set, play, hears, called, callsOf } = start();
  await play(songOf('a'), 100);
  output.next(songOf('b'));
  await called('next b@0');
  set({ url: 'http://192.0.2.1/b@0', seconds: 0 });
  await hears('next');
  t.same(callsOf('load'), ['load a@100']);
});

t.test("the device's stop button pauses, and does not skip the song", async (t) => {
  const { output, set, play, hears } = start();
  await play(songOf('a'), 100);
  set({ state: 'stopped', seconds: 0 });
  await hears('paused');
  t.ok(((await output.place())?.seconds ?? 0) >= 100);
  set({ state: 'playing' });
  await hears('resumed');
});

t.test('another app is left alone, even if a command is waiting', async (t) => {
  const { output, set, calls, play, lost } = start();
  await play(songOf('a'));
  calls.length = 0;
  set({ url: 'http://192.0.2.9/radio' });
  output.play(songOf('b'), { atSeconds: 0, paused: false });
  t.same(await lost(), [{ kind: 'taken', url: 'http://192.0.2.9/radio' }]);
  await output.stop();
  t.same(calls, []);
});

t.test('a device that stops responding is reported', async (t) => {
  const { set, play, lost } = start();
  await play(songOf('a'));
  set({ isDead: true });
  t.same(await lost(), [{ kind: 'failed', why: 'the speaker is not responding', code: 'notResponding' }]);
});

t.test('a device that refuses every song does not run through the whole queue', async (t) => {
  const { output, hears, lost } = start({ refuses: ['load'] });
  for (const id of ['a', 'b']) {
    output.play(songOf(id), { atSeconds: 0, paused: false });
    await hears('trouble');
    await hears('ended');
  }
  output.play(songOf('c'), { atSeconds: 0, paused: false });
  t.match(await lost(), [{ kind: 'failed', why: /3 songs in a row/ }]);
});

t.test('whole seconds reveal the exact position over time, and a constant zero is ignored', async (t) => {
  const counting = new Position();
  const silent = new Position();
  for (const position of [counting, silent]) position.start(0, 0);
  // The sound starts 0.6 s later than assumed.
  for (let now = 870; now < 10_000; now += 870) {
    counting.report(Math.floor((now - 600) / 1_000), 0, now);
    silent.report(0, 0, now);
  }
  t.ok(Math.abs(counting.at(10_000) - 9.4) < 0.15, `${counting.at(10_000)}`);
  t.same([counting.takeCorrection(10_000), counting.takeCorrection(10_000)], [true, false]);
  t.same([silent.at(10_000), silent.stalledMs(10_000)], [10, 0]);
});

t.test('a takeover in the first seconds does not restart the song', async (t) => {
  const { play, callsOf } = start({ isTakeover: true });
  await play(songOf('a'), 1.5);
  t.same(callsOf('load'), ['load a@1']);
});

t.test('a takeover continues the next song if the device has already begun it', async (t) => {
  const { output, set, hears, callsOf } = start({ isTakeover: true });
  set({ state: 'playing', seconds: 2 });
  output.play(songOf('a', 40_000), { atSeconds: 40, paused: false });
  output.next(songOf('b'));
  await hears('next');
  await hears('playing');
  t.match(callsOf('load'), [/^load b@[2-4]$/]);
});

t.test("the queue follows the device's position after a jump or a drift, and is otherwise left alone", async (t) => {
  const { set, play, wait, moves } = start();
  await play(songOf('a'), 100);
  await wait(30_000);
  t.strictSame(moves, []);
  set({ seconds: 200 });
  await wait(1_000);
  t.strictSame(moves.splice(0).map(Math.floor), [300]);
  set({ speed: 0.9 });
  await wait(30_000);
  t.ok(moves.length >= 2 && moves.length <= 6, `${moves}`);
});

t.test('the queue is held back while the device is loading', async (t) => {
  const { output, wait, moves } = start({ ignores: ['play'] });
  output.play(songOf('a'), { atSeconds: 100, paused: false });
  await wait(4_000);
  t.strictSame(moves, [100, 100, 100]);
});

t.test('a station has no end: a stop is a pause, and playing again reconnects', async (t) => {
  const { output, set, play, wait, hears, events, callsOf } = start({ canStartLate: false });
  await play(STATION);
  await wait(120_000);
  set({ state: 'stopped' });
  await wait(5_000);
  t.strictSame(events, ['paused']);
  output.resume();
  await hears('playing');
  output.pause();
  await wait(0);
  t.strictSame(callsOf('load', 'pause', 'stop', 'seek'), ['stop', 'load fm@0', 'stop', 'load fm@0', 'stop']);
});

t.test('a station is loaded again after a dropout, and may fail any number of times', async (t) => {
  const { set, play, wait, hears, callsOf } = start();
  await play(STATION);
  set({ hasDropout: true });
  await hears('playing');
  t.equal(callsOf('load').length, 2);
  await wait(2_000);
  for (let failures = 0; failures < 4; failures += 1) {
    set({ speed: 0 });
    await hears('trouble');
    await hears('ended');
    await play(STATION);
  }
});

t.test('a song ends although the device goes on saying that it is playing', async (t) => {
  for (const quirk of [{ speed: 0 }, { hasPosition: false }]) {
    const { set, device, play, wait, hears, events } = start();
    if ('hasPosition' in quirk) set(quirk);
    await play(songOf('a', 10_000));
    await wait(9_000);
    set(quirk);
    t.strictSame(events, []);
    await hears('ended');
    t.strictSame([events, device.state], [[], 'stopped']);
  }
});

t.test('a song that stalls is skipped, unless the device never requested it', async (t) => {
  const stalled = start();
  const unreachable = start();
  for (const { play, wait, set } of [stalled, unreachable]) {
    await play(songOf('a'));
    await wait(5_000);
    set({ speed: 0 });
  }
  await stalled.hears('trouble');
  await stalled.hears('ended');
  unreachable.set({ hasRequested: false });
  t.match(await unreachable.lost(), [{ code: 'notRequested' }]);
});

t.test('songs that are missing are skipped, and one that plays resets the count of failures', async (t) => {
  const { output, play, wait, hears } = start();
  for (let round = 0; round < 2; round += 1) {
    for (let failures = 0; failures < 2; failures += 1) {
      output.play(songOf('missing'), { atSeconds: 0, paused: false });
      await hears('trouble');
      await hears('ended');
    }
    await play(songOf('a'));
    await wait(5_000);
  }
  t.pass();
});

t.test('pausing and resuming keeps the stream, and the buttons on the device are followed', async (t) => {
  const { output, set, calls, play, wait, hears, position } = start();
  await play(songOf('a'));
  await wait(10_000);
  calls.length = 0;
  output.pause();
  await wait(60_000);
  output.resume();
  await hears('playing');
  t.strictSame([calls, Math.round(await position())], [['pause', 'play'], 10]);
  set({ state: 'paused' });
  await hears('paused');
  set({ state: 'playing', seconds: 50 });
  await hears('resumed');
  t.equal(Math.floor(await position()), 50);
});

t.test('a seek that the device ignores is repeated, and then replaced by a new stream', async (t) => {
  const { output, play, hears, callsOf } = start({ ignores: ['seek'] });
  await play(songOf('a'));
  output.seek(200);
  await hears('playing');
  t.strictSame(callsOf('seek', 'load'), ['load a@0', ...Array(4).fill('seek 200'), 'load a@200']);
});

t.test('a next track that is named early, or after a brief stop, is no pause and no early change', async (t) => {
  for (const between of [{ url: 'http://192.0.2.1/b@0' }, { state: 'stopped' } as const]) {
    const { output, set, play, wait, hears, called, events } = start();
    await play(songOf('a', 20_000));
    output.next(songOf('b'));
    await called('next b@0');
    await wait(17_500);
    set(between);
    await wait(150);
    t.strictSame(events, []);
    set({ url: 'http://192.0.2.1/b@0', state: 'playing', seconds: 0 });
    await hears('next');
  }
});

t.test('stopping silences the device, and closing leaves it playing for another computer', async (t) => {
  for (const [how, state] of [
    ['stop', 'stopped'],
    ['close', 'playing'],
  ] as const) {
    const { output, device, play } = start();
    await play(songOf('a'));
    await output[how]();
    t.equal(device.state, state);
  }
});
