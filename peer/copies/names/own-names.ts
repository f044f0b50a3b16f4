// Looks up the names of this computer's files and of their sidecars in the database, without touching the music's disk.
import { basename, dirname, join, sep } from 'node:path';
import { contentId, type FileId, type PeerId } from '../../../lib/ids.ts';
import { NO_DETAILS } from '../../../lib/music/file-details.ts';
import { sidecarIdsOf } from '../../../lib/music/sidecars.ts';
import { type FileName, parseFileNames } from '../../../storage/cache/file-name.ts';
import type { FileStore } from '../../../storage/file-store.ts';
import { isShelf } from '../../../storage/library/spoken/shelves.ts';
import type { KnownFile } from '../../../storage/scanner/known-file.ts';

export interface MusicFolders {
  readonly files: Pick<FileStore, 'all' | 'copiesOf' | 'onChange'>;
  /** The real paths of the music folders. */
  readonly roots: () => Promise<readonly string[]>;
}

export const folderIdOf = (root: string): string => contentId('music-folder', root);

function below(root: string, path: string | undefined): string | undefined {
  const prefix = root.endsWith(sep) ? root : root + sep;
  return path?.startsWith(prefix) ? path.slice(prefix.length).replaceAll(sep, '/') : undefined;
}

/** The name that tells a music folder from this computer's others, numbered if several have it. A single folder needs
 *  none, unless its name is what makes its files books or podcasts. */
export function folderNameOf(root: string, roots: readonly string[]): string {
  if (roots.length === 1 || !roots.includes(root)) return isShelf(basename(root)) ? basename(root) : '';
  const nameOf = (path: string): string => basename(path).replace(/^\./, '_') || 'Music';
  const position = roots.filter((other) => nameOf(other) === nameOf(root)).indexOf(root);
  return position === 0 ? nameOf(root) : `${nameOf(root)} (${position + 1})`;
}

/** A sidecar that the scanner hasn't recorded yet gets no path, and so counts as unknown. */
function sidecarNamesOf({ path, description, sidecars = {}, cue, sheetStamp }: KnownFile, root: string): object {
  const ids = sidecarIdsOf(description?.details ?? NO_DETAILS);
  const named = (found: string | undefined, content: string | undefined): object | null =>
    content === '' ? null : { path: found && below(root, join(dirname(path), found)), content };
  // `sheetStamp` is missing if the folder has no cue sheets. Any cue tracks then come from a sheet inside the audio
  // file.
  const hasSheet = sheetStamp !== undefined && Boolean(cue?.tracks.length || cue?.sheetBytes);
  return {
    cover: named(sidecars.cover, ids.cover),
    artistPicture: named(sidecars.artistPicture, ids.artistPicture),
    lyrics: named(sidecars.lyrics, ids.lyrics),
    sheet: hasSheet ? named(sidecars.sheet, cue?.sheetBytes && Buffer.from(cue.sheetBytes).toString('base64')) : null,
  };
}

export class OwnFileNames {
  readonly #self: PeerId;
  readonly #music: MusicFolders;

  constructor(self: PeerId, music: MusicFolders) {
    this.#self = self;
    this.#music = music;
  }

  async of(file: FileId): Promise<FileName[]> {
    const names: unknown[] = [];
    for (const known of await this.#music.files.copiesOf(file)) names.push(await this.#nameOf(known));
    return parseFileNames(names);
  }

  /** Like `of` for every file, but much quicker, because it reads the database in order. */
  async all(signal: AbortSignal): Promise<Map<FileId, FileName[]>> {
    const names = new Map<FileId, FileName[]>();
    for await (const known of this.#music.files.all()) {
      signal.throwIfAborted();
      const file = known.description?.file;
      if (file) names.set(file, parseFileNames([...(names.get(file) ?? []), await this.#nameOf(known)]));
    }
    return names;
  }

  async #nameOf(known: KnownFile): Promise<object | undefined> {
    const roots = await this.#music.roots();
    // A lost song's folder may no longer be shared.
    const root = roots.find((each) => below(each, known.path) !== undefined) ?? known.lostFrom;
    if (root === undefined) return undefined;
    return {
      path: below(root, known.path),
      computer: this.#self,
      folderId: folderIdOf(root),
      folder: folderNameOf(root, roots),
      changedMs: Math.round(known.mtimeMs),
      ...sidecarNamesOf(known, root),
    };
  }
}
