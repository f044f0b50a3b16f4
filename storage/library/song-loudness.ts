// Gives each song its track and album loudness: from its tags, or else from measurements. These are looked up on
// demand, so that a new measurement changes no row of the library and outdates no list.
import type { FileDetails, Loudness } from '../../lib/music/file-details.ts';
import {
  albumLoudnessOf,
  fromTwoSpeakers,
  type Level,
  levelOfTag,
  levelsOf,
  type Measurement,
  measurementId,
  peakOf,
  trackLoudnessOf,
} from '../../lib/music/measured-loudness.ts';
import { type Album, type LibrarySong, withVersions } from './album-artist-genre.ts';
import type { LoudnessTable } from './table/loudness-table.ts';

export type Gains = Pick<FileDetails, 'trackLoudness' | 'albumLoudness'>;

/** Assumed where the peak is unknown, so that such a song is never amplified. */
const FULL_SCALE = 1;

/** A tag's gain wins, but many tags lack the peak that is needed to raise a song. R128 tags never have one. */
function completed(tag: Loudness | null, measure: () => Loudness | null): Loudness | null {
  if (tag?.peak) return tag;
  const measured = measure();
  return tag && measured ? { gainDb: tag.gainDb, peak: measured.peak } : (tag ?? measured);
}

export class SongLoudness {
  readonly #table: LoudnessTable;
  readonly #libraryVersion: () => number;
  #albums = { libraryVersion: 0, tableVersion: 0, byRow: new Map<number, Loudness | null>() };

  constructor(table: LoudnessTable, libraryVersion: () => number) {
    this.#table = table;
    this.#libraryVersion = libraryVersion;
  }

  /** @param tagged the song's details, for a caller that has decoded them already */
  of(song: LibrarySong, tagged: Gains = song.furtherDetails): Gains {
    if (this.#table.isEmpty || (tagged.trackLoudness?.peak && tagged.albumLoudness?.peak)) return tagged;
    const measurement = this.#measurementOf(song);
    const album = song.album?.of;
    return {
      trackLoudness: completed(tagged.trackLoudness, () => (measurement ? trackLoudnessOf(measurement) : null)),
      albumLoudness: completed(tagged.albumLoudness, () => (album && !album.isOthers ? this.#ofAlbum(album) : null)),
    };
  }

  #measurementOf(song: LibrarySong): Measurement | undefined {
    const measurement = this.#table.get(measurementId(song.audio, song.excerpt));
    return measurement && song.format.channels === 1 ? fromTwoSpeakers(measurement) : measurement;
  }

  #ofAlbum(album: Album): Loudness | null {
    const libraryVersion = this.#libraryVersion();
    const tableVersion = this.#table.version;
    if (this.#albums.libraryVersion !== libraryVersion || this.#albums.tableVersion !== tableVersion)
      this.#albums = { libraryVersion, tableVersion, byRow: new Map() };
    const { byRow } = this.#albums;
    return byRow.getOrInsertComputed(album.row, () => this.#computeAlbum(album));
  }

  /** All songs get the same gain, even those that aren't measured yet, so that the album keeps its dynamics.
   *  @returns null until a song of the album is measured */
  #computeAlbum(album: Album): Loudness | null {
    const levels: Level[] = [];
    let tag: Loudness | null = null;
    let peak = 0;
    let isMeasured = false;
    for (const track of album.songs) {
      let counted: readonly Level[] | undefined;
      for (const song of withVersions(track)) {
        const { trackLoudness, albumLoudness } = song.furtherDetails;
        const measurement = this.#measurementOf(song);
        tag ??= albumLoudness;
        isMeasured ||= measurement !== undefined;
        if (trackLoudness) counted ??= [levelOfTag(trackLoudness, song.durationMs)];
        else if (measurement) counted ??= levelsOf(measurement);
        peak = Math.max(peak, measurement ? peakOf(measurement) : trackLoudness?.peak || FULL_SCALE);
      }
      levels.push(...(counted ?? []));
    }
    if (!isMeasured) return null;
    return tag ? { gainDb: tag.gainDb, peak: Math.max(peak, tag.peak) } : albumLoudnessOf(levels, peak);
  }
}
