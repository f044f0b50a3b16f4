// A speaker compares its output with the queue whenever anything changes, also just as the next song begins.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { Speaker } from '../../../peer/speakers/speaker.ts';
import type { Output, OutputEvent } from '../../../peer/speakers/output.ts';
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf, SOON_MS, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test("the next song is not moved to the former one's position", async (t) => {
  const folders = await home(t);
  for (const i of [0, 1])
    await writeFile(join(folders.music, `${i}.wav`), wav({ seconds: 60, frequency: 300 + i, tags: tags(`Song ${i}`) }));
  const peer = await settledPeer(t, folders);
  const songs = await songsOf(peer);
  const device = contentId<DeviceId>('kitchen');
  const seeks: number[] = [];
  let hasNext = false;
  let beganAtMs: number | undefined;
  const open = async (onEvent: (event: OutputEvent) => void): Promise<Output<unknown>> => ({
    toleranceSeconds: 20,
    play() {},
    next: () => void (hasNext = true),
    pause() {},
    resume() {},
    seek: (seconds) => void seeks.push(seconds),
    async place() {
      if (beganAtMs === undefined) onEvent({ kind: 'next' });
      beganAtMs ??= performance.now();
      return { seconds: (performance.now() - beganAtMs) / 1_000, atMs: performance.now() };
    },
    async close() {},
  });
  const { remote, house } = peer.core;
  const queue = { songs: songs.map(({ id }) => id as SongId), positionMs: 55_000, playing: true, devices: [device] };
  await remote.change({ who: profileNamed('Anna'), device }, queue);
  const end = new AbortController();
  const ended = new Speaker({
    queues: peer.speakerHost.queues,
    device,
    source: { open, trackOf: async (song) => song },
    now: () => house.time.now(),
    onTrouble: (why) => t.fail(why),
  }).run(end.signal);
  await until('the next song is loaded', SOON_MS, () => hasNext, Boolean);
  await peer.core.people(({ devices }) => devices.change(device, { name: 'Kitchen' }));
  await until(
    'the queue has moved on',
    SOON_MS,
    () => remote.queues(),
    ([one]) => one?.place.index === 1,
  );
  end.abort();
  await ended;
  t.same(seeks, []);
});
