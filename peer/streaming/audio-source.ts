// Audio that can be streamed to a player, wherever its bytes come from.

/** Bytes that can be played. A source holds nothing open until `read` is iterated. */
export interface AudioSource {
  /** Length of the whole. */
  readonly bytes: number;
  readonly contentType: string;
  /** Tag without quotes that differs whenever the bytes do, such as a content id. */
  readonly etag: string;
  /** File name for a download, without a path. */
  readonly fileName: string;
  /** Reads exactly the bytes [start, end). Ends early, by return or throw, when `signal` aborts because the listener
   *  has gone. */
  read(start: number, end: number, signal: AbortSignal, options?: ReadOptions): AsyncIterable<Uint8Array>;
}

export interface ReadOptions {
  /** The reader is done with each part when it requests the next or leaves, so the source may overwrite it then. */
  readonly isBorrowed?: boolean;
}
