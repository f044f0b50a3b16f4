// The step of an import that makes playlists follow their files, and so stay the same as them, instead of copying the
// files once.
import { PeerError } from '../../../lib/errors.ts';
import type { NamedProfile } from '../../user-data/base/profile.ts';
import type { PlaylistEntry } from '../../user-data/imports/entries.ts';
import type { People } from '../../user-data/user-data.ts';
import type { CollectedPlaylist, Collection } from './collected.ts';
import { playlistFingerprint } from './recorded-playlists.ts';
import type { FollowedFiles } from './followed-files.ts';
import type { Followed } from './start-following.ts';

export interface FollowedList extends Followed {
  readonly list: CollectedPlaylist;
  /** The record by which the import can be undone. */
  readonly entry: PlaylistEntry;
}

/** A file that can't be followed is left out of the result, so that it is imported in the ordinary way. */
export async function followLists(
  { people, collection }: { readonly people: People; readonly collection: Collection },
  { who, follow }: { readonly who: NamedProfile; readonly follow: FollowedFiles['follow'] },
): Promise<FollowedList[]> {
  const isPrivate = people.accounts.all().length > 0;
  const all: FollowedList[] = [];
  for (const list of collection.playlists) {
    if (list.file === undefined) continue;
    const followed = await follow(list.file, { who, isPrivate }).catch((error: unknown) => {
      if (!(error instanceof PeerError) || error.code === 'CLOSED') throw error;
    });
    const playlist = followed && people.playlists.find(followed.id);
    if (!followed || !playlist) continue;
    const entry: PlaylistEntry = {
      type: 'playlist',
      playlist: playlist.id,
      name: list.name,
      fingerprint: playlistFingerprint(playlist),
      isPrivate: playlist.visibility === 'private',
      isOwned: followed.was === 'new',
      ...(followed.was !== 'following' && { startedFollowing: true }),
    };
    all.push({ ...followed, list, entry });
  }
  return all;
}
