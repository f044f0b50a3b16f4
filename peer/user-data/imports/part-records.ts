// The registers of past imports. Each holds one part of an import's record; past-imports.ts merges them.
//
// A record lists what an import added, so that it can be undone. It is divided into parts, because a register's size is
// limited, and each part is written in one batch with the data that it describes. An entry whose song is missing waits
// for it. When the song arrives, the part is rewritten with an ordinary entry in its place (part-versions.ts).
import type { Lamport } from '../../../lib/lamport.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, halfIdPart, idPart } from '../../../lib/records/keys.ts';
import { defineValue, valueOf } from '../../../lib/records/values.ts';
import { forEachImportCount, type ImportCounts } from '../../../lib/user-data/import-counts.ts';
import { tagField } from '../base/backup-line.ts';
import { profileInKey } from '../base/profile.ts';
import { entriesField, type Entry, isWaitingEntry } from './entries.ts';

/** `id` is that of the import. */
export const PART_KEY = defineKey('import', {
  profile: profileInKey,
  id: idPart<string>(),
  part: halfIdPart<string>(),
});

const namesField: codec.Codec<readonly string[]> = codec.list(tagField);

export const HEADER_FIELDS = {
  /** The wall time of the import. */
  atMs: codec.count,
  /** The names of the first few files. */
  files: namesField,
  fileCount: codec.count,
  formats: namesField,
  /** When the history had last been cleared. Once that changes, the import's plays are cleared too. */
  clearedAt: codec.withDefault(codec.count, 0),
};

const HEADER = codec.object(HEADER_FIELDS);
export type Header = Readonly<codec.Decoded<typeof HEADER>>;

/** A header is also checked when it is written, because one that can't be read would hide its whole part. */
const headerField: codec.Codec<Header> = {
  encode: (header) => codec.failingAs('BAD_FILE', () => HEADER.decode(header)),
  decode: HEADER.decode,
};

/** An older release doesn't count everything, so a missing count is 0. */
const COUNTS = codec.object(forEachImportCount(() => codec.checked((wire) => codec.count.decode(wire ?? 0))));
export const countsField: codec.Codec<ImportCounts> = codec.checked(COUNTS.decode);

export const ENTRIES = valueOf(entriesField);

export const PART = defineValue({
  header: headerField,
  added: countsField,
  /** Encoded as ENTRIES, so that the index can skip them. */
  entries: codec.checked((wire) => codec.check.bytes(wire, { atMost: VALUE_BYTES_MAX })),
  /** Whether any of the entries waits for music. */
  isWaiting: codec.flag,
  /** The logical time of the original, if this is a rewrite. */
  rewriteOf: codec.optional(codec.count),
});

export interface PartContents extends Header {
  readonly added: ImportCounts;
  readonly entries: readonly Entry[];
}

/** @throws PeerError BAD_FILE if the header is invalid */
export function encodePart(part: PartContents, rewriteOf?: Lamport): Value {
  return PART.encode({
    header: part,
    added: part.added,
    entries: ENTRIES.encode(part.entries),
    isWaiting: part.entries.some(isWaitingEntry),
    rewriteOf,
  });
}
