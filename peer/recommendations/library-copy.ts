// Copies what ranking needs of the library to the builder process. It goes in small parts, so that the main thread is
// never busy for long and never holds a second library.
import type { SongId } from '../../lib/ids.ts';
import { SOUND_NUMBERS } from '../../lib/music/audio-features.ts';
import { UNRELATED } from '../user-data/base/song-relations.ts';
import type { Collection, Track, TrackArtist } from './collection.ts';
import type { Sources } from './ranking.ts';
import { Sounds } from './sounds.ts';

/** Some 5 ms of work. */
const TRACKS_PER_PART = 512;

type Row = readonly [
  id: SongId,
  /** Null if the track stands for its recording. */
  recording: SongId | null,
  year: number,
  titleHash: number,
  isHere: boolean,
  hasSound: boolean,
  artists: readonly number[],
  genres: readonly number[],
];

export interface LibraryPart {
  /** Artists and genres are numbered in the order in which they first appear. */
  readonly artists: (readonly [id: string, name: string])[];
  readonly genres: string[];
  readonly rows: Row[];
  readonly sounds: Int16Array;
}

export function* partsOf({ library, sounds, isHere }: Omit<Sources, 'together'>): Generator<LibraryPart> {
  const empty = (): LibraryPart => ({
    artists: [],
    genres: [],
    rows: [],
    sounds: new Int16Array(TRACKS_PER_PART * SOUND_NUMBERS),
  });
  const numbering = <T>(introduce: (thing: T) => void) => {
    const numbers = new Map<T, number>();
    return ({ of }: { readonly of: T }): number => {
      if (!numbers.has(of)) {
        numbers.set(of, numbers.size);
        introduce(of);
      }
      return numbers.get(of) as number;
    };
  };
  let part = empty();
  const artistNumber = numbering<TrackArtist>(({ id, name }) => part.artists.push([id, name]));
  const genreNumber = numbering<{ readonly name: string }>(({ name }) => part.genres.push(name));
  for (const song of library.songs) {
    const { id } = song;
    const recording = library.recordings.idOf(id);
    const sound = sounds.numbersOf(id);
    if (sound) part.sounds.set(sound, part.rows.length * SOUND_NUMBERS);
    part.rows.push([
      id,
      recording === id ? null : recording,
      song.year,
      song.titleHash,
      isHere(song),
      sound !== undefined,
      song.artists.map(artistNumber),
      song.genres.map(genreNumber),
    ]);
    if (part.rows.length < TRACKS_PER_PART) continue;
    yield part;
    part = empty();
  }
  yield part;
}

export class LibraryCopy implements Collection {
  readonly #tracks = new Map<SongId, Track>();
  readonly #recordings = new Map<SongId, SongId>();
  /** A track of each recording whose own id is not that of a listed track. */
  readonly #standIns = new Map<SongId, Track>();
  readonly #unavailable = new Set<Track>();
  readonly #artists: { readonly of: TrackArtist & { readonly songs: Set<Track> } }[] = [];
  readonly #genres: { readonly of: { readonly name: string; songs: number } }[] = [];
  readonly recordings = { ...UNRELATED, idOf: (id: SongId): SongId => this.#recordings.get(id) ?? id };
  readonly sounds = new Sounds(() => this.recordings);
  readonly isHere = (song: Track): boolean => !this.#unavailable.has(song);

  add({ artists, genres, rows, sounds }: LibraryPart): void {
    for (const [id, name] of artists) this.#artists.push({ of: { id, name, songs: new Set() } });
    for (const name of genres) this.#genres.push({ of: { name, songs: 0 } });
    for (const [i, [id, recording, year, titleHash, isHere, hasSound, byArtists, inGenres]] of rows.entries()) {
      const track = {
        id,
        year,
        titleHash,
        artists: byArtists.flatMap((number) => this.#artists[number] ?? []),
        genres: inGenres.flatMap((number) => this.#genres[number] ?? []),
      };
      this.#tracks.set(id, track);
      for (const { of } of track.artists) of.songs.add(track);
      for (const { of } of track.genres) of.songs += 1;
      if (!isHere) this.#unavailable.add(track);
      if (hasSound) this.sounds.put(id, sounds.subarray(i * SOUND_NUMBERS, (i + 1) * SOUND_NUMBERS));
      if (recording === null) continue;
      const standIn = { ...track, id: recording };
      this.#recordings.set(id, recording);
      this.#standIns.set(recording, standIn);
      if (!isHere) this.#unavailable.add(standIn);
    }
  }

  get size(): number {
    return this.#tracks.size;
  }

  get songs(): Iterable<Track> {
    return this.#tracks.values();
  }

  get artists(): Collection['artists'] {
    return this.#artists.map(({ of }) => of).sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  get genres(): Collection['genres'] {
    return this.#genres.map(({ of }) => of).sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  song(id: SongId): Track | undefined {
    return this.#tracks.get(id) ?? this.#standIns.get(id);
  }
}
