// Levelled loudness, so that nobody reaches for the volume between two songs.

interface Loudness {
  readonly gainDb: number;
  /** Loudest sample; 1 is full scale. */
  readonly peak: number;
}

interface Song {
  readonly albumId?: string | null | undefined;
  readonly trackLoudness?: Loudness | null | undefined;
  readonly albumLoudness?: Loudness | null | undefined;
}

const decibels = (factor: number): number => 20 * Math.log10(factor);

/** Gain of a song in dB, from its ReplayGain tags; 0 without them. Songs of one album keep their differences while they
 *  follow each other. The loudest sample stays below full scale. */
export function gainOf({ albumId, trackLoudness, albumLoudness }: Song, neighbour?: Song): number {
  const isAlbum = albumId != null && neighbour?.albumId === albumId;
  const loudness = (isAlbum ? albumLoudness : trackLoudness) ?? trackLoudness ?? albumLoudness;
  if (loudness == null) return 0;
  return loudness.peak > 0 ? Math.min(loudness.gainDb, -decibels(loudness.peak)) : loudness.gainDb;
}
