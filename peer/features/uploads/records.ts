// Stores the setting of the inbox (the music folder for uploads) and a record of each upload and of each use of Delete
// file, as JSON files in the data folder.
import { join } from 'node:path';
import { INBOX_QUOTA_BYTES } from '../../../lib/api/upload-limits.ts';
import type { OfferedFile, UploadJson, UploadResultJson } from '../../../lib/api/uploads.ts';
import type { FileId, SongId } from '../../../lib/ids.ts';
import { makeFolder, saveFile } from '../../../storage/files/durable.ts';
import { readdir, readFile, rm } from '../../../storage/gate/fs.ts';

export interface InboxSetting {
  readonly path: string | null;
  readonly quotaBytes: number;
}

/** A file that can be moved from a music folder to the trash. */
export interface TrashFile {
  readonly json: Pick<UploadResultJson, 'storedAs' | 'title' | 'artist'>;
  readonly audio?: {
    readonly song: SongId;
    readonly file: FileId;
    readonly album: string;
    readonly albumArtist: string;
    /** More than one for the image of a cue sheet. */
    readonly tracks: number;
  };
  /** The id under which the trash lists a deleted file, because a song may have several. */
  readonly trashId?: SongId;
  /** The file's hash. An upload only records it for files that it added, and only since release 0.5. */
  readonly sha256?: string;
  readonly bytes?: number;
  /** Where a deleted file's disk was mounted. Release 0.10 didn't record it. */
  readonly mountPoint?: string | undefined;
  /** The modification time that the file had when it was removed. */
  readonly changedMs?: number;
  /** leaving: it has a verified copy, and is being removed. kept: it is in the trash. gone: it was deleted for good. */
  readonly undone?: { readonly state: 'leaving' | 'kept' | 'gone'; readonly atMs: number } | undefined;
}

/** The outcome for one uploaded file. */
export interface Result extends TrashFile {
  readonly json: Omit<UploadResultJson, 'verified'>;
  /** The file's temporary path. */
  readonly staged: string;
  /** The content id of a cover or of lyrics. */
  readonly companion?: string | undefined;
}

/** Whether the data folder holds a copy of the file. */
export const isKept = ({ undone }: TrashFile): boolean => undone !== undefined && undone.state !== 'gone';

export interface UploadRecord {
  readonly id: string;
  /** The hash of the house's key at the time. Other houses don't see the upload. */
  readonly network: string;
  readonly person: string;
  readonly files: readonly OfferedFile[];
  /** The secret with which the uploader can undo the upload in an open house. It and `root` exist since release 0.5. */
  readonly undoKey?: string;
  /** The folder that the files were stored in. */
  root?: string;
  /** The time of the last activity. */
  atMs: number;
  state: UploadJson['state'];
  error: UploadJson['error'];
  /** Saved before the first file is moved, so that the next start can finish after a kill. */
  results: readonly Result[];
}

/** The files that a person deleted at one time. Their `storedAs` is a full path. */
export interface FileDeletion {
  readonly id: string;
  readonly isDeletion: true;
  results: readonly TrashFile[];
}

export class Records {
  readonly #folder: string;

  constructor(data: string) {
    this.#folder = join(data, 'inbox');
  }

  /** Damaged files are ignored. The music doesn't depend on them. */
  async load(): Promise<{ setting: InboxSetting; records: UploadRecord[]; deletions: FileDeletion[] }> {
    let setting: InboxSetting = { path: null, quotaBytes: INBOX_QUOTA_BYTES };
    const records: UploadRecord[] = [];
    const deletions: FileDeletion[] = [];
    for (const name of await readdir(this.#folder).catch(() => [])) {
      const value = await readFile(join(this.#folder, name), 'utf8')
        .then(JSON.parse)
        .catch(() => undefined);
      if (name === 'setting.json' && Number.isSafeInteger(value?.quotaBytes)) setting = value;
      else if (name === `${value?.id}.json` && Array.isArray(value.files)) records.push(value);
      else if (name === `${value?.id}.json` && value.isDeletion && Array.isArray(value.results)) deletions.push(value);
    }
    return { setting, records, deletions };
  }

  async save(value: InboxSetting | UploadRecord | FileDeletion): Promise<void> {
    const path = join(this.#folder, `${'id' in value ? value.id : 'setting'}.json`);
    await makeFolder(this.#folder);
    await saveFile(path, JSON.stringify(value));
  }

  async remove(id: string): Promise<void> {
    for (const name of [`${id}.json`, `${id}.json.new`]) await rm(join(this.#folder, name), { force: true });
  }
}
