// The record of exchanges with speakers is bounded, and holds nothing private.
import t from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { RENDERERS_MAX, SPEAKER_EXCHANGES_MAX } from '../../../lib/limits.ts';
import { systemClock } from '../../../lib/time.ts';
import { SpeakerLog } from '../../../peer/speakers/speaker-log.ts';
import type { Media, Renderer } from '../../../peer/speakers/renderer.ts';

function start(parts: Partial<Renderer>) {
  const time = { now: 0 };
  const log = new SpeakerLog({ ...systemClock, now: () => time.now });
  const device = { id: 'uuid:anna', name: 'Anna', ...parts } as Renderer;
  return { time, log, device, renderer: log.wrap(device), exchanges: () => log.list()[0]?.exchanges ?? [] };
}

t.test('a call shows while it is pending, and then with its duration and error number', async (t) => {
  const error = new PeerError('UNSUPPORTED', 'Anna refused a command (Play, UPnP error 701).');
  const { time, log, device, renderer, exchanges } = start({ play: () => Promise.reject(error) });
  const played = renderer.play().catch((thrown: unknown) => thrown);
  time.now = 350;
  t.match(exchanges(), [{ outcome: 'pending', tookMs: 350 }]);
  t.equal(await played, error);
  await t.rejects(log.wrap(device).play());
  t.strictSame(exchanges(), [
    { agoMs: 350, action: 'play', outcome: 'UNSUPPORTED', protocolError: 'UPnP error 701', calls: 2, tookMs: 350 },
  ]);
});

t.test('polls push out no command, and the log is bounded', async (t) => {
  let polls = 0;
  const { log, device, renderer, exchanges } = start({
    seek: async () => undefined,
    status: async () => ({ state: (polls += 1) % 2 ? 'playing' : 'loading', url: '', seconds: polls }),
  });
  for (let i = 0; i < 200; i += 1) await renderer.seek(i);
  for (let i = 0; i < 200; i += 1) await renderer.status();
  t.equal(exchanges().length, 2 * SPEAKER_EXCHANGES_MAX);
  t.match(exchanges()[SPEAKER_EXCHANGES_MAX - 1], { action: 'seek', seconds: 199 });
  for (let i = 0; i < 200; i += 1) log.wrap({ ...device, id: `uuid:${i}` });
  t.equal(log.list().length, RENDERERS_MAX);
});

t.test('no text from a song, a device or an error is listed', async (t) => {
  const { log, renderer, exchanges } = start({
    model: 'Bridge anna',
    load: async () => undefined,
    status: async () => ({ state: 'playing', url: 'anna', seconds: 1 }),
    contentTypes: async () => ['audio/anna', 'audio/flac;anna'],
    stop: () => Promise.reject(Object.assign(new Error('anna'), { code: 'anna' })),
  });
  await renderer.status();
  await renderer.load({ url: 'anna', title: 'anna', contentType: 'audio/mpeg;anna' } as Media);
  await renderer.status();
  await renderer.contentTypes();
  await t.rejects(renderer.stop());
  t.match(exchanges(), [{ track: 'other' }, { track: '1' }, { track: '1' }, { formats: ['audio/flac'] }]);
  t.notMatch(JSON.stringify(log.list()), /anna/i);
  t.equal(start({ name: 'Hegel H150', model: 'Hegel H150' }).log.list()[0]?.model, 'Hegel H150');
});
