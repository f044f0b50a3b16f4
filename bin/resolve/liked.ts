// Reads a person's Liked Songs.
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import { HTTP_PAGE_SONGS_MAX, QUEUE_SONGS_MAX } from '../../lib/limits.ts';
import type { Client } from '../client.ts';
import { printable } from '../output/text.ts';
import { LIKED_SOURCE } from '../player/queue-source.ts';
import type { Selection } from './selection.ts';

/** The most recently liked song comes first. @throws PeerError NOT_FOUND */
export async function selectLiked(client: Client, profile: string): Promise<Selection> {
  const songs: SongJson[] = [];
  for (let offset = 0, total = 1; offset < Math.min(total, QUEUE_SONGS_MAX); offset += HTTP_PAGE_SONGS_MAX) {
    const page = await client.api('GET /api/stars', { query: { profile, offset, limit: HTTP_PAGE_SONGS_MAX } });
    songs.push(...page.stars.flatMap(({ song }) => song ?? []));
    total = page.total;
  }

  if (songs.length === 0) throw new PeerError('NOT_FOUND', printable(`${profile} has no liked songs in the library`));
  return { songs, source: LIKED_SOURCE };
}
