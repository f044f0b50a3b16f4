// The houses and music that the sections of bench/years.ts share. Each is generated when it is first needed.
import { cpSync, existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { costOfOne, untilQuiet } from '../scale/cost.ts';
import { writtenBytes } from '../scale/usage.ts';
import { restoreBackup, type Song, writeBackup, writeLibrary } from './aged-house.ts';
import { writeGrid, writeLossless } from './media.ts';
import { withPeer } from './peers.ts';

interface Options {
  /** Holds what is generated, and may hold it from an earlier run. */
  readonly kept: string;
  readonly scratch: string;
  readonly songs: number;
  readonly ages: readonly [young: number, old: number];
}

export interface RestoreCost {
  readonly cpuMs: number;
  readonly writtenBytes: number;
}

export class Fixtures {
  readonly ages: Options['ages'];
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
    this.ages = options.ages;
  }

  emptyFolder(): string {
    return mkdtempSync(join(this.#options.scratch, 'data-'));
  }

  /** The music folder that the aged houses share. */
  get music(): string {
    return join(this.#options.kept, 'music');
  }

  grid(): Promise<string> {
    return this.#generated('grid', writeGrid);
  }

  lossless(): Promise<string> {
    return this.#generated('lossless', writeLossless);
  }

  /** A fresh copy of the data folder of a house of this age. */
  async house(years: number): Promise<string> {
    if (!existsSync(this.#housePath(years))) await this.restore(years);
    return this.#copyOf(this.#housePath(years));
  }

  /** Makes the house of this age by restoring its backup, and waits for the work that follows. */
  async restore(years: number): Promise<RestoreCost> {
    const songsFile = join(this.#options.kept, 'songs.json');
    const library = await this.#generated('0y', async (data) =>
      writeFileSync(songsFile, JSON.stringify(await writeLibrary({ music: this.music, data }, this.#options.songs))),
    );
    const backup = join(this.emptyFolder(), 'backup.jsonl.gz');
    writeBackup(backup, JSON.parse(readFileSync(songsFile, 'utf8')) as Song[], years);
    const data = this.#copyOf(library);
    const cost = await withPeer({ data }, async ({ child, event }) => {
      await event('scanned');
      await untilQuiet(child);
      const writtenBefore = writtenBytes(child);
      const cpuMs = await costOfOne(child, async () => {
        const { added, unknownSongs } = await restoreBackup(data, backup);
        if (added.plays === 0 || unknownSongs > 0) throw new Error(`the backup of ${years} years was not restored`);
        await untilQuiet(child);
      });
      return { cpuMs, writtenBytes: writtenBytes(child) - writtenBefore };
    });
    rmSync(this.#housePath(years), { recursive: true, force: true });
    await this.#generated(`${years}y`, async (house) => cpSync(data, house, { recursive: true }));
    return cost;
  }

  #housePath(years: number): string {
    return join(this.#options.kept, `${years}y`);
  }

  #copyOf(data: string): string {
    const copy = this.emptyFolder();
    cpSync(data, copy, { recursive: true });
    return copy;
  }

  /** A folder gets its name once it is complete, so that an interrupted run leaves nothing for the next to trust. */
  async #generated(name: string, write: (folder: string) => Promise<void>): Promise<string> {
    const folder = join(this.#options.kept, name);
    if (existsSync(folder)) return folder;
    const unfinished = `${folder}.unfinished`;
    rmSync(unfinished, { recursive: true, force: true });
    await write(unfinished);
    renameSync(unfinished, folder);
    return folder;
  }
}
