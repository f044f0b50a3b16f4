// Ranks songs by how well they fit some others: one third by sound, one third by tags, and one third by what people of
// this house hear together. Seeds and results are recordings, named by `Recordings.idOf`.
import { type SetOrUnion, SetUnion } from '../../lib/collections/set-union.ts';
import type { SongId } from '../../lib/ids.ts';
import { mix } from '../../lib/mix.ts';
import { Best } from '../../storage/library/search/best.ts';
import type { Collection, Track } from './collection.ts';
import { centroid, type Direction, type Sounds } from './sounds.ts';
import { TagSimilarity } from './tag-similarity.ts';
import type { Cooccurrence } from './cooccurrence.ts';

/** The number of songs that are scored from each source: sound, tags, and what is heard together. */
const CANDIDATES = 400;
/** Only this many seeds are used, because an artist or a playlist may have thousands of songs. */
const SEEDS_MAX = 40;

export interface Sources {
  readonly library: Collection;
  readonly sounds: Sounds;
  readonly together: Cooccurrence;
  /** Whether a song can be suggested: an online computer seems to have it, and it is not an unwanted audiobook. */
  readonly isHere: (song: Track) => boolean;
  /** The songs that fill up a short ranking. Default: all of the library. */
  readonly fillers?: () => Iterable<Track>;
}

export interface Seeds {
  /** The seeds, which the results should resemble, the most important first. */
  readonly like: readonly SongId[];
  /** Songs to stay away from. Default: none. */
  readonly unlike?: readonly SongId[];
  /** Songs to leave out, such as those that were just heard. Default: none. */
  readonly without?: SetOrUnion<SongId>;
}

export interface Candidate {
  readonly song: Track;
  readonly score: number;
  /** How much it sounds like the seeds, from 0 to 1. */
  readonly sound: number;
}

/** Once this share of the songs has a known sound, seeds with a sound skip the search through all songs' tags. */
const NEARLY_ALL = 0.9;
/** The weight of the songs to stay away from, where the seeds weigh 1. */
const AWAY = 0.5;

/** @returns songs that fit and can be played, the best first, without the seeds themselves */
export function rank({ like, unlike = [], without = new Set() }: Seeds, sources: Sources): Candidate[] {
  const { library, sounds, together } = sources;
  const seeds = like.slice(0, SEEDS_MAX);
  const direction = directionOf({ like: seeds, unlike }, sounds);
  const known = seeds.flatMap((song) => library.song(song) ?? []);
  const tags = new TagSimilarity(known, library);
  const unwanted = new SetUnion(new Set([...like, ...unlike]), without);
  const shared = heardWith(seeds, together);
  // A pick from a library other than Music only looks at its songs, and only as far as needed.
  const inLibrary = (): Iterable<Track> | undefined =>
    unwanted.exceptions
      ?.values()
      .map((id) => library.song(id))
      .filter((song) => song !== undefined);

  const songs = new Set(mostShared(shared, unwanted, sources));
  if (direction) for (const { song } of sounds.nearest(direction, CANDIDATES, unwanted)) songs.add(song);
  for (const song of tags.songsOfArtists(CANDIDATES)) songs.add(song);
  const hearsAll = direction && sounds.size >= library.size * NEARLY_ALL;
  if (!hearsAll) for (const song of bestByTags(inLibrary() ?? library.songs, tags, unwanted)) songs.add(song);

  const { recordings } = library;
  const isWanted = (song: Track): boolean =>
    !unwanted.has(song.id) && recordings.idOf(song.id) === song.id && sources.isHere(song);
  const wanted = new Set([...songs].flatMap((id) => library.song(recordings.idOf(id)) ?? []).filter(isWanted));

  // A short list is filled up with any playable songs, which in a small library beat repeating one artist.
  for (const song of wanted.size >= CANDIDATES ? [] : (inLibrary() ?? sources.fillers?.() ?? library.songs)) {
    if (wanted.size >= CANDIDATES) break;
    if (isWanted(song)) wanted.add(song);
  }

  const candidates = Array.from(wanted, (song): Candidate => {
    const likeness = direction && sounds.likeness(song.id, direction);
    const sound = Math.max(0, likeness ?? 0) ** 2;
    const sum = sound + tags.of(song) + (shared.get(song.id) ?? 0);
    // Without a known sound, the sum has only two of its three terms, so it is divided by less.
    return { song, sound, score: sum / (likeness === undefined ? 2.5 : 3) };
  });
  return candidates.sort((a, b) => b.score - a.score || (a.song.id < b.song.id ? -1 : 1));
}

/** The sound to aim for: the mean of the seeds' sounds, moved away from those of `unlike`. */
function directionOf({ like, unlike = [] }: Seeds, sounds: Sounds): Direction | undefined {
  const weighted = (songs: readonly SongId[], weight: number) =>
    songs.flatMap((song) => {
      const sound = sounds.of(song);
      return sound ? [[sound, weight / songs.length] as const] : [];
    });
  return centroid([...weighted(like, 1), ...weighted(unlike, -AWAY)]);
}

/** Measure of how much each song is heard together with the seeds, from 0 to 1. */
function heardWith(seeds: readonly SongId[], together: Cooccurrence): ReadonlyMap<SongId, number> {
  const sums = new Map<SongId, number>();
  for (const seed of seeds) {
    for (const [song, { affinity }] of together.with(seed)) sums.set(song, (sums.get(song) ?? 0) + affinity);
  }
  const most = Math.max(1, ...sums.values());
  return new Map(Array.from(sums, ([song, sum]) => [song, sum / most]));
}

/** After some years, most of a library has been heard with any favourite, so only the closest songs are candidates. */
function mostShared(shared: ReadonlyMap<SongId, number>, unwanted: SetUnion<SongId>, sources: Sources): SongId[] {
  const wanted = [...shared].filter((entry) => !unwanted.has(entry[0]));
  const found: SongId[] = [];
  for (const [id] of wanted.sort((a, b) => b[1] - a[1])) {
    const song = sources.library.song(id);
    if (song && sources.isHere(song)) found.push(id);
    if (found.length === CANDIDATES) break;
  }
  return found;
}

/** The songs whose tags fit best. Many fit equally well, such as all of one genre, so a hash breaks ties, which gives
 *  the same order for the same tags. */
function bestByTags(all: Iterable<Track>, tags: TagSimilarity, unwanted: SetUnion<SongId>): readonly SongId[] {
  const songs: Track[] = [];
  const chance = (i: number): number => mix((songs[i] as Track).titleHash ^ tags.seed);
  const best = new Best(CANDIDATES + unwanted.sizeMax, (a, b) => chance(a) - chance(b));
  for (const song of all) {
    const fit = tags.of(song);
    if (fit > 0) best.offer(-fit, songs.push(song) - 1);
  }
  const found = best.drain().map((i) => (songs[i] as Track).id);
  return found.filter((song) => !unwanted.has(song)).slice(0, CANDIDATES);
}
