// The songs that the entries of a playlist file are compared with: files on this disk by their paths, and songs of all
// machines by their tags.
import { dirname, join } from 'node:path';
import type { SongId } from '../../../../lib/ids.ts';
import { CUE_FRAMES_PER_SECOND, type FileDescription } from '../../../../lib/music/song.ts';
import type { FileStore } from '../../../../storage/file-store.ts';
import type { Artist, LibrarySong } from '../../../../storage/library/album-artist-genre.ts';
import type { Catalog } from '../../../../storage/library/catalog.ts';
import { cueTrackId } from '../../../../storage/library/entries.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { plainName, splitDisc } from '../../../../lib/music/names.ts';
import { bothSpellings } from '../../../../lib/music/typed-letters.ts';
import { artistIdOf } from '../../../../storage/library/names.ts';
import { groupBy } from '../../../../lib/collections/group-by.ts';
import { remembering } from '../../../../lib/collections/remembering.ts';
import { artistsByName, keysOf, latinKeysOf, latinName } from './artist-names.ts';
import { isSheetPath } from './location.ts';
import { mainTitle, readTitle } from './store-title.ts';

export interface KnownSong {
  readonly song: SongId;
  readonly title: string;
  readonly artist: string;
  readonly album: string;
  /** The Latin spelling of an album name in another script. */
  readonly latinAlbum?: string;
  readonly advisory?: string | undefined;
  readonly durationMs: number;
  /** Set for a song that was found by its path. */
  readonly sizeBytes?: number;
}

/** A track of a cue sheet. */
export interface KnownTrack extends KnownSong {
  readonly number: number;
  readonly startMs: number;
  readonly tracksInSheet: number;
}

/** A whole file, with its tracks if a cue sheet divides it. */
export interface KnownFileSong extends KnownSong {
  readonly tracks?: readonly KnownTrack[];
  /** Set for a sheet that divides several files, so that no one song holds all of it. */
  readonly hasSeveralFiles?: boolean;
}

export interface KnownSongs {
  /** Paths of all music files on this disk, some at a time. */
  paths(): AsyncIterable<readonly string[]>;
  /** Paths of the cue sheets that divide files on this disk. */
  sheets(): Promise<Iterable<string>>;
  /** @param path of a music file or a cue sheet */
  at(path: string): Promise<KnownFileSong | undefined>;
  /** The song with this id, on any computer. */
  withId(id: SongId): KnownSong | undefined;
  /** Songs by any of these artists with this title, in any version. A call takes microseconds. */
  titled(tags: { readonly artist: string; readonly title: string }): readonly KnownSong[];
  /** Like `titled`, but ignores subtitles. */
  readonly withMainTitle: KnownSongs['titled'];
  /** Songs whose file has this size, on any computer. */
  sized(bytes: number): readonly KnownSong[];
  /** Songs with all of these words. A call takes a millisecond. */
  search(words: string): Promise<readonly KnownSong[]>;
}

/** Songs that one search returns. The right one is among the first, or too many have that name to tell them apart. */
const SEARCHED_SONGS = 10;

const knownSong = ({ song, tags: { title, artist, album }, durationMs }: FileDescription): KnownSong => ({
  song,
  title,
  artist,
  album,
  durationMs,
});

function knownTrack(track: FileDescription, i: number): KnownTrack {
  return {
    ...knownSong(track),
    song: cueTrackId(track.song, i + 1),
    number: track.tags.track,
    startMs: ((track.excerpt?.startFrames ?? 0) * 1_000) / CUE_FRAMES_PER_SECOND,
    tracksInSheet: track.details.tracks,
  };
}

/** A song's credit, with those of its artists in Latin letters that the wanted credit spells that way. */
function creditLike(wanted: string, song: LibrarySong): string {
  return song.artists.reduce((credit, { of, text }) => {
    const latin = new Set(latinKeysOf(of).filter((key) => keysOf(wanted).has(key)));
    return latin.size > 0 ? credit.replace(text, () => [...latin].join(', ')) : credit;
  }, song.credit.text);
}

export interface KnownSongsOptions {
  readonly files: Pick<FileStore, 'paths' | 'pathsWithCue' | 'get'>;
  readonly catalog: Pick<Catalog, 'library' | 'search'>;
}

/** The artists that a credit may mean. */
interface CreditedArtists {
  /** The artist whose name is the whole credit. */
  readonly exact: Artist | undefined;
  /** All of them, the exact one first. */
  readonly artists: readonly Artist[];
}

interface SpelledSong {
  readonly song: LibrarySong;
  /** The song's title, or its Latin spelling. */
  readonly spelled: string;
}

/** Reduces a title to the part that is compared. */
type TitleKey = (title: string) => string;

/** An artist's songs by the keys of their titles. A title in another script is also listed by its Latin spelling. */
function songsByTitle(artist: Artist, keyOf: TitleKey): ReadonlyMap<string, readonly SpelledSong[]> {
  const titles = new Map<string, SpelledSong[]>();
  for (const song of artist.songs) {
    const latin = latinName(song.title, () => song.furtherDetails.sort.title);
    for (const spelled of latin === '' ? [song.title] : [song.title, latin]) {
      const listed = { song, spelled };
      for (const key of bothSpellings(spelled).map(keyOf)) {
        const namesakes = titles.get(key);
        if (namesakes) namesakes.push(listed);
        else titles.set(key, [listed]);
      }
    }
  }
  return titles;
}

/** Makes a function that finds songs by artist and title. It indexes an artist's songs when they are first needed. */
function titleFinder(artistsOf: (credit: string) => CreditedArtists, keyOf: TitleKey): KnownSongs['titled'] {
  const titlesOf = remembering((artist: Artist) => songsByTitle(artist, keyOf));

  return ({ artist, title }) => {
    const { exact, artists } = artistsOf(artist);
    if (artists.length === 0) return [];

    const keys = bothSpellings(title).map(keyOf);
    return artists.flatMap((one) =>
      [...new Set(keys.flatMap((key) => titlesOf(one).get(key) ?? []))].map(({ song, spelled }) => ({
        song: song.id,
        title: spelled,
        artist: one === exact ? artist : creditLike(artist, song),
        album: song.album?.text ?? '',
        latinAlbum: latinName(song.albumTags.name, () => song.albumTags.sort),
        advisory: song.isExplicit ? 'explicit' : song.albumTags.explicit,
        durationMs: song.durationMs,
      })),
    );
  };
}

/** The same audio may be on several albums, and a file stands for the track on the album in its own tags. */
function trackOfFile({ song, tags }: FileDescription, library: Library): SongId | undefined {
  const album = plainName(splitDisc(tags.album).album);
  const isOnAlbum = (id: SongId): boolean => plainName(library.song(id)?.album?.text ?? '') === album;
  return [song, ...library.recordings.tracksOf(song)].find(isOnAlbum);
}

/** The paths of the files that each cue sheet divides, by the sheet's path. */
async function filesBySheet(files: KnownSongsOptions['files']): Promise<ReadonlyMap<string, readonly string[]>> {
  const bySheet = new Map<string, string[]>();
  for (const path of await files.pathsWithCue()) {
    const { sidecars, cue } = (await files.get(path)) ?? {};
    const name = sidecars?.sheet;
    if (name === undefined || !cue?.tracks.length) continue;
    const sheet = join(dirname(path), name);
    bySheet.set(sheet, [...(bySheet.get(sheet) ?? []), path]);
  }
  return bySheet;
}

export async function knownSongs({ files, catalog }: KnownSongsOptions): Promise<KnownSongs> {
  const library = await catalog.library();
  const byName = await artistsByName(library);
  const artistsOf = remembering((credit: string): CreditedArtists => {
    // The id also finds an artist whose name was edited.
    const exact = library.artist(artistIdOf(credit));
    const others = [...keysOf(credit)].flatMap(byName);
    return { exact, artists: [...new Set(exact ? [exact, ...others] : others)] };
  });

  const fileAt = async (path: string): Promise<KnownFileSong | undefined> => {
    const { description, cue, sizeBytes = 0 } = (await files.get(path)) ?? {};
    if (!description) return undefined;
    const song = trackOfFile(description, library);
    const tracks = cue?.tracks.map(knownTrack);
    return { ...knownSong(description), sizeBytes, ...(song && { song }), ...(tracks && { tracks }) };
  };

  let bySheet: ReturnType<typeof filesBySheet> | undefined;
  const sheets = (): ReturnType<typeof filesBySheet> => (bySheet ??= filesBySheet(files));
  const sheetAt = async (path: string): Promise<KnownFileSong | undefined> => {
    const divided = await Promise.all(((await sheets()).get(path) ?? []).map(fileAt));
    // An album that is there in two formats has each track twice.
    const byNumber = new Map(divided.flatMap((file) => file?.tracks ?? []).map((track) => [track.number, track]));
    const tracks = [...byNumber.values()].sort((a, b) => a.number - b.number);
    const file = divided.at(-1);
    return file && { ...file, tracks, hasSeveralFiles: tracks.length > (file.tracks?.length ?? 0) };
  };

  let bySize: ReadonlyMap<number, readonly LibrarySong[]> | undefined;
  return {
    paths: () => files.paths(),
    sheets: async () => (await sheets()).keys(),
    at: (path) => (isSheetPath(path) ? sheetAt(path) : fileAt(path)),
    withId(id) {
      const song = library.song(id);
      if (song === undefined) return undefined;
      const { title, credit, album, durationMs } = song;
      return { song: id, title, artist: credit.text, album: album?.text ?? '', durationMs };
    },
    titled: titleFinder(artistsOf, (title) => readTitle(title).name),
    withMainTitle: titleFinder(artistsOf, mainTitle),
    sized(bytes) {
      bySize ??= groupBy([...library.allEntries()], (song) => song.sizeBytes);
      return (bySize.get(bytes) ?? [])
        .filter((song) => song.exists)
        .map(({ storedId, tags, durationMs }) => ({ ...tags, song: storedId, durationMs }));
    },
    async search(words) {
      const { songs } = await catalog.search(words, { limit: SEARCHED_SONGS, offset: 0 });
      // One song may have other tags on another machine.
      return songs.flatMap(({ id, shown, files }) =>
        (shown.description.excerpt ? [shown] : files).map(({ description }) => ({
          ...knownSong(description),
          song: id,
        })),
      );
    },
  };
}
