// Files that wait to be read, by device. They are taken in batches of whole folders, the folder with the newest file
// first, because what somebody has just added is what they want to hear.
import { dirname } from 'node:path';
import type { SeenFile } from './folders/folder.ts';

/** Storing and announcing a larger batch would block the event loop noticeably. */
export const BATCH_FILES_MAX = 256;
/** A slow network disk takes a few seconds for this much, during which no progress shows. */
export const BATCH_BYTES_MAX = 32 * 2 ** 20;

interface Entry {
  readonly file: SeenFile;
  readonly folder: { readonly path: string; newestMs: number };
}

function oldestFirst(a: Entry, b: Entry): number {
  if (a.folder === b.folder) return a.file.mtimeMs - b.file.mtimeMs;
  return a.folder.newestMs - b.folder.newestMs || (a.folder.path < b.folder.path ? -1 : 1);
}

export class ScanQueue {
  /** By device; the newest last, where taking is cheap. */
  readonly #lanes = new Map<number, Entry[]>();
  readonly #waiting = new Map<string, SeenFile>();

  get size(): number {
    return this.#waiting.size;
  }

  get(path: string): SeenFile | undefined {
    return this.#waiting.get(path);
  }

  devices(): number[] {
    return [...this.#lanes.keys()];
  }

  /** A path that waits already is replaced. */
  add(files: readonly SeenFile[]): void {
    const touched = new Set<Entry[]>();
    const folders = new Map<string, Entry['folder']>();
    for (const file of files) {
      this.#waiting.set(file.path, file);
      const path = dirname(file.path);
      const folder = folders.get(path) ?? { path, newestMs: -Infinity };
      folder.newestMs = Math.max(folder.newestMs, file.mtimeMs);
      folders.set(path, folder);
      let lane = this.#lanes.get(file.device);
      if (lane === undefined) this.#lanes.set(file.device, (lane = []));
      lane.push({ file, folder });
      touched.add(lane);
    }
    for (const lane of touched) lane.sort(oldestFirst);
  }

  remove(path: string): void {
    this.#waiting.delete(path);
  }

  /** Takes the next batch. Small folders share one, and a large folder is split. Empty if no file is waiting. */
  take(device: number, filesMax = BATCH_FILES_MAX, bytesMax = BATCH_BYTES_MAX): SeenFile[] {
    const lane = this.#lanes.get(device) ?? [];
    const batch: SeenFile[] = [];
    let bytes = 0;
    for (let entry = lane.pop(); entry !== undefined; entry = lane.pop()) {
      const { file, folder } = entry;
      // Files that were replaced or removed stay in the lane until they surface.
      if (this.#waiting.get(file.path) !== file) continue;
      this.#waiting.delete(file.path);
      batch.push(file);
      const next = lane.at(-1);
      bytes += file.sizeBytes;
      const fullness = Math.max(batch.length / filesMax, (bytes + (next?.file.sizeBytes ?? 0)) / bytesMax);
      // Another folder only joins a batch in which it will probably fit.
      if (fullness >= (next?.folder === folder ? 1 : 0.75)) break;
    }
    if (lane.length === 0) this.#lanes.delete(device);
    return batch;
  }

  /** @returns what had waited */
  clear(): SeenFile[] {
    const files = [...this.#waiting.values()];
    this.#lanes.clear();
    this.#waiting.clear();
    return files;
  }
}
