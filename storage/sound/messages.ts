// Messages between a SoundReader and its process.
import type { ErrorCode } from '../../lib/errors.ts';
import type { Measurement } from '../../lib/music/measured-loudness.ts';
import type { Excerpt, FileDescription } from '../../lib/music/song.ts';
import type { Millis } from '../../lib/time.ts';

/** A music file on this disk, and where its sound lies. */
export interface SoundFile extends Pick<
  FileDescription,
  'codec' | 'suffix' | 'durationMs' | 'prefixBytes' | 'payloadBytes' | 'suffixBytes'
> {
  readonly path: string;
}

export function soundFileOf(path: string, description: FileDescription): SoundFile {
  const { codec, suffix, durationMs, prefixBytes, payloadBytes, suffixBytes } = description;
  return { path, codec, suffix, durationMs, prefixBytes, payloadBytes, suffixBytes };
}

export interface LoudnessRequest {
  /** A file, or a URL on this computer. */
  readonly source: SoundFile | string;
  /** For a track of a cue sheet, its part of the file. */
  readonly excerpt?: Omit<Excerpt, 'index'> | undefined;
  readonly durationMs: Millis;
}

export type SoundRequest = SoundFile | LoudnessRequest;

export type LoudnessAnswer =
  | { readonly kind: 'measured'; readonly measurement: Measurement }
  | { readonly kind: 'unsupported' };

export type SoundAnswer =
  /** 32 numbers. Two songs sound alike when the dot product of their numbers is large. */
  | { readonly kind: 'described'; readonly sound: Int16Array }
  /** It has less than 2 s of sound, or is damaged. Another machine would say the same. */
  | { readonly kind: 'silent' }
  /** This machine has no decoder for it. One with ffmpeg may. */
  | { readonly kind: 'unsupported' };

export type SoundReply =
  | SoundAnswer
  | LoudnessAnswer
  /** The cause lies outside the song, such as the disk or a change of the file, so another attempt may succeed. */
  | { readonly kind: 'failed'; readonly code: ErrorCode; readonly reason: string }
  /** Sent for each piece. If the process hangs or crashes after `decoding`, the song counts as undecodable. */
  | { readonly kind: 'progress'; readonly doing: AnalysisStage };

export type AnalysisStage = 'reading' | 'decoding';
