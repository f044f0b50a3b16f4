// A song as people see it: the merge of every peer's `holding` and `copy` registers. A pure function of the winners, so that
// the same registers show the same song everywhere. Only the file to play is another: one's own goes first.
//
// A song that all its owners deleted is not shown, whoever has copies: they wanted it gone. A song whose owners were
// forgotten is shown as long as a copy is there.
import type { FileId, PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { compareFullness } from './fullest.ts';

export interface Holding {
  readonly origin: PeerId;
  readonly description: FileDescription;
  /** Somebody told the network that its origin will not return: it holds nothing, and what it said of the file is still true. */
  readonly forgotten?: true;
}

/** Somebody has cached the whole of a payload, and what surrounds it in these files. */
export interface Copy {
  readonly peer: PeerId;
  readonly files: readonly FileId[];
}

export interface SongFile {
  readonly description: FileDescription;
  /** Machines with this very file on their disk. */
  readonly owners: readonly PeerId[];
  /** Machines with all of its bytes, those that copied it included. */
  readonly providers: readonly PeerId[];
}

export interface Song {
  readonly id: SongId;
  /** The file whose tags are shown, and which `--output` writes: the one with the fullest tags. */
  readonly shown: SongFile;
  /** In the order in which a player should try them. */
  readonly files: readonly [SongFile, ...SongFile[]];
  /** Machines with all of the audio, by a file or by a cached copy. */
  readonly providers: readonly PeerId[];
  /** Machines with a file of it on their disk. */
  readonly owners: readonly PeerId[];
  /** Machines that copied one of its files whole: they can play it and give the file when all owners are gone. */
  readonly copiers: readonly PeerId[];
  /** Machines that cached the whole of a payload. */
  readonly copies: ReadonlyMap<PayloadId, readonly Copy[]>;
}

/** @param copies of each payload of the song
 *  @returns undefined when nobody holds a file of it: without a description there is nothing to show */
export function mergeSong(
  id: SongId,
  holdings: readonly Holding[],
  { self, copies }: { readonly self: PeerId; readonly copies: ReadonlyMap<PayloadId, readonly Copy[]> },
): Song | undefined {
  const byFile = new Map<FileId, { description: FileDescription; owners: PeerId[] }>();
  for (const { origin, description, forgotten } of holdings) {
    // equal bytes under other names are guessed to be something else
    const file = byFile.get(description.file);
    if (file === undefined) byFile.set(description.file, { description, owners: forgotten ? [] : [origin] });
    else {
      if (compareFullness(description, file.description) < 0) file.description = description;
      if (!forgotten) file.owners.push(origin);
    }
  }
  const files: SongFile[] = [];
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
  const mine = (file: SongFile): number => Number(file.owners.includes(self));
  // mine, else the one with most owners, else the smallest id
  const [first, ...rest] = files.sort(
    (a, b) => mine(b) - mine(a) || b.owners.length - a.owners.length || (a.description.file < b.description.file ? -1 : 1),
  );
  if (!first) return undefined;
  const owners = new Set([first, ...rest].flatMap((file) => file.owners));
  const providers = new Set(owners);
  for (const some of copies.values()) for (const { peer } of some) providers.add(peer);
  const shown = rest.reduce((best, file) => (compareFullness(file.description, best.description) < 0 ? file : best), first);
  return { id, shown, files: [first, ...rest], providers: [...providers], owners: [...owners], copiers: [...copiers], copies };
}

/** Machines that hold the song so that all of it plays, each once. */
export function machinesOf({ owners, copiers }: Pick<Song, 'owners' | 'copiers'>): ReadonlySet<PeerId> {
  return new Set([...owners, ...copiers]);
}
