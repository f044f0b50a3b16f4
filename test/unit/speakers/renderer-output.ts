// The UPnP output against devices with quirks that the real renderers of the lab don't have.
import t, { type Test } from 'tap';
import type { OutputEvent } from '../../../peer/speakers/output.ts';
import { Position } from '../../../peer/speakers/renderer-position.ts';
import { RendererError } from '../../../peer/speakers/problem.ts';
import { RendererOutput } from '../../../peer/speakers/renderer-output.ts';
import type { Loss } from '../../../peer/speakers/renderer-startup.ts';
import type { Media, Renderer, RendererStatus } from '../../../peer/speakers/renderer.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import { until } from '../../lab/until.ts';

const PATIENCE_MS = 25_000;

// Each test mostly waits for its polls.
t.jobs = 12;

const songOf = (id: string, durationMs = 600_000) => ({ id, title: id, durationMs }) as SongJson;

function start(t: Test, { refuses = [] as string[], canStartLate = true, isTakeover = false } = {}) {
  const device = { state: 'stopped' as RendererStatus['state'], url: '', seconds: 0, since: 0, isDead: false };
  const calls: string[] = [];
  const events: OutputEvent['kind'][] = [];
  const losses: Loss[] = [];
  const secondsNow = () =>
    device.seconds + (device.state === 'playing' ? (performance.now() - device.since) / 1_000 : 0);
  const set = (change: Partial<typeof device>) =>
    Object.assign(device, { seconds: secondsNow(), since: performance.now() }, change);
  const nameOf = (media?: Media) => media?.url.split('/').at(-1);
  const act = async (name: string, change: Partial<typeof device>, detail?: unknown) => {
    if (refuses.includes(name)) throw new RendererError('UNSUPPORTED', { why: 'refused', code: 'format' });
    calls.push(detail === undefined ? name : `${name} ${detail}`);
    set(change);
  };
  const renderer = {
    status: async () => {
      if (device.isDead) throw new PeerError('TIMED_OUT', 'the speaker is not responding');
      return { state: device.state, url: device.url, seconds: Math.floor(secondsNow()) };
    },
    load: (media: Media) => act('load', { url: media.url, seconds: 0 }, nameOf(media)),
    loadNext: (media?: Media) => act('next', {}, nameOf(media)),
    play: () => act('play', { state: 'playing' }),
    pause: () => act('pause', { state: 'paused' }),
    stop: () => act('stop', { state: 'stopped', seconds: 0 }),
    seek: (seconds: number) => act('seek', { seconds }, seconds),
  } as Renderer;
  const output = new RendererOutput({
    renderer,
    isTakeover,
    mediaOf: async ({ id }, fromSeconds) => {
      const startSeconds = canStartLate ? Math.floor(fromSeconds) : 0;
      return { url: `http://192.0.2.1/${id}@${startSeconds}`, startSeconds, wasRequested: () => true } as never;
    },
    onEvent: ({ kind }) => kind !== 'moved' && events.push(kind),
    onLoss: (loss) => losses.push(loss),
  });
  t.teardown(() => output.close());
  const hears = async (kind: OutputEvent['kind']) => {
    await until(
      kind,
      PATIENCE_MS,
      () => events,
      (all) => all.includes(kind),
    );
    events.splice(0, events.indexOf(kind) + 1);
  };
  const play = async (song: SongJson, atSeconds = 0) => {
    output.play(song, { atSeconds, paused: false });
    await hears('playing');
  };
  const lost = async () =>
    (
      await until(
        'a loss',
        PATIENCE_MS,
        () => losses,
        ({ length }) => length > 0,
      )
    ).value;
  const called = (call: string) =>
    until(
      call,
      PATIENCE_MS,
      () => calls,
      (all) => all.includes(call),
    );
  const callsOf = (...names: string[]) => calls.filter((call) => names.some((name) => call.startsWith(name)));
  return { output, set, calls, hears, play, lost, called, callsOf };
}

const test = (title: string, body: (t: Test) => Promise<void>) => t.test(title, { buffered: true }, body);

test('a start in mid-song needs no seek, unless the stream can only start at the beginning', async (t) => {
  const late = start(t);
  await late.play(songOf('a'), 100);
  t.same(late.callsOf('load', 'seek'), ['load a@100']);
  t.ok(((await late.output.place())?.seconds ?? 0) >= 100);
  const whole = start(t, { canStartLate: false });
  await whole.play(songOf('a'), 100);
  t.same(whole.callsOf('load', 'seek'), ['load a@0', 'seek 100']);
});

test('a device without Seek and Pause gets a new stream for both', async (t) => {
  const { output, play, hears, called, callsOf } = start(t, { refuses: ['seek', 'pause'] });
  await play(songOf('a'));
  output.seek(200);
  await hears('playing');
  output.pause();
  await until(
    'it is silent',
    PATIENCE_MS,
    () => callsOf('stop'),
    ({ length }) => length === 3,
  );
  output.seek(300);
  output.resume();
  await called('load a@300');
  t.same(callsOf('load'), ['load a@0', 'load a@200', 'load a@300']);
});

test('a device without gapless playback gets the next song when it stops', async (t) => {
  const { output, set, play, hears, callsOf } = start(t, { refuses: ['next'] });
  await play(songOf('a', 2_500));
  output.next(songOf('b'));
  set({ state: 'stopped', seconds: 0 });
  await hears('next');
  await hears('playing');
  t.same(callsOf('load'), ['load a@0', 'load b@0']);
});

test('a device that goes on by itself is not interrupted', async (t) => {
  const { output, set, play, hears, called, callsOf } = start(t);
  await play(songOf('a'), 100);
  output.next(songOf('b'));
  await called('next b@0');
  set({ url: 'http://192.0.2.1/b@0', seconds: 0 });
  await hears('next');
  t.same(callsOf('load'), ['load a@100']);
});

test("the device's stop button pauses, and does not skip the song", async (t) => {
  const { output, set, play, hears } = start(t);
  await play(songOf('a'), 100);
  set({ state: 'stopped', seconds: 0 });
  await hears('paused');
  t.ok(((await output.place())?.seconds ?? 0) >= 100);
  set({ state: 'playing' });
  await hears('resumed');
});

test('another app is left alone, even if a command is waiting', async (t) => {
  const { output, set, calls, play, lost } = start(t);
  await play(songOf('a'));
  calls.length = 0;
  set({ url: 'http://192.0.2.9/radio' });
  output.play(songOf('b'), { atSeconds: 0, paused: false });
  t.same(await lost(), [{ kind: 'taken', url: 'http://192.0.2.9/radio' }]);
  await output.stop();
  t.same(calls, []);
});

test('a device that stops responding is reported', async (t) => {
  const { set, play, lost } = start(t);
  await play(songOf('a'));
  set({ isDead: true });
  t.same(await lost(), [{ kind: 'failed', why: 'the speaker is not responding', code: 'notResponding' }]);
});

test('a device that refuses every song does not run through the whole queue', async (t) => {
  const { output, hears, lost } = start(t, { refuses: ['load'] });
  for (const id of ['a', 'b']) {
    output.play(songOf(id), { atSeconds: 0, paused: false });
    await hears('trouble');
    await hears('ended');
  }
  output.play(songOf('c'), { atSeconds: 0, paused: false });
  t.match(await lost(), [{ kind: 'failed', why: /3 songs in a row/ }]);
});

test('whole seconds reveal the exact position over time, and a constant zero is ignored', async (t) => {
  const [counting, silent] = [new Position(), new Position()];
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

test('a takeover in the first seconds does not restart the song', async (t) => {
  const { play, callsOf } = start(t, { isTakeover: true });
  await play(songOf('a'), 1.5);
  t.same(callsOf('load'), ['load a@1']);
});

test('a takeover continues the next song if the device has already begun it', async (t) => {
  const { output, set, hears, callsOf } = start(t, { isTakeover: true });
  set({ state: 'playing', seconds: 2 });
  output.play(songOf('a', 40_000), { atSeconds: 40, paused: false });
  output.next(songOf('b'));
  await hears('next');
  await hears('playing');
  t.match(callsOf('load'), [/^load b@[2-4]$/]);
});
