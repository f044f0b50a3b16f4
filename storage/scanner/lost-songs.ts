// Recognises lost songs (see folders/evidence.ts) at other paths, and other songs at their paths.
import { join, parse } from 'node:path';
import type { FileDescription } from '../../lib/music/song.ts';
import { isOriginal, type Original } from '../files/verify-original.ts';
import type { FileIndex } from './folders/file-index.ts';
import { inheritancesFrom } from './heirs.ts';
import type { FileStore, KnownFile } from './known-file.ts';

/** Two rips or encodings of one song may differ by this much. */
const SAME_LENGTH_MS = 3_000;

interface Records {
  readonly store: FileStore;
  readonly index: FileIndex;
}

/** A file with the same title and length is a new version of a song, such as a better rip. */
export const isNewVersion = (found: FileDescription, lost: FileDescription): boolean =>
  found.tags.title === lost.tags.title && Math.abs(found.durationMs - lost.durationMs) <= SAME_LENGTH_MS;

/** The lost files that a new file makes up for: those with its bytes, or else one with its audio and other tags. */
export async function lostFilesOf({ path, description }: Original, { store, index }: Records): Promise<Original[]> {
  if (index.lost.counts.size === 0) return [];

  const paths = (await store.pathsOfSong(description.song)).filter((each) => each !== path && index.lost.placeOf(each));
  const lost = (await store.getMany(paths)).filter(isOriginal);
  const identical = lost.filter((file) => file.description.file === description.file);
  if (identical.length > 0) return identical;

  const retagged = lost.find((file) => file.description.tags.album === description.tags.album) ?? lost[0];
  return retagged ? [retagged] : [];
}

/** The files among `paths` that were copied to another known path before they went.
 *  @param isThere whether a known file can stand in for one of them */
export async function copiedAmong(
  paths: readonly string[],
  store: FileStore,
  isThere: (path: string) => boolean,
): Promise<Set<string>> {
  const copied = new Set<string>();
  const isGood = ({ path, isDamaged }: KnownFile): boolean => !isDamaged && isThere(path);

  for (const path of paths) {
    const file = await store.get(path);
    if (!isOriginal(file)) continue;
    const others = (await store.pathsOfSong(file.description.song)).filter(isThere);
    const twins = (await store.getMany(others)).filter(isOriginal).filter(isGood);
    if (twins.some(({ description }) => description.file === file.description.file)) copied.add(path);
  }

  for await (const album of inheritancesFrom(paths, store))
    for (const { deleted, heir } of album) if (isGood(heir)) copied.add(deleted.path);
  return copied;
}

/** If another song takes a lost song's path, this gives the lost one the name that a restore would choose. A new version
 *  of the song replaces it. */
export function setAside(before: KnownFile | undefined, after: KnownFile, index: FileIndex): Original | undefined {
  if (!isOriginal(before) || before.lostFrom === undefined) return undefined;

  const lost = before.description;
  const found = after.description;
  if (found && (found.song === lost.song || isNewVersion(found, lost))) return undefined;

  const { dir, name, ext } = parse(before.path);
  for (let number = 2; ; number++) {
    const path = join(dir, `${name} (${number})${ext}`);
    if (index.get(path) === undefined) return { ...before, path };
  }
}
