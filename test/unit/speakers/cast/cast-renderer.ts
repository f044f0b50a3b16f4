// The Cast renderer against the test receiver, over real TLS.
import * as fc from 'fast-check';
import t from 'tap';
import { RENDERER_COMMAND_TIMEOUT_MS, RENDERER_TIMEOUT_MS } from '../../../../lib/limits.ts';
import { encodeFrame, FrameReader, RECEIVER } from '../../../../peer/speakers/cast/frames.ts';
import { deviceStatusOf, playbackOf } from '../../../../peer/speakers/cast/messages.ts';
import type { CastReceiver } from '../../../fixtures/cast/receiver.ts';
import { castMedia, castPair } from '../../../fixtures/cast/sender.ts';
import '../../../fixtures/effort.ts';
import { until } from '../../../lab/until.ts';

const A = castMedia('a');
const B = castMedia('b');
const C = castMedia('c');
const IDLE = { state: 'stopped', url: '', seconds: undefined };
const commandsOf = ({ received }: CastReceiver): string[] =>
  received.map(({ message }) => message.type).filter((type) => type !== 'CONNECT' && type !== 'GET_STATUS');
const arrives = (receiver: CastReceiver, type: string) =>
  until(`${type} arrives`, () => commandsOf(receiver).includes(type), Boolean);

t.test('an idle TV gets no command and keeps no connection', async (t) => {
  const { receiver, renderer, clock } = await castPair(t);
  t.strictSame(await renderer.status(), IDLE);
  await renderer.loadNext(undefined);
  await renderer.stop();
  await clock.advance(5_000);
  t.equal(await renderer.volume(), 40);
  await until('it disconnects', () => receiver.senders.size === 0, Boolean);
  t.strictSame([commandsOf(receiver), clock.pendingTimers], [[], 0]);
  receiver.volume.level = 0.1;
  await clock.advance(30_000);
  t.equal(await renderer.volume(), 10);
});

t.test('it plays, pauses, seeks, stops and answers pings', async (t) => {
  const { receiver, renderer } = await castPair(t);
  await renderer.load(A);
  await renderer.play();
  await renderer.pause();
  await renderer.seek(1.5);
  t.strictSame(await renderer.status(), { state: 'paused', url: A.url, seconds: 1.5 });
  await renderer.play();
  t.equal((await renderer.status()).state, 'playing');
  await renderer.stop();
  t.strictSame(await renderer.status(), IDLE);
  await t.rejects(renderer.play(), { code: 'UNSUPPORTED' });
  await renderer.load({ ...B, durationMs: 0, title: 'x'.repeat(100_000) });
  t.strictSame([receiver.items[0]?.media.streamType, receiver.items[0]?.media.duration], ['LIVE', undefined]);
  t.strictSame(commandsOf(receiver), ['LAUNCH', 'LOAD', 'PAUSE', 'SEEK', 'PLAY', 'STOP', 'LOAD']);
  receiver.ping();
  await arrives(receiver, 'PONG');
});

t.test("the device's queue holds only the current song and the next", async (t) => {
  const { receiver, renderer } = await castPair(t);
  const titles = (): string[] => receiver.items.map(({ media }) => media.metadata.title);
  await renderer.load(A);
  await renderer.loadNext(C);
  await renderer.loadNext(B);
  t.strictSame(titles(), ['a', 'b']);
  receiver.render(1);
  t.equal((await renderer.status()).url, B.url);
  await renderer.loadNext(C);
  t.strictSame(titles(), ['b', 'c']);
  await renderer.loadNext(undefined);
  t.strictSame(titles(), ['b']);
});

for (const rival of ['its own app', 'the default receiver'])
  t.test(`a sender that uses ${rival} is left alone until a song is loaded`, async (t) => {
    const { receiver, renderer, other } = await castPair(t);
    await renderer.load(A);
    if (rival === 'its own app') receiver.launch('705D30C6');
    else await other.load(B);
    const before = commandsOf(receiver);
    await renderer.pause();
    await renderer.seek(1);
    await renderer.loadNext(C).catch(() => undefined);
    t.strictSame(commandsOf(receiver), before);
    t.has(await renderer.status(), { state: 'playing', url: rival === 'its own app' ? 'cast:705D30C6' : B.url });
    await renderer.stop();
    t.equal((await renderer.status()).state, 'stopped');
    await renderer.load(C);
    t.has(await renderer.status(), { state: 'playing', url: C.url });
  });

t.test('a fixed volume is neither shown nor set', async (t) => {
  const { receiver, renderer } = await castPair(t);
  await renderer.setVolume(25);
  receiver.volume.controlType = 'fixed';
  await t.rejects(renderer.setVolume(90), { code: 'UNSUPPORTED', message: /fixed volume/ });
  t.strictSame([await renderer.volume(), receiver.volume.level], [undefined, 0.25]);
});

t.test('it is unmuted only if it is muted, and keeps its volume', async (t) => {
  const { receiver, renderer } = await castPair(t);
  await renderer.unmute();
  receiver.volume.muted = true;
  t.equal(await renderer.isMuted(), true);
  await renderer.unmute();
  t.strictSame([await renderer.isMuted(), receiver.volume.level, commandsOf(receiver)], [false, 0.4, ['SET_VOLUME']]);
});

t.test('each failure has its code, and the next request works', async (t) => {
  const { receiver, renderer } = await castPair(t);
  const faults = [
    ['LAUNCH', { type: 'LAUNCH_ERROR', reason: 'NOT_ALLOWED' }, 'FORBIDDEN'],
    ['LAUNCH', { type: 'LAUNCH_ERROR', reason: 'NOT_FOUND' }, 'NO_PEER'],
    ['LOAD', { type: 'LOAD_FAILED' }, 'UNSUPPORTED'],
    ['GET_STATUS', { type: 7 }, 'BAD_MESSAGE'],
    ['GET_STATUS', Buffer.from('HTTP/1.1 400'), 'BAD_MESSAGE'],
    ['GET_STATUS', Buffer.alloc(4), 'BAD_MESSAGE'],
    ['GET_STATUS', Buffer.of(0, 0, 0, 2, 34, 9), 'BAD_MESSAGE'],
    ['GET_STATUS', encodeFrame({ from: 'a', to: 'b', namespace: RECEIVER, payload: '{' }), 'BAD_MESSAGE'],
  ] as const;
  for (const [request, reply, code] of faults) {
    receiver.fault = ({ type }) => (type === request ? reply : undefined);
    await t.rejects(renderer.load(A), { code, message: /Kitchen/ });
    receiver.fault = undefined;
    t.strictSame(await renderer.status(), IDLE);
  }
  receiver.close();
  await t.rejects(renderer.status(), { code: 'NO_PEER' });
});

t.test('a poll times out soon, without aborting a slow load', async (t) => {
  let open = (_: boolean): void => undefined;
  const opened = new Promise<boolean>((resolve) => (open = resolve));
  const { receiver, renderer, clock } = await castPair(t, () => ({
    opened,
    seconds: 9,
    read: () => undefined,
    close() {},
  }));
  const loading = renderer.load(A);
  await arrives(receiver, 'LOAD');
  t.strictSame(await renderer.status(), { state: 'loading', url: A.url, seconds: undefined });
  receiver.fault = () => 'hang';
  await Promise.all([t.rejects(renderer.status(), { code: 'TIMED_OUT' }), clock.advance(RENDERER_TIMEOUT_MS)]);
  await clock.advance(RENDERER_COMMAND_TIMEOUT_MS - RENDERER_TIMEOUT_MS - 1);
  open(true);
  await t.resolves(loading);
});

t.test('a station that is buffering is told to play', async (t) => {
  const { receiver, renderer } = await castPair(t);
  receiver.buffersStations = true;
  await renderer.load({ ...A, durationMs: 0 });
  t.equal((await renderer.status()).state, 'loading');
  await renderer.play();
  await renderer.play();
  t.strictSame([(await renderer.status()).state, commandsOf(receiver)], ['playing', ['LAUNCH', 'LOAD', 'PLAY']]);
});

t.test('a load goes on although LAUNCH is never answered', async (t) => {
  const { receiver, renderer, clock } = await castPair(t);
  receiver.fault = ({ type }) => (type === 'LAUNCH' ? 'hang' : undefined);
  const loading = renderer.load(A);
  await arrives(receiver, 'LAUNCH');
  receiver.launch('CC1AD845');
  await clock.advance(250);
  await t.resolves(loading);
  await clock.advance(RENDERER_COMMAND_TIMEOUT_MS);
  t.has(await renderer.status(), { state: 'playing', url: A.url });
});

t.test('a load waits for an app that starts after the reply to LAUNCH', async (t) => {
  const { receiver, renderer, clock } = await castPair(t);
  receiver.fault = ({ type }) => (type === 'LAUNCH' ? { type: 'RECEIVER_STATUS', status: {} } : undefined);
  const loading = renderer.load(A);
  await arrives(receiver, 'LAUNCH');
  receiver.launch('CC1AD845');
  await until('it loads', () => clock.advance(125).then(() => receiver.items.length), Boolean);
  await t.resolves(loading);
});

t.test('frames survive being split anywhere', async (t) => {
  const frame = { from: 'a', to: '*', namespace: RECEIVER, payload: 'é'.repeat(100) };
  const reader = new FrameReader();
  t.strictSame(
    [...encodeFrame(frame), ...encodeFrame(frame)].flatMap((byte) => reader.read(Buffer.of(byte))),
    [frame, frame],
  );
});

t.test('fields of any type give a usable status', async (t) => {
  const isUsable = (x: unknown): boolean => {
    const { percent = 0 } = deviceStatusOf({ status: { applications: [x, { namespaces: x }], volume: { level: x } } });
    const status = [{ mediaSessionId: 1, playerState: x, currentTime: x, items: x, media: { contentId: x } }];
    const { url, seconds = 0 } = playbackOf({ status }) ?? {};
    return percent >= 0 && percent <= 100 && typeof url === 'string' && Number.isFinite(seconds) && seconds >= 0;
  };
  await t.resolves(fc.assert(fc.property(fc.jsonValue(), isUsable)));
});
