// Works out the other paths of the known folders. A folder's files are scanned and stored under one path only, but
// links and bind mounts may lead to it from anywhere, and each of those paths can be shown or be in a library.
import { basename, dirname, join } from 'node:path';
import { FOLDER_PATHS_MAX } from '../../../lib/limits.ts';
import { isSkippedName } from './folder.ts';
import { type IgnoreRules, ignorerOf, matcherIn } from './ignore-rules.ts';
import { isBelow } from './is-below.ts';
import type { KnownFolders, SecondName } from './known-folders.ts';
import { exclusionOf } from './left-out.ts';

export interface OtherPath {
  /** The path under which the folder's files are stored. */
  readonly folder: string;
  /** The names of the files that an ignore file leaves out at this path. */
  readonly ignored: readonly string[];
}

export interface OtherPathsOptions {
  readonly folders: KnownFolders;
  /** Includes those inside others. */
  readonly musicFolders: readonly string[];
  /** The names of the audio files in a known folder. */
  readonly namesIn: (folder: string) => readonly string[];
}

/** The ignore files around a second name, and the path that they know the current folder by. */
interface Surroundings {
  readonly rules: IgnoreRules;
  readonly path: string;
}

interface Step {
  readonly path: string;
  readonly folder: string;
  /** The second names that the path goes through. */
  readonly crossed: readonly SecondName[];
  readonly surroundings: readonly Surroundings[];
}

const stepInto = (step: Step, name: string, folder: string): Step => ({
  path: join(step.path, name),
  folder,
  crossed: step.crossed,
  surroundings: step.surroundings.map(({ rules, path }) => ({ rules, path: join(path, name) })),
});

/** Whether a path has come back to a folder that it went through, or to one around that. */
const isLoop = ({ folder, crossed }: Step): boolean => crossed.some(({ path }) => isBelow(path, folder));

const byPath = (a: SecondName, b: SecondName): number => (a.path < b.path ? -1 : 1);

/** @returns each other path with its folder. If a folder has too many, it keeps those with the fewest links. */
export function otherPathsIn({ folders, musicFolders, namesIn }: OtherPathsOptions): Map<string, OtherPath> {
  const found = new Map<string, OtherPath>();
  const counts = new Map<string, number>();
  const waiting: Step[] = [];

  function cross(secondName: SecondName, step: Step): void {
    const { path, link, owner } = secondName;
    const isNamed = musicFolders.includes(path);
    if (!isNamed && (folders.isExcluded(dirname(path)) || isSkippedName(path) || exclusionOf(path, []))) return;
    // A music folder's own name is private, so only a link that has a name of its own may lead into one.
    if (!link && musicFolders.includes(owner)) return;

    const rules = isNamed ? [] : folders.rulesIn(dirname(path));
    const surroundings = rules.length > 0 ? [...step.surroundings, { rules, path }] : step.surroundings;
    const beyond = { ...step, crossed: [...step.crossed, secondName], surroundings };
    if (!isLoop(beyond)) waiting.push(beyond);
  }

  function ignoredAt({ folder, surroundings }: Step): string[] {
    const matchers = surroundings.map(({ rules, path }) => matcherIn(path, rules));
    return matchers.length === 0 ? [] : namesIn(folder).filter((name) => matchers.some((match) => match(name)));
  }

  function enter(step: Step): void {
    const { folder } = step;
    const count = counts.get(folder) ?? 1;
    if (count >= FOLDER_PATHS_MAX || folders.isExcluded(folder)) return;
    const isIgnored = step.surroundings.some(({ rules, path }) => ignorerOf(path, [], rules));
    if (isIgnored) return;

    counts.set(folder, count + 1);
    found.set(step.path, { folder, ignored: ignoredAt(step).sort() });

    for (const child of folders.childrenOf(folder))
      if (!musicFolders.includes(child)) enter(stepInto(step, basename(child), child));
    for (const secondName of folders.secondNames.get(folder) ?? [])
      cross(secondName, stepInto(step, basename(secondName.path), secondName.owner));
  }

  for (const secondName of [...folders.secondNames.values()].flat().sort(byPath))
    cross(secondName, { path: secondName.path, folder: secondName.owner, crossed: [], surroundings: [] });
  // Entering a folder adds to the list, so paths with fewer links come first.
  for (const step of waiting) enter(step);
  return found;
}
