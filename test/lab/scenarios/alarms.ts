// An alarm rings once on a real renderer, although the computer whose turn is first is killed just before.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import { describe } from '../coded-album.ts';
import { type Peer, programMissing } from '../peers.ts';
import { rendererMissing } from '../renderers.ts';
import { type Speaker, SpeakerHouse } from '../speaker-house.ts';
import { until } from '../until.ts';

const missing = skip || programMissing() || rendererMissing('gmediarender');
t.test('an alarm rings once', { skip: missing }, async (t) => {
  const house = await SpeakerHouse.open({
    name: 'alarms',
    kinds: ['gmediarender'],
    songs: [{ number: 1, seconds: 90 }],
  });
  t.teardown(() => house.close());
  const [speaker] = house.speakers as [Speaker];
  const { renderer } = speaker;
  const [first] = house.peers.toSorted((a, b) => (a.id < b.id ? -1 : 1)) as [Peer];
  house.avoid(first);
  const api = await house.api();
  await renderer.setVolume(70);
  // Each round waits for a full minute on the clock.
  for (const kills of process.env['SPOTIFY_PEER_LONG'] ? [false, true] : [true]) {
    const dueMs = Math.ceil((Date.now() + 8_000) / 60_000) * 60_000;
    const when = { time: new Date(dueMs).toISOString().slice(11, 16), timeZone: 'UTC' };
    await api.post('/api/alarms', {
      profile: speaker.person,
      ...when,
      device: speaker.id,
      volume: 100,
      fadeSeconds: 0,
    });
    await sleep(dueMs - 500 - Date.now());
    const sinceMs = speaker.nowMs + dueMs - Date.now();
    if (kills) await first.process.kill('SIGKILL');
    await renderer.hear('it has rung for a while', sinceMs, ({ toSeconds }) => toSeconds > 8);
    const passages = renderer.transcript.passages(sinceMs);
    t.comment(
      `killed: ${kills}; heard after ${Math.round((passages[0]?.startMs ?? 0) - sinceMs)} ms`,
      describe(passages),
    );
    t.ok(
      passages.every(({ fromSeconds }, i) => fromSeconds > (passages[i - 1]?.toSeconds ?? 0) - 0.3),
      'it never starts again',
    );
    await api.post('/api/alarms/stop', {});
    await renderer.silence();
    await until(
      'the volume is restored',
      () => renderer.volume(),
      (volume) => volume === 70,
    );
  }
});
