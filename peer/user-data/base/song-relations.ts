// How user data finds its recording. Registers keep the song id under which they were written and are never migrated,
// because every computer, old or new, must be able to read them. The catalog relates the ids when data is read.
import { remembering } from '../../../lib/collections/remembering.ts';
import type { SongId } from '../../../lib/ids.ts';
import { everythingUnder } from '../../../storage/library/correction.ts';
import type { Recordings } from '../../../storage/library/recordings.ts';

export type SongRelations = Pick<
  Recordings,
  | 'version'
  | 'linksVersion'
  | 'idOf'
  | 'storedIds'
  | 'chapterOf'
  | 'chaptersOf'
  | 'recutFileOf'
  | 'placeIdOf'
  | 'placeIds'
  | 'playlistTrackOf'
  | 'idToStore'
  | 'trackOf'
  | 'idsOfTrack'
  | 'tracksOf'
  | 'playable'
  | 'cleanVersionOf'
  | 'correctionTarget'
  | 'correctionTargets'
  | 'hasLookAlikes'
  | 'twinsOf'
  | 'correctionScope'
  | 'correctedTrack'
>;

/** For user data that is read without a catalog: every id is a recording of its own. */
export const UNRELATED: SongRelations = {
  version: 0,
  linksVersion: 0,
  idOf: (id) => id,
  storedIds: (id) => [id],
  chapterOf: () => undefined,
  chaptersOf: () => [],
  recutFileOf: () => undefined,
  // These three only differ from the general rules for chapters.
  placeIdOf(id) {
    return this.idOf(id);
  },
  placeIds(id) {
    return this.storedIds(id);
  },
  playlistTrackOf(id) {
    return this.trackOf(id);
  },
  idToStore: (id) => id,
  trackOf: (id) => id,
  idsOfTrack: (id) => [id],
  tracksOf: (id) => [id],
  playable: () => undefined,
  cleanVersionOf: () => undefined,
  correctionTarget: (id) => ({ id }),
  correctionTargets: (id) => [{ id }],
  hasLookAlikes: () => false,
  twinsOf: () => [],
  correctionScope: everythingUnder,
  correctedTrack: (id) => id,
};

type IdOf = SongRelations['idOf'];
const rememberedIds = new WeakMap<SongRelations, { readonly version: number; readonly idOf: IdOf }>();

/** `idOf` for a pass over histories or playlists, which mostly name the same songs. Don't keep it across an `await`. */
export function recordingIdsIn(recordings: SongRelations): IdOf {
  const known = rememberedIds.get(recordings);
  if (known?.version === recordings.linksVersion) return known.idOf;
  const idOf = remembering((song: SongId) => recordings.idOf(song));
  rememberedIds.set(recordings, { version: recordings.linksVersion, idOf });
  return idOf;
}

/** Every id under which a client may know a recording: all encodings on all its albums, including deleted ones. */
export function allIdsOf(song: SongId, recordings: SongRelations): readonly SongId[] {
  const ids = [...recordings.storedIds(song)];
  for (const track of recordings.tracksOf(song))
    for (const id of recordings.idsOfTrack(track)) if (id !== ids[0]) ids.push(id);
  return ids.length > 1 ? [...new Set(ids)] : ids;
}
