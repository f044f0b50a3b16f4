// Lists the candidates for a song's cover. The scanner records the id of the one that wins, and whoever serves that
// cover later goes through the same files until one has the id.
import { basename, dirname, extname, join } from 'node:path';
import { COVER_SAMPLE_FILES, PICTURE_BYTES_MAX } from '../../../lib/limits.ts';
import type { Cover } from '../../../lib/music/file-details.ts';
import { coverId } from '../../../lib/music/sidecars.ts';
import { PICTURE } from '../../../lib/pictures/picture-type.ts';
import { isHidden, type Problem } from '../folders/folder.ts';
import { isAudioExtension } from '../formats/formats.ts';
import { namesIn, readUpTo } from '../tags/beside-music.ts';
import {
  DISC,
  keyBeforeBrackets,
  GENERIC_FOLDERS,
  MIXED_FOLDERS,
  PART,
  UNKNOWN_ALBUM,
  UNKNOWN_ARTIST,
  VARIOUS,
} from '../tags/path-words.ts';
import { type AlbumOfFile, albumOfFile } from './album-of-file.ts';
import { choosePicture, type Examined, examineEmbedded, PictureFiles } from './choice.ts';
import {
  ARTIST_PICTURE,
  ARTWORK_FOLDER,
  isNamedAfter,
  type PictureName,
  pictureNamed,
  STANDARD_NAMES,
  WINDOWS_LARGE,
  WINDOWS_SMALL,
  wordsOf,
} from './picture-names.ts';

const stemOf = (name: string): string => basename(name, extname(name)).toLowerCase();
const isSong = (name: string): boolean => !isHidden(name) && isAudioExtension(extname(name).slice(1));
/** Whether a folder has a name such as "Music" or "Downloads", which says nothing about an album. */
const isGeneralFolder = (folder: string): boolean => GENERIC_FOLDERS.has(keyBeforeBrackets(basename(folder)));
const MIXED_NAMES = new Set([...GENERIC_FOLDERS, ...MIXED_FOLDERS, ...VARIOUS, ...UNKNOWN_ALBUM, ...UNKNOWN_ARTIST]);

/** The pictures of one folder. Each method returns paths, best first. */
class Pictures {
  readonly #folder: string;
  readonly #all: readonly PictureName[];
  readonly #artworkFolders: readonly string[];

  constructor(folder: string, names: readonly string[]) {
    const visible = names.filter((name) => !isHidden(name)).sort();
    this.#folder = folder;
    this.#all = visible.filter((name) => PICTURE.test(name)).map(pictureNamed);
    this.#artworkFolders = visible.filter((name) => ARTWORK_FOLDER.test(name));
  }

  static async in(folder: string): Promise<Pictures> {
    return new Pictures(folder, await namesIn(folder));
  }

  get isEmpty(): boolean {
    return this.#all.length + this.#artworkFolders.length === 0;
  }

  where(isWanted: (picture: PictureName) => boolean): string[] {
    const covers = this.#all.filter((picture) => !ARTIST_PICTURE.test(picture.name) && isWanted(picture));
    return covers.map(({ name }) => join(this.#folder, name));
  }

  standard(): string[] {
    return STANDARD_NAMES.flatMap((standard) => this.where(({ stem }) => stem === standard));
  }

  namedAfter(album: AlbumOfFile): string[] {
    return this.where((picture) => isNamedAfter(picture, album));
  }

  /** Pictures that are a front cover by their name or place, assuming that the folder holds one album. */
  async fronts(album: AlbumOfFile): Promise<string[]> {
    const artwork: Pictures[] = [];
    for (const folder of this.#artworkFolders.map((name) => join(this.#folder, name))) {
      const names = await namesIn(folder);
      // A folder called "Covers" with music in it is an album of its own.
      if (!names.some(isSong)) artwork.push(new Pictures(folder, names));
    }

    const folderName = wordsOf(basename(this.#folder));
    return [
      ...this.#labelledFronts(),
      ...this.where(({ words }) => words !== '' && words === folderName),
      ...artwork.flatMap((scans) => [...scans.standard(), ...scans.namedAfter(album), ...scans.#labelledFronts()]),
      ...this.where(({ name }) => WINDOWS_LARGE.test(name)),
      ...this.where(({ name }) => WINDOWS_SMALL.test(name)),
      ...artwork.flatMap((scans) => scans.onlyUnlabelled()),
    ];
  }

  /** The picture whose name says nothing, if there is exactly one. @param songs stems of songs with own pictures */
  onlyUnlabelled(songs: ReadonlySet<string> = new Set()): string[] {
    const unlabelled = this.where(({ shows, stem }) => shows === 'unknown' && !songs.has(stem));
    return unlabelled.length === 1 ? unlabelled : [];
  }

  /** Every picture that a release before 0.3 may have chosen without regard to the song. */
  formerChoices(): string[] {
    return this.#all.length === 1 ? this.#all.map(({ name }) => join(this.#folder, name)) : this.standard();
  }

  #labelledFronts(): string[] {
    return this.where(({ shows }) => shows === 'front');
  }
}

export interface SongCovers {
  readonly shown: Cover | null;
  /** The cover in the folder, even if the one in the tags is shown. */
  readonly file: { readonly id: string; readonly path: string } | null;
}

export class FolderCovers {
  readonly #folder: string;
  readonly #pictures: Pictures;
  readonly #songs: readonly string[];
  readonly #songStems: ReadonlySet<string>;
  #isOneAlbum: Promise<boolean> | undefined;
  readonly #files = new PictureFiles(coverId);
  /** Whether a picture with a standard name may have been left here for just one of several albums. */
  readonly #mayBeMixed: boolean;

  constructor(folder: string, names: readonly string[]) {
    this.#folder = folder;
    this.#pictures = new Pictures(folder, names);
    // Windows Media Player overwrites Folder.jpg with the cover of whichever album it played last.
    this.#mayBeMixed =
      MIXED_NAMES.has(keyBeforeBrackets(basename(folder))) || names.some((name) => WINDOWS_SMALL.test(name));
    this.#songs = names.filter(isSong).sort();
    this.#songStems = new Set(this.#songs.map(stemOf));
  }

  /** @param song the path of a music file in this folder @param embedded the covers in its tags, best first */
  async coversOf(song: string, embedded: readonly Uint8Array[], refused: Problem[]): Promise<SongCovers> {
    const chosen = await choosePicture(this.#examined(song, embedded), refused);
    if (chosen?.path !== song) return { shown: chosen && { id: chosen.id, place: 'folder' }, file: chosen };
    return { shown: { id: chosen.id, place: 'tags' }, file: await choosePicture(this.#examined(song, [])) };
  }

  async *#examined(song: string, embedded: readonly Uint8Array[]): AsyncGenerator<Examined> {
    for (const picture of embedded) yield examineEmbedded(song, picture, coverId);
    for await (const path of this.#candidates(song)) yield this.#files.examine(path);
  }

  /** Every picture that may be recorded as a song's cover, including by a version whose scan is not yet redone. */
  async *picturesOf(song: string): AsyncGenerator<Buffer> {
    const read = async function* (paths: AsyncIterable<string> | Iterable<string>): AsyncGenerator<Buffer> {
      for await (const path of paths) {
        const picture = await readUpTo(path, PICTURE_BYTES_MAX);
        if (picture !== undefined) yield picture;
      }
    };

    yield* read(this.#candidates(song));
    yield* read(this.#pictures.formerChoices());
  }

  /** Lazy, because most albums have a picture with a standard name, and the later rules have to read tags. */
  async *#candidates(song: string): AsyncGenerator<string> {
    const own = this.#pictures;
    const parent = DISC.test(basename(this.#folder)) ? dirname(this.#folder) : undefined;
    const box = parent === undefined ? undefined : await Pictures.in(parent);
    // The cover of a box set outranks those of its discs. "Music/CD 1" is not part of a box set, and "Part 2" may
    // be an album in its artist's folder.
    const isBoxSet = parent !== undefined && !isGeneralFolder(parent) && !PART.test(basename(this.#folder));
    if (own.isEmpty && (box?.isEmpty ?? true)) return;

    if (box && isBoxSet) yield* box.standard();
    const standard = own.standard();
    if (standard.length > 0 && (!this.#mayBeMixed || (await this.#holdsOneAlbum()))) yield* standard;
    const stemOfSong = stemOf(song);
    yield* own.where(({ stem }) => stem === stemOfSong);

    const album = (await albumOfFile(song)) ?? { album: '', artist: '', lead: '', credits: '' };
    if (box) yield* box.namedAfter(album);
    yield* own.namedAfter(album);
    if (box && isBoxSet) yield* await box.fronts(album);
    if (await this.#holdsOneAlbum()) yield* [...(await own.fronts(album)), ...own.onlyUnlabelled(this.#songStems)];
    if (box) yield* isBoxSet ? box.onlyUnlabelled() : box.standard();
  }

  #holdsOneAlbum(): Promise<boolean> {
    return (this.#isOneAlbum ??= this.#sampleAgrees());
  }

  /** Compares the tags of a few songs, spread over the folder. */
  async #sampleAgrees(): Promise<boolean> {
    if (this.#songs.length <= 1) return true;

    const step = Math.ceil(this.#songs.length / COVER_SAMPLE_FILES);
    const sample: AlbumOfFile[] = [];
    for (const name of this.#songs.filter((_, index) => index % step === 0)) {
      const album = await albumOfFile(join(this.#folder, name));
      if (album !== undefined) sample.push(album);
    }

    const albums = new Set(sample.map(({ album }) => album.replace(/ (cd|dis[ck]) ?\d+.*/, '')));
    // An album may have a stray untagged file. In a folder such as Downloads, nothing relates that file to the rest.
    if (isGeneralFolder(this.#folder)) return albums.size === 1 && !albums.has('');
    albums.delete('');
    const artists = new Set(sample.map(({ artist }) => artist).filter((artist) => artist !== ''));
    return albums.size === 1 || (albums.size === 0 && artists.size <= 1);
  }
}
