// Chooses the picture of a song's artist: from a folder that is named after them, else from the folder of an album
// that is theirs alone, else from the tags.
import { basename, dirname, join, sep } from 'node:path';
import { LRUCache } from 'lru-cache';
import { COVER_SAMPLE_FILES, TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import type { ArtistPicture } from '../../../lib/music/file-details.ts';
import { plainName } from '../../../lib/music/names.ts';
import { artistPictureId } from '../../../lib/music/sidecars.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { isVarious, leadArtist, picturedArtist, withoutGuests } from '../../library/names.ts';
import type { ArtistFile } from '../folders/artist-files.ts';
import { entriesOf, isAudioName, isMusic } from '../folders/folder.ts';
import { readUpTo } from '../tags/beside-music.ts';
import { DISC, isUnknownArtist } from '../tags/path-words.ts';
import { albumOfFile } from './album-of-file.ts';

/** Songs are scanned folder by folder, so few pictures are in use at a time. */
const FILES_KEPT = 64;
/** The sample reaches the songs in "Genre/Artist/Album". */
const SAMPLE_DEPTH = 2;
/** The rest of a folder's name in "Ida Marsh - Discography" and "Ida Marsh (1990-2004)". */
const AFTER_NAME = /(?: - | ?[([]| discograph).*$/i;

export interface PicturedFile {
  readonly path: string;
  /** The path below its music folder. */
  readonly name: string;
  /** The file's description, or those of its cue tracks. */
  readonly songs: readonly [FileDescription, ...FileDescription[]];
  readonly artistFiles: readonly ArtistFile[];
  readonly embedded: Uint8Array | undefined;
}

/** The one artist that a picture in this place would show; empty if there is none. */
function soleArtist(songs: PicturedFile['songs'], place: ArtistPicture['place']): string {
  const [artist = '', ...others] = songs.map((song) => picturedArtist(song, place));
  const isOne = others.every((other) => plainName(other) === plainName(artist));
  return isOne && !isVarious(artist) && !isUnknownArtist(artist) ? artist : '';
}

function isNamedAfter(folder: string, artist: string, { tags, details }: FileDescription): boolean {
  const name = basename(folder);
  const sortName = tags.albumArtist === '' ? details.sort.artist : details.sort.albumArtist;
  const spellings = [name, name.replace(AFTER_NAME, ''), withoutGuests(name)].filter((each) => each !== '');
  const names = [artist, sortName].filter((each) => each !== '').map(plainName);
  return spellings
    .flatMap((each) => [each, each.replace(/, the$/i, '')])
    .some((each) => names.includes(plainName(each)));
}

const isCompilation = ({ tags, details }: FileDescription): boolean =>
  details.compilation || isVarious(tags.albumArtist);

/** Taggers put one picture into all songs of an album, so in a guest's song it may show either artist. */
function embeddedPicture({ songs, embedded }: PicturedFile): ArtistPicture | null {
  if (embedded === undefined) return null;
  const artist = soleArtist(songs, 'tags');
  const isTheirs = isCompilation(songs[0]) || leadArtist(artist) === leadArtist(soleArtist(songs, 'album folder'));
  return artist !== '' && isTheirs ? { id: artistPictureId(embedded), place: 'tags' } : null;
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

/** Hashes each picture once, however many albums it serves. */
export class ArtistPictureIds {
  readonly #ids = new LRUCache<string, string>({ max: FILES_KEPT });

  /** @returns undefined for a file that is empty, too large or unreadable */
  async of({ path, version }: ArtistFile): Promise<string | undefined> {
    const key = `${version} ${path}`;
    const bytes = this.#ids.has(key) ? undefined : await readUpTo(path, TAG_READ_BYTES_MAX);
    if (bytes?.byteLength) this.#ids.set(key, artistPictureId(bytes));
    return this.#ids.get(key);
  }
}

/** Chooses for the songs of one folder. */
export class ArtistPictures {
  readonly #ids: ArtistPictureIds;
  /** The lead artists of each sampled folder, with '' for untagged songs. */
  readonly #samples = new Map<string, ReadonlySet<string>>();

  constructor(ids: ArtistPictureIds) {
    this.#ids = ids;
  }

  async of(file: PicturedFile): Promise<ArtistPicture | null> {
    for await (const [candidate, place] of this.#candidates(file)) {
      const id = await this.#ids.of(candidate);
      if (id !== undefined) return { id, place };
    }
    return embeddedPicture(file);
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
