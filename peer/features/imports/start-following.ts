// Decides which of a person's playlists follows a file: one that follows it already, an earlier import of it, or a new
// one.
import type { ImportedJson } from '../../../lib/api/imports.ts';
import { PeerError } from '../../../lib/errors.ts';
import { type PlaylistId, randomId, type SongId } from '../../../lib/ids.ts';
import { comparable } from '../../../lib/typed-names.ts';
import type { NamedProfile } from '../../user-data/base/profile.ts';
import { followingId } from '../../user-data/playlists/derived-ids.ts';
import { calledBy, describedSong } from '../../user-data/playlists/files/entries.ts';
import { foundFew } from '../../user-data/playlists/files/read.ts';
import { ANY_FOLDER } from '../../user-data/playlists/follow-records.ts';
import { calledItem, calledSongOf, playlistName } from '../../user-data/playlists/playlist-records.ts';
import type { Playlist } from '../../user-data/playlists/playlist.ts';
import type { People } from '../../user-data/user-data.ts';
import { SameNamePlaylists } from './same-playlist.ts';
import type { FollowableFiles, ReadFile } from './following/files.ts';
import { isEditedCopy, isExactCopy, lacksSongsOf } from './following/moved-file.ts';

export interface FollowRequest {
  readonly who: NamedProfile;
  /** Default: the name in the file. */
  readonly name?: string | undefined;
  /** Applies to a new playlist only. */
  readonly isPrivate: boolean;
}

export interface Followed extends ImportedJson {
  readonly id: PlaylistId;
  /** The playlist's state before this request. */
  readonly was: 'new' | 'ordinary' | 'following';
}

interface Start extends FollowRequest {
  readonly people: People;
  readonly files: Pick<FollowableFiles, 'pathOf'>;
  readonly file: ReadFile;
  /** The library's song for each entry of the file, if it has one. */
  readonly songs: readonly (SongId | undefined)[];
  /** The playlists that imports have made from a list with the file's name, whatever they are called now. */
  readonly imported: ReadonlySet<PlaylistId>;
}

/** Finds the person's playlist that already follows this file, the same file on another computer, or the file before it
 *  was moved. */
async function followerOf({ people, files, file, songs, who }: Start): Promise<Playlist | undefined> {
  const { following } = people.playlists;
  const { reader, place, content } = file.source;
  const own = people.playlists.all(who.profile).filter(({ id }) => following.isOn(id));

  const isSameFile = ({ id }: Playlist): boolean =>
    following.sourcesOf(id).some((source) => source.reader === reader || (place !== null && source.place === place));
  const hasFileHere = (id: PlaylistId): boolean =>
    following.sourcesOf(id).some((source) => files.pathOf(source.reader));
  const isSameElsewhere = ({ id }: Playlist): boolean =>
    following.sourcesOf(id).some((source) => source.content === content) &&
    !hasFileHere(id) &&
    isExactCopy(people, id, { file, songs });

  const isMoved = async ({ id, fileProblem }: Playlist): Promise<boolean> => {
    if (fileProblem !== 'missing' || hasFileHere(id)) return false;
    const hasSameName = following.sourcesOf(id).some(({ name }) => name === file.source.name);
    return isExactCopy(people, id, { file, songs }) || (hasSameName && isEditedCopy(people, id, { file, songs }));
  };

  // A folder's hashes leave out its name, so the playlist's name has to distinguish the folder from an album with the
  // same songs.
  const alike = own.filter(({ id, name }) => !following.isFolder(id) || comparable(name) === comparable(file.name));
  const same = own.find(isSameFile) ?? alike.find(isSameElsewhere);
  if (same) return same;
  for (const playlist of alike) if (await isMoved(playlist)) return playlist;
  return undefined;
}

/** Finds an ordinary playlist that was made from this file. An import doesn't record its file, so the playlist is
 *  recognised as for a repeated import: by its name and its songs. */
async function earlierImport({ people, file, songs, who, name, imported }: Start): Promise<Playlist | undefined> {
  const { playlists } = people;
  const idOf = (song: SongId): SongId => people.recordings().idOf(song);
  const { reader, name: fileName, content } = file.source;

  // Once its computer is forgotten, the same file can only turn up at another path.
  const hasHadFile = (id: PlaylistId): boolean =>
    playlists.following.sourcesOf(id).some((source) => {
      const isAlike = source.content === content || (source.name === fileName && fileName !== ANY_FOLDER);
      return source.reader === reader || (isAlike && playlists.following.isOrphaned(id));
    });
  const isCandidate = (playlist: Playlist): boolean =>
    comparable(playlist.name) === comparable(name ?? file.name) ||
    (name === undefined && imported.has(playlist.id)) ||
    (name === undefined && hasHadFile(playlist.id));

  const copies = playlists
    .all(who.profile)
    .filter((playlist) => playlist.rules === null && !playlist.isFollowing && isCandidate(playlist));

  const contents = await playlists.contents(copies);
  const candidates = new SameNamePlaylists();
  for (const playlist of copies) {
    const entries = playlists.storedSongs(playlist.id).map((song) => [idOf(song), contents.recordingOf(song)]);
    candidates.add(playlist.id, entries);
  }

  const wanted = file.entries.map((entry, i) => [
    calledItem(calledBy(entry)).song,
    ...(songs[i] ? [idOf(songs[i])] : []),
  ]);
  const id = candidates.find(wanted, () => true);
  return id && playlists.find(id);
}

/** An unused playlist id. It is derived from the file, so that computers that are out of each other's reach choose the
 *  same id for the same file. */
function freeId({ people: { playlists }, file, who }: Start): PlaylistId {
  const version = `${file.source.content} ${Math.floor(file.mtimeMs / 1_000)}`;
  for (let index = 0; ; index += 1) {
    const id = followingId(who.profile, version, index);
    if (playlists.currentId(id) === id && !playlists.find(id)) return id;
  }
}

/** Whether the file may undo a person's work: it lacks one of the songs, or differs from a list that was detached. */
function mayUndoEdits(id: PlaylistId, { people, file, songs }: Start): boolean {
  const { playlists } = people;
  const idOf = (song: SongId): SongId => people.recordings().idOf(song);

  const named = file.entries.map((entry) => calledItem(calledBy(entry)).song);
  const listed = new Set([...named, ...songs.flatMap((song) => song ?? [])].map(idOf));
  const present = playlists.storedSongs(id).map(idOf);
  if (!present.every((song) => listed.has(song))) return true;

  const isDetached = !playlists.following.isOn(id) && playlists.following.sourcesOf(id).length > 0;
  const isInPlace = (song: SongId, i: number): boolean => [named[i], songs[i]].some((one) => one && idOf(one) === song);
  return isDetached && (present.length !== songs.length || !present.every(isInPlace));
}

/** Puts a copy of the playlist in the trash before the file replaces its songs, if that may undo a person's edits. */
async function trashEarlierVersion(earlier: PlaylistId, start: Start): Promise<void> {
  const { people, who } = start;
  const { playlists } = people;
  const playlist = playlists.playlist(earlier);
  const isUpdatedByFile = playlist.isFollowing && playlist.fileProblem !== 'missing';
  if (isUpdatedByFile || !mayUndoEdits(earlier, start)) return;

  const items = playlists.storedItems(earlier);
  const id = randomId<PlaylistId>();
  const createdAt = Math.round(people.imports.writer.wall());
  await people.imports.writer.write(playlists.recreation(id, { ...playlist, createdAt }, items));
  await people.settled();
  await playlists.delete(id, who);
}

/** Describes the playlist's songs that nobody had when they were added. */
export const missingIn = ({ playlists }: People, id: PlaylistId): string[] =>
  playlists
    .storedItems(id)
    .flatMap((item) => calledSongOf(item) ?? [])
    .map(describedSong);

/** @throws PeerError BAD_USAGE, BUSY */
export async function startFollowing(start: Start): Promise<Followed> {
  const { people, file, songs, who, isPrivate } = start;
  const name = playlistName(start.name ?? file.name);

  // The catalog knows which computers are forgotten.
  await people.imports.writer.settledRecordings();
  const existing = (await followerOf(start)) ?? (await earlierImport(start));
  if (existing && file.isPartial && (await lacksSongsOf(people, existing.id, songs)))
    throw new PeerError('BUSY', `${file.name} is still being scanned, or is partly unreadable; try again later`);

  const id = existing?.id ?? freeId(start);
  // A private playlist of this name may be an earlier import whose songs have changed too much to recognise it.
  const hasPrivateNamesake = people.playlists
    .all(who.profile)
    .some((one) => one.visibility === 'private' && comparable(one.name) === comparable(name));
  const visibility = isPrivate || hasPrivateNamesake ? 'private' : 'collaborative';
  const createdAt = Math.round(people.imports.writer.wall());
  const record = { profile: who.profile, name, createdAt, rest: [], visibility, comment: '', cover: '' } as const;
  const created = existing ? undefined : record;

  const beforeReplacing = async (): Promise<void> => existing && trashEarlierVersion(id, start);
  const acknowledged = await people.playlists.following.start(id, {
    ...file,
    songs,
    owner: who,
    created,
    beforeReplacing,
  });
  await people.settled();

  const missing = missingIn(people, id);
  const isSuspect = file.isUnsure && foundFew({ missing: missing.length, songs: songs.length });
  return {
    id,
    name: people.playlists.playlist(id).shownName,
    songs: songs.length,
    missing,
    streams: file.streams,
    ...(isSuspect && { unsureFile: file.name }),
    acknowledged,
    was: existing === undefined ? 'new' : existing.isFollowing ? 'following' : 'ordinary',
  };
}
