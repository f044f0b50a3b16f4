// What a scan worker and its pool say to each other.
import type { ScannedFile, ScanOptions } from './scan-file.ts';

export interface ScanRequest
  extends Pick<ScanOptions, 'name' | 'tagEncoding' | 'known' | 'isUntouched' | 'sheetStamp'>,
    Pick<ScanOptions, 'rootName' | 'earlier' | 'artistFiles' | 'guestFiles'> {
  readonly path: string;
  /** Only the names in its tags are wanted, for searches. */
  readonly isForNames?: boolean;
}

export type ScanReply =
  | { readonly kind: 'scanned'; readonly file: ScannedFile }
  | { readonly kind: 'named'; readonly names: readonly string[] }
  | { readonly kind: 'failed'; readonly code: string; readonly reason: string };

/** The answer to a list of requests. */
export interface BatchReply {
  readonly replies: readonly ScanReply[];
  /** Whether most of the time went into waiting for the disk. */
  readonly isDiskBound: boolean;
}

/** Places in the shared Int32Array of a worker and its pool. */
export const YIELDING = 0;
export const READS = 1;
/** The position in its batch of the file that is being read. */
export const CURRENT = 2;
export const SIGNALS = 3;
