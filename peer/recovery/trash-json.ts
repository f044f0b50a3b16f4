// The trash as the API shows it.
import type { DeletedSongJson, TrashJson } from '../../lib/api/recovery.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import { displayPath } from '../../lib/system/path-bytes.ts';
import type { Library } from '../../storage/library/library.ts';
import { type DeletedSong, hasCopy } from '../copies/trash/deleted-song.ts';
import { searchTrash } from './trash-search.ts';
import { type UndoneSong, withoutKept } from './undone-uploads.ts';

interface Context {
  readonly library: Library;
  readonly isOnline: (peer: PeerId) => boolean;
  /** The names of the other computers that have to empty the trash of a song. */
  readonly othersToEmpty: (song: SongId) => string[];
  readonly search?: string | undefined;
  readonly nameOf: (peer: PeerId) => string;
  /** Whether emptying the trash here deletes the files that a computer keeps. */
  readonly emptiesFilesOf: (peer: PeerId) => boolean;
  /** The paths of the deleted files that the caller may see, by their ids in the trash. */
  readonly paths: ReadonlyMap<string, string> | undefined;
  /** The deleted files and the songs of undone uploads. */
  readonly uploaded: readonly UndoneSong[];
  readonly page: <T>(songs: readonly T[]) => readonly T[];
}

/** The names that people have given a song, which are the ones that they look for. */
function editedNames(id: SongId, library: Library): Partial<DeletedSongJson> {
  const correction = library.correctionOf(id) ?? {};
  const fields = ['title', 'artist', 'album', 'albumArtist'] as const;
  return Object.fromEntries(fields.flatMap((field) => (correction[field] ? [[field, correction[field]]] : [])));
}

function toJson(song: DeletedSong, { library, isOnline }: Context): DeletedSongJson {
  const { id, deletedAtMs, bytes, copiers, vanished, isLeftOut, wipedTags: tags } = song;
  const entry = library.entry(id);
  // The image of a cue sheet often has no tags of its own, so it goes by the name of its album.
  const [track] = library.cueTracksOf(id);
  const album = (track ?? entry)?.albumTags.name ?? '';
  return {
    id,
    title: track ? album : (entry?.title ?? ''),
    artist: (track ?? entry)?.credit.text ?? '',
    album,
    albumArtist: (track ?? entry)?.albumCredit.text ?? '',
    ...(tags && { title: tags.title, artist: tags.artist, album: tags.album, albumArtist: tags.albumArtist }),
    ...editedNames(id, library),
    format: entry?.format.suffix ?? '',
    bytes,
    deletedAtMs,
    copy: copiers.some(isOnline) ? 'online' : hasCopy(song) ? 'offline' : 'none',
    replaced: vanished === 0 && !tags,
    tagsOnly: tags !== undefined,
    ...(isLeftOut && { isLeftOut }),
  };
}

/** Keeps the order of the albums, and sorts each by its tracks. */
function byAlbum(songs: readonly DeletedSong[], library: Library): DeletedSong[] {
  const albums = new Map<string, { readonly song: DeletedSong; readonly place: number }[]>();
  for (const song of songs) {
    const entry = library.entry(song.id);
    const key = `${entry?.albumCredit.text}\0${song.wipedTags?.album ?? entry?.albumTags.name}\0${entry?.format.suffix}`;
    const track = { song, place: song.wipedTags?.track ?? entry?.place ?? 0 };
    if (!albums.get(key)?.push(track)) albums.set(key, [track]);
  }
  return [...albums.values()].flatMap((tracks) => tracks.sort((a, b) => a.place - b.place).map(({ song }) => song));
}

function matchesIn(songs: readonly DeletedSong[], context: Context): readonly DeletedSong[] {
  if (context.search === undefined) return songs;
  const described = songs.map((song) => toJson(song, context));
  const found = new Set(searchTrash(described, context.search).map(({ id }) => id));
  return songs.filter(({ id }) => found.has(id));
}

function originOf({ id, fileOf, computer }: UndoneSong, context: Context): Partial<DeletedSongJson> {
  if (!fileOf) return { isUndoneUpload: true };
  const name = context.nameOf(computer);
  const path = context.paths?.get(id);
  return {
    deletedFile: { song: fileOf, computer: name, ...(path && { location: displayPath(path) }) },
    ...(!context.emptiesFilesOf(computer) && { deletedOn: [name] }),
  };
}

function uploadedSongs(context: Context): DeletedSongJson[] {
  const { uploaded, isOnline, search } = context;
  const songs = uploaded
    .toSorted((a, b) => b.deletedAtMs - a.deletedAtMs)
    .map((kept): DeletedSongJson => {
      const { computer, fileOf, ...song } = kept;
      const names = editedNames((fileOf ?? song.id) as SongId, context.library);
      const copy = isOnline(computer) ? 'online' : 'offline';
      return { ...song, ...names, copy, replaced: false, tagsOnly: false, ...originOf(kept, context) };
    });
  return search === undefined ? songs : searchTrash(songs, search);
}

export function toTrashJson(all: readonly DeletedSong[], context: Context): TrashJson {
  const uploaded = uploadedSongs(context);
  const deleted = matchesIn(withoutKept(all, context.uploaded), context);
  const page = context.page([...uploaded, ...byAlbum(deleted, context.library)]);
  return {
    total: uploaded.length + deleted.length,
    withCopy: uploaded.length + deleted.filter(hasCopy).length,
    songs: page.map((song) => {
      const deletedOn = context.othersToEmpty(song.id as SongId);
      return { ...('copy' in song ? song : toJson(song, context)), ...(deletedOn.length > 0 && { deletedOn }) };
    }),
  };
}
