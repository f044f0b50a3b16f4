// Keeps different albums apart when they want the same folder, on a backup disk and in a restore.
import { posix } from 'node:path';
import { groupBy } from '../../lib/collections/group-by.ts';
import type { FileName } from '../../storage/cache/file-name.ts';

/** A song, as far as the choice of its folder goes. */
export interface FolderMember {
  readonly song: string;
  /** The path that it wants, before any folder is numbered. */
  readonly name: string;
  /** The paths that it had in its computers' music folders. Empty if it is named after its tags. */
  readonly names: readonly FileName[];
}

/** The folders that a song comes from, one for each of its computers. */
function originsOf({ name, names }: FolderMember): string[] {
  const places = names.length > 0 ? names.map(({ computer, folderId }) => `${computer} ${folderId}`) : ['tags'];
  return places.map((place) => `${place} ${posix.dirname(name)}`);
}

export class AlbumFolders {
  readonly #keyOf: (folder: string) => string;
  readonly #byOrigin = new Map<string, string>();
  readonly #songsIn = new Map<string, Set<string>>();

  /** @param keyOf gives one key to folder names that the target disk doesn't tell apart, for example by case */
  constructor(keyOf: (folder: string) => string) {
    this.#keyOf = keyOf;
  }

  /** Records where a song already is. */
  add(member: FolderMember, folder: string): void {
    for (const origin of originsOf(member)) if (!this.#byOrigin.has(origin)) this.#byOrigin.set(origin, folder);
    const key = this.#keyOf(folder);
    this.#songsIn.getOrInsertComputed(key, () => new Set<string>()).add(member.song);
  }

  /** Gives each song a folder, which is "." for the top. Folders with a song in common are one album, as with mirrors. */
  assign<Member extends FolderMember>(members: readonly Member[]): Map<Member, string> {
    const albums = groupBy(members, (member) => originsOf(member)[0]);
    const folders = new Map<Member, string>();
    for (const album of albums.values()) {
      const [known] = album.flatMap(originsOf).flatMap((origin) => this.#byOrigin.get(origin) ?? []);
      const folder = known ?? this.#firstFree(posix.dirname(album[0].name), album);
      for (const member of album) {
        this.add(member, folder);
        folders.set(member, folder);
      }
    }
    return folders;
  }

  /** Numbers the folder, as in "Album (2)", until it is unused or already has one of the album's songs. */
  #firstFree(wanted: string, album: readonly FolderMember[]): string {
    for (let number = 1; ; number++) {
      const folder = number === 1 ? wanted : `${wanted} (${number})`;
      const songs = this.#songsIn.get(this.#keyOf(folder));
      if (wanted === '.' || !songs || album.some(({ song }) => songs.has(song))) return folder;
    }
  }
}
