// The alerts that the monitoring page gives for a failing disk.
import { open, rename, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test('a damaged file and a missing music folder each show in the metrics', async (t) => {
  const folders = await home(t);
  const path = join(folders.music, 'song.wav');
  await writeFile(path, wav({ seconds: 2, tags: tags('song') }));
  await utimes(path, 1e9, 1e9);
  const peer = await settledPeer(t, folders);
  const reaches = async (expected: string): Promise<void> => {
    const gauges = async (): Promise<string> => {
      const text = await (await fetch(`${peer.httpUrl}/metrics`)).text();
      const valueOf = (name: string) => new RegExp(`^spotify_peer_${name} (\\d+)`, 'm').exec(text)?.[1];
      return `${valueOf('damaged_files')} damaged, ${valueOf('unreadable_folders')} unreadable`;
    };
    t.equal((await until(expected, gauges, (found) => found === expected)).value, expected);
  };
  await until('the song is found', async () => (await songsOf(peer)).length, Boolean);
  await reaches('0 damaged, 0 unreadable');

  const file = await open(path, 'r+');
  await file.write('damage', Math.floor((await stat(path)).size / 2));
  await file.utimes(1e9, 1e9);
  await file.close();
  await peer.core.verification.verify(undefined);
  await reaches('1 damaged, 0 unreadable');

  await rename(folders.music, `${folders.music}-unplugged`);
  await peer.core.folders.rescan();
  await reaches('1 damaged, 1 unreadable');
});
