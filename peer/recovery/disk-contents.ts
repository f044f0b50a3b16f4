// Lists the songs in folders of copies. Only ids are kept in memory, and labels are read as they are needed.
// A label is the file beside a copy that has its original paths and descriptions. A payload is a file's audio.
import type { FileId, PayloadId } from '../../lib/ids.ts';
import { type FileDescription, sizeOf } from '../../lib/music/song.ts';
import type { FileName } from '../../storage/cache/file-name.ts';
import { descriptionsIn, type LabelledFile, readLabel } from '../../storage/cache/labels.ts';
import type { StoredLayout } from '../../storage/cache/stored-copies.ts';
import { DiskAway } from '../../storage/disks/away.ts';
import { DiskError, diskProblem } from '../../storage/disks/disk-error.ts';
import { entriesOf } from '../../storage/gate/entries.ts';
import type { CopiedFile } from '../copies/names/messages.ts';
import { pathText, songPathOf } from './file-names.ts';
import { layoutOf, pathFromTags } from './unlabelled-copy.ts';

/** `PAYLOAD.label`, `PAYLOAD.FILE.edges` with one file's tags, or `PAYLOAD.ID.uses`, which marks a picture or lyrics as
 *  the song's. */
const STORED_FILE = /^[0-9a-f]{32}\.(?:label|[0-9a-f]{32}\.(?:edges|uses))$/;

export interface DiskSong extends CopiedFile {
  /** The folders that have it. If it is damaged in one, the next is tried. */
  readonly caches: readonly [string, ...string[]];
  /** The same for all versions of a song that differ only in their tags. */
  readonly id: string;
  readonly isDeleted: boolean;
  readonly names: readonly FileName[];
  /** The file and then its cue tracks; empty without a label. */
  readonly descriptions: readonly FileDescription[];
  /** Undefined if the copy is too damaged to tell. */
  readonly layout: StoredLayout | undefined;
  readonly bytes: number;
  /** The ids of its pictures and lyrics. */
  readonly companions: readonly string[];
}

export async function pathFromTagsOf(song: DiskSong): Promise<string> {
  const [whole, ...tracks] = song.descriptions;
  return whole ? pathText(songPathOf(whole, tracks)) : pathFromTags(song.caches[0], song);
}

export function unreadableDisk(disk: string, cause: unknown): DiskError {
  const advice = 'check the disk, and that this user may read it';
  return new DiskError('UNREADABLE', `${diskProblem('read', disk, cause)}; ${advice}`, {
    cause,
    reason: 'cannotRead',
    values: { folder: disk },
  });
}

/** Visits several items at once. After an error, it only waits for the visits that have begun. */
export async function eachAtOnce<T>(items: Iterable<T>, visit: (item: T) => Promise<void>, atOnce = 8): Promise<void> {
  // Unlike an array's iterator, a generator ends for all workers when one of them throws.
  const left = (function* () {
    yield* items;
  })();
  const worker = async (): Promise<void> => {
    for (const item of left) await visit(item);
  };
  for (const result of await Promise.allSettled(Array.from({ length: atOnce }, worker)))
    if (result.status === 'rejected') throw result.reason;
}

interface Found {
  readonly caches: [string, ...string[]];
  readonly labels: LabelledFile[];
}

export class DiskContents {
  /** For each cache, its file names in order, so that those of one payload are adjacent. */
  readonly #listings: ReadonlyMap<string, readonly string[]>;

  private constructor(listings: ReadonlyMap<string, readonly string[]>) {
    this.#listings = listings;
  }

  static async of({ folders }: { readonly folders: readonly string[] }): Promise<DiskContents> {
    const listings = new Map<string, string[]>();
    for (const folder of folders) {
      const names: string[] = [];
      const entries = await entriesOf(folder).catch((error: unknown) => {
        throw unreadableDisk(folder, error);
      });
      // It had songs a moment ago, and a dead mount may list as empty.
      if (entries.length === 0) throw new DiskAway(folder);
      for (const entry of entries) if (entry.isFile() && STORED_FILE.test(entry.name)) names.push(entry.name);
      listings.set(folder, names.sort());
    }
    return new DiskContents(listings);
  }

  each(visit: (song: DiskSong) => Promise<void> | void, atOnce?: number): Promise<void> {
    const visitAll = async ([payload, names]: [PayloadId, Map<string, string[]>]): Promise<void> => {
      for (const song of await songsOf(payload, names)) await visit(song);
    };
    return eachAtOnce(this.#payloads(), visitAll, atOnce);
  }

  *#payloads(): Generator<[PayloadId, Map<string, string[]>]> {
    const cursors = [...this.#listings].map(([cache, names]) => ({ cache, names, at: 0 }));
    for (;;) {
      const [payload] = cursors.flatMap(({ names, at }) => names[at]?.split('.')[0] ?? []).sort();
      if (payload === undefined) return;
      const found = new Map<string, string[]>();
      for (const cursor of cursors) {
        const start = cursor.at;
        while (cursor.names[cursor.at]?.startsWith(payload)) cursor.at += 1;
        found.set(cursor.cache, cursor.names.slice(start, cursor.at));
      }
      yield [payload as PayloadId, found];
    }
  }
}

const idsIn = (names: readonly string[], ending: string): string[] =>
  names.flatMap((name) => (name.endsWith(ending) ? (name.split('.')[1] ?? []) : []));

async function songsOf(payload: PayloadId, listings: ReadonlyMap<string, readonly string[]>): Promise<DiskSong[]> {
  const files = new Map<FileId, Found>();
  for (const [cache, names] of listings) {
    const label = names.some((name) => name.endsWith('.label')) ? await readLabel(cache, payload) : [];
    for (const file of new Set([...(idsIn(names, '.edges') as FileId[]), ...label.map((each) => each.file)])) {
      const labels = label.filter((each) => each.file === file);
      const earlier = files.get(file);
      earlier?.caches.push(cache);
      earlier?.labels.push(...labels);
      if (!earlier) files.set(file, { caches: [cache], labels });
    }
  }
  const songs: DiskSong[] = [];
  for (const [file, { caches, labels }] of files) {
    const [latest] = labels;
    if (latest?.state === 'retagged') continue;
    const descriptions = latest ? descriptionsIn(latest).filter((each) => each.payload === payload) : [];
    let layout: StoredLayout | undefined = descriptions[0];
    for (const cache of caches) layout ??= await layoutOf(cache, { payload, file });
    songs.push({
      payload,
      file,
      caches,
      id: latest?.song ?? payload,
      isDeleted: latest?.state === 'deleted',
      names: labels.find(({ names }) => names.length > 0)?.names ?? [],
      descriptions,
      layout,
      bytes: layout ? sizeOf(layout) : 0,
      companions: idsIn(listings.get(caches[0]) ?? [], '.uses'),
    });
  }
  return songs;
}
