// Counts the songs that are still to be measured, without going through the library for each status request.
import { setImmediate } from 'node:timers/promises';
import type { Library } from '../../storage/library/library.ts';
import { unmeasured } from './unmeasured.ts';

const SONGS_PER_TURN = 1_024;

export class RemainingSongs {
  #counted = { songs: 0, version: 0 };

  /** Estimates the remaining songs: the last count, less one for each measurement that has arrived since. */
  in({ measurements }: Library): number {
    const { songs, version } = this.#counted;
    return Math.max(0, songs - Math.max(0, measurements.version - version));
  }

  async recount(library: Library): Promise<void> {
    const { version } = library.measurements;
    let seen = 0;
    let songs = 0;
    for (const song of library.allEntries()) {
      if (unmeasured(song, library)) songs += 1;
      if (++seen % SONGS_PER_TURN === 0) await setImmediate();
    }
    this.#counted = { songs, version };
  }
}
