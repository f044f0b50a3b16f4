// One person's plays, likes, ratings and playlists at one moment, as the rules of smart playlists see them.
import { isDeepStrictEqual } from 'node:util';
import { LayeredMap } from '../../lib/collections/layered-map.ts';
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Album, Artist, LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { mostFilesOnOneComputer } from '../../storage/library/file-counts.ts';
import type { Library } from '../../storage/library/library.ts';
import { librariesOfTrack } from './libraries.ts';
import type { Facts, Heard } from '../user-data/playlists/smart/fields.ts';
import { remembering } from '../../lib/collections/remembering.ts';

const NEVER: Heard = { plays: 0, heardAt: 0 };

/** Each map is keyed by recording. */
interface SongListening {
  readonly plays: ReadonlyMap<SongId, readonly WallClock[]>;
  readonly skips: ReadonlyMap<SongId, { readonly times: number }>;
  readonly stars: ReadonlyMap<SongId, WallClock>;
  readonly ratings: ReadonlyMap<SongId, number>;
  readonly playlists: ReadonlyMap<SongId, readonly string[]>;
}

/** Likes and ratings of albums and artists, by their current ids. */
export interface GroupMarks {
  readonly stars: ReadonlySet<string>;
  readonly ratings: ReadonlyMap<string, number>;
}

export interface Listening extends SongListening {
  readonly groups: GroupMarks;
}

/** The recordings whose data differs between two moments. Undefined if the marks of albums or artists differ. */
export function differences(
  { groups: earlierGroups, ...earlier }: Listening,
  { groups: laterGroups, ...later }: Listening,
): SongId[] | undefined {
  if (!isDeepStrictEqual(earlierGroups, laterGroups)) return undefined;

  return (Object.keys(later) as (keyof SongListening)[]).flatMap((kind) =>
    LayeredMap.changedKeys<SongId, unknown>(earlier[kind], later[kind]).filter(
      (song) => !isDeepStrictEqual(earlier[kind].get(song), later[kind].get(song)),
    ),
  );
}

interface Sources extends Listening {
  readonly library: Library;
  readonly totalOf: (group: Album | Artist) => Heard;
  readonly isStarred: (group: Album | Artist) => boolean;
}

/** Has a 1 at the row of each track that was found to be a recording by itself, which takes four lookups. */
const knownAlone = new WeakMap<Library, { readonly linksVersion: number; readonly rows: Uint8Array }>();

function standsAlone(library: Library, song: LibrarySong): boolean {
  const { recordings } = library;
  let known = knownAlone.get(library);
  if (known?.linksVersion !== recordings.linksVersion) {
    known = { linksVersion: recordings.linksVersion, rows: new Uint8Array(song.columns.end) };
    knownAlone.set(library, known);
  }

  if (known.rows[song.row] === 1) return true;
  const isAlone = recordings.standsAlone(song);
  known.rows[song.row] = Number(isAlone);
  return isAlone;
}

/** Rules test few facts of each song in the library, so each is only looked up when it is read. */
class SongFacts implements Facts {
  readonly file: LibrarySong;
  readonly #sources: Sources;
  #id: SongId | undefined;
  #standsAlone: boolean | undefined;
  #linkedRecording: SongId | undefined;

  constructor(song: LibrarySong, sources: Sources) {
    this.file = song;
    this.#sources = sources;
  }

  get id(): SongId {
    return (this.#id ??= this.file.id);
  }

  get #isAlone(): boolean {
    return (this.#standsAlone ??= standsAlone(this.#sources.library, this.file));
  }

  get #recording(): SongId {
    return this.#isAlone ? this.id : (this.#linkedRecording ??= this.#sources.library.recordings.idOf(this.id));
  }

  get sharedRecording(): SongId | undefined {
    const isShared = !this.#isAlone && this.#sources.library.recordings.tracksOf(this.id).length > 1;
    return isShared ? this.#recording : undefined;
  }

  get files(): number {
    return mostFilesOnOneComputer(this.#sources.library, this.file);
  }

  get addedAt(): WallClock {
    return 1_000 * this.file.firstAddedSeconds;
  }

  get plays(): number {
    return this.#sources.plays.get(this.#recording)?.length ?? 0;
  }

  get heardAt(): WallClock {
    return this.#sources.plays.get(this.#recording)?.at(-1) ?? 0;
  }

  get skips(): number {
    return this.#sources.skips.get(this.#recording)?.times ?? 0;
  }

  get starredAt(): WallClock {
    return this.#sources.stars.get(this.#recording) ?? 0;
  }

  get rating(): number {
    return this.#sources.ratings.get(this.#recording) ?? 0;
  }

  get isAlbumStarred(): boolean {
    const album = this.file.listedAlbum;
    return album !== undefined && this.#sources.isStarred(album);
  }

  get isArtistStarred(): boolean {
    return this.file.artists.some(({ of }) => this.#sources.isStarred(of));
  }

  get albumRating(): number {
    return this.#sources.groups.ratings.get(this.file.album?.of.id ?? '') ?? 0;
  }

  get playlists(): readonly string[] {
    return this.#sources.playlists.get(this.#recording) ?? [];
  }

  get libraries(): readonly number[] {
    return librariesOfTrack(this.#sources.library, this.file);
  }

  get album(): Heard {
    const { album } = this.file;
    return album ? this.#sources.totalOf(album.of) : NEVER;
  }

  get artist(): Heard {
    const [artist] = this.file.artists;
    return artist ? this.#sources.totalOf(artist.of) : NEVER;
  }
}

const recordingOf = (library: Library, song: LibrarySong): SongId =>
  standsAlone(library, song) ? song.id : library.recordings.idOf(song.id);

/** Returns a function that gives the facts about a song that rules can test. */
export function factsFor(library: Library, listening: Listening): (song: LibrarySong) => Facts {
  const totalOf = remembering(({ songs }: Album | Artist): Heard => {
    const total = { ...NEVER };
    for (const recording of new Set(Array.from(songs, (song) => recordingOf(library, song)))) {
      const times = listening.plays.get(recording) ?? [];
      total.plays += times.length;
      total.heardAt = Math.max(total.heardAt, times.at(-1) ?? 0);
    }
    return total;
  });
  const isStarred = remembering(({ id }: Album | Artist) => listening.groups.stars.has(id));
  const sources = { ...listening, library, totalOf, isStarred };
  return (song) => new SongFacts(song, sources);
}
