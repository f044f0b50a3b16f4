// A speaker follows what the queue's owner hides while it is playing.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import type { Output } from '../../../peer/speakers/output.ts';
import { Speaker } from '../../../peer/speakers/speaker.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const ARTISTS = ['Ash', 'Birch', 'Cedar', 'Damson'];

t.test("a hidden artist's song neither starts a list, nor stays preloaded", async (t) => {
  const folders = await home(t);
  for (const [i, artist] of ARTISTS.entries()) {
    const tags = { title: artist, artist, album: artist };
    await writeFile(join(folders.music, `${i}.wav`), wav({ seconds: 60, frequency: 300 + i, tags }));
  }
  const peer = await settledPeer(t, folders);
  const songs = (await songsOf(peer)).toSorted((a, b) => a.title.localeCompare(b.title));
  const hide = (index: number): Promise<unknown> =>
    asMachine(peer, '/api/hidden', { profile: 'Anna', artists: [songs[index]?.artists?.[0]?.id], hidden: true });

  const loaded: { current?: string; next?: string | undefined } = {};
  const output: Output<string> = {
    toleranceSeconds: 60,
    play: (title) => void (loaded.current = title),
    next: (title) => void (loaded.next = title),
    pause() {},
    resume() {},
    seek() {},
    place: async () => undefined,
    async close() {},
  };
  const { remote, house } = peer.core;
  const device = contentId<DeviceId>('kitchen');
  const end = new AbortController();
  t.teardown(() => end.abort());
  const ended = new Speaker({
    queues: peer.speakerHost.queues,
    device,
    source: { open: async () => output, trackOf: async ({ title }) => title },
    now: () => house.time.now(),
    onTrouble: (why) => t.fail(why),
  }).run(end.signal);

  await hide(0);
  const update = { songs: songs.map(({ id }) => id as SongId), playing: true, devices: [device] };
  await remote.change({ who: profileNamed('Anna'), device }, update);
  await eventually(async () => loaded, { current: 'Birch', next: 'Cedar' });

  await hide(2);
  await eventually(async () => loaded, { current: 'Birch', next: 'Damson' });
  end.abort();
  await ended;
});
