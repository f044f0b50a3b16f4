// Tells that something happened in a folder: whoever asks looks again, so lost, doubled or reordered events do no harm.
//
// Linux gets one watch per folder, since inotify is not recursive. Windows and macOS get one recursive watch per tree: Windows
// refuses to rename a folder that has a watched folder inside it, and macOS fails beyond 4,096 watches.
import { type FSWatcher, watch, type WatchEventType } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { codeOf } from '../../../lib/errors.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { isDiskFault } from '../../gate/presence.ts';
import { type FoundFolder, isBelow } from './folder-look.ts';

export interface FolderWatchOptions {
  readonly recursive: boolean;
  /** @param moved the path of the entry that has gone or come, if that is what happened */
  onEvent(folder: string, moved?: string): void;
  /** Something changed, and the system can't say where. Windows does this when its event buffer overflows. */
  onOverflow(): void;
  /** Called once: from then on not all folders are watched. */
  onFailure(code: string): void;
}

export class FolderWatch {
  readonly #watchers = new Map<string, FSWatcher>();
  readonly #options: FolderWatchOptions;
  #failed = false;

  constructor(options: FolderWatchOptions) {
    this.#options = options;
  }

  /** A folder that was watched under this path may have been another one: the watch begins anew. */
  add({ path: folder, isTreeTop }: Pick<FoundFolder, 'path' | 'isTreeTop'>): void {
    const { recursive, onEvent } = this.#options;
    this.delete(folder);
    if (recursive && !isTreeTop) return;
    try {
      const watcher = watch(pathOnDisk(folder), { persistent: false, recursive }, (type, name) =>
        this.#changed(folder, type, name),
      );
      watcher.on('error', (error) => {
        this.delete(folder);
        this.#fail(error);
        onEvent(folder);
      });
      this.#watchers.set(folder, watcher);
    } catch (error) {
      this.#fail(error);
    }
  }

  /** @param name the changed entry, relative to the watched folder */
  #changed(folder: string, type: WatchEventType, name: string | null): void {
    const { recursive, onEvent, onOverflow } = this.#options;
    if (name === null) return recursive ? onOverflow() : onEvent(folder);
    const path = resolve(folder, name);
    if (!isBelow(path, folder)) return onEvent(folder);
    onEvent(dirname(path), type === 'rename' ? path : undefined);
  }

  delete(folder: string): void {
    this.#watchers.get(folder)?.close();
    this.#watchers.delete(folder);
  }

  close(): void {
    for (const folder of [...this.#watchers.keys()]) this.delete(folder);
  }

  #fail(error: unknown): void {
    // Windows reports a watched folder that is deleted as EPERM; what is gone needs no watching.
    // A folder that may not be read is reported by the scan, and watched once it can be read.
    const code = codeOf(error) ?? 'unknown';
    if (this.#failed || ['ENOENT', 'EPERM', 'EACCES'].includes(code) || isDiskFault(error)) return;
    this.#failed = true;
    this.#options.onFailure(code);
  }
}
