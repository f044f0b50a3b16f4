// Decides about songs that vanished unwatched from a disk that may be a pool of drives. A few were deleted, but many
// look like a dead drive, and are lost (see folders/evidence.ts). Songs that were moved or replaced don't count. That
// only shows once the new files have been read, so all of them are lost until then, and stay so after a crash.
import { groupBy } from '../../lib/collections/group-by.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { isOriginal, type Original } from '../files/verify-original.ts';
import type { Look } from './folders/folder-tree.ts';
import type { FileStore } from './known-file.ts';
import { isNewVersion } from './lost-songs.ts';

/** Records that are read in one call. */
const RECORDS_AT_ONCE = 500;

export interface VanishingRule {
  readonly store: Pick<FileStore, 'getMany'>;
  /** The most songs of one disk and one look that count as deleted. */
  readonly songsMax: number;
}

async function* originalsAt(paths: readonly string[], { store }: VanishingRule): AsyncGenerator<Original> {
  for (let at = 0; at < paths.length; at += RECORDS_AT_ONCE)
    yield* (await store.getMany(paths.slice(at, at + RECORDS_AT_ONCE))).filter(isOriginal);
}

const songsIn = ({ cue }: Original): number => cue?.tracks.length || 1;

async function areTooMany(paths: readonly string[], rule: VanishingRule): Promise<boolean> {
  let songs = 0;
  for await (const file of originalsAt(paths, rule)) {
    songs += songsIn(file);
    if (songs > rule.songsMax) return true;
  }
  return false;
}

/** Turns the deletions of a look into losses where there are too many. Only those remain in `vanished`. */
export async function withMassLosses(look: Look, rule: VanishingRule): Promise<Look> {
  const vanished: ReadonlyMap<string, string>[] = [];
  for (const songs of look.vanished) if (await areTooMany([...songs.keys()], rule)) vanished.push(songs);
  if (vanished.length === 0) return { ...look, vanished };

  const lost = new Map([look.lost, ...vanished].flatMap((songs) => [...songs]));
  return { ...look, vanished, lost, gone: look.gone.filter((path) => !lost.has(path)) };
}

/**
 * Counts the vanished songs again, once the new files that the same look found have been read. A song that was moved has
 * left the store by then, because its new file took over.
 * @returns the paths that count as deleted after all
 */
export async function deletedAfterAll(
  vanished: Look['vanished'],
  newPaths: readonly string[],
  rule: VanishingRule,
): Promise<string[]> {
  const arrivals: FileDescription[] = [];
  for await (const { description } of originalsAt(newPaths, rule)) arrivals.push(description);
  const byTitle = groupBy(arrivals, ({ tags }) => tags.title);

  // Each new file replaces only one song, because many albums have an "Intro" or a "Track 01" of about the same length.
  const takeReplacement = ({ description }: Original): boolean => {
    const candidates = byTitle.get(description.tags.title) ?? [];
    const at = candidates.findIndex((found) => isNewVersion(found, description) && isSameRelease(found, description));
    return at >= 0 && candidates.splice(at, 1).length > 0;
  };

  const deleted: string[][] = [];
  for (const songs of vanished) {
    const replaced: string[] = [];
    const rest: string[] = [];
    for await (const file of originalsAt([...songs.keys()], rule))
      (takeReplacement(file) ? replaced : rest).push(file.path);
    deleted.push(replaced, (await areTooMany(rest, rule)) ? [] : rest);
  }
  return deleted.flat();
}

/** Taggers often correct one of the two. */
const isSameRelease = ({ tags: a }: FileDescription, { tags: b }: FileDescription): boolean =>
  a.artist === b.artist || a.album === b.album;
