// Decides where each uploaded file goes. Files that refer to each other by name are placed together.
import { basename, parse, posix } from 'node:path';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { keyOf } from '../../../lib/music/fold.ts';
import type { Shelf } from '../../../storage/library/spoken/shelves.ts';
import { isAudioExtension } from '../../../storage/scanner/formats/formats.ts';
import { discOfFolder } from '../../../storage/scanner/tags/guess-tags.ts';
import { DISC, PART, VARIOUS_ARTISTS, withoutGuests } from '../../../storage/scanner/tags/path-words.ts';
import { safeName, songPathOf } from '../../recovery/file-names.ts';
import { albumNumberOf, type AlbumSong, withAlbumNumber } from './album-folder.ts';
import { type AlbumPath, bookPathOf } from './book-folder.ts';
import { type Examined, folderOf, isSong, type Song } from './examine.ts';
import { songsOrderedByName } from './kept-names.ts';
import { type FileName, nameKey, numbered, shortenedAroundNumbers } from './names.ts';
import { type Place, Places } from './places.ts';

/** These keep a path from tags under 200 characters, which leaves 60 of Windows' 260 for the inbox's own path. */
const CHARACTERS_MAX = { folder: 50, stem: 75 };

/** Songs and the files that belong to them, which go into one folder together. */
interface Group {
  readonly folders: AlbumPath;
  /** Set for a book or podcast. */
  readonly shelf?: Shelf | undefined;
  readonly files: Map<Examined, FileName>;
  /** A cue sheet names its audio, so a clash is resolved by numbering the folder instead of the files. */
  readonly hasFixedNames: boolean;
}

const shortened = (name: string, max: number): string =>
  safeName(name.slice(0, max).replace(/\p{Cs}$/u, ''), 'Untitled');

const ownName = ({ staged }: Examined): FileName => ({ stem: parse(staged).name, extension: parse(staged).ext });
const stemKey = ({ path }: Examined): string => nameKey(path.replace(/\.[^./]*$/, ''));
const tagsOf = ({ audio }: Song) => (audio.tracks[0] ?? audio.description).tags;

/** Recognises a compilation whose tags name no album artist. Repeated track numbers mean albums that share a title. */
function isCompilation(song: Song, songs: readonly Song[]): boolean {
  const { album, albumArtist } = tagsOf(song);
  if (album === '' || albumArtist !== '') return false;
  const all = songs.filter((other) => tagsOf(other).album === album && folderOf(other) === folderOf(song)).map(tagsOf);
  const numbers = all.filter(({ track }) => track > 0).map(({ disc, track }) => `${disc}-${track}`);
  const artists = new Set(all.map(({ artist }) => artist));
  const mainArtists = new Set([...artists].map((artist) => keyOf(withoutGuests(artist))));
  return mainArtists.size > 1 && new Set(numbers).size === numbers.length;
}

/** The folder for the song's disc, if it came from one. "Part 2" doesn't become "CD2", because the scanner decides
 *  whether a part is a disc or a whole album. */
function discFolderOf(song: Song): string[] {
  const part = PART.exec(posix.basename(folderOf(song)))?.[1];
  if (part !== undefined) return [`Part ${part}`];

  const disc = discOfFolder(song.path);
  return disc > 0 ? [`CD${disc}`] : [];
}

interface Naming extends Pick<Group, 'hasFixedNames'> {
  readonly isOrderedByName: boolean;
}

function groupOf(song: Song, songs: readonly Song[], { hasFixedNames, isOrderedByName }: Naming): Group {
  const { description, tracks } = song.audio;
  const fromTags = songPathOf(description, tracks);
  const own = ownName(song);
  const extension = isAudioExtension(own.extension.slice(1)) ? own.extension : `.${fromTags.extension}`;

  const { shelf } = fromTags;
  if (shelf)
    return { folders: bookPathOf(song, shelf), shelf, files: new Map([[song, { ...own, extension }]]), hasFixedNames };

  const [artist, album] = fromTags.folders;
  const mainArtist = tagsOf(song).albumArtist ? artist : withoutGuests(artist);
  const folders = [isCompilation(song, songs) ? VARIOUS_ARTISTS : mainArtist, album];

  // An untagged file's name is all that is known about it.
  const keepsWholeName =
    hasFixedNames || description.details.guessed.some((tag) => tag === 'title' || tag === 'artist');
  const keepsName = keepsWholeName || isOrderedByName;

  const keptStem = keepsWholeName ? own.stem : shortenedAroundNumbers(own.stem, CHARACTERS_MAX.stem);
  const name = {
    stem: keepsName ? keptStem : shortened(fromTags.stem, CHARACTERS_MAX.stem),
    extension,
  };
  return {
    folders: {
      album: folders.map((folder) => shortened(folder, CHARACTERS_MAX.folder)),
      disc: keepsName ? discFolderOf(song) : [],
    },
    files: new Map([[song, name]]),
    hasFixedNames,
  };
}

/** Groups each song with its cue sheets, the other songs of those, and the lyrics and pictures named after it. */
function groupsOf(files: readonly Examined[]): Set<Group> {
  const songs = files.filter(isSong);
  const inSheets = new Set(files.flatMap((file) => file.songs ?? []));
  const byName = songsOrderedByName(songs);
  const namingOf = (song: Song): Naming => ({ hasFixedNames: inSheets.has(song), isOrderedByName: byName.has(song) });
  const groups = new Map<Examined, Group>(songs.map((song) => [song, groupOf(song, songs, namingOf(song))]));

  const add = (group: Group, file: Examined, { stem, extension }: FileName): void => {
    const taken = new Set([...group.files.values()].map((name) => nameKey(name.stem + name.extension)));
    let number = 1;
    while (taken.has(nameKey(numbered(stem, number) + extension))) number++;
    group.files.set(file, { stem: numbered(stem, number), extension });
    groups.set(file, group);
  };
  const byStem = new Map(songs.map((song) => [stemKey(song), song]));
  for (const file of files) {
    const isSidecar = file.kind === 'lyrics' || file.kind === 'cover';
    const song = isSidecar ? byStem.get(stemKey(file)) : file.songs?.[0];
    if (song === undefined) continue;
    const group = groups.get(song) as Group;
    for (const other of new Set(file.songs?.map((each) => groups.get(each) as Group)))
      if (other !== group) for (const [member, name] of other.files) add(group, member, name);
    // If the name of a CD image (one audio file for a whole disc) had to change, the scanner still pairs it with a cue
    // sheet of the same name.
    const isNamedAfterSong = isSidecar || (file.songs?.length === 1 && basename(song.staged) !== basename(song.path));
    const { stem } = isNamedAfterSong ? (group.files.get(song) as FileName) : ownName(file);
    add(group, file, { stem, extension: ownName(file).extension });
  }
  return new Set(groups.values());
}

const songsIn = ({ folders, shelf, files }: Group): AlbumSong[] =>
  [...files].flatMap(([song, name]) => (isSong(song) ? { song, folders, shelf, name } : []));

function splitBy(groups: Iterable<Group>, keyFor: (first: AlbumSong) => string): Group[][] {
  const parts = groupBy(groups, (group) => keyFor(songsIn(group)[0] as AlbumSong));
  return [...parts.values()];
}

/** An album is what came from one folder and its disc folders. If track numbers repeat there, years tell albums
 *  apart. */
function albumsOf(groups: Iterable<Group>): Group[][] {
  const albums = splitBy(groups, ({ song, folders, shelf }) => {
    const source = folderOf(song);
    const subfolders = shelf ? folders.disc.length : Number(DISC.test(posix.basename(source)));
    return JSON.stringify([posix.join(source, '../'.repeat(subfolders), '.'), ...folders.album.map(nameKey)]);
  });
  return albums.flatMap((album) => {
    if (album[0]?.shelf) return [album];

    const positions = album.flatMap(songsIn).flatMap(({ song }) => {
      const { album: name, disc, track } = tagsOf(song);
      return name !== '' && track > 0 ? `${folderOf(song)}/${disc}-${track}` : [];
    });
    const byYear = splitBy(album, ({ song }) => String(tagsOf(song).year));
    // A collection of hits may have a year for each song.
    return new Set(positions).size < positions.length && byYear.every(({ length }) => length > 1) ? byYear : [album];
  });
}

/** Finds paths for a group's files, raising one number for all of them until none clashes with another file. */
async function findPlaces(group: Group, albumNumber: number, places: Places): Promise<Map<Examined, Place>> {
  const { folders, files, hasFixedNames } = group;
  for (let number = 1; ; number++) {
    const folder = await places.folder(withAlbumNumber(folders, albumNumber + (hasFixedNames ? number - 1 : 0)));
    const found = new Map<Examined, Place>();
    for (const [file, { stem, extension }] of files) {
      const place = await places.find(folder, numbered(stem, hasFixedNames ? 1 : number) + extension, file);
      if (place) found.set(file, place);
    }
    if (found.size === files.size) return found;
  }
}

/** The songs in a file's folder, or else below the closest folder that has any. */
function songsNear(file: Examined, songs: readonly Song[]): readonly Song[] {
  const beside = songs.filter((song) => folderOf(song) === folderOf(file));
  if (beside.length > 0) return beside;
  for (let folder = folderOf(file); folder !== posix.dirname(folder); folder = posix.dirname(folder)) {
    const below = songs.filter(({ path }) => path.startsWith(`${folder}/`));
    if (below.length > 0) return below;
  }
  return songs;
}

/** @param known songs that the library has, which are not stored again
 *  @returns the places of the files that belong in the inbox */
export async function layOut(
  root: string,
  files: readonly Examined[],
  known: ReadonlySet<Examined>,
): Promise<Map<Examined, Place>> {
  const places = new Places(root);
  const placed = new Map<Examined, Place>();
  const albumFolders = new Map<Examined, string>();
  const take = async (found: ReadonlyMap<Examined, Place>): Promise<void> => {
    for (const [file, place] of found) {
      await places.take(place, file.staged);
      placed.set(file, place);
    }
  };

  // The files that no group takes, such as an album's cover or booklet, are placed last.
  const loose = new Set(files.filter(({ refusal }) => refusal === undefined));
  for (const album of albumsOf(groupsOf(files))) {
    const albumSongs = album.flatMap(songsIn);
    const shown = new Set(albumSongs.flatMap(({ song }) => song.audio.description.details.cover?.id ?? []));
    const covers = files.filter(({ companion }) => companion !== undefined && shown.has(companion));
    const albumNumber = await albumNumberOf(albumSongs, covers, places);
    for (const group of album) {
      const found = await findPlaces(group, albumNumber, places);
      const songs = [...found.keys()].filter(isSong);
      // A group whose songs the library already has somewhere else is not stored.
      if (songs.some((song) => !known.has(song) || found.get(song)?.exists)) {
        await take(found);
        for (const [file, { path }] of found)
          albumFolders.set(file, path.split('/', group.folders.album.length).join('/'));
      }
      for (const file of found.keys()) loose.delete(file);
    }
  }

  const songs = files.filter(isSong);
  for (const file of loose) {
    const near = songsNear(file, songs);
    const covered = near.filter(
      ({ audio }) => file.companion && audio.description.details.cover?.id === file.companion,
    );
    const folders = (covered.length > 0 ? covered : near).flatMap((song) => albumFolders.get(song) ?? []);
    // A loose file is only stored if it belongs to exactly one album.
    const [album, otherAlbum] = new Set(folders);
    if (album === undefined || otherAlbum !== undefined) continue;
    const name = { ...ownName(file), ...(covered.length > 0 && { stem: 'cover' }) };
    const group = {
      folders: { album: album.split('/'), disc: [] },
      files: new Map([[file, name]]),
      hasFixedNames: false,
    };
    await take(await findPlaces(group, 1, places));
  }
  return placed;
}
