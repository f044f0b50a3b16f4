// Measures one song: from a file on this computer if there is one, or else from a copy or another computer.
import type { PeerId } from '../../lib/ids.ts';
import type { Measurement } from '../../lib/music/measured-loudness.ts';
import type { FileStore } from '../../storage/file-store.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { soundFileOf } from '../../storage/sound/messages.ts';
import type { SoundReader } from '../../storage/sound/sound-reader.ts';
import type { FileReader } from '../sharing/file-reader.ts';
import { NEARBY } from '../sharing/reach.ts';
import type { Sources } from '../sharing/sources.ts';
import { serve } from '../streaming/cue/ffmpeg-image.ts';

export interface SongSources {
  readonly self: PeerId;
  readonly catalog: Pick<Catalog, 'encoding'>;
  readonly ownFiles: Pick<FileStore, 'copiesOf'>;
  readonly files: Pick<FileReader, 'open'>;
  readonly sources: Pick<Sources, 'reaches' | 'want'>;
}

const READ_AHEAD_BYTES = 1024 * 1024;

/** @returns undefined if nobody has the song now
 *  @throws PeerError if it can't be read */
export async function measureSong(
  { audio, excerpt, durationMs }: LibrarySong,
  reader: Pick<SoundReader, 'measure'>,
  { self, catalog, ownFiles, files, sources }: SongSources,
): Promise<Measurement | 'unsupported' | undefined> {
  const song = await catalog.encoding(audio);
  if (!song) return undefined;

  const own = song.files.find(({ owners }) => owners.includes(self));
  if (own) {
    const [{ path } = {}] = await ownFiles.copiesOf(own.description.file);
    if (!path) return undefined;
    return reader.measure({ source: soundFileOf(path, own.description), excerpt, durationMs });
  }

  const held =
    song.files.find(({ providers }) => providers.includes(self)) ??
    song.files.find(({ providers }) => providers.some((peer) => sources.reaches(peer, NEARBY)));
  if (!held) return undefined;

  const file = held.description;
  // Caching would push out the songs that people listen to.
  const how = { isUncached: true, isBackground: true };
  const input = await serve({ file, read: (range) => files.open({ file, ...range, ...how }) }, READ_AHEAD_BYTES);
  const release = sources.want(song, { lingers: false });

  try {
    const result = await reader.measure({ source: input.url, excerpt, durationMs });
    input.failed.throwIfAborted();
    return result;
  } finally {
    input.close();
    release();
  }
}
