// Long recordings in radio and similar songs, asked of a real peer.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { until } from '../../lab/until.ts';
import { id3v2, mp3 } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const SECONDS = { 'Song A': 2, 'Song B': 3, 'Set A': 1_300, 'Set B': 1_301 };

t.test('radio leaves out long recordings, unless it starts from one', async (t) => {
  const { music, data } = await home(t);
  const second = await mp3({ frequency: 300 });
  for (const [title, length] of Object.entries(SECONDS)) {
    const tag = id3v2({ title, artist: title, album: title, genre: 'Rock' });
    await writeFile(join(music, `${title}.mp3`), Buffer.concat([tag, ...Array.from({ length }, () => second)]));
  }

  const peer = await settledPeer(t, { music, data });
  await until(
    'all are listed',
    () => songsOf(peer),
    ({ length }) => length === 4,
  );
  const songs = await songsOf(peer);
  const idOf = (title: string) => songs.find((song) => song.title === title)?.id as SongId;
  const { suggestions } = await peer.core.session();
  const radioFrom = async (...titles: string[]): Promise<string[]> => {
    const query = { from: titles.map(idOf), heard: [], liked: [], skipped: [], far: 0.5, limit: 4, profile: undefined };
    return [...new Set((await suggestions.radio(query)).map(({ song }) => song.title))].sort();
  };

  t.same(await radioFrom('Song A'), ['Song A', 'Song B']);
  t.same(await radioFrom('Song A', 'Set A', 'Set B'), ['Song A', 'Song B']);
  t.same(await radioFrom('Set A'), ['Set A', 'Set B', 'Song A', 'Song B']);
  t.same(
    (await suggestions.similar(idOf('Song A'), { limit: 4, profile: undefined })).map(({ song }) => song.title),
    ['Song B'],
  );
});
