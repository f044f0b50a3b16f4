// Songs of one folder that name the same album. Some of them name no album artist, and then the others show whose album
// it is: most songs of an album are by its artist, and where nobody has most of them it is a compilation.
import { mostUsed } from './most-used.ts';
import { artistIdOf, VARIOUS_ARTISTS } from './names.ts';
import { isFirstTrack } from './search/songs.ts';

/** The name of an artist or album, as one song's tags spell it. */
interface TaggedName {
  readonly of: { readonly id: string };
  readonly text: string;
  readonly by: string;
}

export interface FolderSong {
  readonly artists: readonly TaggedName[];
  readonly album: TaggedName | undefined;
  readonly albumArtists: readonly TaggedName[];
  /** Whether its tags name an album artist. */
  readonly namesAlbumArtist: boolean;
  /** Disc and track in one number; 0 when the track is unknown. */
  readonly place: number;
  readonly titleHash: number;
}

export interface AlbumArtist {
  /** Name that the id of the album is made of. */
  readonly artist: string;
  /** Names of several artists one by one. */
  readonly artists: readonly string[];
}

/** Two duets make no compilation. */
const ARTISTS_MIN = 3;
/** Two artists share an album if their songs together have the numbers from 1 on. With fewer songs that is chance. */
const SHARED_ALBUM_MIN = 4;
/** Fewer songs on the places of others are the second disc of an album whose discs have no numbers. */
const SECOND_ALBUM_MIN = 3;
/** Albums of one name that are told apart before the rest is looked at. Each takes another look at all songs. */
const EQUAL_NAMES_MAX = 8;
/** Every new song makes its folder look at all songs of the album again. The largest real compilations have some
 *  200. */
const SONGS_MAX = 2_000;

const VARIOUS: AlbumArtist = { artist: VARIOUS_ARTISTS, artists: [] };
const VARIOUS_ID: string = artistIdOf(VARIOUS_ARTISTS);

/** Songs by the ids of their artists. */
type Group<T> = readonly [artists: string, songs: readonly T[]];

export class FolderAlbum<T extends FolderSong> {
  readonly key: string;
  /** Name of the album as one of its songs writes it. */
  readonly name: string;
  readonly songs = new Set<T>();
  /** Songs that name no album artist. */
  #open = 0;
  /** Undefined until somebody asks. */
  #owners: ReadonlyMap<string, AlbumArtist> | undefined;

  /** @param key of the folder and the album's name */
  constructor(key: string, name: string) {
    this.key = key;
    this.name = name;
  }

  add(song: T): void {
    this.songs.add(song);
    if (!song.namesAlbumArtist) this.#open += 1;
    this.#owners = undefined;
  }

  delete(song: T): void {
    this.songs.delete(song);
    if (!song.namesAlbumArtist) this.#open -= 1;
    this.#owners = undefined;
  }

  /** Songs whose album artist may be another one since the last song came or went. */
  get undecided(): readonly T[] {
    // Nothing changes beyond the first song that is too many.
    if (this.#open === 0 || this.songs.size > SONGS_MAX + 1) return [];
    return [...this.songs].filter((song) => !isNamed(song));
  }

  /** Album artist of a song that names none. Undefined where songs only happen to lie together: then each is on an
   *  album of its own artist. */
  artistOf(song: T): AlbumArtist | undefined {
    this.#owners ??= this.songs.size > SONGS_MAX ? new Map() : ownersOf(this.songs);
    return this.#owners.get(artistsOf(song));
  }
}

const singerOf = ({ artists }: FolderSong): string => artists[0]?.of.id ?? '';
const artistsOf = (song: FolderSong): string =>
  song.namesAlbumArtist ? song.albumArtists.map(({ of }) => of.id).join(' ') : singerOf(song);

function ownersOf<T extends FolderSong>(songs: ReadonlySet<T>): ReadonlyMap<string, AlbumArtist> {
  const named = namedAlbumsByArtist(songs);
  const byArtists = new Map<string, T[]>();
  for (const song of songs) {
    const artists = (isNamed(song) ? undefined : named.get(singerOf(song))) ?? artistsOf(song);
    const known = byArtists.get(artists);
    if (known === undefined) byArtists.set(artists, [song]);
    else known.push(song);
  }
  let groups: Group<T>[] = [...byArtists].sort(([a, { length: songsOfA }], [b, { length: songsOfB }]) =>
    songsOfB - songsOfA || (a < b ? -1 : 1),
  );
  const owners = new Map<string, AlbumArtist>();
  while (groups.length > 1 && owners.size < EQUAL_NAMES_MAX && isAnotherAlbum(groups)) {
    const [[artists, own], ...others] = groups as [Group<T>, ...Group<T>[]];
    owners.set(artists, nameOf(own));
    groups = others;
  }
  const owner = ownerOf(groups);
  for (const [artists, own] of groups) {
    if (own.some(isNamed)) owners.set(artists, nameOf(own));
    else if (owner !== undefined) owners.set(artists, owner);
  }
  for (const [artist, artists] of named) owners.set(artist, owners.get(artists) as AlbumArtist);
  return owners;
}

/** Albums with an album artist, by the artist of most of their songs. Their songs without one belong there too: the
 *  tag was forgotten. Two such albums of one artist do not tell, and songs on the places of others are another album. */
function namedAlbumsByArtist(songs: ReadonlySet<FolderSong>): ReadonlyMap<string, string> {
  const singersOf = new Map<string, Map<string, number>>();
  for (const song of songs) {
    if (!isNamed(song)) continue;
    const singers = singersOf.get(artistsOf(song)) ?? new Map<string, number>();
    singersOf.set(artistsOf(song), singers.set(singerOf(song), (singers.get(singerOf(song)) ?? 0) + 1));
  }
  const found = new Map<string, string>();
  const unclear = new Set<string>();
  for (const [artists, singers] of singersOf) {
    const singer = mostUsed(singers);
    const all = [...singers.values()].reduce((sum, count) => sum + count, 0);
    if ((singers.get(singer) ?? 0) * 2 <= all) continue;
    if (found.has(singer)) unclear.add(singer);
    found.set(singer, artists);
  }
  for (const [singer, artists] of found) {
    const named = [...songs].filter((song) => isNamed(song) && artistsOf(song) === artists);
    const others = [...songs].filter((song) => !isNamed(song) && singerOf(song) === singer);
    const [most, rest] = others.length > named.length ? [others, named] : [named, others];
    if (unclear.has(singer) || isAnotherAlbum([['', most], ['', rest]])) found.delete(singer);
  }
  return found;
}

/** "Greatest Hits" of two bands in one folder has two first tracks. The band with most songs then has an album of
 *  its own: it fills most places, and most other songs claim the same ones. */
function isAnotherAlbum<T extends FolderSong>([first, ...others]: readonly Group<T>[]): boolean {
  const own = first?.[1] ?? [];
  const rest = others.flatMap(([, songs]) => songs);
  const taken = placesOf(own);
  const recordings = new Set(own.map(recordingOf));
  const claimed = rest.filter((song) => taken.has(song.place) && !recordings.has(recordingOf(song)));
  const fillsMost = taken.size * 2 > placesOf([...own, ...rest]).size;
  const areEnough = Math.min(own.length, rest.length) >= SECOND_ALBUM_MIN;
  return areEnough && fillsMost && claimed.length * 2 > rest.length;
}

/** Artist of the album that these songs are on, if they are on one. */
function ownerOf<T extends FolderSong>(groups: readonly Group<T>[]): AlbumArtist | undefined {
  const [most = []] = groups.map(([, songs]) => songs);
  const songs = groups.flatMap(([, some]) => some);
  const hasMost = most.length * 2 > songs.length;
  if (hasMost && most.some(isNamed)) return nameOf(most);
  if (groups.some(([artists]) => artists === VARIOUS_ID)) return VARIOUS;
  if (hasMost) return nameOf(most);
  const numbered = songs.filter(({ place }) => place > 0);
  const places = placesOf(numbered);
  // One song in two encodings has its place twice.
  const recordings = new Set(numbered.map(recordingOf)).size;
  const isWhole =
    numbered.length === songs.length &&
    recordings >= SHARED_ALBUM_MIN &&
    places.size === recordings &&
    [...places].every((place) => isFirstTrack(place) || places.has(place - 1));
  const named = groups.filter(([, own]) => own.some(isNamed));
  if (isWhole && groups.length > 1) return named.length === 1 ? nameOf(named[0]?.[1] ?? []) : VARIOUS;
  const isNumberedOnce = places.size * 2 > recordings || recordings === 0;
  // Songs that name their album artist are on no compilation.
  return groups.length - named.length >= ARTISTS_MIN && isNumberedOnce ? VARIOUS : undefined;
}

const isNamed = ({ namesAlbumArtist }: FolderSong): boolean => namesAlbumArtist;
const recordingOf = ({ place, titleHash }: FolderSong): string => `${place} ${titleHash}`;
const placesOf = (songs: readonly FolderSong[]): ReadonlySet<number> =>
  new Set(songs.map(({ place }) => place).filter((place) => place > 0));

/** The spelling that most songs use. Album artists go before artists of songs. */
function nameOf(songs: readonly FolderSong[]): AlbumArtist {
  const counts = new Map<string, number>();
  const named = songs.filter(isNamed);
  for (const { album, albumArtists, artists } of named.length > 0 ? named : songs) {
    const names = named.length > 0 ? [album?.by, ...albumArtists.map(({ text }) => text)] : [artists[0]?.text];
    const text = names.join('\0');
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  const [artist = '', ...artists] = mostUsed(counts).split('\0');
  return { artist, artists };
}
