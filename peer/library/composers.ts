// Finds the composers in the tags of the library's songs. Nothing is built until somebody asks for them.
import { visiting } from '../../lib/async/in-turns.ts';
import { compareSortTexts } from '../../lib/music/collation.ts';
import { groupBy } from '../../lib/collections/group-by.ts';
import { mostUsed } from '../../lib/music/most-used.ts';
import { plainName, sortText } from '../../lib/music/names.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { oldestFirst } from '../../storage/library/album-orders.ts';
import { isAudiobook } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import { findableWords } from '../../storage/library/matching.ts';
import { composerIdOf } from '../../storage/library/names.ts';
import { inPlayingOrder } from '../../storage/library/track-order.ts';
import { followingByKey, followingInSteps } from './following.ts';
import { type LibraryScope, scopeKey, within } from './libraries.ts';

export interface Composer {
  readonly id: string;
  /** The spelling that most of their songs use. */
  readonly name: string;
  readonly sort: string;
  /** The words by which they are found. */
  readonly words: string;
  /** Their tracks, as rows of the song table. */
  readonly rows: readonly number[];
}

/** The rows of the tracks that name a composer, by each spelling of the name. */
type Spellings = Map<string, number[]>;

function addTrack(spellings: Spellings, song: LibrarySong | undefined): void {
  // A book's composer tag names its narrator or its author.
  if (song === undefined || isAudiobook(song)) return;

  for (const name of song.furtherDetails.composers) {
    spellings.getOrInsert(name, []).push(song.row);
  }
}

const TRACKS_PER_STEP = 1_024;

/** Decoding a song's details is the slow part, so only changed songs are read again. */
const allSpellings = followingInSteps<Spellings>({
  *build(library) {
    const spellings: Spellings = new Map();
    yield* visiting(library.glanceAtTracks(), TRACKS_PER_STEP, (song) => addTrack(spellings, song));
    return spellings;
  },
  update(before, { songs: changed }, library) {
    const spellings: Spellings = new Map();
    for (const [name, rows] of before) {
      const unchanged = rows.filter((row) => !changed.has(row));
      if (unchanged.length > 0) spellings.set(name, unchanged);
    }

    for (const row of changed) addTrack(spellings, library.trackAt(row));
    return spellings;
  },
});

function listComposers(library: Library, scope: LibraryScope | undefined): readonly Composer[] {
  const isCovered = within(library, scope).track;
  const byPlainName = groupBy(allSpellings.of(library), ([name]) => plainName(name));

  const composers = [...byPlainName.values()].flatMap((spellings) => {
    const all = [...new Set(spellings.flatMap(([, rows]) => rows))];
    const rows = scope ? all.filter((row) => isCovered(library.glanceAtRow(row))) : all;
    if (rows.length === 0) return [];

    const name = mostUsed(spellings.map(([text, { length }]) => [text, length]));
    return { id: composerIdOf(name), name, sort: sortText(name), words: findableWords(name), rows };
  });
  return composers.sort((a, b) => compareSortTexts(a.sort, b.sort));
}

/** Enough for several people who browse different libraries at once. */
const LISTS_MAX = 4;
const lists = followingByKey<readonly Composer[]>(LISTS_MAX);

/** The composers who have songs in some libraries, by name. */
export async function composersOf(library: Library, scope: LibraryScope | undefined): Promise<readonly Composer[]> {
  await allSpellings.prepare(library);
  const build = (): readonly Composer[] => listComposers(library, scope);
  return lists(library, scopeKey(scope), { build, update: build });
}

/** A composer's songs: album by album, the oldest first, and then those that are on no album. */
export function songsBy({ rows }: Composer, library: Library): LibrarySong[] {
  const songs = rows.flatMap((row) => library.trackAt(row) ?? []);
  const byAlbum = groupBy(songs, ({ album }) => album?.of);
  const albums = [...byAlbum.keys()].filter((album) => album !== undefined).sort(oldestFirst);
  return [...albums, undefined].flatMap((album) => inPlayingOrder(byAlbum.get(album) ?? []));
}

/** The cover of the first of a composer's songs that has one. */
export function coverOf({ rows }: Composer, library: Library): string | null {
  for (const row of rows) {
    const song = library.trackAt(row);
    const cover = song?.album?.of.cover || song?.cover;
    if (cover) return cover;
  }
  return null;
}
