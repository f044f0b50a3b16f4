// Notes which files are about to get their names. A kill at that moment leaves the partial file beside the whole one,
// and the next restore may never come to that song, because the library has it by then. The notes are in the data
// folder, because a restore needs no running peer.
//
//     restored/naming/<hash of a path>   the path, as JSON
import { dirname, join } from 'node:path';
import { contentId } from '../../lib/ids.ts';
import { makeFolder } from '../../storage/files/durable.ts';
import { entriesOf } from '../../storage/gate/entries.ts';
import { readFile, rm, writeFile } from '../../storage/gate/fs.ts';
import { removePartial, sizeAt } from './target-folder.ts';
import { withTypedFolders } from './writable-folder.ts';

/** A note only helps to tidy up, so no restore fails because of one. */
const ignore = (): undefined => undefined;

export class PartialNotes {
  readonly #folder: string;

  constructor(data: string) {
    this.#folder = join(data, 'restored', 'naming');
  }

  async add(path: string): Promise<void> {
    await makeFolder(this.#folder).catch(ignore);
    await writeFile(this.#noteOf(path), JSON.stringify(path)).catch(ignore);
  }

  async remove(path: string): Promise<void> {
    await rm(this.#noteOf(path)).catch(ignore);
  }

  /** Removes the partial files that a kill has left beside whole ones. */
  async tidy(): Promise<void> {
    for (const { name } of (await entriesOf(this.#folder).catch(ignore)) ?? [])
      await this.#follow(join(this.#folder, name)).catch(ignore);
  }

  async #follow(note: string): Promise<void> {
    const path: string = JSON.parse(await readFile(note, 'utf8'));
    await withTypedFolders([dirname(path)], async () => {
      // Without the whole file, a command may still be writing it, or its disk may be away.
      if ((await sizeAt(path)) === undefined) return;
      await removePartial(path);
      await rm(note);
    });
  }

  #noteOf(path: string): string {
    return join(this.#folder, contentId('name', path));
  }
}
