// The index of all artists and top folders, which apps load whenever they open. A large library's takes a second to
// write, so each entry is kept as bytes: an artist's until that artist changes, and a folder's as long as its view.
// Kept entries are shared between people, so those that the person has liked or rated are written for each request.
import { LRUCache } from 'lru-cache';
import { inTurns, type Steps } from '../../../lib/async/in-turns.ts';
import type { ArtistJson } from '../../../lib/api/library.ts';
import type { Artist } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import { NO_ARTIST } from '../../../storage/library/other-songs.ts';
import { toArtistJson } from '../../library/album-json.ts';
import { selectArtists } from '../../library/artists.ts';
import type { Directory } from '../../library/folders/directories.ts';
import type { FolderView } from '../../library/folders/folder-view.ts';
import { musicOutside } from '../../library/folders/music-outside.ts';
import { changedArtists, following, followingByKey } from '../../library/following.ts';
import { hasWholeArtist, type LibraryScope, scopeKey, SCOPES_MAX } from '../../library/libraries.ts';
import { selectAlbums } from '../../library/selections.ts';
import type { Call } from './endpoint.ts';
import { artistShown, marksShown } from './to-subsonic.ts';
import type { Content } from './response.ts';
import { xmlElementOf } from './format/xml.ts';
import { compareSortTexts, headingOf } from '../../../lib/music/collation.ts';
import { sortText } from '../../../lib/music/names.ts';
import { type Folder, folderAt, isPartOf, partSuffixOf, type Tree } from './folder-ids.ts';
import { subfolderShown, subjectOf } from './folders.ts';
import { Entries, type Run, runOf } from './index-entries.ts';

/** A few milliseconds of work. */
const WRITTEN_PER_STEP = 256;
const COPIED_PER_STEP = 16_384;

/** Guests of single songs are not in the index. They are found by searching. */
export const hasAlbums = ({ albums, otherSongs }: ArtistJson): boolean => albums > 0 || Boolean(otherSongs);

/** Stands for the albums and songs that name no artist. */
export function unknownArtistIn(library: Library, libraries: LibraryScope | undefined): ArtistJson {
  const albums = selectAlbums(library, 'name', { otherSongs: true, artist: NO_ARTIST, libraries }).length;
  return { id: NO_ARTIST, name: '', albums, songs: 0, cover: null };
}

const letterOf = ({ sort = '' }: ArtistJson): string => headingOf(sort);
const letterOfFolder = ({ name }: Folder): string => headingOf(sortText(name));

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

/** The contents of a folder tree's index. */
interface TreeIndex {
  /** The top folders. Their positions are the keys of `subjects` and `entries`. */
  readonly directories: readonly Directory[];
  /** The album or artist whose marks each folder shows. It is filled in when the folder's entry is first written. */
  readonly subjects: (string | undefined)[];
  readonly entries: Record<keyof typeof SYNTAXES, Entries>;
  /** The artists who are listed beside the folders, and those of them whose entry holds only a part of their music. */
  readonly artists: readonly Artist[];
  readonly partial: ReadonlySet<Artist>;
}

const artistsWithin = (library: Library, libraries: LibraryScope | undefined): readonly Artist[] =>
  selectArtists(library, { libraries, albumArtists: libraries !== undefined });

function newTreeIndex(tree: Tree): TreeIndex {
  const { view } = tree;
  const artists = artistsWithin(view.library, view.scope).filter(({ id }) => musicOutside(view).isListed(id));
  return {
    directories: [...view.foldersIn(view.top), ...(view.rowsIn(view.top).length > 0 ? [view.top] : [])],
    subjects: [],
    entries: { json: new Entries(), xml: new Entries() },
    artists,
    partial: new Set(artists.filter(({ id }) => isPartOf(tree, id))),
  };
}

/** A view covers one scope, and is replaced when the tree or the library changes. */
const treeIndexes = new WeakMap<FolderView, LRUCache<string, TreeIndex>>();

function treeIndexOf(tree: Tree): TreeIndex {
  // The ids in an index end with the libraries that the app has chosen.
  const byChoice = treeIndexes.getOrInsertComputed(tree.view, () => new LRUCache({ max: SCOPES_MAX }));
  const index = byChoice.get(tree.chosen.join()) ?? newTreeIndex(tree);
  byChoice.set(tree.chosen.join(), index);
  return index;
}

/** The bytes of the field `index`: artists under their first letters.
 *  @param imageBase see `artistImageBase`
 *  @param shown for `getIndexes`: the tree whose top folders are listed, beside the artists of all other music */
export async function artistIndex(
  call: Call,
  kind: keyof typeof SYNTAXES,
  imageBase: string,
  shown?: Tree,
): Promise<Buffer[]> {
  const { entriesOf, partialEntriesOf, entry, separator, ampersand, aroundLetter, aroundAll } = SYNTAXES[kind];
  const imageRun = runOf(imageBase.replaceAll('&', ampersand));

  const libraries = call.scope.listed;
  const { catalog, people } = await call.peer.session();
  await people.settled();
  const library = await catalog.library();
  const { profile } = call.who;
  const artistMarks = [...people.stars.artistsOf(profile), ...people.ratings.artistsOf(profile)];

  const letters = new Map<string, Run[]>();
  const runsOf = (letter: string): Run[] => letters.getOrInsert(letter, []);

  const outside = shown && !shown.view.isEmpty ? musicOutside(shown.view) : undefined;
  // Without shown folders or a chosen library, every entry holds its whole artist.
  const tree = outside || shown?.chosen.length ? shown : undefined;
  const treeIndex = tree && treeIndexOf(tree);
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
    const marked = new Set(artistMarks.map(({ id }) => library.artist(id)?.row));

    /** Returns the position at which to continue. */
    const addSome = (start: number): number => {
      const whole = entriesOf(library);
      const partial = new Map<string, Entries>();
      const partialWith = (suffix: string): Entries => partialEntriesOf(library, `${scopeKey(libraries)} ${suffix}`);
      const end = Math.min(artists.length, start + COPIED_PER_STEP);
      let at = start;
      for (let written = 0; at < end && written < WRITTEN_PER_STEP; at++) {
        const artist = artists[at] as Artist;
        if (marked.has(artist.row)) {
          addPersonal(toArtistJson(artist, library, libraries));
          written += 1;
          continue;
        }

        const suffix = treeIndex?.partial.has(artist) ? partSuffix : '';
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

  function* addFolders(tree: Tree, { directories, subjects, entries }: TreeIndex): Steps<void> {
    const albumMarks = [...people.stars.albumsOf(profile), ...people.ratings.albumsOf(profile)];
    const marked = new Set<string | undefined>([...artistMarks, ...albumMarks].map(({ id }) => id));
    const kept = entries[kind];

    let written = 0;
    for (const [i, directory] of directories.entries()) {
      if (!kept.has(i)) {
        const folder = folderAt(tree, directory);
        subjects[i] = subjectOf(folder);
        kept.set(i, letterOfFolder(folder), entry(subfolderShown(folder, directory)));
        if (++written % WRITTEN_PER_STEP === 0) yield;
      }

      if (!marked.has(subjects[i])) {
        kept.appendTo(runsOf, i, imageRun);
        continue;
      }

      const folder = folderAt(tree, directory);
      const marks = marksShown({ people, profile }, subjects[i] as string);
      runsOf(letterOfFolder(folder)).push(runOf(entry({ ...subfolderShown(folder, directory), ...marks })));
      if (++written % WRITTEN_PER_STEP === 0) yield;
    }
  }

  if (tree && treeIndex) await inTurns(addFolders(tree, treeIndex));
  await inTurns(addAll(treeIndex?.artists ?? artistsWithin(library, libraries)));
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
