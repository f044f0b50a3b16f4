// Requests about file names. Releases before 0.5 refuse both as unsupported.
//
//     keep-names    [[payload, file, names], ...]   from a file's owner to a computer that has a copy of it
//     stored-names  [payload, file] -> names        from a computer that is restoring the file
//
// `names` is a list of `FileName` as JSON text.
//
// An owner sends `keep-names` for new copies, after moves, and for all copies once per session. The response is null.
// `stored-names` returns the names that the asker may have (disclosure.ts), or fails with EXISTS if it may have none
// and no original is missing.
import { checker } from '../../../lib/check.ts';
import { type FileId, idToBytes, type PayloadId } from '../../../lib/ids.ts';
import { NAMES_MESSAGE_BYTES_MAX } from '../../../lib/limits.ts';
import { type FileName, parseFileNames } from '../../../storage/cache/file-name.ts';

export const KEEP_NAMES_METHOD = 'keep-names';
export const STORED_NAMES_METHOD = 'stored-names';

export interface CopiedFile {
  readonly payload: PayloadId;
  readonly file: FileId;
}

export interface NamedFile extends CopiedFile {
  readonly names: readonly FileName[];
}

const check = checker('BAD_MESSAGE');

/** Leaves out the names that don't fit into a message. */
export function encodeNames(names: readonly FileName[]): string {
  let bytes = 2;
  const fits = (name: string): boolean => (bytes += Buffer.byteLength(name) + 1) <= NAMES_MESSAGE_BYTES_MAX;
  const encoded = names.map((name) => JSON.stringify(name));
  return `[${encoded.filter(fits).join(',')}]`;
}

export function parseNames(value: unknown): FileName[] {
  try {
    return parseFileNames(JSON.parse(check.text(value, NAMES_MESSAGE_BYTES_MAX)));
  } catch {
    // The parser's own message would quote a path.
    return check.fail('file names');
  }
}

export const encodeCopiedFile = ({ payload, file }: CopiedFile): unknown[] => [idToBytes(payload), idToBytes(file)];

export function parseCopiedFile(value: unknown): CopiedFile {
  const [payload, file] = check.list(value, 2);
  return { payload: check.id<PayloadId>(payload), file: check.id<FileId>(file) };
}

export function* keepNamesRequests(files: readonly NamedFile[]): Generator<unknown[]> {
  const request: unknown[] = [];
  let bytes = 0;
  for (const file of files) {
    const names = encodeNames(file.names);
    if (bytes + Buffer.byteLength(names) > NAMES_MESSAGE_BYTES_MAX) {
      yield request.splice(0);
      bytes = 0;
    }
    request.push([...encodeCopiedFile(file), names]);
    bytes += Buffer.byteLength(names);
  }
  if (request.length > 0) yield request;
}

export const parseKeepNames = (params: unknown): NamedFile[] =>
  check.list(params).map((each) => ({ ...parseCopiedFile(each), names: parseNames(check.list(each, 3)[2]) }));
