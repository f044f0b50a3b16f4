// The scanner's reports in this run that help to recognise a library's folder at another path.
import { dirname } from 'node:path';
import type { SongId } from '../../../../lib/ids.ts';
import type { Clock, Millis } from '../../../../lib/time.ts';
import { foldersUpFrom } from '../../../../storage/files/folders-around.ts';
import type { ScanChange } from '../../../replication/file-announcer.ts';
import { nearest } from './directory-registers.ts';

/** A file manager moves or deletes a folder file by file, so the folder goes long after its first songs. A library's
 *  former songs are remembered until none has left for this long. */
const DEPARTURES_KEPT_MS: Millis = 3_600_000;

interface Departures {
  /** The directory that each song was in. */
  readonly directories: Map<SongId, string>;
  readonly latestAt: Millis;
}

export class RecentMoves {
  readonly #clock: Pick<Clock, 'now'>;
  /** The songs that the house had never seen before the current scan. */
  readonly newSongs = new Set<SongId>();
  /** The folders that known songs were moved or copied into, at any depth. */
  readonly destinations = new Set<string>();
  /** The songs that have left each library's folder, by its path. */
  readonly #departures = new Map<string, Departures>();

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  /** @param libraries the paths of the libraries' folders */
  add({ before, after }: ScanChange, isNewSong: boolean, libraries: readonly string[]): void {
    if (before?.path === after?.path) return;

    if (after?.description && isNewSong) this.newSongs.add(after.description.song);
    else if (after) this.addArrival(after.path);

    const library = before && nearest(libraries, before.path);
    if (library === undefined || !before?.description) return;
    const directories = this.departuresFrom(library) ?? new Map<SongId, string>();
    directories.set(before.description.song, dirname(before.path));
    this.#departures.set(library, { directories, latestAt: this.#clock.now() });
  }

  addArrival(file: string): void {
    for (const folder of foldersUpFrom(dirname(file))) this.destinations.add(folder);
  }

  /** The songs that have lately left a library's folder, each with its former directory. */
  departuresFrom(library: string): Map<SongId, string> | undefined {
    const departures = this.#departures.get(library);
    if (departures && this.#clock.now() - departures.latestAt <= DEPARTURES_KEPT_MS) return departures.directories;
    this.forget(library);
    return undefined;
  }

  forget(library: string): void {
    this.#departures.delete(library);
  }
}
