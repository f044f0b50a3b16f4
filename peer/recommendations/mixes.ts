// The mixes of one person for one day. The same day, person and history make the same mixes.
import { SetUnion } from '../../lib/collections/set-union.ts';
import { setImmediate } from 'node:timers/promises';
import type { SongId } from '../../lib/ids.ts';
import { shuffle } from '../../lib/music/queue-edits.ts';
import { type Random, seededRandom } from '../../lib/random.ts';
import type { WallClock } from '../../lib/time.ts';
import { VARIOUS_ARTISTS } from '../../storage/library/names.ts';
import type { People } from '../user-data/user-data.ts';
import type { Times, TimesOfSongs } from '../user-data/play.ts';
import type { Profile } from '../user-data/base/profile.ts';
import { draw, shuffleTop } from './chance.ts';
import type { Track, TrackArtist } from './collection.ts';
import { rank, type Sources } from './ranking.ts';
import { type Reason, reasonFor } from './reasons.ts';
import { diversify } from './variety.ts';

export interface Mix {
  readonly kind: 'artist' | 'forgotten' | 'together' | 'new' | 'genre';
  /** Artist, genre or profile of the person that it is about; otherwise empty. */
  readonly about: string;
  /** Plays of the artist in the last week; otherwise 0. */
  readonly times: number;
  readonly songs: readonly SongId[];
  /** The seeds: the songs that the mix's songs were chosen to resemble. */
  readonly like: readonly SongId[];
}

/** The known facts about the person's listening. */
export interface Taste {
  readonly times: TimesOfSongs;
  /** When the person liked each song, the latest first. */
  readonly likes: ReadonlyMap<SongId, WallClock>;
  /** The person with the most played songs in common, among those who share their listening. */
  readonly closest?: { readonly other: Profile; readonly songs: readonly SongId[] } | undefined;
}

export interface MixOptions {
  readonly taste: Taste;
  readonly sources: Sources;
  readonly now: WallClock;
  /** The day as a number, which seeds the random choices. */
  readonly day: number;
  /** Songs that the person never wants. */
  readonly unwanted: ReadonlySet<SongId>;
}

/** Makes a mix on demand, so that no time is spent on those that aren't needed. */
type MixMaker = () => Mix | undefined;

const SONGS_PER_MIX = 25;
/** A mix with fewer songs is dropped. */
export const SONGS_MIN = 8;
const MIXES_MAX = 5;
const WEEKLY_ARTISTS_MAX = 2;
const GENRE_MIXES_MAX = 3;
/** The number of an artist's own songs in their mix. */
const ARTIST_OWN_SONGS = 3;
/** The number of songs that a mix is drawn from, so that tomorrow's is different. */
const CANDIDATES = 150;
/** Enough songs for a varied mix, even if one artist has most of them. */
const DRAWN_MAX = 1_000;
const DAY_MS = 86_400_000;
const WEEK_MS = 7 * DAY_MS;
/** The number of songs that may seed a mix, and how many of them are drawn each day. */
const SEEDS = { all: 100, today: 15 } as const;
const LONG_AGO_MS = 60 * DAY_MS;
/** Plays that make an artist the one of the week, or a song a favourite. */
const FREQUENT_PLAYS = 3;

export function tasteOf(profile: Profile, { plays, stars }: Pick<People, 'plays' | 'stars'>): Taste {
  // Only a plain map can be sent to the builder's process.
  const times = new Map<SongId, Times>();
  plays
    .shared(profile)
    .get(profile)
    ?.forEach((all, song) => times.set(song, all));
  const played = [...times.keys()];
  const [closest] = [...plays.shared()]
    .filter(([other]) => other !== profile)
    .map(([other, theirs]) => ({ other, songs: played.filter((song) => theirs.has(song)) }))
    .sort((a, b) => b.songs.length - a.songs.length);
  const liked = stars.of(profile).filter(({ song }) => plays.isMusic(song));
  return { times, likes: new Map(liked.map(({ song, at }) => [song, at])), closest };
}

/** Makes personal mixes first, and fills up with random genres and artists. It yields to other work between two mixes,
 *  because each takes about 50 ms in a large library. */
export async function mixesFor(profile: Profile, options: MixOptions): Promise<Mix[]> {
  const { taste, day } = options;
  const letters = [...profile].map((letter) => letter.codePointAt(0) ?? 0);
  const random = seededRandom(letters.reduce((sum, letter) => (sum * 31 + letter) % 2 ** 31, day));
  const person = { ...options, ...taste, random };

  const mixes: Mix[] = [];
  const add = async (makers: Iterable<MixMaker>, most = MIXES_MAX): Promise<void> => {
    const end = Math.min(MIXES_MAX, mixes.length + most);
    for (const make of makers) {
      if (mixes.length >= end) return;
      const mix = make();
      const isNew = !mixes.some(({ kind, about }) => kind === mix?.kind && about === mix.about);
      if (mix && mix.songs.length >= SONGS_MIN && isNew) mixes.push(mix);
      await setImmediate();
    }
  };

  await add([
    ...weeklyArtistMixes(person),
    () => forgottenMix(person),
    () => togetherMix(person),
    () => neverPlayedMix(person),
  ]);
  // These need no listening history, so a new house has mixes too.
  await add(randomGenreMixes(person), GENRE_MIXES_MAX);
  if (mixes.length < MIXES_MAX) await add(randomArtistMixes(person));
  return mixes;
}

/** Explains why a song is in a mix, using current data. */
export function reasonIn(
  { kind, about, like }: Mix,
  song: SongId,
  {
    profile,
    people,
    sources,
  }: { readonly profile: Profile; readonly people: Pick<People, 'plays'>; readonly sources: Sources },
): Reason {
  if (kind === 'genre') return { kind: 'genre' };
  if (kind === 'together') return { kind: 'both', person: about as Profile };
  if (kind === 'forgotten') {
    return { kind: 'favourite', person: profile, lastAt: people.plays.countOf(profile, song)?.lastAt ?? 0 };
  }
  return like.includes(song) ? { kind: 'artist', song } : reasonFor(song, like, sources);
}

interface Person extends MixOptions, Taste {
  readonly random: Random;
}

const isWanted =
  ({ unwanted, sources: { isHere } }: Person) =>
  (song: Track): boolean =>
    !unwanted.has(song.id) && isHere(song);

/** The recordings of some tracks, each once. */
const recordingsOf = (tracks: Iterable<Track>, { sources: { library } }: Person): SongId[] => [
  ...new Set(Array.from(tracks, ({ id }) => library.recordings.idOf(id))),
];

const shuffleWithVariety = (songs: readonly Track[], { random }: Person, count = SONGS_PER_MIX): SongId[] =>
  diversify(shuffle(songs, random), { count }).map(({ id }) => id);

/** Draws songs for a mix. A long history offers thousands, so only those that are drawn are looked up. */
function drawSongs(ids: readonly SongId[], person: Person): SongId[] {
  const songs: Track[] = [];
  for (const id of shuffle(ids, person.random)) {
    const song = person.sources.library.song(id);
    if (song && isWanted(person)(song)) songs.push(song);
    if (songs.length === DRAWN_MAX) break;
  }
  return shuffleWithVariety(songs, person);
}

/** Finds songs that resemble `songs`, and includes `own` of the seeds themselves. */
function similarSongs(
  songs: readonly SongId[],
  person: Person,
  { own = 0, without = [] as Iterable<SongId> } = {},
): Pick<Mix, 'songs' | 'like'> {
  const { sources, unwanted, random } = person;
  const { library } = sources;
  const taste = draw(songs.filter((song) => !unwanted.has(song)).slice(0, SEEDS.all), SEEDS.today, random);
  if (taste.length === 0) return { songs: [], like: [] };

  const ranked = rank({ like: taste, without: new SetUnion(new Set([...songs, ...without]), unwanted) }, sources);
  const candidates = shuffleTop(ranked, { choice: CANDIDATES, spread: 0.1, random }).map(({ song }) => song);
  const found = diversify(candidates, { count: SONGS_PER_MIX - own });
  const theirs = taste.flatMap((song) => library.song(song) ?? []).filter(isWanted(person));
  return {
    songs: found.length === 0 ? [] : shuffleWithVariety([...found, ...theirs.slice(0, own)], person),
    like: taste,
  };
}

/** Mixes for the artists that the person has played most in the last week. */
function weeklyArtistMixes(person: Person): MixMaker[] {
  const {
    times,
    now,
    sources: { library },
  } = person;

  const artists = new Map<TrackArtist, number>();
  for (const [id, all] of times) {
    if ((all.at(-1) ?? 0) <= now - WEEK_MS) continue;
    const plays = all.filter((at) => at > now - WEEK_MS).length;
    const artist = library.song(id)?.artists[0]?.of;
    if (artist && artist.name !== VARIOUS_ARTISTS) artists.set(artist, (artists.get(artist) ?? 0) + plays);
  }

  const most = [...artists].filter(([, plays]) => plays >= FREQUENT_PLAYS).sort((a, b) => b[1] - a[1]);
  return most.slice(0, WEEKLY_ARTISTS_MAX).map(
    ([artist, plays]) =>
      () =>
        artistMix(artist, plays, person),
  );
}

const artistMix = ({ name, songs }: TrackArtist, times: number, person: Person): Mix | undefined => {
  // The author of an audiobook gets no mix.
  if (![...songs].some(person.sources.isHere)) return undefined;
  const own = recordingsOf(
    [...songs].sort((a, b) => a.row - b.row),
    person,
  );
  return { kind: 'artist', about: name, times, ...similarSongs(own, person, { own: ARTIST_OWN_SONGS }) };
};

/** Favourites that the person hasn't heard for a long time. */
function forgottenMix(person: Person): Mix {
  const { likes, times, now } = person;
  const isOld = (at: WallClock = now): boolean => at < now - LONG_AGO_MS;
  const old = [...likes.keys()].filter((song) => isOld(times.get(song)?.at(-1) ?? likes.get(song)));
  times.forEach((all, song) => {
    if (all.length >= FREQUENT_PLAYS && isOld(all.at(-1)) && !likes.has(song)) old.push(song);
  });
  return { kind: 'forgotten', about: '', times: 0, songs: drawSongs(old, person), like: [] };
}

/** Songs that the person and the one who listens most alike have both played. */
function togetherMix(person: Person): Mix | undefined {
  const { closest } = person;
  return (
    closest && { kind: 'together', about: closest.other, times: 0, songs: drawSongs(closest.songs, person), like: [] }
  );
}

/** Songs that the person never played, close to what they play most. */
function neverPlayedMix(person: Person): Mix | undefined {
  const { times, likes } = person;
  const most = [...times].sort((a, b) => b[1].length - a[1].length).map(([song]) => song);
  const loved = [...likes.keys()];
  const taste = [...new Set([...loved.slice(0, SEEDS.all / 2), ...most.slice(0, SEEDS.all)])];
  if (taste.length === 0) return undefined;
  return { kind: 'new', about: '', times: 0, ...similarSongs(taste, person, { without: times.keys() }) };
}

/** Mixes for randomly drawn artists. */
function randomArtistMixes(person: Person): MixMaker[] {
  const artists = person.sources.library.artists
    .filter(({ name, songs }) => name !== VARIOUS_ARTISTS && songs.size > 0)
    .map((artist) => ({ id: artist.id, artist }))
    .sort((a, b) => (a.id < b.id ? -1 : 1));
  return draw(artists, 2 * MIXES_MAX, person.random).map(
    ({ artist }) =>
      () =>
        artistMix(artist, 0, person),
  );
}

/** Mixes for randomly drawn genres. */
function randomGenreMixes(person: Person): MixMaker[] {
  const {
    sources: { library },
    random,
  } = person;
  const genres = library.genres.filter(({ songs }) => songs >= SONGS_MIN).sort((a, b) => (a.name < b.name ? -1 : 1));
  return draw(genres, 2 * GENRE_MIXES_MAX, random).map((genre) => () => {
    const tracks = [...library.songs].filter((song) => song.genres.some(({ of }) => of === genre));
    const drawn = recordingsOf(draw(tracks.filter(isWanted(person)), CANDIDATES, random), person);
    // A track may be hidden under the id of its recording.
    const some = drawn.flatMap((id) => library.song(id) ?? []).filter(isWanted(person));
    return { kind: 'genre', about: genre.name, times: 0, songs: shuffleWithVariety(some, person), like: [] };
  });
}
