// Encodes and decodes the rows of storage/file-store.ts, which describes their layout.
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { PeerError } from '../../lib/errors.ts';
import { type FileId, idToBytes, type SongId } from '../../lib/ids.ts';
import { CUE_SHEETS_PER_FOLDER_MAX, CUE_TRACKS_MAX, VALUE_BYTES_MAX } from '../../lib/limits.ts';
import {
  decodeDetails,
  decodePictureDetails,
  type FileDetails,
  type PictureDetails,
} from '../../lib/music/file-details.ts';
import {
  decodeHolding,
  decodeHoldingWith,
  type DescriptionWith,
  encodeHolding,
  type FileDescription,
} from '../../lib/music/song.ts';
import type { CueTracks } from '../scanner/cue/cue-tracks.ts';
import type { Problem } from '../scanner/folders/folder.ts';
import { type KnownFile, SIDECAR_KINDS, type SidecarPaths } from '../scanner/known-file.ts';

const check = checker('BAD_FILE');
const ROW_BYTES_MAX = VALUE_BYTES_MAX + 8_192;
const CUE_ROW_BYTES_MAX = (CUE_TRACKS_MAX + CUE_SHEETS_PER_FOLDER_MAX) * ROW_BYTES_MAX;

type Notes = Pick<KnownFile, 'guestStamp' | 'remarks'>;

// UTF-16 preserves the lone surrogates that stand for the bytes of a name that is not UTF-8.
export const encodePath = (path: string): Buffer => Buffer.from(path, 'utf16le');
export const decodePath = (path: unknown): string =>
  Buffer.from(check.bytes(path, { atMost: ROW_BYTES_MAX })).toString('utf16le');

const encodeProblem = ({ path, reason }: Problem): unknown => [encodePath(path), reason];

function decodeProblem(problem: unknown): Problem {
  const [path, reason] = check.list(problem, 2);
  return { path: decodePath(path), reason: String(reason) };
}

const encodeSidecars = (paths: SidecarPaths): unknown =>
  SIDECAR_KINDS.map((kind) => (paths[kind] ? encodePath(paths[kind]) : null));

function decodeSidecars(paths: readonly unknown[]): SidecarPaths {
  const sidecars: Record<string, string> = {};
  for (const [i, kind] of SIDECAR_KINDS.entries()) if (paths[i]) sidecars[kind] = decodePath(paths[i]);
  return sidecars;
}

/** A song has no problem, so its row keeps its guest stamp and remarks in that field. */
const encodeNotes = ({ guestStamp, remarks = [] }: Notes): unknown =>
  guestStamp === undefined && remarks.length === 0 ? null : [guestStamp ?? null, ...remarks.map(encodeProblem)];

const decodeNotes = ([guestStamp, ...refused]: readonly unknown[]): Notes => ({
  ...(typeof guestStamp === 'number' && { guestStamp }),
  ...(refused.length > 0 && { remarks: refused.map(decodeProblem) }),
});

export const encodeFile = ({ sizeBytes, mtimeMs, ctimeMs, inode, problem, description, ...file }: KnownFile): Buffer =>
  encode([
    sizeBytes,
    mtimeMs,
    inode,
    problem ?? encodeNotes(file),
    description && [
      idToBytes(description.song),
      idToBytes(description.file),
      encodeHolding(description),
      file.blankFrame ?? null,
      file.sidecars ? encodeSidecars(file.sidecars) : null,
      ...(file.lostFrom ? [encodePath(file.lostFrom)] : []),
    ],
    ctimeMs,
    file.readAs,
    file.disk,
    file.sheetStamp ?? null,
    file.cue !== undefined,
    file.isDamaged === true,
    file.companionStamp ?? null,
    ...(file.audioHash ? [idToBytes(file.audioHash)] : []),
  ]);

export const encodeCue = ({ tracks, problems, sheetBytes }: CueTracks): Buffer =>
  encode([tracks.map(encodeHolding), problems.map(encodeProblem), sheetBytes ?? null]);

export function decodeCue(whole: Pick<FileDescription, 'file' | 'song'>, row: Uint8Array): CueTracks {
  const [tracks, problems, sheetBytes] = check.list(decode(row, { bytesMax: CUE_ROW_BYTES_MAX, code: 'BAD_FILE' }), 2);
  return {
    tracks: check.list(tracks).map((value) => decodeHolding(whole, check.bytes(value, { atMost: VALUE_BYTES_MAX }))),
    problems: check.list(problems).map(decodeProblem),
    ...(sheetBytes instanceof Uint8Array && { sheetBytes }),
  };
}

interface FileRow<Details> {
  readonly file: Omit<KnownFile, 'description'> & { readonly description: DescriptionWith<Details> | null };
  readonly hasCue: boolean;
}

export const decodeFile = (path: string, row: Uint8Array): FileRow<FileDetails> => decodeRow(decodeDetails, path, row);

/** Refuses the same rows as `decodeFile`. */
export const decodeOutline = (path: string, row: Uint8Array): FileRow<PictureDetails> =>
  decodeRow(decodePictureDetails, path, row);

function decodeRow<Details>(readDetails: (value: unknown) => Details, path: string, row: Uint8Array): FileRow<Details> {
  const [sizeBytes, mtimeMs, inode, problem, described, ctimeMs = 0, readAs = '', disk = '', ...later] = check.list(
    decode(row, { bytesMax: ROW_BYTES_MAX, code: 'BAD_FILE' }),
    5,
  );
  const [sheetStamp, hasCue, isDamaged, companionStamp, audioHash] = later;
  const encoded = described === null ? null : splitDescription(described);
  const description = encoded && decodeHoldingWith(readDetails, encoded, encoded.value);
  const [blankFrame, sidecars, lostFrom] = description ? check.list(described).slice(3) : [];
  const file = {
    path,
    sizeBytes: check.count(sizeBytes),
    mtimeMs: Number(mtimeMs),
    ctimeMs: Number(ctimeMs),
    inode: Number(inode),
    readAs: String(readAs),
    disk: String(disk),
    problem: description ? null : String(problem),
    description,
    ...(Array.isArray(problem) && decodeNotes(problem)),
    ...(typeof sheetStamp === 'number' && { sheetStamp }),
    ...(typeof companionStamp === 'number' && { companionStamp }),
    ...(isDamaged === true && { isDamaged }),
    ...(audioHash !== undefined && { audioHash: check.id<string>(audioHash) }),
    ...(blankFrame instanceof Uint8Array && { blankFrame }),
    ...(Array.isArray(sidecars) && { sidecars: decodeSidecars(sidecars) }),
    ...(lostFrom instanceof Uint8Array && { lostFrom: decodePath(lostFrom) }),
  };
  return { file, hasCue: hasCue === true };
}

export interface EncodedDescription {
  readonly song: SongId;
  readonly file: FileId;
  readonly value: Uint8Array;
}

function splitDescription(described: unknown): EncodedDescription {
  const [song, file, value] = check.list(described, 3);
  return {
    song: check.id<SongId>(song),
    file: check.id<FileId>(file),
    value: check.bytes(value, { atMost: VALUE_BYTES_MAX }),
  };
}

/** Finds the description in a row without decoding it. @returns undefined if the file is not a song */
export function descriptionIn(row: Uint8Array): EncodedDescription | undefined {
  const described = check.list(decode(row, { bytesMax: ROW_BYTES_MAX, code: 'BAD_FILE' }), 5)[4];
  return described === null ? undefined : splitDescription(described);
}

/** @returns undefined for a row that a damaged disk or another version wrote */
export function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof PeerError) return undefined;
    throw error;
  }
}
