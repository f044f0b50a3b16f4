// Finds and reads the playlist files of a music folder. Only regular files that the scanner would visit count: a link
// may lead to a private file, and reading a pipe blocks.
import { basename, dirname, join } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import { PLAYLIST_FILE_BYTES_MAX } from '../../lib/limits.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { entriesOf } from '../../storage/gate/entries.ts';
import { lstat, readdir, readFile } from '../../storage/gate/fs.ts';
import { withGate } from '../../storage/gate/gates.ts';
import { isSkippedName } from '../../storage/scanner/folders/folder.ts';
import {
  areSameRules,
  type IgnoreRules,
  ignorerOf,
  matcherIn,
  readIgnoreFiles,
  rulesWith,
} from '../../storage/scanner/folders/ignore-rules.ts';
import { conflictOriginalOf, exclusionOf } from '../../storage/scanner/folders/left-out.ts';

const PLAYLIST = /\.(?:m3u8?|pls|xspf|wpl|zpl|nsp)$/i;

/** A folder to list, with the ignore rules that it inherits from the folders above it. */
interface Place {
  readonly folder: string;
  readonly inherited: IgnoreRules;
}

interface Listing extends Place {
  readonly playlists: readonly string[];
  readonly subfolders: readonly Place[];
}

export type Listings = Map<string, Listing>;

async function list(place: Place, root: string): Promise<Listing> {
  const { folder, inherited } = place;
  const entries = await entriesOf(folder);
  const names = entries.map(({ name }) => name);

  const own = await readIgnoreFiles(folder, names);
  const isLeftOut = folder !== root && (exclusionOf(folder, entries) || ignorerOf(folder, own, inherited));
  const visible = isLeftOut ? [] : entries.filter(({ name }) => !isSkippedName(name));

  const rules = rulesWith(own, inherited);
  const ignorer = matcherIn(folder, rules);

  // A sync tool's conflict copy is skipped if its original is beside it.
  const playlists = visible
    .filter((entry) => entry.isFile() && PLAYLIST.test(entry.name))
    .filter(({ name }) => !ignorer(name) && !names.includes(conflictOriginalOf(name) ?? ''))
    .map(({ name }) => join(folder, name));
  const subfolders = visible
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => ({ folder: join(folder, name), inherited: rules }));
  return { ...place, playlists, subfolders };
}

/** @param unchanged earlier listings that need not be repeated */
export async function listingsBelow(root: string, unchanged?: Listings): Promise<Listings> {
  const listings: Listings = new Map();
  const places: Place[] = [{ folder: root, inherited: [] }];
  for (const place of places) {
    const kept = unchanged?.get(place.folder);
    const isKept = kept && areSameRules(kept.inherited, place.inherited);
    // An unreadable folder is skipped, since the scanner has reported it.
    const listing = isKept ? kept : await list(place, root).catch(() => undefined);
    if (listing === undefined) continue;
    listings.set(place.folder, listing);
    for (const subfolder of listing.subfolders) places.push(subfolder);
  }
  return listings;
}

export const playlistsIn = (listings: Listings): string[] =>
  [...listings.values()].flatMap(({ playlists }) => playlists);

/** @throws PeerError BAD_USAGE, TOO_LARGE, or the file system's error */
export async function readPlaylistBytes(path: string): Promise<{ bytes: Uint8Array; mtimeMs: number }> {
  const name = basename(path);
  const stats = await withGate(path, () => lstat(pathOnDisk(path)));
  if (!stats.isFile()) throw new PeerError('BAD_USAGE', `${name} is not a playlist file`);
  if (stats.size > PLAYLIST_FILE_BYTES_MAX) throw new PeerError('TOO_LARGE', `${name} is too large for a playlist`);
  return { bytes: await withGate(path, () => readFile(pathOnDisk(path))), mtimeMs: stats.mtimeMs };
}

export const namesBeside = (path: string): Promise<string[]> =>
  withGate(path, () => readdir(pathOnDisk(dirname(path))));
