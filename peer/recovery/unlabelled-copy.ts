// Works out a copy's layout, name and sidecars from the copy itself. They are normally in its label, a file beside the
// copy, but releases before 0.5 wrote no labels.
import { join } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import { artistPictureId, coverId } from '../../lib/music/sidecars.ts';
import { EDGES_AT, edgesFromHeader } from '../../storage/cache/edges.ts';
import { readEntry } from '../../storage/cache/entry.ts';
import { chunksName, edgesName } from '../../storage/cache/folder.ts';
import { readStoredCompanion, type StoredLayout } from '../../storage/cache/stored-copies.ts';
import { ignoreUnlessAway } from '../../storage/disks/away.ts';
import { statRegular } from '../../storage/files/read-verified.ts';
import type { ByteSource } from '../../storage/scanner/byte-source.ts';
import { withSource } from '../../storage/scanner/loaded-source.ts';
import { readNamingTags } from '../../storage/scanner/scan-file.ts';
import type { CopiedFile } from '../copies/names/messages.ts';
import { pathText, songPathOf } from './file-names.ts';
import type { SidecarFacts } from './sidecars.ts';

/** Presents ranges of several sources as one file. */
const joined = (parts: readonly (readonly [source: ByteSource, start: number, bytes: number])[]): ByteSource => ({
  size: parts.reduce((sum, [, , bytes]) => sum + bytes, 0),
  read(offset, length) {
    const pieces: Buffer[] = [];
    let at = offset;
    for (const [source, start, bytes] of offset < 0 ? [] : parts) {
      const from = Math.max(0, at);
      const to = Math.min(bytes, at + length);
      if (from < to) pieces.push(source.read(start + from, to - from));
      at -= bytes;
    }
    return Buffer.concat(pieces);
  },
});

/** Opens a copy as the original file. The cache keeps the audio in one file, and the bytes before and after it (the
 *  edges) in another. */
async function withCopy<T>(
  cache: string,
  { payload, file }: CopiedFile,
  use: (layout: StoredLayout, whole: ByteSource) => Promise<T>,
): Promise<T> {
  for (const name of [edgesName(payload, file), chunksName(payload)]) await statRegular(join(cache, name));
  return withSource(join(cache, edgesName(payload, file)), (edges) =>
    withSource(join(cache, chunksName(payload)), async (chunks) => {
      const header = edgesFromHeader(payload, file, edges.read(0, EDGES_AT), edges.size);
      const entry = await readEntry(payload, async (length) => chunks.read(0, length));
      if (!header || !entry) throw new PeerError('SONG_UNAVAILABLE', 'the stored copy is damaged');
      const { prefixBytes, suffixBytes } = header;
      const { payloadBytes } = entry;
      const whole = joined([
        [edges, EDGES_AT, prefixBytes],
        [chunks, entry.positionOf(0), payloadBytes],
        [edges, EDGES_AT + prefixBytes, suffixBytes],
      ]);
      return use({ payload, file, prefixBytes, payloadBytes, suffixBytes }, whole);
    }),
  );
}

/** @returns undefined if the headers are damaged */
export const layoutOf = (cache: string, ids: CopiedFile): Promise<StoredLayout | undefined> =>
  withCopy(cache, ids, async (layout) => layout).catch(ignoreUnlessAway);

export async function pathFromTags(cache: string, ids: CopiedFile): Promise<string> {
  const untitled = `Untitled ${ids.file.slice(0, 8)}`;
  const found = await withCopy(cache, ids, (_, whole) => readNamingTags(whole, untitled)).catch(ignoreUnlessAway);
  return found ? pathText(songPathOf(found, [])) : `${untitled}.audio`;
}

type CompanionKind = 'artist' | 'cover' | 'lyrics' | 'damaged';
/** The companions that were read so far, by their cache and id. */
export type CompanionKinds = Map<string, CompanionKind>;

async function kindOf(cache: string, id: string): Promise<CompanionKind> {
  const bytes = await readStoredCompanion(cache, id).catch(ignoreUnlessAway);
  if (!bytes) return 'damaged';
  return coverId(bytes) === id ? 'cover' : artistPictureId(bytes) === id ? 'artist' : 'lyrics';
}

/** @param companions the ids of the pictures and lyrics that are stored for the copy */
export async function sidecarsAmong(
  cache: string,
  companions: readonly string[],
  kinds: CompanionKinds = new Map(),
): Promise<SidecarFacts> {
  const found = { coverId: '', lyricsId: '', cueTracks: [] };
  let artistPicture: SidecarFacts['artistPicture'] = null;
  for (const id of companions) {
    const kind = kinds.get(join(cache, id)) ?? (await kindOf(cache, id));
    kinds.set(join(cache, id), kind);
    // A damaged one is most likely a cover, and is reported as such.
    if (kind === 'damaged') found.coverId ||= id;
    else if (kind === 'artist') artistPicture = { id, place: 'artist folder' };
    else found[kind === 'cover' ? 'coverId' : 'lyricsId'] = id;
  }
  return { ...found, artistPicture };
}
