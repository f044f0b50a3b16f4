// A song as people see it: the merge of every peer's `holding` and `copy` registers. A pure function of the winners, so that
// the same registers show the same song everywhere. Only the file to play is another: one's own goes first.
//
// A song that all its owners deleted is not shown, whoever has copies: they wanted it gone. A song whose owners were
// forgotten is shown as long as a copy is there.
import type { FileId, PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { bestPictured, guestPictureOf } from './artist-picture-rank.ts';
import { compareCompleteness } from './completeness.ts';
import { withFactsOfCopies } from './facts-of-copies.ts';
import type { UnreadableTable } from './table/unreadable-table.ts';

export interface Holding<File = FileDescription> {
  readonly origin: PeerId;
  readonly description: File;
  /** Somebody told the network that its origin will not return: it holds nothing, and what it said of the file is still true. */
  readonly forgotten?: true;
}

/** Somebody has cached the whole of a payload, and what surrounds it in these files. */
export interface Copy {
  readonly peer: PeerId;
  readonly files: readonly FileId[];
}

export interface SongFile<File = FileDescription> {
  readonly description: File;
  /** Machines with this very file on their disk. */
  readonly owners: readonly PeerId[];
  /** Machines with all of its bytes, those that copied it included. */
  readonly providers: readonly PeerId[];
}

/** The machines that hold a song so that all of it plays, whether they are online or not. */
export interface Holders {
  /** Machines with a readable file of it on their disk. */
  readonly owners: readonly PeerId[];
  /** Machines that copied one of its files whole: they can play it and give the file when all owners are gone. */
  readonly copiers: readonly PeerId[];
  /** Computers that have announced files of it, but can read none of them. Absent if there are none. */
  readonly unreadable?: readonly PeerId[];
  /** Computers that only have a copy with earlier tags. Absent if there are none. */
  readonly outdated?: readonly PeerId[];
}

export interface Song<File = FileDescription> extends Holders {
  readonly id: SongId;
  /** The file whose tags are shown, and which `--output` writes: the one with the fullest tags. */
  readonly shown: SongFile<File>;
  /** In the order in which a player should try them. */
  readonly files: readonly [SongFile<File>, ...SongFile<File>[]];
  /** Files that were retagged or deleted, of which whole copies remain. Absent if there are none. */
  readonly earlier?: readonly SongFile<File>[];
  /** Machines with all of the audio, by a file or by a cached copy. */
  readonly providers: readonly PeerId[];
  /** Machines that cached the whole of a payload. */
  readonly copies: ReadonlyMap<PayloadId, readonly Copy[]>;
}

/** Whether a holding describes a whole file that exists, rather than a cue track or a deleted file. */
export const isFile = ({ description }: Holding): boolean =>
  description.excerpt === undefined && description.goneAtMs === undefined;

/** Whether only forgotten computers have announced a file. The song then lives on in any copy of its audio, even one
 *  that has the tags of an earlier file. */
export const isOrphaned = (files: readonly Pick<Holding, 'forgotten'>[]): boolean =>
  files.length > 0 && files.every(({ forgotten }) => forgotten);

/** Counts the earlier files of an orphaned song as files of a forgotten computer, so that their copies are used. */
export function withEarlierFiles(holdings: readonly Holding[]): readonly Holding[] {
  if (!isOrphaned(holdings.filter(isFile))) return holdings;
  return holdings.map((holding) => {
    const { goneAtMs, ...description } = holding.description;
    return goneAtMs === undefined || description.excerpt ? holding : { ...holding, description, forgotten: true };
  });
}

/** @param copies of each payload of the song
 *  @returns undefined when nobody holds a file of it: without a description there is nothing to show */
export const mergeSong = (id: SongId, holdings: readonly Holding[], context: MergeContext): Song | undefined =>
  mergeFiles(id, withSharedChapters(withSharedPictures(withSharedFacts(holdings))), context, compareCompleteness);

function withSharedFacts(holdings: readonly Holding[]): readonly Holding[] {
  if (holdings.length <= 1) return holdings;
  const all = holdings.map(({ description }) => description);
  return holdings.map((holding) => ({ ...holding, description: withFactsOfCopies(holding.description, all) }));
}

/** Several computers may have one file, while only one of them has its artist's picture next to it. */
function withSharedPictures(holdings: readonly Holding[]): readonly Holding[] {
  if (holdings.length <= 1) return holdings;
  const pictured = holdings.filter(({ description: { details } }) => details.artistPicture ?? details.guestPicture);
  if (pictured.length === 0) return holdings;
  return holdings.map((holding) => {
    const { description } = holding;
    const same = pictured.map((each) => each.description).filter(({ file }) => file === description.file);
    if (same.length === 0) return holding;
    const artistPicture = bestPictured(same)?.details.artistPicture ?? null;
    const guestPicture = guestPictureOf(same);
    const details = { ...description.details, artistPicture, ...(guestPicture && { guestPicture }) };
    return { ...holding, description: { ...description, details } };
  });
}

/** Earlier releases describe the same audio without its chapters, or the same file with titles that were cut alike. */
function withSharedChapters(holdings: readonly Holding[]): readonly Holding[] {
  if (holdings.length <= 1) return holdings;
  const titlesIn = ({ details }: FileDescription): number => new Set(details.chapters.map(({ title }) => title)).size;
  const fullestFirst = holdings
    .map(({ description }) => description)
    .filter(({ details }) => details.chapters.length > 0)
    .sort((a, b) => titlesIn(b) - titlesIn(a) || (b.details.chaptersLeftOut ?? 0) - (a.details.chaptersLeftOut ?? 0));

  return holdings.map((holding) => {
    const { description } = holding;
    const fullest = fullestFirst.find(({ file }) => file === description.file) ?? fullestFirst[0];
    if (fullest === undefined || fullest === description) return holding;
    const { chapters, chaptersLeftOut } = fullest.details;
    const details = { ...description.details, chapters, ...(chaptersLeftOut && { chaptersLeftOut }) };
    return { ...holding, description: { ...description, details } };
  });
}

interface MergeContext {
  readonly self: PeerId;
  readonly copies: ReadonlyMap<PayloadId, readonly Copy[]>;
}

/** @param compare puts the file that is shown first */
export function mergeFiles<File extends Pick<FileDescription, 'file' | 'payload'>>(
  id: SongId,
  holdings: readonly Holding<File>[],
  { self, copies }: MergeContext,
  compare: (a: File, b: File) => number,
): Song<File> | undefined {
  const [only] = holdings;
  if (only && holdings.length === 1 && !only.forgotten) return soleFile(id, only, copies);
  const byFile = new Map<FileId, { description: File; owners: PeerId[] }>();
  for (const { origin, description, forgotten } of holdings) {
    // equal bytes under other names are guessed to be something else
    const file = byFile.get(description.file);
    if (file === undefined) byFile.set(description.file, { description, owners: forgotten ? [] : [origin] });
    else {
      if (compare(description, file.description) < 0) file.description = description;
      if (!forgotten) file.owners.push(origin);
    }
  }
  const files: SongFile<File>[] = [];
  const copiers = new Set<PeerId>();
  for (const { description, owners } of byFile.values()) {
    const providers = new Set(owners);
    for (const { peer, files: whole } of copies.get(description.payload) ?? []) {
      if (!whole.includes(description.file)) continue;
      providers.add(peer);
      copiers.add(peer);
    }
    if (providers.size > 0) files.push({ description, owners, providers: [...providers] });
  }
  const mine = (file: SongFile<File>): number => Number(file.owners.includes(self));
  // mine, else the one with most owners, else the smallest id
  const [first, ...rest] = files.sort(
    (a, b) => mine(b) - mine(a) || b.owners.length - a.owners.length || (a.description.file < b.description.file ? -1 : 1),
  );
  if (!first) return undefined;
  const owners = new Set([first, ...rest].flatMap((file) => file.owners));
  const providers = new Set(owners);
  for (const some of copies.values()) for (const { peer } of some) providers.add(peer);
  const shown = rest.reduce((best, file) => (compare(file.description, best.description) < 0 ? file : best), first);
  return { id, shown, files: [first, ...rest], providers: [...providers], owners: [...owners], copiers: [...copiers], copies };
}

/** A shortcut for most songs: one file on one machine. */
function soleFile<File extends Pick<FileDescription, 'file' | 'payload'>>(
  id: SongId,
  { origin, description }: Holding<File>,
  copies: MergeContext['copies'],
): Song<File> {
  const cached = copies.get(description.payload) ?? [];
  const owners = [origin];
  const withOwner = (peers: readonly PeerId[]): PeerId[] => [origin, ...peers.filter((peer) => peer !== origin)];
  const copiers = cached.filter(({ files }) => files.includes(description.file)).map(({ peer }) => peer);
  const shown = { description, owners, providers: withOwner(copiers) };
  return { id, shown, files: [shown], providers: withOwner(cached.map(({ peer }) => peer)), owners, copiers, copies };
}

/** Stops counting the files that their computers can't read. These computers remain providers, so the song stays in the
 *  library, and a player may still try them. */
export function withoutUnreadable<File extends Pick<FileDescription, 'file'>>(
  song: Song<File>,
  table: Pick<UnreadableTable, 'has' | 'hasFiles'>,
): Song<File> {
  if (!table.hasFiles) return song;
  const readable = (file: SongFile<File>): SongFile<File> => ({
    ...file,
    owners: file.owners.filter((peer) => !table.has(peer, { song: song.id, file: file.description.file })),
  });
  const [first, ...rest] = song.files;
  const isReadable = ({ description, providers }: SongFile<File>): boolean =>
    providers.some((peer) => !table.has(peer, { song: song.id, file: description.file })) ||
    [...song.copies.values()].flat().some((copy) => copy.files.includes(description.file));
  // A file that nobody can give must not be chosen over one with the same audio and other tags.
  const offered = (file: SongFile<File>): SongFile<File> =>
    isReadable(file) || !song.files.some(isReadable) ? readable(file) : { ...readable(file), providers: [] };
  const files = [offered(first), ...rest.map(offered)] as const;
  const owners = song.owners.filter((peer) => files.some((file) => file.owners.includes(peer)));
  const unreadable = song.owners.filter((peer) => !owners.includes(peer));
  const shown = files[song.files.indexOf(song.shown)] ?? song.shown;
  return { ...song, shown, files, owners, ...(unreadable.length > 0 && { unreadable }) };
}

/** Whether a computer has a song, even if only on a disk that it can't read at the moment. */
export const isStoredOn = ({ owners, copiers, unreadable = [], outdated = [] }: Holders, peer: PeerId): boolean =>
  owners.includes(peer) || copiers.includes(peer) || unreadable.includes(peer) || outdated.includes(peer);

/** Machines that hold the song so that all of it plays, each once. */
export function machinesOf({ owners, copiers }: Holders): ReadonlySet<PeerId> {
  return new Set([...owners, ...copiers]);
}
