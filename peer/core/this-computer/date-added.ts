// Chooses the date added of a file that this computer sees for the first time. The file then keeps it.
import { dirname, join, sep } from 'node:path';
import { contentId } from '../../../lib/ids.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import type { Clock, WallClock } from '../../../lib/time.ts';
import type { FileStore } from '../../../storage/file-store.ts';
import { makeFolder, saveFile } from '../../../storage/files/durable.ts';
import { readFile } from '../../../storage/gate/fs.ts';
import { mostComplete } from '../../../storage/library/completeness.ts';
import { RestoredDates } from '../../recovery/disk/restored-dates.ts';

/** Copying a large collection into a new music folder can take this long. */
const MOVING_IN_MS = 48 * 3_600_000;
/** Archives and devices without a clock write 1970 or 1980. */
const EARLIEST_MS = Date.UTC(1990, 0);

interface DatesAddedOptions {
  readonly data: string;
  readonly clock: Pick<Clock, 'wall'>;
  readonly files: Pick<FileStore, 'all'>;
  readonly roots: () => Promise<readonly string[]>;
}

const isBelow = (root: string, path: string): boolean => path.startsWith(root.endsWith(sep) ? root : root + sep);

export class DatesAdded {
  readonly #options: DatesAddedOptions;
  readonly #restored: RestoredDates;
  readonly #firstSongTimes = new Map<string, WallClock>();

  constructor(options: DatesAddedOptions) {
    this.#options = options;
    this.#restored = new RestoredDates(options.data);
  }

  /** Prefers the date that the house already has for the file, then one from a restore, then the file's own times.
   *  @param file as it was scanned, with its creation time as the date added */
  async of(path: string, file: FileDescription, inHouse: readonly FileDescription[]): Promise<WallClock> {
    const ownDate = await this.#fromFileTimes(path, file);
    const known = mostComplete(
      inHouse.filter((each) => each.file === file.file || each.tags.album === file.tags.album),
    );
    return known?.details.addedMs || (await this.#restored.of(file.file)) || ownDate;
  }

  /** Copying a collection resets its creation times and keeps its modification times, so the earlier one counts. Music
   *  that arrives after a folder's first two days is new, however old its files are. */
  async #fromFileTimes(path: string, { details }: FileDescription): Promise<WallClock> {
    const { addedMs: createdMs, changedMs } = details;
    const root = (await this.#options.roots()).find((each) => isBelow(each, path));
    const cameLater = root !== undefined && createdMs > (await this.#firstSongTime(root)) + MOVING_IN_MS;
    return cameLater || changedMs < EARLIEST_MS ? createdMs : Math.min(createdMs, changedMs);
  }

  /** When this computer first found a song in a music folder. It is 0 if that was before such times were recorded. */
  async #firstSongTime(root: string): Promise<WallClock> {
    const time = this.#firstSongTimes.get(root) ?? (await this.#loadFirstSongTime(root));
    this.#firstSongTimes.set(root, time);
    return time;
  }

  async #loadFirstSongTime(root: string): Promise<WallClock> {
    const { data, files, clock } = this.#options;
    const record = join(data, 'first-songs', contentId('folder', root));
    const recorded = Number(await readFile(record, 'utf8').catch(() => 0));
    if (recorded > 0) return recorded;

    // A folder may have songs but no record: it replaces folders inside it, or a release before 0.6 shared it.
    for await (const { path, description } of files.all()) if (description && isBelow(root, path)) return 0;

    const now = Math.round(clock.wall());
    await makeFolder(dirname(record));
    await saveFile(record, String(now));
    return now;
  }
}
