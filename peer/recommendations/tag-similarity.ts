// Scores how similar a song's tags are to those of a set of songs: mostly by genre, then by artist and year. Rare
// genres weigh more.
import type { SongId } from '../../lib/ids.ts';
import type { Collection, Track, TrackArtist, TrackGenre } from './collection.ts';

/** The share of each tag in the score. */
const PARTS = { genre: 0.6, artist: 0.2, year: 0.2 } as const;
/** Weight of a genre that all songs have. */
const COMMON_GENRE = 0.4;
/**
 * Songs this many years apart get no score for the year. Using the year found the right genre slightly more often, even
 * for artists that it wasn't tuned on.
 */
const YEARS = 15;

export class TagSimilarity {
  readonly #artists = new Set<TrackArtist>();
  /** Weight of each genre, at most 1. */
  readonly #genres = new Map<TrackGenre, number>();
  /** The median year of the songs, or 0 if none has one. */
  readonly #year: number;
  /** A hash of the songs' titles, with which a ranking breaks ties repeatably. */
  readonly seed: number;

  constructor(songs: readonly Track[], library: Pick<Collection, 'size'>) {
    this.seed = songs.reduce((sum, { titleHash }) => sum ^ titleHash, 0);
    const counts = new Map<TrackGenre, number>();
    const years: number[] = [];
    for (const { artists, genres, year } of songs) {
      for (const { of } of artists) this.#artists.add(of);
      for (const { of } of genres) counts.set(of, (counts.get(of) ?? 0) + 1);
      if (year > 0) years.push(year);
    }
    const most = Math.max(...counts.values(), 1);
    for (const [genre, count] of counts) {
      const rarity = 1 - Math.log(1 + genre.songs) / Math.log(1 + library.size);
      this.#genres.set(genre, (count / most) * (COMMON_GENRE + (1 - COMMON_GENRE) * rarity));
    }
    this.#year = years.sort((a, b) => a - b)[years.length >> 1] ?? 0;
  }

  /** Some songs by the same artists. */
  songsOfArtists(count: number): readonly SongId[] {
    const songs: SongId[] = [];
    for (const artist of this.#artists) {
      for (const { id } of artist.songs) if (songs.push(id) === count) return songs;
    }
    return songs;
  }

  /** Scores a song's similarity to the set, from 0 to 1. */
  of({ artists, genres, year }: Track): number {
    let genre = 0;
    for (const { of } of genres) genre = Math.max(genre, this.#genres.get(of) ?? 0);
    const isSameArtist = artists.some(({ of }) => this.#artists.has(of));
    const apart = year > 0 && this.#year > 0 ? Math.abs(year - this.#year) : YEARS;
    return PARTS.genre * genre + (isSameArtist ? PARTS.artist : 0) + PARTS.year * Math.max(0, 1 - apart / YEARS);
  }
}
