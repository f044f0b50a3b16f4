// Saves a playlist as an M3U8 file, which other players read.
import type { ItemJson, PlaylistJson } from '../../../lib/api/playlists.ts';
import { writeM3u8 } from '../../../lib/music/m3u8.ts';
import type { PlaylistEntry } from '../../../lib/music/playlist-entry.ts';
import { api, inGroups } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { safeName, saveBlob } from '../../components/save.ts';
import { allItems } from './play.ts';

/** Paths of songs on the machine that serves this page. Only its owner may ask for them. */
async function pathsOf(ids: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const paths = new Map<string, string>();
  if (!session.peek()?.owner) return paths;
  for (const songs of inGroups(ids)) {
    const answer = await api('POST /api/songs/paths', { body: { songs } });
    for (const [id, path] of Object.entries(answer.paths)) paths.set(id, path);
  }
  return paths;
}

function entryOf(
  { songId, song, missing, called = missing }: ItemJson,
  paths: ReadonlyMap<string, string>,
): PlaylistEntry {
  const { artist, title, album, durationMs } = song ?? called ?? { artist: '', title: '', album: '', durationMs: 0 };
  const folders = [artist, album].filter((name) => name !== '').map(safeName);
  // Most people keep their files like this, so other players find them too.
  const usual = [...folders, `${safeName(title)}.${song?.suffix ?? 'mp3'}`].join('/');
  return { artist, title, album, durationMs, path: paths.get(songId) ?? usual };
}

export async function saveFile(playlist: PlaylistJson): Promise<void> {
  const items = await allItems({ id: playlist.id, songs: playlist.songs });
  const paths = await pathsOf([...new Set(items.map(({ songId }) => songId))]);
  const text = writeM3u8({ name: playlist.name, entries: items.map((item) => entryOf(item, paths)) });
  saveBlob(new Blob([text], { type: 'audio/x-mpegurl' }), `${safeName(playlist.name)}.m3u8`);
}
