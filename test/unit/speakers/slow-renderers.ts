// The renderer output against slow devices, in virtual time.
import * as fc from 'fast-check';
import assert from 'node:assert/strict';
import t from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import { RendererOutput } from '../../../peer/speakers/renderer-output.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { effort } from '../../fixtures/effort.ts';
import { QUICK, SlowRenderer } from '../../fixtures/speakers/slow-renderer.ts';

const SONG_MS = 60_000;
const songOf = (id: string) =>
  (id.endsWith('fm') ? { id, durationMs: 0, isStation: true } : { id, durationMs: SONG_MS }) as SongJson;

function start(quirks: Partial<typeof QUICK>) {
  const clock = new ManualClock();
  const device = new SlowRenderer(clock, quirks);
  const problems: unknown[] = [];
  let queue: string[] = [];
  let urls = 0;
  const offerNext = () => output.next(queue[1] === undefined ? undefined : songOf(queue[1]));
  const play = (...songs: string[]) => {
    queue = songs;
    output.play(songOf(songs[0]!), { atSeconds: 0, paused: false });
    offerNext();
  };
  const output = new RendererOutput({
    renderer: device as never,
    clock,
    mediaOf: async ({ id, isStation }, startSeconds) => {
      const url = `http://192.0.2.1/${(urls += 1)}/${id}`;
      const durationMs = isStation ? Infinity : SONG_MS - startSeconds * 1_000;
      const isFlowing = () => isStation === true && device.requested.has(url) && !id.startsWith('dry');
      return { url, startSeconds, durationMs, isFlowing, wasRequested: () => device.requested.has(url) } as never;
    },
    onEvent: (event) => {
      if (event.kind === 'next' || event.kind === 'ended') queue.shift();
      if (event.kind === 'next') offerNext();
      if (event.kind === 'trouble') problems.push(`skipped: ${event.code}`);
      if (event.kind === 'paused' || event.kind === 'resumed')
        problems.push(`a button that nobody pressed: ${event.kind}`);
    },
    onLoss: (loss) => problems.push(loss.kind === 'failed' ? loss.code : loss.kind),
  });
  const completed = () => device.heard.filter(({ isComplete }) => isComplete).map(({ url }) => url.split('/').at(-1));
  return { clock, device, output, problems, play, completed, waiting: () => queue };
}

const upTo = (max: number) => fc.oneof(fc.constant(0), fc.nat(500), fc.nat(max));
// Reports name over 10 s for Play, up to 10 s until Play is accepted, over 5 s of buffering, and up to 3 s to stop.
const slowDevice = fc.record({
  answerMs: fc.record({
    load: upTo(20_000),
    loadNext: upTo(5_000),
    play: upTo(20_000),
    pause: upTo(5_000),
    stop: upTo(5_000),
    seek: upTo(5_000),
  }),
  actsFirst: fc.boolean(),
  stopMs: upTo(3_000),
  settleMs: upTo(10_000),
  bufferMs: upTo(10_000),
  wakeMs: upTo(20_000),
  standby: fc.constantFrom('waits', 'refuses', 'ignores', 'hangs'),
  isGapless: fc.boolean(),
});

t.test('on any slow device, the chosen song plays and none is skipped', async (t) => {
  const action = fc.constantFrom('nothing', 'choose', 'pause', 'seek');
  const property = fc.property(slowDevice, action, upTo(45_000), upTo(80_000), async (quirks, action, atMs, forMs) => {
    const { clock, device, output, problems, play, completed, waiting } = start(quirks);
    play(...(action === 'choose' ? ['x', 'y'] : ['a', 'b', 'c']));
    await clock.advance(0);
    await clock.advance(atMs);
    if (action === 'choose') play('a', 'b', 'c');
    if (action === 'seek') output.seek(20);
    if (action === 'pause') {
      output.pause();
      await clock.advance(0);
      await clock.advance(forMs);
      if (forMs > 55_000) assert.notEqual(device.state, 'playing');
      output.resume();
    }
    while (waiting().length > 0 && clock.now() < 900_000) await clock.advance(10_000);
    assert.deepEqual(problems, []);
    assert.deepEqual(
      completed().filter((id) => id !== 'x'),
      ['a', 'b', 'c'],
    );
  });
  await t.resolves(fc.assert(property, { numRuns: effort({ short: 25, long: 5_000 }) }));
});

async function outcomeOf(quirks: Partial<typeof QUICK>, ...songs: string[]) {
  const { clock, problems, play, completed, waiting, device } = start(quirks);
  play(...songs);
  await clock.advance(0);
  await clock.advance(300_000);
  const loads = device.commands.filter((name) => name === 'load').length;
  return { problems, completed: completed(), waiting: waiting(), loads };
}

t.test('a quick device is not kept waiting', async (t) => {
  const { clock, device, play } = start({});
  play('a');
  await clock.advance(0);
  t.strictSame([device.state, device.commands], ['playing', ['loadNext', 'stop', 'load', 'play']]);
});

t.test('a device that is slow to stop gets the new URL only when it has stopped', async (t) => {
  const { clock, device, play } = start({ stopMs: 300 });
  for (const song of ['a', 'b']) {
    play(song);
    await clock.advance(0);
    await clock.advance(1_000);
  }
  t.match([device.state, device.media?.url], ['playing', /b$/]);
});

t.test('a Play that is never answered does not restart the song', async (t) => {
  const outcome = await outcomeOf({ actsFirst: true, answerMs: { ...QUICK.answerMs, play: Infinity } }, 'a');
  t.strictSame(outcome, { problems: [], completed: ['a'], waiting: [], loads: 1 });
});

t.test('a song that ends while Play is being answered is not repeated', async (t) => {
  const quirks = { actsFirst: true, isGapless: false, answerMs: { ...QUICK.answerMs, play: 15_000 } };
  const { clock, output, play, completed } = start(quirks);
  play('a', 'b');
  await clock.advance(0);
  await clock.advance(45_000);
  output.pause();
  await clock.advance(0);
  output.resume();
  await clock.advance(300_000);
  t.strictSame(completed(), ['a', 'b']);
});

t.test('a song is only skipped if the device has requested it', async (t) => {
  t.strictSame(await outcomeOf({}, 'damaged', 'b'), {
    problems: ['skipped: songFailed'],
    completed: ['b'],
    waiting: [],
    loads: 2,
  });
  t.strictSame(await outcomeOf({}, 'unreachable', 'b'), {
    problems: ['notRequested'],
    completed: [],
    waiting: ['unreachable', 'b'],
    loads: 1,
  });
  const { problems, waiting } = await outcomeOf({ standby: 'refuses', wakeMs: Infinity }, 'a', 'b');
  t.strictSame([problems, waiting], [['busy'], ['a', 'b']]);
});

t.test('a station is not loaded again while the device is buffering it, whatever state it reports', async (t) => {
  // A 64 kbps station needs 64 seconds to fill the buffer of a Cast device.
  for (const buffering of ['stopped', 'loading', 'playing'] as const) {
    const { clock, device, problems, play } = start({ bufferMs: 64_000, buffering });
    for (const station of ['first-fm', 'second-fm']) {
      play(station);
      await clock.advance(0);
      await clock.advance(100_000);
    }
    t.strictSame([problems, device.heard.length, device.state], [[], 2, 'playing'], buffering);
  }
});

t.test('a device that never plays a station is given up, and sooner if it takes no audio', async (t) => {
  for (const [station, patienceMs] of [
    ['dry-fm', 30_000],
    ['damaged-fm', 150_000],
  ] as const) {
    const { clock, problems, play } = start({ bufferMs: 600_000, buffering: 'loading' });
    play(station);
    await clock.advance(0);
    await clock.advance(patienceMs - 1_000);
    t.strictSame(problems, []);
    await clock.advance(2_000);
    t.strictSame(problems, ['skipped: songFailed']);
  }
});

t.test('another app that takes a device while it is waking up is left alone', async (t) => {
  const { clock, device, problems, play } = start({ wakeMs: 20_000 });
  play('a');
  await clock.advance(0);
  await clock.advance(1_000);
  device.media = { url: 'http://192.0.2.9/radio', durationMs: 600_000 };
  device.commands.length = 0;
  await clock.advance(60_000);
  t.strictSame([problems, device.commands], [['taken'], []]);
});
