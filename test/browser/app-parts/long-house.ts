// A machine with more songs than any test could write down. They are made up as the page asks for them.
import type { Test } from 'tap';
import { SAMPLE_TUNE } from '../../../lib/music/wav.ts';
import { generatedSource } from '../../../peer/streaming/generated.ts';
import { numberedSongs, startLonePeer } from '../../fixtures/lone-peer.ts';
import { replaceAudio } from '../../fixtures/memory-source.ts';
import { replace } from '../../fixtures/replace.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';

export async function longHouse(t: Test, total: number): Promise<{ readonly url: string }> {
  const { peer, core } = await startLonePeer(t, { songs: numberedSongs(60) });
  // The real files would end before a test could see them playing.
  replaceAudio(t, core, generatedSource(SAMPLE_TUNE));
  const songs = await songsOf(peer);
  const songAt = (index: number) => ({
    ...songs[index % songs.length]!,
    title: `Song ${index + 1}`,
    durationMs: 20_000,
    plays: 0,
  });
  const { songList } = await core.session();
  replace(t, songList, 'page', async (_query, { offset, limit }) => {
    const count = Math.max(0, Math.min(limit, total - offset));
    const some = Array.from({ length: count }, (_, i) => songAt(offset + i));
    return { total, durationMs: total, version: 1, songs: some };
  });
  replace(t, songList, 'letters', async () => ({ version: 1, letters: [] }));
  return { url: peer.httpUrl };
}
