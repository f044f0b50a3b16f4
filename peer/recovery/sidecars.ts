// Restores the files that lay beside a song: its cover, its lyrics and its cue sheet. Existing ones are kept.
import { basename, dirname, extname, join } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { parseLyrics } from '../../storage/scanner/tags/lyrics.ts';
import { readPlainText } from '../../storage/scanner/tags/plain-text.ts';
import { pictureTypeOf } from '../library/picture-type.ts';
import { cueSheetOf } from './cue-sheet.ts';
import type { Source } from './restore-plan.ts';
import type { TargetFolder } from './target-folder.ts';

const PICTURE_EXTENSIONS = ['jpg', 'png', 'webp', 'gif', 'avif', 'bmp'];

interface Sidecar {
  /** The path without its extension. */
  readonly stem: string;
  /** The usual one first. */
  readonly extensions: readonly string[];
  readonly read: () => Promise<Uint8Array>;
  readonly extensionOf?: (bytes: Uint8Array) => string | undefined;
}

function sidecarsOf(
  path: string,
  { planned, cueTracks }: Source,
  read: (id: string) => Promise<Uint8Array>,
): Sidecar[] {
  const { cover, lyricsFile } = planned.details;
  const stem = path.slice(0, -extname(path).length);
  const [first, ...others] = cueTracks;
  const sidecars: Sidecar[] = [];
  if (cover?.place === 'folder')
    sidecars.push({
      stem: join(dirname(path), 'cover'),
      extensions: PICTURE_EXTENSIONS,
      read: () => read(cover.id),
      extensionOf: (bytes) => PICTURE_EXTENSIONS.find((each) => pictureTypeOf(bytes) === `image/${each}`),
    });
  if (lyricsFile !== '')
    sidecars.push({
      stem,
      extensions: ['lrc', 'txt'],
      read: () => read(lyricsFile),
      extensionOf: (bytes) => (parseLyrics(readPlainText(bytes))?.synced ? 'lrc' : 'txt'),
    });
  if (first)
    sidecars.push({ stem, extensions: ['cue'], read: async () => cueSheetOf(basename(path), [first, ...others]) });
  return sidecars;
}

export class Sidecars {
  readonly #target: TargetFolder;
  /** The songs of an album are restored at the same time, and take turns with its cover. */
  readonly #turns = new Map<string, Promise<unknown>>();
  /** The paths of those that no computer supplied. A later song of the album may still bring the cover. */
  readonly missing = new Set<string>();

  constructor(target: TargetFolder) {
    this.#target = target;
  }

  /** @param path of the song @param read fetches a cover or lyrics by id */
  async restore(path: string, source: Source, read: (id: string) => Promise<Uint8Array>): Promise<void> {
    for (const sidecar of sidecarsOf(path, source, read)) {
      const key = `${sidecar.stem}.${sidecar.extensions[0]}`;
      const turn = (this.#turns.get(key) ?? Promise.resolve()).then(() => this.#write(key, sidecar));
      this.#turns.set(key, turn);
      await turn;
      if (this.#turns.get(key) === turn) this.#turns.delete(key);
    }
  }

  async #write(key: string, { stem, extensions, read, extensionOf }: Sidecar): Promise<void> {
    for (const extension of extensions) if (await this.#target.has(`${stem}.${extension}`)) return;
    try {
      const bytes = await read();
      await this.#target.write(`${stem}.${extensionOf?.(bytes) ?? extensions[0]}`, [bytes]);
      this.missing.delete(key);
    } catch (error) {
      if (codeOf(error) !== 'SONG_UNAVAILABLE') throw error;
      this.missing.add(key);
    }
  }
}
