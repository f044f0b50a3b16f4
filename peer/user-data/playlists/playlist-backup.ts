// Backs up playlists, and works out what a playlist in a backup adds to the library.
import { isDeepStrictEqual } from 'node:util';
import type { Visibility } from '../../../lib/api/playlists.ts';
import type { ItemId, PlaylistId, SongId } from '../../../lib/ids.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import type { OfferedCount } from '../../../lib/user-data/kinds.ts';
import type { Change } from '../../replication/transaction.ts';
import type { Backup, MergeContext, MergeTarget } from '../base/backup.ts';
import type { ActionsOf } from '../base/kind.ts';
import { restoredFollow } from './follow-records.ts';
import { PLAYLIST_LINE, type PlaylistLine, type SavedItem } from './playlist-line.ts';
import { adderOf, calledSongOf, ITEM, ITEM_KEY, PLAYLIST, withFileMark } from './playlist-records.ts';
import type { Item, PlaylistContents } from './contents.ts';
import type { Playlist, playlists as playlistKind } from './playlist.ts';
import { copiedId, movedFinder, restoredItemId, twinFinder } from './derived-ids.ts';
import { strictest, strictestSince, visibilityByName } from './restored-visibility.ts';
import type { RuleTarget } from './smart/renames.ts';

interface People {
  readonly playlists: ActionsOf<typeof playlistKind>;
  readonly corrections: { cover(id: string): Promise<Uint8Array | null> };
}

/** A removal is final, so an item that returns needs a new id. Every merge derives the same one. */
const usableId = (people: People, playlist: PlaylistId, item: ItemId): ItemId =>
  people.playlists.isRemoved(playlist, item) ? usableId(people, playlist, restoredItemId(item)) : item;

function toItem(record: SavedItem, playlist: PlaylistId, { people, idOf, unknown }: MergeTarget<People>): Item {
  const song = idOf(record.song);
  const id = usableId(people, playlist, record.id);
  return ITEM.withLater(
    { id, song, position: record.position, addedAt: record.addedAtMs, rest: [] },
    {
      called: record.tags ?? unknown.get(song),
      adder: record.addedBy,
      pickedTrack: song === record.song ? record.track : undefined,
    },
  );
}

/** The items that the playlist lacks. A song that was removed and added again is not added a second time. */
function lacking(items: readonly Item[], present: readonly Item[], contents: PlaylistContents): Item[] {
  const wantedIds = new Set(items.map(({ id }) => id));
  const presentIds = new Set(present.map(({ id }) => id));

  const added = new Map<SongId, number>();
  for (const { id, song } of present)
    if (!wantedIds.has(id)) added.set(contents.recordingOf(song), (added.get(contents.recordingOf(song)) ?? 0) + 1);

  return items.filter(({ id, song }) => {
    if (presentIds.has(id)) return false;
    const count = added.get(contents.recordingOf(song)) ?? 0;
    added.set(contents.recordingOf(song), Math.max(0, count - 1));
    return count === 0;
  });
}

/** The id under which a saved playlist is restored, not counting the ids that deletions have given it since. A playlist
 *  never merges into someone else's. Imports derive ids from a name, so two homes can have the same id. */
function firstIdOf({ id, profile, formerProfile }: PlaylistLine, { playlists }: People): PlaylistId {
  const owner = (playlists.find(playlists.currentId(id)) ?? playlists.deleted(id))?.profile;
  const isOwn = owner === undefined ? formerProfile === undefined : owner === profile;
  return isOwn ? id : copiedId(id, profile);
}

/** Reads the playlist that a saved one would merge into. */
function contentsFor(record: PlaylistLine, people: People): Promise<PlaylistContents> {
  const id = people.playlists.currentId(firstIdOf(record, people));
  return people.playlists.contents([{ id }]);
}

interface MergedPlaylist {
  readonly id: PlaylistId;
  readonly changes: readonly Change[];
  readonly isNew: boolean;
  readonly visibility: Visibility;
  readonly songs: number;
  /** The number of songs that didn't fit. */
  readonly overflow: number;
}

/** A playlist that exists keeps its name, settings and order, and gains no songs while it follows a file. One that was
 *  deleted returns under a derived id. */
export function mergePlaylist(
  record: PlaylistLine,
  context: MergeTarget<People>,
  contents: PlaylistContents,
): MergedPlaylist {
  const { playlists } = context.people;
  const first = firstIdOf(record, context.people);
  const id = playlists.currentId(first);
  const items = record.items.map((item) => toItem(item, id, context));

  if (!playlists.find(id)) {
    const earlier = [record.id, first].map((one) => strictestSince(playlists, one));
    const visibility = strictest(record.visibility, ...earlier);
    const playlist = PLAYLIST.withLater(
      { ...record, visibility, createdAt: record.createdAtMs, rest: [] },
      { rules: record.rules ?? undefined },
    );
    const changes = record.follows
      ? [...playlists.recreation(id, playlist, items.map(withFileMark)), ...restoredFollow(id, record.follows)]
      : playlists.recreation(id, playlist, items);
    return { id, changes, isNew: true, visibility, songs: items.length, overflow: 0 };
  }

  const present = playlists.storedItems(id);
  const wanted = playlists.following.isFollowed(id) ? [] : lacking(items, present, contents);
  const added = wanted.slice(0, Math.max(0, PLAYLIST_ITEMS_MAX - present.length));
  const changes = added.map((item) => ({
    key: ITEM_KEY.of({ playlist: id, item: item.id }),
    value: ITEM.encode(item),
  }));
  const overflow = wanted.length - added.length;
  return { id, changes, isNew: false, visibility: playlists.visibilityOf(id), songs: added.length, overflow };
}

const hasDetailsOf = (playlist: Playlist, { name, comment, cover, rules }: PlaylistLine): boolean =>
  playlist.name === name &&
  [playlist.comment, ''].includes(comment) &&
  [playlist.cover, ''].includes(cover) &&
  isDeepStrictEqual(playlist.rules, rules);

/** Returns a function that gives a saved playlist the id that it has here. */
function localIdFinder(people: People): (saved: PlaylistLine) => PlaylistLine {
  const known = people.playlists.records();
  const twinOf = twinFinder(known);
  const movedTo = movedFinder(known);

  const afterMove = ({ id, profile, formerProfile, createdAtMs }: PlaylistLine): PlaylistId | undefined => {
    const moved = formerProfile && movedTo({ id, profile: formerProfile, createdAt: createdAtMs });
    return moved && known.get(moved)?.profile === profile ? moved : undefined;
  };

  return (saved) => {
    const isKnown = known.get(saved.id)?.profile === saved.profile;
    const twin = isKnown ? undefined : (afterMove(saved) ?? twinOf({ ...saved, createdAt: saved.createdAtMs }));
    return { ...saved, id: twin ?? saved.id };
  };
}

/** A saved playlist without the songs that were removed here, or undefined if it was deleted. */
function withoutDeleted(record: PlaylistLine, people: People): PlaylistLine | undefined {
  const id = firstIdOf(record, people);
  if (people.playlists.currentId(id) !== id) return undefined;
  return { ...record, items: record.items.filter((item) => !people.playlists.isRemoved(id, item.id)) };
}

/** Returns a function that counts a playlist that never existed here, or else the songs that it never had here. */
function unseenCounter(
  target: MergeTarget<People>,
): (saved: PlaylistLine) => Promise<Partial<Record<OfferedCount, number>>> {
  const { people } = target;
  const withLocalId = localIdFinder(people);
  return async (saved) => {
    const record = withoutDeleted(withLocalId(saved), people);
    if (!record) return {};
    if (!people.playlists.find(firstIdOf(record, people))) return { playlists: 1 };
    return { playlistSongs: mergePlaylist(record, target, await contentsFor(record, people)).songs };
  };
}

function playlistMerger(context: MergeContext<People>): (record: PlaylistLine) => Promise<readonly Change[]> {
  const { people, count, skip } = context;
  const ofNamesake = visibilityByName(people.playlists);
  const withLocalId = localIdFinder(people);

  // A playlist may have another name here than the one that the backup's rules use.
  const asSaved: RuleTarget[] = [];
  const addedSmartLists = new Set<PlaylistId>();
  context.atEnd(async () => {
    const acknowledged = await people.playlists.renameInRules(addedSmartLists, asSaved);
    if (acknowledged) context.acknowledge(acknowledged);
  });

  return async (saved) => {
    const record = context.onlyMissing ? withoutDeleted(withLocalId(saved), people) : withLocalId(saved);
    if (!record) return [];

    // A new playlist's register names the logical time at which it is written.
    await context.flush();
    const contents = await contentsFor(record, people);
    const merged = mergePlaylist(
      { ...record, visibility: strictest(record.visibility, ofNamesake(record)) },
      context,
      contents,
    );
    context.playlistIds.set(saved.id, merged.id);
    const { profile, name, rules } = record;
    asSaved.push({ id: merged.id, profile, shownName: name, visibility: record.visibility, rules });
    if (merged.isNew && rules !== null) addedSmartLists.add(merged.id);

    const visibility = strictest(record.visibility, merged.visibility);
    if (visibility !== merged.visibility) {
      // This is written first, so that no computer shows the returning songs to others.
      context.acknowledge(await people.playlists.changeDetails(merged.id, { visibility }));
      count('settings');
    }
    if (visibility !== record.visibility) skip('lessPrivate');

    const existing = people.playlists.find(merged.id);
    if (existing && !hasDetailsOf(existing, record)) skip('changedSince');
    skip('playlistFull', merged.overflow);
    count('playlists', Number(merged.isNew));
    count('playlistSongs', merged.songs);
    return merged.changes;
  };
}

export const playlistBackup: Backup<People, PlaylistLine> = {
  parsers: { playlist: PLAYLIST_LINE.decode },
  async *export({ people }) {
    for (const { id, profile, name, createdAt, visibility, comment, cover, rules } of people.playlists.all()) {
      const items = people.playlists.storedItems(id).map((item) => ({
        id: item.id,
        song: item.song,
        position: item.position,
        addedAtMs: item.addedAt,
        addedBy: adderOf(item),
        track: ITEM.readLater(item, 'pickedTrack'),
        tags: calledSongOf(item),
      }));
      const picture = cover === '' ? null : await people.corrections.cover(cover);
      const follows = people.playlists.following.saved(id);
      yield {
        type: 'playlist',
        id,
        profile,
        name,
        createdAtMs: createdAt,
        visibility,
        comment,
        cover: picture ? cover : '',
        rules: rules as object | null,
        items,
        ...(follows && { follows }),
      };
    }
  },
  merger: playlistMerger,
  unseenCounter,
  withPeople: (record, map) => ({
    ...record,
    ...(map(record.profile) !== record.profile && { formerProfile: record.profile }),
    items: record.items.map((item) => ({ ...item, addedBy: item.addedBy && map(item.addedBy) })),
  }),
  coverIn: ({ cover }) => cover,
  songsIn: ({ items }) => items.map(({ song }) => song),
  isPrivate: ({ visibility }) => visibility === 'private',
};
