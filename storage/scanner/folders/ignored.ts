// Applies ignore files to the listing of a folder.
import { basename, join } from 'node:path';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import type { Listing } from './folder.ts';
import type { HeldSongs } from './held-songs.ts';
import { type IgnoreFile, type IgnoreRules, matcherIn } from './ignore-rules.ts';
import type { LeftOut } from './left-out.ts';

const pathOf = ({ folder, name }: IgnoreFile): string => displayPath(join(folder, name));

export const ignoredReason = (path: string, by: IgnoreFile): string =>
  by.folder === path
    ? `is left out because it contains an ${by.name} file`
    : `is left out because it matches ${pathOf(by)}`;

/** Moves the files that match to `leftOut`, the list of what isn't shared. A held song, which stays shared until the
 *  owner confirms (held-songs.ts), is named there too, but stays among the files. */
export function withoutIgnored(folder: string, listing: Listing, rules: IgnoreRules, held: HeldSongs): Listing {
  if (rules.length === 0) return listing;
  const match = matcherIn(folder, rules);
  const leftOut: LeftOut[] = [...listing.leftOut];
  const files = new Set(listing.files.map(({ path }) => path));
  // A song that can't be read at the moment is still shared, so it has to be held too.
  const away = [...listing.unreadable, ...leftOut.filter(({ kind }) => kind === 'stub')];
  for (const { path } of [...listing.files, ...away]) {
    const by = match(basename(path));
    if (by === undefined) continue;
    if (held.holds(path))
      leftOut.push({ kind: 'held', path, reason: `matches ${pathOf(by)}, but is still shared until you confirm` });
    else if (files.delete(path)) leftOut.push({ kind: 'file', path, reason: ignoredReason(path, by) });
  }

  const unscanned = listing.unscanned.filter((name) => match(name) === undefined);
  const playlists = listing.playlists.filter((name) => match(name) === undefined);
  return { ...listing, unscanned, playlists, files: listing.files.filter(({ path }) => files.has(path)), leftOut };
}
