// Finds the songs of one smart playlist. After a change, only the songs that it concerns are tested again.
import type { SongId } from '../../lib/ids.ts';
import type { Steps } from '../../lib/async/in-turns.ts';
import { updateSorted } from '../../lib/collections/sorted-update.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { changedRows as rowsWithOtherLibraries, type LibraryScope, within } from './libraries.ts';
import { limitOf, type Moment, Selection } from '../user-data/playlists/smart/evaluate.ts';
import { differences, factsFor, type Listening } from './smart-facts.ts';
import { remembering } from '../../lib/collections/remembering.ts';
import type { Rules } from '../user-data/playlists/smart/rules.ts';
import { usesAny, usesGroupMarks, usesTotals } from '../user-data/playlists/smart/sources.ts';

const SONGS_PER_STEP = 1_024;
/** An update cannot be interrupted, so a larger change gets a new pass over the library instead. */
const UPDATED_MAX = 256;

export interface Search extends Moment {
  readonly library: Library;
  readonly listening: Listening;
  readonly rules: Rules;
  /** The libraries to search. Other songs count for nothing, not even for a percentage. Default: all. */
  readonly scope?: LibraryScope | undefined;
}

/** The result of a search, with what the next one needs to update it. A row is a track's number in the library. */
export interface Matches {
  readonly listening: Listening;
  /** The state of the library when the search began. */
  readonly version: number;
  /** The state of the links between tracks and recordings. If it changes, the search has to start over. */
  readonly linksVersion: number;
  /** The rows of all tracks that fit, in order, including those beyond the limit. */
  readonly rows: readonly number[];
  /** The recording of each row whose recording is on several albums. */
  readonly shared: ReadonlyMap<number, SongId>;
  readonly songs: readonly SongId[];
}

type Tracks = Pick<Matches, 'rows' | 'shared'>;

/** @param before the result for the same library, scope, rules and day */
export function* findMatches(search: Search, before?: Matches): Steps<Matches> {
  const { library, listening } = search;
  const state = { listening, version: library.version, linksVersion: library.recordings.linksVersion };
  const changed = before && changedRows(search, before);
  const tracks = before && changed ? updated(search, before, changed) : yield* testAll(search);
  const songs = before && tracks.rows === before.rows ? before.songs : yield* songsOf(search, tracks);
  return { ...state, ...tracks, songs };
}

/** The rows whose facts may have changed; undefined if there are too many, or they are not known. */
function changedRows({ library, listening, rules, scope }: Search, before: Matches): ReadonlySet<number> | undefined {
  const changes = library.changesSince(before.version);
  if (changes === undefined || library.recordings.linksVersion !== before.linksVersion) return undefined;

  const recordings = differences(before.listening, listening);
  if (recordings === undefined || changes.songs.size + recordings.length > UPDATED_MAX) return undefined;

  const tracks = recordings.flatMap((id) => library.recordings.tracksOf(id)).flatMap((id) => library.song(id) ?? []);
  const rows = new Set([...changes.songs, ...tracks.map(({ row }) => row)]);
  if (scope || usesAny(rules, 'library')) for (const row of rowsWithOtherLibraries(changes)) rows.add(row);
  if (usesTotals(rules) || usesGroupMarks(rules)) {
    const played = tracks.flatMap(({ album, artists }) => [album?.of, ...artists.map(({ of }) => of)]);
    for (const group of new Set([...changes.albums, ...changes.artists, ...played]))
      for (const { row } of group?.songs ?? []) rows.add(row);
  }
  return rows.size > UPDATED_MAX ? undefined : rows;
}

function updated(search: Search, before: Tracks, changed: ReadonlySet<number>): Tracks {
  const { library, listening, rules, scope } = search;
  const selection = new Selection(rules, search);
  const factsOf = factsFor(library, listening);
  const factsAt = remembering((row: number) => factsOf(library.trackAt(row) as LibrarySong));
  const numberAt = remembering((row: number) => selection.add(factsAt(row)));

  const isInScope = within(library, scope).track;
  const includes = (row: number): boolean => {
    const track = library.trackAt(row);
    return track !== undefined && isInScope(track) && selection.fits(factsAt(row));
  };
  const compare = (a: number, b: number): number => selection.compare(numberAt(a), numberAt(b));
  const rows = updateSorted(before.rows, changed, { includes, compare });
  if (rows === before.rows) return { rows, shared: before.shared };

  const shared = new Map(before.shared);
  for (const row of changed) {
    const recording = includes(row) && factsAt(row).sharedRecording;
    if (recording) shared.set(row, recording);
    else shared.delete(row);
  }
  return { rows, shared };
}

/** Visits each track of the scope. The views don't follow changes, so they must not be kept. */
export function* visitingScope({ library, scope }: Search, visit: (track: LibrarySong) => void): Steps<void> {
  let visited = 0;
  let isInScope = within(library, scope).track;
  for (const track of library.glanceAtTracks()) {
    if (isInScope(track)) visit(track);
    if (++visited % SONGS_PER_STEP !== 0) continue;
    yield;
    // The test of a scope is only valid until the library changes.
    isInScope = within(library, scope).track;
  }
}

/** Songs that change between two steps are put right by the next update. */
function* testAll(search: Search): Steps<Tracks> {
  const { library, listening, rules } = search;
  const selection = new Selection(rules, search);
  const factsOf = factsFor(library, listening);

  const found: number[] = [];
  const shared = new Map<number, SongId>();
  yield* visitingScope(search, (song) => {
    const facts = factsOf(song);
    if (!selection.fits(facts)) return;
    found[selection.add(facts)] = song.row;
    if (facts.sharedRecording) shared.set(song.row, facts.sharedRecording);
  });

  // The selection sorts the indexes that `add` returned.
  const sortedIndexes = yield* selection.sorted();
  const rowAtRank = (rank: number): number => found[sortedIndexes[rank] as number] as number;
  return { rows: found.map((_, rank) => rowAtRank(rank)), shared };
}

/** Applies the limit. Of the tracks of one recording, the first is kept. */
function* songsOf({ library, rules }: Search, { rows, shared }: Tracks): Steps<SongId[]> {
  const unseen = new Set(shared.values());
  const limit = limitOf(rules, rows.length - shared.size + unseen.size);

  const songs: SongId[] = [];
  for (const row of rows) {
    if (songs.length >= limit) break;
    const song = library.trackAt(row);
    if (song === undefined) continue;

    const recording = shared.get(row);
    if (recording !== undefined) {
      if (!unseen.has(recording)) continue;
      unseen.delete(recording);
    }
    if (songs.push(song.id) % SONGS_PER_STEP === 0) yield;
  }
  return songs;
}
