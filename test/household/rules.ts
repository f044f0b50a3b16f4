// The rules that must hold after every step. They compare the model with what is on the disks and what the computers
// show, and return each breach as a sentence. Like the model, they import nothing from the product.
import { isDeepStrictEqual } from 'node:util';
import type { DiskReport } from './backups/model.ts';
import { type Holding, type Model, TRASH_DAYS } from './model.ts';

/** Everything that one computer shows. Songs are given by their IDs. */
export interface View {
  readonly songs: readonly { readonly id: string; readonly title: string; readonly artist: string }[];
  readonly likes: readonly string[];
  readonly playlists: readonly { readonly name: string; readonly songs: readonly string[] }[];
  readonly stations: readonly string[];
  readonly trash: readonly string[];
  readonly deletedPlaylists: readonly string[];
  readonly protectedSongs: number;
  /** Those that are protected by two computers that are online. */
  readonly protectedOnline: number;
  readonly backupDisks: readonly DiskReport[];
}

export interface Breach {
  /** The shrinker keeps a shorter story only if it breaks the same rule. */
  readonly rule: 'protection' | 'loss' | 'privacy' | 'agreement' | 'progress';
  readonly text: string;
}

export class BreachError extends Error {
  readonly breach: Breach;

  constructor(breach: Breach) {
    super(breach.text);
    this.breach = breach;
  }
}

/** The last copy of a deleted song that nobody likes or lists makes way for other songs after this long. */
const LAST_COPY_DAYS = 7;

/** A computer shows every song, like and playlist that nobody removed, and offers to undo recent deletions. */
export function missingItems(model: Model, viewer: string, view: View, holdings: readonly Holding[]): Breach[] {
  const { likes, playlists, deletedPlaylists, deletedSongs, unshared, departed } = model.networkOf(viewer);
  const { network } = model.computer(viewer);
  const idOf = (song: string): string => model.song(song).id ?? '';
  const isListed = (song: string): boolean => view.songs.some(({ id }) => id === idOf(song));
  // While a song is out of the library, its likes and playlist entries show the ID that they were made with.
  const isAmong = (ids: readonly string[], song: string): boolean =>
    isListed(song) ? ids.includes(idOf(song)) : ids.some((id) => model.titleOf(id) === song);
  const missing: string[] = [];
  for (const song of model.songs.keys()) {
    if (unshared.has(song) || isListed(song)) continue;
    const deletion = deletedSongs.get(song);
    const isReachable = model.canGet(viewer, song, holdings);
    const isKnownFile = (holding: Holding): boolean =>
      holding.song === song && holding.kind === 'original' && holding.isIntact && holding.network === network;
    if (!deletion) {
      if (isReachable || holdings.some((holding) => isKnownFile(holding) && !departed.has(holding.computer)))
        missing.push(`"${song}" is not in the library, although nobody deleted it`);
    } else if (isReachable && !deletion.mayGo && model.isRecent(deletion, viewer) && !view.trash.includes(idOf(song))) {
      missing.push(`"${song}" is not in the trash, ${model.day - deletion.day} days after it was deleted`);
    }
  }
  for (const name of model.networkOf(viewer).stations)
    if (!view.stations.includes(name)) missing.push(`the station "${name}" is gone`);
  for (const song of likes) if (!isAmong(view.likes, song)) missing.push(`"${song}" is no longer liked`);
  for (const [name, songs] of playlists) {
    // A restored playlist gets a number if its name is taken.
    const isWhole = (shown: View['playlists'][number]): boolean =>
      shown.name.startsWith(name) && songs.every((song) => isAmong(shown.songs, song));
    if (!view.playlists.some(isWhole)) missing.push(`the playlist "${name}" is missing or has lost songs`);
  }
  for (const [name, deletion] of deletedPlaylists) {
    if (model.isRecent(deletion, viewer) && !view.deletedPlaylists.includes(name))
      missing.push(`the deleted playlist "${name}" can't be restored after ${model.day - deletion.day} days`);
  }
  return missing.map((text) => ({ rule: 'loss', text: `On ${viewer}, ${text}.` }));
}

/** The product never destroys the last intact bytes of a song, unless a person deleted it and its time is up. */
export function lostBytes(model: Model, now: readonly Holding[]): Breach[] {
  return [...model.songs.keys()].flatMap((song) => {
    if (now.some((holding) => holding.song === song && holding.isIntact)) return [];
    const before = model.holdings.filter((holding) => holding.song === song);
    // A copy that was brought to the current network replaces the one that stayed behind, and follows its deletions.
    const isCurrent = ({ computer, network }: Holding): boolean => model.computer(computer).network === network;
    const isReplaced = (holding: Holding): boolean =>
      !isCurrent(holding) &&
      before.some((other) => other.computer === holding.computer && other.isIntact && isCurrent(other));
    const last = before.find((holding) => holding.isIntact && !isReplaced(holding) && mustKeep(model, holding));
    if (!last || before.some((holding) => model.isDamageUnnoticed(holding))) return [];
    return { rule: 'loss', text: `The last ${last.kind} of "${song}" is gone from ${last.computer}.` };
  });
}

function mustKeep(model: Model, holding: Holding): boolean {
  if (holding.kind === 'original') return true;
  if (model.isSpare(holding)) return false;
  const { song, network, computer } = holding;
  const { deletedSongs, likes, playlists } = model.networks[network] ?? {};
  const deletion = deletedSongs?.get(song);
  if (!deletion) return true;
  const isFavourite = likes?.has(song) || [...(playlists?.values() ?? [])].some((songs) => songs.includes(song));
  const days = isFavourite || !model.computer(computer).isShortOfSpace ? TRASH_DAYS : LAST_COPY_DAYS;
  return !deletion.mayGo && !(holding.backupDisk && deletion.isEmptied) && model.day - deletion.day < days;
}

export interface Emptying {
  /** The songs that the trash listed. */
  readonly listed: readonly string[];
  readonly before: readonly Holding[];
  readonly after: readonly Holding[];
}

/**
 * Emptying the trash removes only what a person has removed from the library. Listing another song is a breach too,
 * because computers that are off and disks in the drawer remove it later. Caches also evict copies for other reasons.
 */
export function wronglyEmptied(model: Model, computer: string, { listed, before, after }: Emptying): Breach[] {
  const { deletedSongs } = model.networkOf(computer);
  const isRemoved = ({ song, kind, disk, backupDisk }: Holding): boolean =>
    (kind === 'original' || backupDisk !== undefined) &&
    !after.some((each) => each.song === song && each.kind === kind && each.disk === disk && each.isIntact);
  return before.flatMap((holding) => {
    const { song, kind, disk, isIntact, network } = holding;
    if (!isIntact || network !== model.computer(computer).network) return [];
    if (deletedSongs.has(song) && kind === 'copy') return [];
    if (isRemoved(holding))
      return { rule: 'loss', text: `Emptying the trash removed "${song}" from ${disk}, although nobody deleted it.` };
    if (!listed.includes(song) || deletedSongs.has(song)) return [];
    return { rule: 'loss', text: `"${song}" was emptied from the trash, although nobody deleted it.` };
  });
}

/** The computers of a network show the same things. Each one counts the days in the trash by itself. */
export function disagreements(model: Model, views: ReadonlyMap<string, View>): Breach[] {
  return [...views].flatMap(([name, view]) =>
    model.onlineOthersOf(name).flatMap((other) =>
      (['songs', 'likes', 'playlists', 'stations'] as const).flatMap((part) => {
        const own = view[part];
        const theirs = views.get(other.name)?.[part];
        if (isDeepStrictEqual(own, theirs)) return [];
        const difference = `${JSON.stringify(own)} and ${JSON.stringify(theirs)}`;
        return { rule: 'agreement', text: `${name} and ${other.name} show different ${part}: ${difference}` };
      }),
    ),
  );
}
