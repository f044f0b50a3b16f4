// A label is a JSON file beside a copy that makes it usable without the database. It has the names and descriptions of
// the copy's files, and says which of them were deleted.
import { join } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { contentId, type FileId, isId, type PayloadId, type SongId } from '../../lib/ids.ts';
import { COPY_LABEL_BYTES_MAX, COPY_LABEL_VALUES_MAX } from '../../lib/limits.ts';
import { decodeHolding, type FileDescription } from '../../lib/music/song.ts';
import { ignoreUnlessAway, readFromDisk } from '../disks/away.ts';
import { saveFile } from '../files/durable.ts';
import { ifReadable } from '../stores/file-rows.ts';
import { lstat, readFile, rm } from '../gate/fs.ts';
import { fieldsOf, type FileName, parseFileNames } from './file-name.ts';
import { labelName } from './folder.ts';

/** `retagged`: the same folder also has a later version of the file. */
const STATES = ['current', 'deleted', 'retagged'] as const;

export interface LabelledFile {
  readonly file: FileId;
  readonly song: SongId;
  readonly state: (typeof STATES)[number];
  readonly names: readonly FileName[];
  /** The `holding` values of the file and then of its cue tracks, in Base64. */
  readonly descriptions: readonly string[];
}

export const checksumOf = (files: unknown): string => contentId('label', JSON.stringify(files));

function parseFile(value: unknown): LabelledFile[] {
  const { file, song, state, names, descriptions } = fieldsOf(value);
  if (!isId(file) || !isId(song) || !Array.isArray(descriptions)) return [];
  return [
    {
      file: file as FileId,
      song: song as SongId,
      state: STATES.find((known) => known === state) ?? 'current',
      names: parseFileNames(names),
      descriptions: descriptions.filter((each) => typeof each === 'string'),
    },
  ];
}

async function bytesAt(path: string): Promise<Buffer | undefined> {
  const stats = await lstat(path).catch((error: unknown) =>
    codeOf(error) === 'ENOENT' ? undefined : Promise.reject(error),
  );
  return stats?.isFile() && stats.size <= COPY_LABEL_BYTES_MAX ? readFile(path) : undefined;
}

function hasTooManyValues(json: Buffer): boolean {
  let values = 0;
  for (const mark of ',[{')
    for (let at = json.indexOf(mark); at >= 0; at = json.indexOf(mark, at + 1))
      if (++values > COPY_LABEL_VALUES_MAX) return true;
  return false;
}

/** A missing or damaged label is empty. Its copy can still be restored, under a name made from its tags.
 *  @throws DiskAway */
export async function readLabel(cache: string, payload: PayloadId): Promise<LabelledFile[]> {
  const path = join(cache, labelName(payload));
  const bytes = await readFromDisk(path, () => bytesAt(path)).catch(ignoreUnlessAway);
  if (!bytes || hasTooManyValues(bytes)) return [];
  try {
    const { files, checksum } = fieldsOf(JSON.parse(bytes.toString()));
    return Array.isArray(files) && checksum === checksumOf(files) ? files.flatMap(parseFile) : [];
  } catch {
    return [];
  }
}

export const writeLabel = (cache: string, payload: PayloadId, files: readonly LabelledFile[]): Promise<void> =>
  saveFile(join(cache, labelName(payload)), `${JSON.stringify({ files, checksum: checksumOf(files) }, null, 1)}\n`, {
    // As for the audio, the folder decides who has access.
    mode: 0o666,
  });

export const removeLabel = (cache: string, payload: PayloadId): Promise<void> =>
  rm(join(cache, labelName(payload)), { force: true });

export const descriptionsIn = (file: LabelledFile): FileDescription[] =>
  ifReadable(() => file.descriptions.map((value) => decodeHolding(file, Buffer.from(value, 'base64')))) ?? [];
