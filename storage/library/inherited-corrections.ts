// Decides which corrections (edited tags) an entry shares with other entries, so that an edit also reaches a file that
// replaces the edited one or joins it in another format.
//
// Twins are entries whose files have the same tags. They share their corrections, which would otherwise separate them.
// Look-alikes have the same tags too, but may be different songs, as the parts of a book are. A correction of one of
// them is stored under its stable id, and isn't shared (see `correctionTarget` in recordings.ts).
// A replacement keeps the edits of a deleted entry even if they are no longer twins (replacements.ts).
import type { SongId } from '../../lib/ids.ts';
import type { LibrarySong } from './album-artist-genre.ts';
import type { Correction, Corrections } from './correction.ts';
import { folderOf, groupingOf } from './grouping/inheritance.ts';
import type { Recordings } from './recordings.ts';
import { shownNamesOf, withoutRespelledLapsing } from './respelled-twins.ts';

/** The audios whose corrections depend on other entries. Each key stands for one such dependency, and only serves to
 *  compare two of these maps. */
type Heirs = ReadonlyMap<string, SongId>;

const NO_HEIRS: Heirs = new Map();

/** The correction of an entry, including what it inherits from its twins. */
export function correctionWithInherited(
  song: LibrarySong,
  recordings: Recordings,
  corrections: Corrections | undefined,
): Correction | undefined {
  const twins = recordings.twinsOf(song);
  const hasLookAlikes = twins.length > 0 && recordings.lookAlikesOf(song).length > 0;
  // Among look-alikes, a correction under a stable id only counts for the entry that has this id.
  const scopeOf = (songs: readonly LibrarySong[]) => recordings.scopeOf(songs, hasLookAlikes ? [song] : songs);
  const newestOf = (songs: readonly LibrarySong[]): Correction | undefined => corrections?.of(scopeOf(songs));

  const newest = corrections?.of(recordings.withReplaced(scopeOf([song, ...twins]), [song]));
  const shared = newest && withoutRespelledLapsing(newest, song, twins);
  // These two fields record that a person has split or merged songs or albums by hand (manual-grouping.ts). A split
  // tells twins apart, so unlike a corrected tag it must not reach them all.
  if (!shared?.recording && !shared?.edition) return shared;

  // Twins that were split are on different albums, which must not inherit each other's likes through former ids.
  const nearby = newestOf([song, ...twins.filter((twin) => folderOf(twin) === folderOf(song))]);
  const formerIds = [
    ...(shared.formerIds ?? []).filter(({ role }) => role !== 'album'),
    ...(nearby?.formerIds ?? []).filter(({ role }) => role === 'album'),
  ];
  return { ...shared, ...groupingOf(song, twins, newestOf), formerIds };
}

/** An entry may be any link in a chain of replacements, so the keys name all the entries whose edits pass through
 *  it. */
function heirsByReplacement(
  song: LibrarySong,
  twins: readonly LibrarySong[],
  recordings: Recordings,
  corrections: Corrections | undefined,
): [key: string, heir: SongId][] {
  const earlier = recordings.replacements.before(song);
  const later = recordings.replacements.after(song);
  if (earlier.length + later.length === 0) return [];

  const sources = [song, ...twins, ...earlier];
  if (!corrections?.of(recordings.scopeOf(sources))) return [];

  const ids = sources.map(({ id }) => id).sort();
  return [...twins, ...later].map((heir) => [`${ids.join()} ${heir.id}`, heir.audio]);
}

/** Finds the heirs of these entries. Call it before and after changing them, and pass both to `changedHeirs`. */
export function correctionHeirsOf(
  songs: Iterable<LibrarySong>,
  recordings: Recordings,
  corrections: Corrections | undefined,
): Heirs {
  let heirs: Map<string, SongId> | undefined;
  for (const song of songs) {
    const twins = recordings.twinsOf(song);
    for (const [key, heir] of heirsByReplacement(song, twins, recordings, corrections))
      (heirs ??= new Map()).set(key, heir);
    if (twins.length === 0) continue;

    // Each twin inherits this entry's correction. The key includes the folder, because a split stays within it, and
    // the names that the entry shows, because respelled-twins.ts reads them.
    if (corrections?.of(recordings.scopeOf([song]))) {
      const state = folderOf(song) + JSON.stringify(shownNamesOf(song));
      for (const twin of twins) (heirs ??= new Map()).set(song.id + twin.id + state, twin.audio);
    }

    // An entry that turns twins into look-alikes, or back, changes which corrections they share. So being a look-alike
    // is a dependency too, whose key is the look-alike's id alone.
    const lookAlikes = recordings.lookAlikesOf(song);
    if (lookAlikes.length === 0 || !corrections?.of(recordings.scopeOf(lookAlikes))) continue;
    // The first look-alike is the entry itself.
    for (const other of lookAlikes.slice(1)) (heirs ??= new Map()).set(other.id, other.audio);
  }
  return heirs ?? NO_HEIRS;
}

/** The audios that have begun or ceased to inherit a correction. */
export function changedHeirs(before: Heirs, after: Heirs): SongId[] {
  return [...before, ...after].flatMap(([key, heir]) => (before.has(key) && after.has(key) ? [] : heir));
}
