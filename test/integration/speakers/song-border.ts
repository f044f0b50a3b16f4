// A speaker compares its output with the queue whenever anything changes, also just as the next song begins.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Speaker } from '../../../peer/speakers/speaker.ts';
import type { Output, OutputEvent } from '../../../peer/speakers/output.ts';
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

async function withTwoSongs(t: Test) {
  const folders = await home(t);
  for (const i of [0, 1])
    await writeFile(join(folders.music, `${i}.wav`), wav({ seconds: 60, frequency: 300 + i, tags: tags(`Song ${i}`) }));
  const peer = await settledPeer(t, folders);
  return { peer, songs: await songsOf(peer) };
}

t.test("the next song is not moved to the former one's position", async (t) => {
  const { peer, songs } = await withTwoSongs(t);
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
  t.teardown(() => end.abort());
  const ended = new Speaker({
    queues: peer.speakerHost.queues,
    device,
    source: { open, trackOf: async (song) => song },
    now: () => house.time.now(),
    onTrouble: (why) => t.fail(why),
  }).run(end.signal);
  await until('the next song is loaded', () => hasNext, Boolean);
  await peer.core.people(({ devices }) => devices.change(device, { name: 'Kitchen' }));
  await until(
    'the queue has moved on',
    () => remote.queues(),
    ([one]) => one?.place.index === 1,
  );
  end.abort();
  await ended;
  t.same(seeks, []);
});

t.test('a correction in the last moments of a song does not load it again, but a seek back does', async (t) => {
  const { peer, songs } = await withTwoSongs(t);
  const device = contentId<DeviceId>('kitchen');
  const loads: number[] = [];
  const ignore = (): void => {};
  const open = async (): Promise<Output<unknown>> => ({
    ...{ toleranceSeconds: 0.3, next: ignore, pause: ignore, resume: ignore, seek: ignore },
    play: (_, { atSeconds }) => void loads.push(atSeconds),
    place: async () => undefined,
    async close() {},
  });

  const { remote, house } = peer.core;
  const { queues } = peer.speakerHost;
  const statesSeen = new Set<unknown>();
  const playingOn: typeof queues.playingOn = async (id) => {
    const queue = await queues.playingOn(id);
    statesSeen.add(queue?.savedAtMs);
    return queue;
  };
  const change = (update: object) => remote.change({ who: profileNamed('Anna'), device }, update);
  await change({ songs: songs.map(({ id }) => id), positionMs: 58_000, playing: true, devices: [device] });

  const end = new AbortController();
  t.teardown(() => end.abort());
  const ended = new Speaker({
    queues: { ...queues, playingOn, update: async () => {} },
    device,
    source: { open, trackOf: async (song) => song },
    now: () => house.time.now(),
    onTrouble: (why) => t.fail(why),
  }).run(end.signal);
  await until('the song is loaded', () => loads.length, Boolean);
  await change({ positionMs: 57_200 });
  await until('the correction is seen', () => statesSeen.size > 1, Boolean);
  await change({ positionMs: 10_000 });
  await until('the seek is followed', () => loads.at(-1)! < 50, Boolean);

  end.abort();
  await ended;
  t.equal(loads.length, 2);
});
