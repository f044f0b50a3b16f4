// The interface of an export format's reader, and the decoding of a file's bytes into text.
import { isUtf8 } from 'node:buffer';
import type { TableHeadings } from '../../../../lib/api/imports.ts';
import { messageOf, PeerError } from '../../../../lib/errors.ts';
import { type Decoder, fileDecoderFor } from '../../../../lib/text/decode.ts';
import { utf16OrderOf } from '../../../../lib/text/unicode.ts';
import type { WallClock } from '../../../../lib/time.ts';
import type { ImportRecord } from './records.ts';

/** An uploaded file, or one file of an uploaded archive. */
export interface Source {
  /** Without folders. */
  readonly name: string;
  /** Each call starts at the beginning. */
  bytes(): AsyncIterable<Buffer>;
  /** Called if the file's code page is a doubtful guess. */
  onUnsure?(): void;
}

/** The state that the files of one upload share. */
export interface Upload {
  readonly isArchive: boolean;
  /** ListenBrainz's loved recordings, by id, that are waiting for a listen to give their names. */
  readonly loved: Map<string, { readonly at: WallClock | undefined; isNamed: boolean }>;
}

/** How well a table fits the format that recognised it. */
export interface Fit {
  /** Whether the table has the necessary columns, but isn't as the format's own program writes it. */
  readonly isGuess: boolean;
  /** Set if the format would misread the table, which is then read by its headings alone. */
  readonly isLookalike?: boolean;
  /** Set if no known program writes such a table, so that a person may have typed it. */
  readonly mayBeTyped?: boolean;
}

export interface Reader {
  readonly format: string;
  /** @param head the first few thousand characters */
  recognises(head: string, name: string): boolean;
  /** For a recognised table: how well it fits the format, and which columns are read. */
  fitOf?(head: string): (Fit & { readonly headings: TableHeadings | undefined }) | undefined;
  /** Errors need not name the file: `errorInFile` adds that. */
  read(source: Source, upload: Upload): AsyncIterable<ImportRecord>;
}

const HEAD_CHARACTERS = 16_384;
/** Bytes below this one are never part of a longer character, in UTF-8 or in the Asian code pages. */
const FIRST_TRAILING_BYTE = 0x30;
const LINE_FEED = 0x0a;

/** The most of a file that is held in memory to detect its code page. */
const DETECTED_BYTES_MAX = 4 * 1024 * 1024;

/** Cuts a file between characters, and at the end of a line where possible. */
async function* piecesOf(source: Source): AsyncGenerator<Buffer> {
  let rest: Buffer = Buffer.alloc(0);
  for await (const chunk of source.bytes()) {
    const end =
      chunk.lastIndexOf(LINE_FEED) + 1 || chunk.findLastIndex((byte) => byte < FIRST_TRAILING_BYTE) + 1 || chunk.length;
    yield Buffer.concat([rest, chunk.subarray(0, end)]);
    rest = chunk.subarray(end);
  }
  if (rest.length > 0) yield rest;
}

/** Reads the file a second time, so that all of it decides on one code page. */
async function decoderOf(source: Source): Promise<Decoder> {
  const pieces: Buffer[] = [];
  let bytes = 0;
  for await (const piece of piecesOf(source)) {
    if (pieces.length > 0 && isUtf8(piece)) continue;
    pieces.push(piece);
    bytes += piece.length;
    if (bytes >= DETECTED_BYTES_MAX) break;
  }
  return fileDecoderFor(pieces);
}

/** Decodes a file piece by piece. */
export async function* textIn(source: Source): AsyncGenerator<string> {
  let unicode: InstanceType<typeof TextDecoder> | undefined;
  let legacy: Decoder | undefined;
  for await (const piece of piecesOf(source)) {
    const order = unicode === undefined ? utf16OrderOf(piece) : undefined;
    unicode ??= new TextDecoder(order === undefined ? 'utf-8' : `utf-16${order}`);

    if (unicode.encoding === 'utf-8' && !isUtf8(piece)) legacy ??= await decoderOf(source);
    const text = legacy ? legacy.decode(piece) : unicode.decode(piece, { stream: true });
    if (legacy?.isUnsure()) source.onUnsure?.();
    yield text;
  }
}

export async function headOf(source: Source): Promise<string> {
  let head = '';
  for await (const text of textIn(source)) {
    head += text;
    if (head.length >= HEAD_CHARACTERS) break;
  }
  return head.slice(0, HEAD_CHARACTERS);
}

/** Turns any failure while reading a file into an error that names it. */
export function errorInFile(file: string, error: unknown): PeerError {
  if (error instanceof PeerError) return new PeerError(error.code, `can't import ${file}: ${error.message}`);
  const [reason = ''] = messageOf(error).split('\n');
  return new PeerError('BAD_FILE', `${file} is damaged or incomplete (${reason.slice(0, 100)}); export it again`, {
    cause: error,
  });
}
