// Recognises an export by its contents, and reads it.
import { PeerError } from '../../lib/errors.ts';
import type { ExportFile, FormatRecord } from './records.ts';

/** @throws PeerError UNSUPPORTED, BAD_FILE, TOO_LARGE, with a message that names the file */
// oxlint-disable-next-line require-yield
export async function* readExport({ name }: ExportFile): AsyncGenerator<FormatRecord> {
  throw new PeerError('UNSUPPORTED', `${name} is not an export that can be imported`);
}
