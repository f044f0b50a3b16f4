// The gains that a speaker gives its output while songs are being measured.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import type { Output } from '../../../peer/speakers/output.ts';
import { Speaker } from '../../../peer/speakers/speaker.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test('a measurement changes the gain of the next song, but not of the one that is playing', async (t) => {
  const folders = await home(t);
  for (const i of [0, 1])
    await writeFile(
      join(folders.music, `${i}.wav`),
      wav({ seconds: 200, frequency: 300 + i, tags: tags(`Song ${i}`) }),
    );
  const peer = await settledPeer(t, folders);
  const songs = await songsOf(peer);
  let loudness: Pick<SongJson, 'albumLoudness' | 'trackLoudness'> = { trackLoudness: null, albumLoudness: null };
  const { queues } = peer.speakerHost;
  const { playingOn } = queues;
  queues.playingOn = async (id) => {
    const page = await playingOn(id);
    const entries = page?.entries?.map(({ song, ...entry }) => ({
      ...entry,
      song: song && { ...song, ...loudness, channels: 2 },
    }));
    return page && { ...page, entries: entries ?? [] };
  };
  const calls: string[] = [];
  // An output without a position is still loading, so a seek makes the speaker load the song again.
  const output: Output<number> = {
    toleranceSeconds: 20,
    mixer: { volume: 1, speed: 1, tempo: 1 },
    play: (gainDb) => void calls.push(`play ${gainDb}`),
    next: (gainDb) => void calls.push(`next ${gainDb}`),
    pause() {},
    resume() {},
    seek() {},
    async place() {
      return undefined;
    },
    async close() {},
  };
  const { remote, house } = peer.core;
  const device = contentId<DeviceId>('kitchen');
  const owner = { who: profileNamed('Anna'), device };
  const gets = async (...wanted: string[]): Promise<void> => {
    await until('the output is told', () => calls.length >= wanted.length, Boolean);
    t.strictSame(calls.splice(0), wanted);
  };
  await remote.change(owner, { songs: songs.map(({ id }) => id as SongId), playing: true, devices: [device] });
  const end = new AbortController();
  const ended = new Speaker({
    queues,
    device,
    source: { open: async () => output, trackOf: async (_, gainDb) => gainDb },
    now: () => house.time.now(),
    onTrouble: (why) => t.fail(why),
  }).run(end.signal);
  t.teardown(() => end.abort());
  await gets('play 0', 'next 0');

  loudness = { trackLoudness: { gainDb: -9, peak: 0.5 }, albumLoudness: { gainDb: -6, peak: 0.5 } };
  await peer.core.people(({ devices }) => devices.change(device, { name: 'Kitchen' }));
  await gets('next -6');
  await remote.change(owner, { positionMs: 100_000 });
  await gets('play 0', 'next -6');

  await remote.change(owner, { index: 1, positionMs: 0 });
  await gets('play -6');
  await remote.change(owner, { index: 0, positionMs: 0 });
  await gets('play -6', 'next -6');
  end.abort();
  await ended;
});
