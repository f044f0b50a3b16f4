// Asks this computer's peer for the URLs at which a renderer fetches a song and its cover.
import type { SongJson } from '../../lib/api/songs.ts';
import type { Client } from '../../bin/client.ts';
import type { SongMedia } from './renderer-output.ts';
import type { Renderer } from './renderer.ts';

export interface Destination {
  readonly client: Client;
  readonly renderer: Pick<Renderer, 'host' | 'localHost'>;
  readonly contentTypes: readonly string[];
}

/** @throws PeerError NEEDS_FFMPEG, NOT_FOUND */
export async function fetchMedia(
  { client, renderer, contentTypes }: Destination,
  song: SongJson,
  fromSeconds: number,
): Promise<SongMedia> {
  const { path, coverPath, contentType, startMs } = await client.api('POST /api/renderer-media', {
    body: { song: song.id, host: renderer.host, contentTypes, fromMs: Math.round(fromSeconds * 1_000) },
  });
  // Renderers can't resolve .local names.
  const origin = Object.assign(new URL(client.url), { hostname: renderer.localHost }).origin;
  return {
    url: origin + path,
    contentType,
    startSeconds: startMs / 1_000,
    durationMs: Math.max(0, song.durationMs - startMs),
    title: song.title,
    artist: song.artist,
    album: song.album,
    coverUrl: coverPath === null ? undefined : origin + coverPath,
  };
}
