// Identifies playlists and their items in an import's record, which lists what the import contained. Restores and
// merges may give them new ids, so the record also holds fingerprints: hashes that only a person's edit changes.
import { contentId, type ItemId, type PlaylistId } from '../../../lib/ids.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { type ItemsEntry, LISTED_PER_ENTRY, type PlaylistEntry, slices } from '../../user-data/imports/entries.ts';
import type { Part } from '../../user-data/imports/past-imports.ts';
import { copiedId } from '../../user-data/playlists/derived-ids.ts';
import type { Item } from '../../user-data/playlists/contents.ts';
import type { Playlist } from '../../user-data/playlists/playlist.ts';
import type { People } from '../../user-data/user-data.ts';
import type { Listed } from './listed-songs.ts';

type Placed = Pick<Item, 'id' | 'addedAt' | 'position'>;

/** One import's record of a playlist. */
export interface RecordedPlaylist {
  readonly playlist: Playlist;
  readonly from: Part;
  readonly entries: PlaylistEntry[];
  /** Whether the import owns each of its items, by fingerprint. It owns the items that it added, or took over from an
   *  import that was undone. */
  readonly items: Map<string, boolean>;
  /** Two imports that didn't know of each other give an item the same id, but only one's fingerprint survives. */
  readonly itemIds: Set<ItemId>;
  /** The items that its export listed. Empty in records of releases up to 0.9. */
  readonly listed: Listed[];
}

/** A hash of `parts`, half as long as an ordinary id. */
export const halfId = <T extends string>(...parts: (string | number)[]): T =>
  contentId('import', JSON.stringify(parts)).slice(0, 16) as T;

export const playlistFingerprint = (playlist: Pick<Playlist, 'createdAt' | 'name' | 'comment' | 'cover'>): string =>
  halfId(playlist.createdAt, playlist.name, playlist.comment.trim(), playlist.cover);

export const itemFingerprint = ({ addedAt, position }: Placed): string => halfId(addedAt, position);

export const itemEntries = (of: Pick<ItemsEntry, 'playlist' | 'isOwned'>, items: readonly Placed[]): ItemsEntry[] =>
  slices(items, LISTED_PER_ENTRY / 2).map((some) => ({
    type: 'items',
    ...of,
    fingerprints: some.map(itemFingerprint),
    ids: some.map(({ id }) => id),
  }));

/** For each of a person's playlists that came from imports, what each import has recorded. The oldest is first. */
export function recordedPlaylists(people: People, profile: Profile, parts: readonly Part[]): RecordedPlaylist[][] {
  const own = people.playlists.all(profile);
  const byId = new Map(own.map((playlist) => [playlist.id, playlist]));
  const withId = (id: PlaylistId): Playlist | undefined => byId.get(people.playlists.currentId(id));
  const byFingerprint = new Map(own.map((playlist) => [playlistFingerprint(playlist), playlist]));

  const all = new Map<PlaylistId, Map<string, RecordedPlaylist>>();
  const byRecordedId = new Map<string, RecordedPlaylist>();
  for (const from of parts)
    for (const entry of from.entries) {
      if (entry.type !== 'playlist') continue;
      const playlist =
        withId(entry.playlist) ?? withId(copiedId(entry.playlist, profile)) ?? byFingerprint.get(entry.fingerprint);
      if (!playlist) continue;

      const byImport = all.get(playlist.id) ?? new Map<string, RecordedPlaylist>();
      const recorded: RecordedPlaylist = byImport.get(from.id) ?? {
        playlist,
        from,
        entries: [],
        items: new Map(),
        itemIds: new Set(),
        listed: [],
      };
      recorded.entries.push(entry);
      all.set(playlist.id, byImport.set(from.id, recorded));
      byRecordedId.set(from.id + entry.playlist, recorded);
    }

  for (const { id, entries } of parts)
    for (const entry of entries) {
      if (entry.type === 'listed')
        byRecordedId
          .get(id + entry.playlist)
          ?.listed.push(...entry.ids.map((item, i) => ({ id: item, song: entry.songs[i] })));
      if (entry.type !== 'items') continue;
      const { items, itemIds } = byRecordedId.get(id + entry.playlist) ?? {};
      for (const item of entry.ids) itemIds?.add(item);
      for (const item of entry.fingerprints) items?.set(item, items.get(item) || entry.isOwned);
    }

  return Array.from(all.values(), (byImport) => [...byImport.values()]);
}
