// Decides which songs and albums are left out when the program picks music for a person. Shuffle, radio, mixes,
// autoplay and random lists all ask here.
import { type SetOrUnion, SetUnion } from '../../lib/collections/set-union.ts';
import type { PeerId, PlaylistId, SongId } from '../../lib/ids.ts';
import { broaderGenres } from '../../lib/music/broader-genres.ts';
import { MUSIC } from '../../lib/music/libraries.ts';
import type { Album } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { genreIdOf } from '../../storage/library/names.ts';
import { musicOn, originalsOf } from '../../storage/library/originals.ts';
import { albumOrOthersWith } from '../../storage/library/other-songs.ts';
import {
  BUILT_IN,
  coversMusic,
  librariesCovered,
  librariesOfTrack,
  type LibraryScope,
  scopeKey,
  type ScopeTests,
  tracksApart,
  within,
} from './libraries.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { HiddenThing } from '../user-data/hidden.ts';
import { explicitRecordings } from '../user-data/queues/explicit.ts';
import type { People } from '../user-data/user-data.ts';
import { Viewer } from '../user-data/viewer.ts';

/** The recordings that don't play for a person even when someone else asks for them: hidden songs, those of hidden
 *  artists, and explicit ones if those are turned off. */
export function refusedRecordings(people: People, profile: Profile, library: Library): Set<SongId> {
  const songs = people.hidden
    .songsAndArtistsOf(profile)
    .flatMap(({ what, id }) =>
      what === 'song' ? [id as SongId] : Array.from(library.artist(id)?.songs ?? [], (song) => song.id),
    );
  const refused = new Set(songs.map((song) => library.recordings.idOf(song)));
  if (people.privacy.avoidsExplicit(profile)) for (const song of explicitRecordings(library)) refused.add(song);
  return refused;
}

/** A genre or playlist covers its recordings on every album that has them. An album covers only its own tracks, or
 *  hiding a compilation would also hide the originals. */
async function tracksIn(
  { what, id }: HiddenThing,
  { playlists }: People,
  library: Library,
): Promise<ReadonlySet<SongId>> {
  if (what === 'playlist') {
    const playlist = { id: id as PlaylistId };
    const items = [...(await playlists.contents([playlist])).items(playlist.id)];
    return new Set(items.flatMap(({ track }) => library.recordings.tracksOf(track)));
  }

  if (what === 'album') return new Set(Array.from(library.album(id)?.songs ?? [], (song) => song.id));

  const narrower = library.genres.filter((genre) =>
    genre.spellings.flatMap(broaderGenres).some((name) => genreIdOf(name) === id),
  );
  const rows = library.rowsWhere(({ genres }) => genres.some(({ of }) => of.id === id || narrower.includes(of)));
  const tagged = [...rows].flatMap((row) => library.trackAt(row)?.id ?? []);
  return new Set(tagged.flatMap((track) => library.recordings.tracksOf(track)));
}

/** Cached lookups for one state of the library. A person can hide all music of a computer, which may be half of the
 *  library and too much to look up again for every pick. */
interface Lookups {
  readonly state: string;
  readonly tracksByComputers: Map<string, readonly SongId[]>;
  readonly recordingsOutside: Map<string, SetOrUnion<SongId>>;
  /** Each of these tracks is the only one of its recording, and shares its id. */
  readonly soleTracks: Set<SongId>;
}

const lookups = new WeakMap<Library, Lookups>();

function lookupsIn(library: Library): Lookups {
  const state = `${library.version} ${library.filesVersion} ${library.recordings.version}`;
  let known = lookups.get(library);
  if (known?.state !== state)
    known = { state, tracksByComputers: new Map(), recordingsOutside: new Map(), soleTracks: new Set() };
  lookups.set(library, known);
  return known;
}

/** The tracks of these hidden computers, except those that another computer also has in its music folders. */
function tracksOnlyOn(computers: readonly PeerId[], library: Library): readonly SongId[] {
  const isOnlyThere = (id: SongId): boolean => {
    const track = library.song(id);
    return track !== undefined && originalsOf(library, track).every((peer) => computers.includes(peer));
  };

  const known = lookupsIn(library).tracksByComputers;
  const key = computers.toSorted().join();
  return known.getOrInsertComputed(key, () =>
    computers.flatMap((one) => [...musicOn(library, one).songIds()].filter(isOnlyThere)),
  );
}

const hasEverything = ({ ids }: LibraryScope, library: Library): boolean =>
  !ids || (library.named.isEmpty && BUILT_IN.every((id) => ids.includes(id)));

/** The recordings that have no track in some libraries. Only the tracks that are apart from Music are read. */
function recordingsOutside(scope: LibraryScope, library: Library): SetOrUnion<SongId> {
  if (hasEverything(scope, library)) return new Set();

  const find = (): SetOrUnion<SongId> => {
    const isCovered = within(library, scope).track;
    const tracksApartThatAre = (covered: boolean): SongId[] =>
      [...Uint32Array.from(tracksApart(library).keys()).sort()]
        .filter((row) => isCovered(library.glanceAtRow(row)) === covered)
        .map((row) => library.idAt(row));

    if (!coversMusic(scope))
      return SetUnion.allBut(new Set(tracksApartThatAre(true).map((track) => library.recordings.idOf(track))));

    const tracks = new Set(tracksApartThatAre(false));
    return new Set(recordingsWithOnly(tracks, (track) => tracks.has(track), library));
  };
  const known = lookupsIn(library).recordingsOutside;
  return known.getOrInsertComputed(scopeKey(scope), find);
}

/** The libraries that a pick comes from. One that starts from some songs stays in their libraries. If some of them are
 *  in Music, as with a genre, it stays there, so that a few nursery rhymes don't let in all the others. */
export function librariesToPickFrom(
  people: People,
  profile: Profile | undefined,
  library: Library,
  seeds: readonly SongId[] = [],
): LibraryScope {
  const usual = librariesCovered(people, profile, { pickFrom: library }) ?? {};
  if (library.named.isEmpty) return usual;

  const allowed = librariesCovered(people, profile)?.ids;
  const isAllowed = (id: number): boolean => allowed?.includes(id) ?? true;
  const tracks = seeds.flatMap((id) => library.song(library.recordings.trackOf(id)) ?? []);
  const ids = [...new Set(tracks.flatMap((track) => librariesOfTrack(library, track)))].filter(isAllowed);
  if (ids.length === 0) return usual;
  return { ids: ids.includes(MUSIC) ? BUILT_IN.filter(isAllowed) : ids.sort((a, b) => a - b) };
}

/** Yields the recordings of some tracks that are left out, unless they have another track that isn't. */
function* recordingsWithOnly(
  tracks: Iterable<SongId>,
  isLeftOut: (track: SongId) => boolean,
  library: Library,
): Generator<SongId> {
  const { soleTracks } = lookupsIn(library);
  for (const track of tracks) {
    if (soleTracks.has(track)) {
      yield track;
      continue;
    }

    const id = library.recordings.idOf(track);
    const all = library.recordings.tracksOf(track);
    if (id === track && all.every((one) => one === track)) soleTracks.add(track);
    if (all.every(isLeftOut)) yield id;
  }
}

interface Request {
  /** Returns the songs that a person asked for, such as those that a radio starts from. */
  readonly chosen?: () => readonly SongId[];
  /** The viewer gets the result, and could work out a private playlist's songs from its gaps. Default: the person. */
  readonly viewer?: Viewer | undefined;
  /** The libraries to pick from. Default: Music, or those that the person is limited to. */
  readonly libraries?: LibraryScope | undefined;
}

const GROUPS = ['album', 'genre', 'playlist'] as const;

/** The tracks that play only when a person chooses them. An album, genre or playlist that contains all the chosen songs
 *  counts as chosen too. A computer never does, because its songs have nothing else in common. */
export async function hiddenTracks(
  people: People,
  profile: Profile,
  library: Library,
  request: Request = {},
): Promise<Set<SongId>> {
  const { chosen, viewer = Viewer.of(people, profile) } = request;
  const hidden = GROUPS.flatMap((what) => viewer.hiddenBy(profile, what));
  const groups = await Promise.all(hidden.map((one) => tracksIn(one, people, library)));
  const computers = viewer.hiddenBy(profile, 'computer').map(({ id }) => id as PeerId);
  if (groups.length + computers.length === 0) return new Set();

  const picked = (chosen?.() ?? []).map((song) => library.recordings.trackOf(song));
  const isChosen = (group: ReadonlySet<SongId>): boolean => picked.length > 0 && picked.every((id) => group.has(id));
  const tracks = new Set(groups.flatMap((group) => (isChosen(group) ? [] : [...group])));
  for (const track of tracksOnlyOn(computers, library)) tracks.add(track);
  // A choice that is on a hidden computer, or spread over several groups, must still play.
  if (isChosen(tracks)) for (const track of picked) tracks.delete(track);
  return tracks;
}

/** The ids of the albums that have nothing but these tracks. */
export function albumsWithOnly(tracks: ReadonlySet<SongId>, library: Library): Set<string> {
  const albums = new Set<Album>([...tracks].flatMap((track) => albumOrOthersWith(library, track) ?? []));
  return new Set([...albums].flatMap(({ id, songs }) => ([...songs].every((song) => tracks.has(song.id)) ? id : [])));
}

interface LeftOut {
  readonly refused: ReadonlySet<SongId>;
  readonly hidden: ReadonlySet<SongId>;
  /** The tracks of all other libraries are left out. */
  readonly libraries: LibraryScope;
}

/** Everything that is left out for one person. */
export class Unwanted {
  readonly #leftOut: LeftOut;
  readonly #library: Library;
  readonly #isCovered: ScopeTests['track'] | undefined;

  /** @param profile undefined to leave out nothing but other libraries */
  static async of(
    people: People,
    profile: Profile | undefined,
    library: Library,
    request?: Request,
  ): Promise<Unwanted> {
    const refused = profile ? refusedRecordings(people, profile, library) : new Set<SongId>();
    const hidden = profile ? await hiddenTracks(people, profile, library, request) : new Set<SongId>();
    const libraries = request?.libraries ?? librariesToPickFrom(people, profile, library);
    return new Unwanted({ refused, hidden, libraries }, library);
  }

  private constructor(leftOut: LeftOut, library: Library) {
    this.#leftOut = leftOut;
    this.#library = library;
    this.#isCovered = hasEverything(leftOut.libraries, library) ? undefined : within(library, leftOut.libraries).track;
  }

  /** The recordings that may not be picked from any album. To ask about a few songs, prefer `hasRecording`. */
  get recordings(): SetUnion<SongId> {
    const { refused, hidden, libraries } = this.#leftOut;
    const wholeHidden = new Set(recordingsWithOnly(hidden, (track) => this.#hasTrack(track), this.#library));
    return new SetUnion(recordingsOutside(libraries, this.#library), refused, wholeHidden);
  }

  /** The same as a plain set, which can be sent to another process. For a small library, it has nearly all songs. */
  listRecordings(): Set<SongId> {
    const { songs, recordings } = this.#library;
    return this.recordings.toSet(Iterator.from(songs).map(({ id }) => recordings.idOf(id)));
  }

  /** Whether a song may not be picked from any album. */
  hasRecording(song: SongId): boolean {
    const { recordings } = this.#library;
    if (this.#leftOut.refused.has(recordings.idOf(song))) return true;
    return recordings.tracksOf(song).every((track) => this.#hasTrack(track));
  }

  has(song: SongId): boolean {
    return this.hasRecording(song) || this.#isOnHiddenAlbum(song);
  }

  /** The same recording on an album that may be picked, if this song's album is hidden or in another library. */
  onWantedAlbum(song: SongId): SongId {
    if (!this.#isOnHiddenAlbum(song)) return song;
    return this.#library.recordings.tracksOf(song).find((track) => !this.#hasTrack(track)) ?? song;
  }

  #isOnHiddenAlbum(song: SongId): boolean {
    return this.#hasTrack(this.#library.recordings.trackOf(song));
  }

  #hasTrack(id: SongId): boolean {
    if (this.#leftOut.hidden.has(id)) return true;
    if (!this.#isCovered) return false;
    const track = this.#library.trackAt(this.#library.entry(id)?.row ?? 0);
    return track !== undefined && !this.#isCovered(track);
  }
}
