// The index of all artists, which apps load whenever they open. A large library's takes a second to write, so each
// artist's entry is kept as bytes until that artist changes. Kept entries are shared between people: those of artists
// that the person has liked or rated are written again for each request.
import { inTurns, type Steps } from '../../../lib/async/in-turns.ts';
import type { ArtistJson } from '../../../lib/api/library.ts';
import type { Artist } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import { NO_ARTIST } from '../../../storage/library/other-songs.ts';
import { grown } from '../../../storage/library/search/arena.ts';
import { toArtistJson } from '../../library/album-json.ts';
import { selectArtists } from '../../library/artists.ts';
import { musicOutside } from '../../library/folders/music-outside.ts';
import { changedArtists, following, followingByKey } from '../../library/following.ts';
import { hasWholeArtist, type LibraryScope, scopeKey, SCOPES_MAX } from '../../library/libraries.ts';
import { selectAlbums } from '../../library/selections.ts';
import type { Call } from './endpoint.ts';
import { artistShown } from './to-subsonic.ts';
import type { Content } from './response.ts';
import { xmlElementOf } from './format/xml.ts';
import { compareSortTexts, headingOf } from '../../../lib/music/collation.ts';
import { sortText } from '../../../lib/music/names.ts';
import { isPartOf, partSuffixOf, type Tree } from './folder-ids.ts';
import type { Subfolder } from './folders.ts';

/** A few milliseconds of work. */
const WRITTEN_PER_STEP = 256;
const COPIED_PER_STEP = 16_384;
const PAGE_BYTES = 64 * 1024;

/** Guests of single songs are not in the index. They are found by searching. */
export const hasAlbums = ({ albums, otherSongs }: ArtistJson): boolean => albums > 0 || Boolean(otherSongs);

/** Stands for the albums and songs that name no artist. */
export function unknownArtistIn(library: Library, libraries: LibraryScope | undefined): ArtistJson {
  const albums = selectAlbums(library, 'name', { otherSongs: true, artist: NO_ARTIST, libraries }).length;
  return { id: NO_ARTIST, name: '', albums, songs: 0, cover: null };
}

const letterOf = ({ sort = '' }: ArtistJson): string => headingOf(sort);

/** The numbers kept for each entry: the page (buffer) that holds its bytes, their start and end, its letter, and the
 *  offset for its picture's address. Pages count from 1, so that 0 means "not written". */
const CELL = { page: 0, start: 1, end: 2, letter: 3, imageAt: 4 } as const;
const CELLS = 5;

/** Kept entries lack the start of their picture's address, which differs from app to app and is inserted after this
 *  pattern. An artist's name can't match the pattern, because quotes in names are escaped. */
const BEFORE_IMAGE = /"artistImageUrl":"| artistImageUrl="/;

/** Adjacent entries, which are copied together. */
interface Run {
  readonly page: Buffer;
  readonly start: number;
  end: number;
}

const runOf = (text: string): Run => {
  const page = Buffer.from(text);
  return { page, start: 0, end: page.length };
};

/** Written entries, by the rows of their artists. Bytes are only appended, so a run stays valid. */
class Entries {
  readonly #pages: Buffer[] = [Buffer.alloc(0), Buffer.alloc(0)];
  readonly #letters: string[] = [];
  #cells: Uint32Array = new Uint32Array(CELLS);
  #end = 0;
  #outdatedBytes = 0;

  /** Whether outdated entries fill more than about half of the pages. */
  get isWasteful(): boolean {
    return 2 * this.#outdatedBytes > this.#pages.length * PAGE_BYTES;
  }

  has(row: number): boolean {
    return this.#cell(row, CELL.page) !== 0;
  }

  set(row: number, letter: string, text: string): void {
    const bytes = Buffer.byteLength(text);
    if (this.#end + bytes > (this.#pages.at(-1) as Buffer).length) {
      this.#pages.push(Buffer.alloc(Math.max(bytes, PAGE_BYTES)));
      this.#end = 0;
    }

    const start = this.#end;
    this.#end += (this.#pages.at(-1) as Buffer).write(text, start);

    if (this.#letters.lastIndexOf(letter) < 0) this.#letters.push(letter);
    this.#cells = grown(this.#cells, (row + 1) * CELLS);
    const image = BEFORE_IMAGE.exec(text);
    const imageAt = image ? start + Buffer.byteLength(text.slice(0, image.index) + image[0]) : 0;
    this.#cells.set(
      [this.#pages.length - 1, start, this.#end, this.#letters.lastIndexOf(letter), imageAt],
      row * CELLS,
    );
  }

  delete(row: number): void {
    this.#outdatedBytes += this.#cell(row, CELL.end) - this.#cell(row, CELL.start);
    this.#cells.fill(0, row * CELLS, (row + 1) * CELLS);
  }

  /** Appends an entry to the runs of its letter, unless it is empty. */
  appendTo(runsOf: (letter: string) => Run[], row: number, imageBase: Run): void {
    const start = this.#cell(row, CELL.start);
    const end = this.#cell(row, CELL.end);
    if (start === end) return;

    const page = this.#pages[this.#cell(row, CELL.page)] as Buffer;
    const runs = runsOf(this.#letters[this.#cell(row, CELL.letter)] as string);
    const last = runs[runs.length - 1];
    const imageAt = this.#cell(row, CELL.imageAt);
    if (last?.page === page && last.end === start) last.end = imageAt || end;
    else runs.push({ page, start, end: imageAt || end });
    if (imageAt !== 0) runs.push(imageBase, { page, start: imageAt, end });
  }

  #cell(row: number, cell: number): number {
    return this.#cells[row * CELLS + cell] ?? 0;
  }
}

const keptEntries = (): ((library: Library) => Entries) =>
  following({
    build: () => new Entries(),
    update: (entries, changes) => {
      for (const { row } of changedArtists(changes)) entries.delete(row);
      return entries.isWasteful ? new Entries() : entries;
    },
  });

/** The entries that only count some libraries, or whose ids have a suffix. Each scope has some with and some without. */
function keptPartialEntries(): (library: Library, key: string) => Entries {
  const kept = followingByKey<Entries>(2 * SCOPES_MAX);
  const build = (): Entries => new Entries();
  return (library, key) => kept(library, key, { build, update: build });
}

/** The syntax of the index in each format. Letters need no escaping. Every entry starts with the separator, which is
 *  cut from the first entry under each letter. */
const SYNTAXES = {
  json: {
    entriesOf: keptEntries(),
    partialEntriesOf: keptPartialEntries(),
    entry: (artist: Content) => `,${JSON.stringify(artist)}`,
    separator: ',',
    ampersand: '&',
    aroundLetter: (letter: string) => [`{"name":"${letter}","artist":[`, ']}'] as const,
    aroundAll: ['[', ']'],
  },
  xml: {
    entriesOf: keptEntries(),
    partialEntriesOf: keptPartialEntries(),
    entry: (artist: Content) => xmlElementOf('artist', artist),
    separator: '',
    ampersand: '&amp;',
    aroundLetter: (letter: string) => [`<index name="${letter}">`, '</index>'] as const,
    aroundAll: ['', ''],
  },
} as const;

/** For `getIndexes`: the top shown folders, and the tree that decides which artists are listed beside them. */
export interface ShownIndex {
  readonly folders: readonly Subfolder[];
  readonly tree: Tree;
}

/** The bytes of the field `index`: artists under their first letters. @param imageBase see `artistImageBase` */
export async function artistIndex(
  call: Call,
  kind: keyof typeof SYNTAXES,
  imageBase: string,
  shown?: ShownIndex,
): Promise<Buffer[]> {
  const { entriesOf, partialEntriesOf, entry, separator, ampersand, aroundLetter, aroundAll } = SYNTAXES[kind];
  const imageRun = runOf(imageBase.replaceAll('&', ampersand));

  const libraries = call.scope.listed;
  const { catalog, people } = await call.peer.session();
  await people.settled();
  const library = await catalog.library();
  const { profile } = call.who;

  const letters = new Map<string, Run[]>();
  const runsOf = (letter: string): Run[] => letters.getOrInsert(letter, []);

  const outside = shown && !shown.tree.view.isEmpty ? musicOutside(shown.tree.view) : undefined;
  // Without shown folders or a chosen library, every entry holds its whole artist.
  const tree = outside || shown?.tree.chosen.length ? shown?.tree : undefined;
  const partSuffix = tree ? partSuffixOf(tree) : '';
  const suffixOf = (id: string): string => (tree && isPartOf(tree, id) ? partSuffix : '');

  const textOf = (artist: Content, suffix: string): string =>
    entry(suffix === '' ? artist : { ...artist, id: `${artist['id'] as string}${suffix}` });

  const addPersonal = (artist: ArtistJson): void => {
    if (!hasAlbums(artist)) return;
    const text = textOf(artistShown({ people, profile }, artist, imageBase), suffixOf(artist.id));
    runsOf(letterOf(artist)).push(runOf(text));
  };

  function* addAll(artists: readonly Artist[]): Steps<void> {
    const marks = [...people.stars.artistsOf(profile), ...people.ratings.artistsOf(profile)];
    const marked = new Set(marks.map(({ id }) => library.artist(id)?.row));

    /** Returns the position at which to continue. */
    const addSome = (start: number): number => {
      const whole = entriesOf(library);
      const partial = new Map<string, Entries>();
      const partialWith = (suffix: string): Entries => partialEntriesOf(library, `${scopeKey(libraries)} ${suffix}`);
      const end = Math.min(artists.length, start + COPIED_PER_STEP);
      let at = start;
      for (let written = 0; at < end && written < WRITTEN_PER_STEP; at++) {
        const artist = artists[at] as Artist;
        if (outside && !outside.isListed(artist.id)) continue;
        if (marked.has(artist.row)) {
          addPersonal(toArtistJson(artist, library, libraries));
          written += 1;
          continue;
        }

        const suffix = tree ? suffixOf(artist.id) : '';
        const isWhole = suffix === '' && hasWholeArtist(library, libraries, artist);
        const entries = isWhole ? whole : partial.getOrInsertComputed(suffix, partialWith);
        if (!entries.has(artist.row)) {
          const json = toArtistJson(artist, library, libraries);
          const text = hasAlbums(json) ? textOf(artistShown(undefined, json, ''), suffix) : '';
          entries.set(artist.row, letterOf(json), text);
          written += 1;
        }
        entries.appendTo(runsOf, artist.row, imageRun);
      }
      return at;
    };

    for (let at = addSome(0); at < artists.length; at = addSome(at)) yield;
  }

  function* addFolders(folders: readonly Subfolder[]): Steps<void> {
    for (const [i, folder] of folders.entries()) {
      runsOf(headingOf(sortText(folder.name))).push(runOf(entry(folder)));
      if ((i + 1) % WRITTEN_PER_STEP === 0) yield;
    }
  }

  if (shown) await inTurns(addFolders(shown.folders));
  await inTurns(addAll(selectArtists(library, { libraries, albumArtists: libraries !== undefined })));
  if (outside?.isListed(NO_ARTIST) ?? true) addPersonal(unknownArtistIn(library, libraries));

  // Artists arrive in order, but folders may have started letters that come later.
  const inOrder = outside ? [...letters].sort(([a], [b]) => compareSortTexts(a, b)) : [...letters];
  const parts = inOrder.flatMap(([letter, runs], i) => {
    const [open, close] = aroundLetter(letter);
    const entries = runs.map(({ page, start, end }, k) => page.subarray(start + (k === 0 ? separator.length : 0), end));
    return [Buffer.from(i === 0 ? open : separator + open), ...entries, Buffer.from(close)];
  });
  return [Buffer.from(aroundAll[0]), ...parts, Buffer.from(aroundAll[1])];
}
