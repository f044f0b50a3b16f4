// Keeps a song's id when its tags are part of its payload, as in WMA. Every release derives the id from the whole file,
// so a better formula would separate the song from its likes on older computers. Instead, a retagged file is recognised
// by the hash of its audio and keeps the id that it had.
import type { PayloadId, SongId } from '../../lib/ids.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import type { FileStore, KnownFile } from './known-file.ts';

export interface IdSources {
  readonly store: Pick<FileStore, 'knownSongOf'>;
  /** The id that the network has for these bytes, as when they were restored or copied from another computer. */
  readonly songInLibrary?: ((payload: PayloadId) => SongId | undefined) | undefined;
}

/** @param before the earlier record of the same path */
export async function withKeptId(
  file: KnownFile,
  before: KnownFile | undefined,
  { store, songInLibrary }: IdSources,
): Promise<KnownFile> {
  const { description, audioHash } = file;
  if (!description) return file;
  const known = before?.description;
  // An unchanged file may not have been hashed again.
  if (known?.file === description.file) return withId(file, known.song, audioHash ?? before?.audioHash);
  if (!audioHash) return file;
  // Identical files are announced as one, so their id comes before that of the path.
  const song =
    (await store.knownSongOf(description.file)) ??
    (before?.audioHash === audioHash ? known?.song : undefined) ??
    (await store.knownSongOf(audioHash)) ??
    songInLibrary?.(description.payload);
  return song ? withId(file, song, audioHash) : file;
}

function withId(file: KnownFile, song: SongId, audioHash: KnownFile['audioHash']): KnownFile {
  const { description, cue } = file;
  if (!description || !audioHash) return file;
  const renamed = (each: FileDescription): FileDescription => ({ ...each, song });
  const tracks = cue && { cue: { ...cue, tracks: cue.tracks.map(renamed) } };
  return { ...file, audioHash, description: renamed(description), ...tracks };
}
