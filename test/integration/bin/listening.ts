// When a song that somebody hears is a play, and when a skip.
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import t, { type Test } from 'tap';
import { type Listened, Listening } from '../../../lib/music/play-time.ts';
import { followMpv } from '../../../bin/player/mpv.ts';
import { play } from '../../../bin/player/player.ts';
import { findProgram } from '../../../lib/programs.ts';
import { HeardSong } from '../../../lib/music/play-rule.ts';
import { systemClock } from '../../../lib/time.ts';
import { wav } from '../../fixtures/audio.ts';

const SECOND = 1_000;
const MINUTE = 60 * SECOND;

/** Hears a song in steps of a second.
 *  @returns after how many seconds it counted, each time, and how long the skip is that leaving it then makes */
function hear({ seconds, durationMs }: { readonly seconds: number; readonly durationMs: number }): {
  plays: number[];
  skipMs: number;
} {
  const song = new HeardSong();
  const plays: number[] = [];
  for (let second = 1; second <= seconds; second++) if (song.add(SECOND, durationMs) > 0) plays.push(second);
  return { plays, skipMs: song.leave(durationMs) };
}

t.test('half a song or four minutes is a play, once each time through', async (t) => {
  const cases: readonly [
    what: string,
    durationMs: number,
    seconds: number,
    plays: readonly number[],
    skipMs: number,
  ][] = [
    ['half of it', 3 * MINUTE, 180, [90], 0],
    ['less than half', 3 * MINUTE, 89, [], 89 * SECOND],
    ['a long one', 20 * MINUTE, 1_200, [240], 0],
    ['a short one', 10 * SECOND, 10, [5], 0],
    ['one of unknown length', 0, 1_000, [240], 0],
    ['one of unknown length that ended or was left', 0, 100, [], 0],
    ['on repeat', 3 * MINUTE, 540, [90, 270, 450], 0],
    ['a long one on repeat', 10 * MINUTE, 1_200, [240, 840], 0],
    ['left on repeat', 3 * MINUTE, 200, [90], 0],
    ['hardly begun', 3 * MINUTE, 0, [], 0],
  ];
  for (const [what, durationMs, seconds, plays, skipMs] of cases)
    t.same(hear({ seconds, durationMs }), { plays, skipMs }, what);
});

interface Recorded extends Listened {
  readonly kind: string;
}

/** A song of three minutes on a clock that the test turns. */
function listen(): { readonly listening: Listening; readonly recorded: Recorded[]; pass(ms: number): void } {
  let now = 5_000;
  const recorded: Recorded[] = [];
  const clock = { ...systemClock, now: () => now, wall: () => 1_000_000 + now };
  const listening = new Listening({
    durationMs: 3 * MINUTE,
    clock,
    record: (kind, listened) => void recorded.push({ kind, ...listened }),
  });
  const pass = (ms: number): void => {
    for (let left = ms; left > 0; left -= SECOND) {
      now += Math.min(left, SECOND);
      listening.tick();
    }
  };
  return { listening, recorded, pass };
}

t.test('a play is recorded at the moment when it counts, with its begin', async (t) => {
  const { recorded, pass } = listen();
  pass(90 * SECOND - 1);
  t.same(recorded, []);
  pass(1);
  t.same(recorded, [{ kind: 'plays', at: 1_005_000, listenedMs: 90 * SECOND }]);
});

t.test('a player that tells nothing never repeats a song: it may stand in a pause', async (t) => {
  const { listening, recorded, pass } = listen();
  pass(20 * MINUTE);
  listening.leave();
  t.same(
    recorded.map(({ kind }) => kind),
    ['plays'],
  );
});

t.test('only what sounds counts, as fast as it does', async (t) => {
  const { listening, recorded, pass } = listen();
  listening.playsAt(1);
  pass(40 * SECOND);
  listening.playsAt(0);
  pass(10 * MINUTE);
  listening.playsAt(2);
  pass(24 * SECOND);
  t.same(recorded, []);
  pass(SECOND);
  t.match(recorded, [{ kind: 'plays', listenedMs: 90 * SECOND }]);
  pass(90 * SECOND);
  t.equal(recorded.length, 2, 'on repeat');
});

t.test('time in which this process was stopped is not heard', async (t) => {
  let now = 0;
  const recorded: string[] = [];
  const listening = new Listening({
    durationMs: MINUTE,
    clock: { ...systemClock, now: () => now, wall: () => now },
    record: (kind) => void recorded.push(kind),
  });
  now += MINUTE;
  listening.tick();
  t.same(recorded, []);
});

t.test('who goes on early skips, unless the song ended by itself', async (t) => {
  const left = listen();
  left.pass(20 * SECOND);
  left.listening.leave();
  t.match(left.recorded, [{ kind: 'skips', listenedMs: 20 * SECOND }]);
  const over = listen();
  over.pass(20 * SECOND);
  over.listening.ended();
  over.listening.leave();
  t.same(over.recorded, []);
});

/** Stands in for mpv: a server on its socket. */
async function fakeMpv(t: Test): Promise<{ readonly path: string; readonly client: Promise<Socket> }> {
  // the path of a socket has at most 107 bytes
  const folder = await mkdtemp(join(tmpdir(), 'mpv-'));
  const path = join(folder, 'socket');
  const server = createServer().listen(path);
  t.teardown(() => {
    server.close();
    return rm(folder, { recursive: true });
  });
  await once(server, 'listening');
  return { path, client: once(server, 'connection').then(([socket]) => socket as Socket) };
}

t.test(
  'mpv tells of pauses, speed and its end',
  { skip: process.platform === 'win32' && 'no sockets in folders' },
  async (t) => {
    const { path, client } = await fakeMpv(t);
    const told: (number | string)[] = [];
    const following = followMpv(
      path,
      { playsAt: (speed) => void told.push(speed), ended: () => void told.push('ended') },
      new AbortController().signal,
    );
    const mpv = await client;
    const asked: unknown[] = [];
    for await (const line of createInterface(mpv)) {
      asked.push(JSON.parse(line).command);
      if (asked.length === 2) break;
    }
    t.same(asked, [
      ['observe_property', 1, 'core-idle'],
      ['observe_property', 2, 'speed'],
    ]);
    const tells = (...messages: object[]): void =>
      messages.forEach((message) => mpv.write(`${JSON.stringify(message)}\n`));
    const changes = (name: string, data: unknown) => ({ event: 'property-change', id: 1, name, data });
    tells({ request_id: 0, error: 'success' }, { event: 'start-file', playlist_entry_id: 1 });
    tells(changes('core-idle', true), changes('speed', 1), changes('core-idle', false), changes('speed', 1.5));
    tells({ event: 'seek' }, changes('core-idle', true), changes('core-idle', false), {
      event: 'end-file',
      reason: 'eof',
    });
    mpv.end();
    await following;
    t.same(told, [0, 0, 1, 1.5, 0, 1.5, 'ended']);
  },
);

t.test(
  'an mpv that is left by key has not ended by itself',
  { skip: process.platform === 'win32' && 'no sockets in folders' },
  async (t) => {
    const { path, client } = await fakeMpv(t);
    const told: string[] = [];
    const listening = { playsAt: () => void told.push('speed'), ended: () => void told.push('ended') };
    const following = followMpv(path, listening, new AbortController().signal);
    (await client).end('{"event":"property-change","name":"speed","data":1}\n{"event":"end-file","reason":"quit"}\n');
    await following;
    t.same(told, ['speed']);
  },
);

t.test('an mpv that ends without a socket keeps nobody waiting', async (t) => {
  const listening = { playsAt: () => t.fail('nobody speaks'), ended: () => t.fail('nobody speaks') };
  await t.resolves(followMpv(join(t.testdir(), 'nothing'), listening, AbortSignal.abort()));
});

const mpv = await findProgram('mpv');
t.test(
  'a real mpv is followed from start to end',
  { skip: mpv === undefined && 'no mpv on this machine (apt-get install mpv)' },
  async (t) => {
    const folder = t.testdir({ 'mpv.conf': 'ao=null\nterminal=no\n' });
    const song = join(folder, 'song.wav');
    await writeFile(song, wav({ seconds: 3 }));
    process.env['MPV_HOME'] = folder;
    const recorded: string[] = [];
    const told: string[] = [];
    const listening = new Listening({
      durationMs: 3 * SECOND,
      clock: systemClock,
      record: (kind) => void recorded.push(kind),
    });
    // Otherwise the time that mpv takes to start counts as listening, and on a busy machine adds up to a second play.
    listening.playsAt(0);
    const { playsAt, ended } = listening;
    listening.playsAt = (speed) => {
      told.push(`speed ${speed}`);
      playsAt.call(listening, speed);
    };
    listening.ended = () => {
      told.push('ended');
      ended.call(listening);
    };
    t.equal(await play({ name: 'mpv', program: mpv as string }, { url: song, title: 'x' }, listening), 0);
    t.same([told.includes('speed 1'), told.at(-1)], [true, 'ended']);
    t.same(recorded, ['plays']);
  },
);
