// Messages between a SoundReader and its process.
import type { ErrorCode } from '../../lib/errors.ts';
import type { FileDescription } from '../../lib/music/song.ts';

/** A music file on this disk, and where its sound lies. */
export interface SoundFile extends Pick<
  FileDescription,
  'codec' | 'suffix' | 'durationMs' | 'prefixBytes' | 'payloadBytes' | 'suffixBytes'
> {
  readonly path: string;
}

export type SoundAnswer =
  /** 32 numbers. Two songs sound alike when the dot product of their numbers is large. */
  | { readonly kind: 'described'; readonly sound: Int16Array }
  /** It has less than 2 s of sound, or is damaged. Another machine would say the same. */
  | { readonly kind: 'silent' }
  /** This machine has no decoder for it. One with ffmpeg may. */
  | { readonly kind: 'unsupported' };

export type SoundReply =
  | SoundAnswer
  /** The disk or a change of the file is to blame: the next time it may succeed. */
  | { readonly kind: 'failed'; readonly code: ErrorCode; readonly reason: string }
  /** Sent for each piece. When nothing follows `decoding`, the song is to blame. */
  | { readonly kind: 'progress'; readonly doing: AnalysisStage };

export type AnalysisStage = 'reading' | 'decoding';
