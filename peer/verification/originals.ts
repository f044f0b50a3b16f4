// Verifies the files in this computer's music folders, lists the damaged ones, and repairs or accepts them on request.
import type { FileStore } from '../../storage/file-store.ts';
import { isFileError, type Pace } from '../../storage/files/read-hashes.ts';
import { replaceDamagedFile } from '../../storage/files/replace-damaged-file.ts';
import type { Scanner } from '../../storage/scanner/scanner.ts';
import {
  isOriginal,
  isTruncated,
  type Original,
  type OriginalVerdict,
  verifyOriginal,
} from '../../storage/files/verify-original.ts';

export class Originals {
  readonly #files: FileStore;
  readonly #scanner: Pick<Scanner, 'scanAgain' | 'setDamaged'>;
  /** The paths of the damaged files. They are cached, because every status request asks for them. */
  #paths: Promise<readonly string[]> | undefined;

  constructor(files: FileStore, scanner: Pick<Scanner, 'scanAgain' | 'setDamaged'>) {
    this.#files = files;
    this.#scanner = scanner;
    files.onDamageChange(() => (this.#paths = undefined));
  }

  /** Calls the listener when the list of damaged files may have changed. */
  onChange(listener: () => void): () => void {
    return this.#files.onDamageChange(listener);
  }

  /** @throws whatever `pace` throws */
  async verify(file: Original, pace: Pace): Promise<OriginalVerdict> {
    const found = await verifyOriginal(file, pace);
    if (found === 'other-tags') return this.#judgeTags(file);
    const verdict = found === 'changed' && (await this.#isTruncated(file, pace)) ? 'damaged' : found;
    // The file's mark is corrected if the verdict contradicts it.
    if (verdict === (file.isDamaged ? 'intact' : 'damaged')) await this.#scanner.setDamaged(file, !file.isDamaged);
    return verdict;
  }

  /** The first `limit` damaged files, by path. */
  async damaged(limit: number): Promise<{ readonly total: number; readonly files: readonly Original[] }> {
    try {
      const paths = await (this.#paths ??= this.#files.damagedPaths());
      const files = await Promise.all(paths.slice(0, limit).map((path) => this.#files.get(path)));
      return { total: paths.length, files: files.filter(isOriginal) };
    } catch {
      // The database can't be read while it is reopened after a full disk, and `status` has to work then too.
      this.#paths = undefined;
      return { total: 0, files: [] };
    }
  }

  /** @param contents the verified bytes of the whole file @throws whatever `contents` or the disk throws */
  async repair(file: Original, contents: AsyncIterable<Uint8Array>): Promise<void> {
    await replaceDamagedFile(file.path, contents, file.description.details.changedMs || file.mtimeMs);
    await this.#scanner.scanAgain(file);
  }

  /** Makes the file's current bytes the song. Its previous audio counts as deleted. @throws if it can't be read */
  accept(file: Original): Promise<void> {
    return this.#scanner.scanAgain(file, { isAccepted: true });
  }

  /** Decides whether changed tags are an edit or damage. The scanner accepts readable tags, and marks the file as
   *  damaged otherwise. */
  async #judgeTags(file: Original): Promise<OriginalVerdict> {
    try {
      await this.#scanner.scanAgain(file);
    } catch {
      return 'unreadable';
    }
    return (await this.#files.get(file.path))?.isDamaged ? 'damaged' : 'changed';
  }

  /** The scanner may not have seen the shorter file yet, as on a network drive. */
  async #isTruncated(file: Original, pace: Pace): Promise<boolean> {
    const manifest = await this.#files.manifestOf(file.description.payload);
    try {
      return manifest !== null && (await isTruncated(file, manifest, pace));
    } catch (error) {
      if (isFileError(error)) return false;
      throw error;
    }
  }
}
