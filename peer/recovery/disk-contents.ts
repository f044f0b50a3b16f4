// Lists the songs of one house on a backup disk. Only ids are kept in memory, and labels are read as they are needed.
import type { FileId, PayloadId } from '../../lib/ids.ts';
import { type FileDescription, sizeOf } from '../../lib/music/song.ts';
import type { FileName } from '../../storage/cache/file-name.ts';
import { descriptionsIn, type LabelledFile, readLabel } from '../../storage/cache/labels.ts';
import type { StoredLayout } from '../../storage/cache/stored-copies.ts';
import { DiskAway } from '../../storage/disks/away.ts';
import { readdir } from '../../storage/gate/fs.ts';
import type { CopiedFile } from '../copies/names/messages.ts';
import { pathText, songPathOf } from './file-names.ts';
import { unreadableDisk, type DiskHouse } from './disk/houses.ts';
import { layoutOf, pathFromTags } from './unlabelled-copy.ts';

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
  readonly companions: readonly string[];
}

export async function pathFromTagsOf(song: DiskSong): Promise<string> {
  const [whole, ...tracks] = song.descriptions;
  return whole ? pathText(songPathOf(whole, tracks)) : pathFromTags(song.caches[0], song);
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

  static async of({ folders }: Pick<DiskHouse, 'folders'>): Promise<DiskContents> {
    const listings = new Map<string, string[]>();
    for (const folder of folders) {
      const names: string[] = [];
      const entries = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
        throw unreadableDisk(folder, error);
      });
      // It had songs a moment ago, and a dead mount may list as empty.
      if (entries.length === 0) throw new DiskAway(folder);
      for (const entry of entries) if (entry.isFile() && STORED_FILE.test(entry.name)) names.push(entry.name);
      listings.set(folder, names.sort());
    }
    return new DiskContents(listings);
  }

  /** Visits several songs at once. After an error, it waits for the visits that have begun. */
  async each(visit: (song: DiskSong) => Promise<void> | void, atOnce = 8): Promise<void> {
    const payloads = this.#payloads();
    const worker = async (): Promise<void> => {
      for (const [payload, names] of payloads) for (const song of await songsOf(payload, names)) await visit(song);
    };
    for (const result of await Promise.allSettled(Array.from({ length: atOnce }, worker)))
      if (result.status === 'rejected') throw result.reason;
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
