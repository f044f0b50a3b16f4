// One song as clients see it: its tags, what it belongs to in the library, and which machines have it.
import type { SongJson } from '../../lib/api/songs.ts';
import type { PeerId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { Artist, LibrarySong, Spelling } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { machinesOf, type Song } from '../../storage/library/song-view.ts';
import { contentTypeOf } from '../../storage/scanner/formats/formats.ts';

export interface SongJsonOptions {
  readonly library: Library;
  /** Whether a machine is online. */
  readonly lives: (peer: PeerId) => boolean;
}

export function toSongJson(song: Song, { library, lives }: SongJsonOptions): SongJson {
  const {
    id,
    shown: { description },
    files,
    providers,
  } = song;
  const { durationMs, codec, suffix, bitrate, tags, details } = description;
  let machines = 0;
  for (const peer of machinesOf(song)) if (lives(peer)) machines += 1;
  return {
    id,
    ...tags,
    genre: [...tags.genre],
    durationMs,
    codec,
    suffix,
    contentType: contentTypeOf(suffix),
    bitrate,
    sizeBytes: sizeOf(description),
    machines,
    providers: [...providers],
    files: files.map((file) => ({
      id: file.description.file,
      sizeBytes: sizeOf(file.description),
      providers: [...file.providers],
    })),
    ...placeOf(library.song(id)),
    composers: [...details.composers],
    samplesPerSecond: details.samplesPerSecond,
    channels: details.channels,
    bitsPerSample: details.bitsPerSample,
    trackLoudness: details.trackLoudness,
    albumLoudness: details.albumLoudness,
  };
}

type Place = Pick<SongJson, 'albumId' | 'artists' | 'albumArtists' | 'cover' | 'addedAtMs'>;

function placeOf(song: LibrarySong | undefined): Place {
  if (song === undefined) return { albumId: null, artists: [], albumArtists: [], cover: null, addedAtMs: 0 };
  const album = song.album?.of;
  return {
    albumId: album?.id ?? null,
    artists: song.artists.map(namedArtist),
    albumArtists: song.albumArtists.map(namedArtist),
    cover: song.cover || album?.facts.cover || null,
    addedAtMs: song.addedSeconds * 1_000,
  };
}

const namedArtist = ({ of, text }: Spelling<Artist>): { id: string; name: string } => ({ id: of.id, name: text });
