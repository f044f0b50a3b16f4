// The request with which a leaving computer has another one read a file that it relies on.
//
//     verify   [payload 16, file 16, whether to read the copy even if there is an original]   one of ANSWERS, as text
import { checker } from '../../lib/check.ts';
import { type FileId, idToBytes, type PayloadId } from '../../lib/ids.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { isFileError, type Pace } from '../../storage/files/read-hashes.ts';
import { isOriginal, type OriginalVerdict } from '../../storage/files/verify-original.ts';
import type { Handler } from '../transport/stream/connection.ts';
import type { Originals } from './originals.ts';

export const VERIFY_METHOD = 'verify';

/** `damaged`: an original is damaged. `unchecked`: the file is there, but was not read.
 *  `unavailable`: worth asking again, as when a damaged copy is being replaced. */
const ANSWERS = ['intact', 'damaged', 'unchecked', 'unavailable'] as const;
export type Answer = (typeof ANSWERS)[number];

export interface FileIds {
  readonly payload: PayloadId;
  readonly file: FileId;
}

export const verifyParams = ({ payload, file }: FileIds, { isCopy }: { readonly isCopy: boolean }): unknown => [
  idToBytes(payload),
  idToBytes(file),
  isCopy,
];

export const decodeAnswer = (value: unknown): Answer => ANSWERS.find((answer) => answer === value) ?? 'unavailable';

export interface VerifyHandlerOptions {
  readonly files: Pick<FileStore, 'copiesOf'>;
  readonly cache: Pick<ChunkCache, 'filesOf' | 'verify'>;
  readonly originals: Pick<Originals, 'verify'>;
}

const check = checker('BAD_MESSAGE');

export async function verifyHere(
  { files, cache, originals }: VerifyHandlerOptions,
  { payload, file, isCopy }: FileIds & { readonly isCopy: boolean },
  pace: Pace,
): Promise<Answer> {
  const own = isCopy ? [] : (await files.copiesOf(file)).filter(isOriginal);
  if (own.length === 0) {
    const isIntact = (await cache.verify(payload, pace)) === 'intact' && cache.filesOf(payload).includes(file);
    return isIntact ? 'intact' : 'unavailable';
  }
  const verdicts = new Set<OriginalVerdict>();
  for (const original of own) {
    verdicts.add(await originals.verify(original, pace));
    if (verdicts.has('intact')) return 'intact';
  }
  if (verdicts.has('online-only')) return 'unchecked';
  return verdicts.has('damaged') ? 'damaged' : 'unavailable';
}

export function verifyHandler(options: VerifyHandlerOptions): Handler {
  return async (params, { signal }) => {
    const [payload, file, isCopy] = check.list(params, 2);
    const ids = { payload: check.id<PayloadId>(payload), file: check.id<FileId>(file), isCopy: isCopy === true };
    const stopIfCancelled = (): void => signal.throwIfAborted();
    const value = await verifyHere(options, ids, stopIfCancelled).catch((error: unknown): Answer => {
      if (signal.aborted || isFileError(error)) return 'unavailable';
      throw error;
    });
    return { kind: 'value', value };
  };
}
