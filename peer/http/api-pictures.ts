// Covers and lyrics as the HTTP server needs them; peer/library/artwork.ts provides them.
import type { SongId } from '../../lib/ids.ts';
import type { LyricsJson } from './picture-schemas.ts';

export interface ApiPictures {
  /** The picture as it was saved, of any type. Null if no online machine can give it. */
  cover(id: string, signal: AbortSignal): Promise<Uint8Array | null>;
  /** Lyrics of a song. Null if there is no such song, or it has none. */
  lyrics(song: SongId, signal: AbortSignal): Promise<LyricsJson | null>;
}
