// pychromecast, a sender that is known to work with real devices, checks the Cast test receiver. Our renderer then does
// the same things, and must send the same messages apart from the differences that are listed here.
import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import t from 'tap';
import { flac, mp3 } from '../../fixtures/audio.ts';
import { decodeTrack } from '../../fixtures/cast/decoder.ts';
import type { CastReceiver } from '../../fixtures/cast/receiver.ts';
import { castMedia, castPair } from '../../fixtures/cast/sender.ts';
import { withFfmpeg } from '../../fixtures/music/images.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';
import { until } from '../../lab/until.ts';

/** Debian installs its packages for this interpreter only. */
const PYTHON = '/usr/bin/python3';
/** It runs in one thread, because pychromecast's own thread would share the TLS socket without a lock. */
const SENDER = `
import json, sys
from pychromecast.socket_client import SocketClient
port, first, second = json.loads(sys.argv[1])
client = SocketClient('127.0.0.1', port, cast_type='audio', tries=1)
device, player = client.receiver_controller, client.media_controller
def until(holds):
    while not holds(): client.run_once(0.02)
def load(song, **more):
    tags = dict(metadataType=3, artist=song['artist'], albumName=song['album'])
    player.play_media(song['url'], song['contentType'], title=song['title'], thumb=song['coverUrl'], metadata=tags,
                      media_info=dict(duration=song['durationMs'] / 1000), **more)
client.initialize_connection(); until(lambda: device.status)
load(first); until(lambda: player.status.player_is_playing)
print(json.dumps([player.status.title, player.status.artist, player.status.images[0].url]))
load(second, enqueue=True)
player.pause(); until(lambda: player.status.player_is_paused)
player.play(); until(lambda: player.status.player_is_playing)
player.seek(1.5); until(lambda: player.status.current_time == 1.5)
device.set_volume(0.25); until(lambda: device.status.volume_level == 0.25)
player.stop(); until(lambda: player.status.player_is_idle)
`;

/** pychromecast adds a browser's identity, empty custom data and a second cover URL, and it resumes when it seeks. */
const THEIRS_ONLY = ['senderInfo', 'customData', 'thumb', 'resumeState'];
/** Only the types of these are compared. pychromecast doesn't preload. */
const VARYING = ['requestId', 'userAgent', 'preloadTime'];

function messagesOf({ received, app }: CastReceiver, omitted: readonly string[] = []): unknown[] {
  const commands = received.filter(({ message }) => !['GET_STATUS', 'PING'].includes(message.type));
  return JSON.parse(JSON.stringify(commands), function (key, value) {
    // It also repeats the item's autoplay flag beside the items, where Google documents none.
    if (omitted.includes(key) || (key === 'autoplay' && this.type === 'QUEUE_INSERT')) return undefined;
    if (VARYING.includes(key)) return typeof value;
    return ['sessionId', 'transportId'].find((name) => app[name] === value) ?? value;
  });
}

const song = flac({ seconds: 3, audible: true });
const radio = await mp3({ seconds: 20 });
const server = createServer(({ url }, response) => (url === '/live' ? response.write(radio) : response.end(song)));
await once(server.listen(0, '127.0.0.1'), 'listening');
t.teardown(() => server.close().closeAllConnections());
const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
const first = castMedia('first', origin);
const second = castMedia('second', origin);
const missing = spawnSync(PYTHON, ['-c', 'import pychromecast']).status !== 0 && 'python3-pychromecast not installed';

t.test("our messages match pychromecast's", { skip: missing || withFfmpeg.skip }, async (t) => {
  const theirs = await castPair(t, decodeTrack);
  const argv = ['-c', SENDER, JSON.stringify([theirs.port, first, second])];
  const { stdout } = await promisify(execFile)(PYTHON, argv, { timeout: PATIENCE_MS });
  t.strictSame(
    JSON.parse(stdout),
    [first.title, first.artist, first.coverUrl],
    'pychromecast understands the receiver',
  );

  const { receiver, renderer } = await castPair(t, decodeTrack);
  await renderer.load(first);
  await renderer.loadNext(second);
  await renderer.pause();
  await renderer.play();
  await renderer.seek(1.5);
  await renderer.setVolume(25);
  await renderer.stop();
  t.equal(messagesOf(receiver).length, 10);
  t.strictSame(messagesOf(receiver), messagesOf(theirs.receiver, THEIRS_ONLY));
});

t.test('the receiver decodes a stream that has no end', withFfmpeg, async (t) => {
  const { receiver, renderer } = await castPair(t, decodeTrack);
  await renderer.load({ ...first, url: `${origin}/live`, contentType: 'audio/mpeg', durationMs: 0 });
  await until('a second is decoded', () => receiver.render(4 * 44_100), Boolean);
  t.has(await renderer.status(), { state: 'playing', seconds: 1 });
});
