// Works out what a playlist in a backup adds to the library.
import { contentId, idToBytes, type ItemId, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Change } from '../../replication/transaction.ts';
import { type CalledSong, calledItem, encodeItem, itemKey } from '../../user-data/playlists/playlist-records.ts';
import type { Item } from '../../user-data/playlists/playlist.ts';
import type { People } from '../../user-data/user-data.ts';
import type { ItemRecord, PlaylistRecord } from './records.ts';

export interface MergeContext {
  readonly people: People;
  readonly library: Library;
  /** The id that a song of the backup has in this library. */
  readonly idOf: (song: SongId) => SongId;
  /** The tags of the songs that this library doesn't know. */
  readonly unknown: ReadonlyMap<SongId, CalledSong>;
}

/** A removal is final, so an item that returns needs a new id. Every merge derives the same one. */
const usableId = (people: People, playlist: PlaylistId, item: ItemId): ItemId =>
  people.playlists.isRemoved(playlist, item)
    ? usableId(people, playlist, contentId('restored', item).slice(0, item.length) as ItemId)
    : item;

function toItem(record: ItemRecord, playlist: PlaylistId, { people, idOf, unknown }: MergeContext): Item {
  const song = idOf(record.song);
  const tags = record.tags ?? unknown.get(song);
  const track = song === record.song && record.track ? idToBytes(record.track) : null;
  const rest = [tags ? calledItem(tags).rest[0] : null, record.addedBy ?? null, track];
  while (rest.at(-1) === null) rest.pop();
  return {
    id: usableId(people, playlist, record.id),
    song,
    position: record.position,
    addedAt: record.addedAtMs,
    rest,
  };
}

/** The items that the playlist lacks. A song that was removed and added again is not added a second time. */
function lacking(items: readonly Item[], present: readonly Item[], { recordings }: Library): Item[] {
  const [wantedIds, presentIds] = [new Set(items.map(({ id }) => id)), new Set(present.map(({ id }) => id))];
  const added = new Map<SongId, number>();
  for (const { id, song } of present)
    if (!wantedIds.has(id)) added.set(recordings.idOf(song), (added.get(recordings.idOf(song)) ?? 0) + 1);
  return items.filter(({ id, song }) => {
    if (presentIds.has(id)) return false;
    const count = added.get(recordings.idOf(song)) ?? 0;
    added.set(recordings.idOf(song), Math.max(0, count - 1));
    return count === 0;
  });
}

/** A playlist that exists keeps its name, settings and order. One that was deleted returns under a derived id. */
export function mergePlaylist(
  record: PlaylistRecord,
  context: MergeContext,
): { readonly changes: readonly Change[]; readonly isNew: boolean; readonly songs: number } {
  const { playlists } = context.people;
  const id = playlists.currentId(record.id);
  const items = record.items.map((item) => toItem(item, id, context));
  if (!playlists.find(id)) {
    const playlist = { ...record, createdAt: record.createdAtMs, rest: record.rules ? [record.rules] : [] };
    return { changes: playlists.recreation(id, playlist, items), isNew: true, songs: items.length };
  }
  const present = playlists.items(id);
  const added = lacking(items, present, context.library).slice(0, Math.max(0, PLAYLIST_ITEMS_MAX - present.length));
  const changes = added.map((item) => ({ key: itemKey(id, item.id), value: encodeItem(item) }));
  return { changes, isNew: false, songs: added.length };
}
