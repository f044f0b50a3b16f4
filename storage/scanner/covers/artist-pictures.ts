// Chooses the picture of a song's artist: from a folder that is named after them, else from the folder of an album
// that is theirs alone, else a file with their name, else from the tags.
// One further artist of the song can have one too.
import { basename, dirname, join, parse, relative, sep } from 'node:path';
import { ARTIST_FOLDER_LEVELS_MAX, COVER_SAMPLE_FILES } from '../../../lib/limits.ts';
import type { ArtistPicture, GuestPicture } from '../../../lib/music/file-details.ts';
import { plainName } from '../../../lib/music/names.ts';
import { artistPictureId } from '../../../lib/music/sidecars.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { PICTURE } from '../../../lib/pictures/picture-type.ts';
import { isVarious, leadArtist, otherArtists, picturedArtist } from '../../library/names.ts';
import { entriesOf } from '../../gate/entries.ts';
import type { ArtistFile, GuestFiles } from '../folders/artist-files.ts';
import { isAudioName, isHidden, isMusic, type Problem } from '../folders/folder.ts';
import { isBelow } from '../folders/is-below.ts';
import { DISC, isUnknownArtist } from '../tags/path-words.ts';
import { albumOfFile } from './album-of-file.ts';
import { choosePicture, type Examined, examineEmbedded, type PictureFiles } from './choice.ts';
import { ARTIST_PICTURE, artistOfPicture, artistsOfFolder, STANDARD_NAMES } from './picture-names.ts';

/** The sample reaches the songs in "Genre/Artist/Album". */
const SAMPLE_DEPTH = 2;

export interface PicturedFile {
  readonly path: string;
  /** The path below its music folder. */
  readonly name: string;
  /** The file's description, or those of its cue tracks. */
  readonly songs: readonly [FileDescription, ...FileDescription[]];
  readonly artistFiles: readonly ArtistFile[];
  readonly guestFiles: GuestFiles | undefined;
  readonly embedded: readonly Uint8Array[];
}

/** The one artist that a picture in this place would show; empty if there is none. */
function soleArtist(songs: PicturedFile['songs'], place: ArtistPicture['place']): string {
  const [artist = '', ...others] = songs.map((song) => picturedArtist(song, place));
  const isOne = others.every((other) => plainName(other) === plainName(artist));
  return isOne && !isVarious(artist) && !isUnknownArtist(artist) ? artist : '';
}

function isNamedAfter(folder: string, artist: string, { tags, details }: FileDescription): boolean {
  const sortName = tags.albumArtist === '' ? details.sort.artist : details.sort.albumArtist;
  const names = [artist, sortName].filter((each) => each !== '').map(plainName);
  return artistsOfFolder(basename(folder)).some((each) => names.includes(each));
}

/** Whether a guest's folder is in one of those above a song, where `namedFilesNear` finds it again. */
const isNear = (folder: string, song: string): boolean =>
  isBelow(song, dirname(folder)) && relative(dirname(folder), song).split(sep).length <= ARTIST_FOLDER_LEVELS_MAX + 1;

const isCompilation = ({ tags, details }: FileDescription): boolean =>
  details.compilation || isVarious(tags.albumArtist);

/** Taggers put one picture into all songs of an album, so in a guest's song it may show either artist. */
function embeddedPictures({ songs, embedded }: PicturedFile): readonly Uint8Array[] {
  if (embedded.length === 0) return [];
  const artist = soleArtist(songs, 'tags');
  const isTheirs = isCompilation(songs[0]) || leadArtist(artist) === leadArtist(soleArtist(songs, 'album folder'));
  return artist !== '' && isTheirs ? embedded : [];
}

/** A few songs, spread over a folder and its subfolders. */
async function sampleOf(folder: string, count: number, depth: number): Promise<string[]> {
  const names = (await entriesOf(folder).catch(() => [])).filter(isMusic).map(({ name }) => name);
  const spread = (all: string[]): string[] =>
    all.sort().flatMap((name, i) => (i % Math.ceil(all.length / count) === 0 ? join(folder, name) : []));
  const songs = spread(names.filter(isAudioName));
  for (const below of depth > 0 ? spread(names.filter((name) => !isAudioName(name))) : [])
    songs.push(...(await sampleOf(below, 2, depth - 1)));
  return songs;
}

/** Chooses for the songs of one folder. */
export class ArtistPictures {
  readonly #files: PictureFiles;
  /** The names of the pictures in the folder, by the artist that each may be named after. */
  readonly #named = new Map<string, string[]>();
  /** The lead artists of each sampled folder, with '' for untagged songs. */
  readonly #samples = new Map<string, ReadonlySet<string>>();

  constructor(names: readonly string[], files: PictureFiles) {
    this.#files = files;
    for (const name of names.filter((each) => PICTURE.test(each) && !isHidden(each)).sort()) {
      const artist = artistOfPicture(name);
      if (!STANDARD_NAMES.includes(artist) && !ARTIST_PICTURE.test(name))
        this.#named.set(artist, [...(this.#named.get(artist) ?? []), name]);
    }
  }

  of(file: PicturedFile, refused: Problem[]): Promise<(ArtistPicture & Examined) | null> {
    return choosePicture(this.#examined(file), refused);
  }

  /** The picture of the first of the song's other artists who has one. */
  async ofGuest(file: PicturedFile, refused: Problem[]): Promise<GuestPicture | null> {
    if (file.songs.length > 1 || (this.#named.size === 0 && !file.guestFiles)) return null;
    const chosen = await choosePicture(this.#examinedOfGuests(file), refused);
    return chosen && { id: chosen.id, artist: chosen.artist };
  }

  async *#examined(file: PicturedFile): AsyncGenerator<Examined & Pick<ArtistPicture, 'place'>> {
    for await (const [{ path, version }, place] of this.#candidates(file))
      yield { place, ...(await this.#files.examine(path, version)) };
    if (this.#named.size > 0)
      for await (const each of this.#namedAfter(soleArtist(file.songs, 'album folder'), file))
        yield { place: 'album folder', ...each };
    for (const picture of embeddedPictures(file))
      yield { place: 'tags', ...examineEmbedded(file.path, picture, artistPictureId) };
  }

  async *#examinedOfGuests(file: PicturedFile): AsyncGenerator<Examined & Pick<GuestPicture, 'artist'>> {
    for (const artist of otherArtists(file.songs[0])) {
      for (const { path, version } of file.guestFiles?.byArtist.get(plainName(artist)) ?? [])
        if (isNear(dirname(path), file.path)) yield { artist, ...(await this.#files.examine(path, version)) };
      for await (const each of this.#namedAfter(artist, file)) yield { artist, ...each };
    }
  }

  async *#namedAfter(artist: string, { path, songs: [{ tags }] }: PicturedFile): AsyncGenerator<Examined> {
    // A picture that is also named after the album or the song's file is a cover.
    if (artist === '' || [tags.album, parse(path).name].map(plainName).includes(plainName(artist))) return;
    for (const name of this.#named.get(plainName(artist)) ?? []) yield this.#files.examine(join(dirname(path), name));
  }

  /** Lazy, because the rule for an album's folder has to read the tags of other songs. */
  async *#candidates(file: PicturedFile): AsyncGenerator<readonly [ArtistFile, ArtistPicture['place']]> {
    const { path, name, songs, artistFiles } = file;
    const artist = artistFiles.length === 0 ? '' : soleArtist(songs, 'artist folder');
    if (artist === '') return;
    // An album may be named after its artist too, so the outer folder comes first.
    const outerFirst = artistFiles.toSorted((a, b) => b.level - a.level);
    for (const each of outerFirst)
      if (isNamedAfter(dirname(each.path), artist, songs[0])) yield [each, 'artist folder'];

    if (isCompilation(songs[0]) || songs[0].details.albumArtists.length > 1) return;
    const albumLevel = DISC.test(basename(dirname(path))) ? 1 : 0;
    const musicFolderLevel = name.split(sep).length - 1;
    for (const each of outerFirst.filter(({ level }) => level <= albumLevel && level < musicFolderLevel))
      if (await this.#holdsOnlyArtistOf(dirname(each.path), file)) yield [each, 'album folder'];
  }

  /** Whether a sample of a folder's songs shows no other lead artist than this file's. */
  async #holdsOnlyArtistOf(folder: string, { path, songs: [{ tags, details }] }: PicturedFile): Promise<boolean> {
    const leads = new Set(await this.#leadsIn(folder));
    // An album may have a stray untagged file, but untagged files alone say nothing about their folder.
    if (!details.guessed.includes('artist')) leads.delete('');
    const [lead, ...others] = leads;
    if (lead === undefined) return true;
    if (lead === '' || others.length > 0) return false;
    // The sample doesn't know the code page of old tags, so a name that differs is read in the same way.
    return lead === leadArtist(tags.albumArtist || tags.artist) || lead === (await albumOfFile(path))?.lead;
  }

  async #leadsIn(folder: string): Promise<ReadonlySet<string>> {
    const known = this.#samples.get(folder);
    if (known) return known;
    const leads = new Set<string>();
    for (const song of await sampleOf(folder, COVER_SAMPLE_FILES, SAMPLE_DEPTH))
      leads.add((await albumOfFile(song))?.lead ?? '');
    this.#samples.set(folder, leads);
    return leads;
  }
}
