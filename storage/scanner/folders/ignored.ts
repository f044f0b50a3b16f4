// Applies ignore files to the listing of a folder.
import { basename, join } from 'node:path';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import { isAudioName, type Listing, type Problem } from './folder.ts';
import { type IgnoreFile, type IgnoreRules, matcherIn } from './ignore-rules.ts';
import type { Exclusion, LeftOut } from './left-out.ts';

/** Why an ignore file leaves out a file or folder. */
export function ignoredBy({ folder, name }: IgnoreFile, path: string): Exclusion {
  const ignoreFile = join(folder, name);
  const cause = folder === path ? `contains an ${name} file` : `matches ${displayPath(ignoreFile)}`;
  return { reason: `is left out because it ${cause}`, ignoreFile };
}

/** Moves the files that match to `leftOut`, the list of what isn't shared. */
export function withoutIgnored(folder: string, listing: Listing, rules: IgnoreRules): Listing {
  if (rules.length === 0) return listing;
  const match = matcherIn(folder, rules);

  // A song whose file can't be read at the moment would stay shared, so the rules apply to it too.
  const stubs = listing.leftOut.filter(({ kind }) => kind === 'stub');
  const unreadable = listing.unreadable.filter(({ path }) => isAudioName(path));
  const ignored = [...listing.files, ...stubs, ...unreadable].flatMap(({ path }): LeftOut | [] => {
    const file = match(basename(path));
    return file ? { kind: 'file', path, ...ignoredBy(file, path) } : [];
  });

  const paths = new Set(ignored.map(({ path }) => path));
  const isWanted = ({ path }: Pick<Problem, 'path'>): boolean => !paths.has(path);
  return {
    ...listing,
    files: listing.files.filter(isWanted),
    unreadable: listing.unreadable.filter(isWanted),
    leftOut: [...listing.leftOut.filter(isWanted), ...ignored],
    unscanned: listing.unscanned.filter((name) => match(name) === undefined),
    playlists: listing.playlists.filter((name) => match(name) === undefined),
  };
}
