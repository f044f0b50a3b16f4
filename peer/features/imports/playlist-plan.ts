// Works out which playlists an import creates, and which it adds to.
import type { ItemId, PlaylistId, SongId } from '../../../lib/ids.ts';
import type { Tally } from '../../../lib/user-data/import-counts.ts';
import {
  PLAYLIST_COMMENT_CHARACTERS_MAX,
  PLAYLIST_ITEMS_MAX,
  PLAYLIST_NAME_CHARACTERS_MAX,
} from '../../../lib/limits.ts';
import { tidy } from '../../../lib/music/playlist-syntax.ts';
import { comparable } from '../../../lib/typed-names.ts';
import { importedId, restoredId, restoredItemId } from '../../user-data/playlists/derived-ids.ts';
import { calledBy } from '../../user-data/playlists/files/entries.ts';
import { mergePlaylist } from '../../user-data/playlists/playlist-backup.ts';
import type { SavedItem, PlaylistLine } from '../../user-data/playlists/playlist-line.ts';
import { calledItem, calledSongOf, ITEM, ITEM_KEY } from '../../user-data/playlists/playlist-records.ts';
import type { Playlist } from '../../user-data/playlists/playlist.ts';
import { type Position, positionsBetween } from '../../user-data/playlists/position.ts';
import { type CollectedPlaylist, keyOf } from './collected.ts';
import { nameHash } from './following/file-ref.ts';
import { type Listed, listedBefore, listedEntries, nameId } from './listed-songs.ts';
import { placeItems } from './place-items.ts';
import { halfId, itemEntries, itemFingerprint, playlistFingerprint, recordedPlaylists } from './recorded-playlists.ts';
import { type EntryIds, SameNamePlaylists } from './same-playlist.ts';
import { counter, NO_STEP, type PlanOptions, type Step } from './step.ts';

/** Groups playlists by name. A list that is too long for one playlist continues in another. */
function byName(playlists: readonly CollectedPlaylist[]): Map<string, CollectedPlaylist[]> {
  const groups = new Map<string, CollectedPlaylist[]>();
  for (const playlist of playlists)
    for (let part = 0; part === 0 || part * PLAYLIST_ITEMS_MAX < playlist.songs.length; part += 1) {
      const suffix = part === 0 ? '' : ` (${part + 1})`;
      const name =
        (tidy(playlist.name.slice(0, PLAYLIST_NAME_CHARACTERS_MAX - suffix.length)) || 'Imported playlist') + suffix;
      const group = groups.getOrInsert(name, []);
      group.push({
        ...playlist,
        songs: playlist.songs.slice(part * PLAYLIST_ITEMS_MAX, (part + 1) * PLAYLIST_ITEMS_MAX),
        datesAdded: playlist.datesAdded.slice(part * PLAYLIST_ITEMS_MAX, (part + 1) * PLAYLIST_ITEMS_MAX),
      });
    }
  return groups;
}

function appended(items: readonly SavedItem[], more: readonly SavedItem[]): SavedItem[] {
  const positions = positionsBetween(items.at(-1)?.position ?? null, null, more.length) ?? [];
  return [...items, ...more.map((item, i) => ({ ...item, position: positions[i] as Position }))];
}

/** The suffix that tells an imported playlist from an existing one of the same name: see `#freeName`. */
const serviceOf = (format: string): string =>
  format === 'Exportify' ? 'Spotify' : (/^(Spotify|iTunes|Subsonic)/.exec(format)?.[0] ?? 'imported');

export class PlaylistPlan {
  readonly playlists: Tally = { added: 0, known: 0, missing: 0 };
  readonly songs: Tally = { added: 0, known: 0, missing: 0 };
  /** New entries whose songs the library doesn't have. */
  lateSongs = 0;
  /** In a house with accounts, imported playlists are private, so that others don't see them unasked. */
  readonly arePrivate: boolean;
  readonly #options: PlanOptions;
  readonly #takenNames: Set<string>;
  readonly #suffixes = counter();
  /** The playlists of earlier imports, by their names in the exports. */
  readonly #recorded = new Map<string, Set<PlaylistId>>();
  /** The person's playlists that follow a file, by name. */
  readonly #following = new Map<string, PlaylistId[]>();
  /** The items that earlier imports recorded, each as its playlist's id followed by its fingerprint. */
  readonly #fingerprints = new Set<string>();
  /** For each playlist, the items that each earlier import listed. */
  readonly #listed = new Map<PlaylistId, Listed[][]>();
  /** The playlists that a list has matched, but may not add to. */
  readonly #closed = new Set<PlaylistId>();
  /** The `nameId` of each item of this import. */
  readonly #names = new Map<ItemId, SongId>();

  constructor(options: PlanOptions) {
    const { people, library, header, parts } = options;
    this.#options = options;
    this.arePrivate = people.accounts.all().length > 0;
    this.#takenNames = new Set(people.playlists.all(header.profile).map(({ shownName }) => comparable(shownName)));

    // The names of this import's lists, by the hash of their file's name.
    const listNames = new Map(
      options.collection.playlists.map(({ name, file }) => [file?.path ? nameHash(file.path) : file?.copy?.name, name]),
    );
    for (const { id, name: ownName } of people.playlists.all(header.profile).filter(({ isFollowing }) => isFollowing)) {
      // A playlist keeps its name when its file is renamed.
      const fileNames = people.playlists.following.sourcesOf(id).flatMap(({ name }) => listNames.get(name) ?? []);
      for (const name of [ownName, ...fileNames]) this.#following.set(name, [...(this.#following.get(name) ?? []), id]);
    }

    const recorded = recordedPlaylists(people, header.profile, parts).flat();
    for (const { playlist, entries, items, itemIds, listed } of recorded) {
      const earlier =
        listed.length > 0
          ? listed.map(({ id, song }) => ({ id, song: song && library.recordings.idOf(song) }))
          : Array.from(itemIds, (id) => ({ id, song: undefined }));
      if (!this.#listed.get(playlist.id)?.push(earlier)) this.#listed.set(playlist.id, [earlier]);

      for (const fingerprint of items.keys()) this.#fingerprints.add(playlist.id + fingerprint);
      for (const { name } of entries)
        this.#recorded.getOrInsertComputed(name, () => new Set<PlaylistId>()).add(playlist.id);
    }
  }

  /** Yields a step for each playlist, and counts it. Followed files are already written, so they are only recorded. */
  *steps(): Generator<Step> {
    const { collection, followed } = this.#options;
    for (const { entry, list, songs, missing } of followed) {
      this.playlists[entry.isOwned ? 'added' : 'known'] += 1;
      this.songs[entry.isOwned ? 'added' : 'known'] += songs;
      this.songs.missing += missing.length;
      if (entry.isOwned) this.lateSongs += missing.length;
      yield { changes: [], entries: [entry, ...listedEntries(entry.playlist, this.#items(list))] };
    }

    const done = new Set(followed.map(({ list }) => list));
    for (const [name, lists] of byName(collection.playlists.filter((list) => !done.has(list))))
      for (const record of yield* this.#playlistsNamed(name, lists)) yield this.#step(name, record);
  }

  /** Undo tells items apart by date and position. A newer export may have another song of the same day in the same
   *  place, so that song is dated a millisecond later. */
  #withOwnFingerprint(playlist: PlaylistId, item: SavedItem): SavedItem {
    let addedAt = item.addedAtMs;
    while (this.#fingerprints.has(playlist + itemFingerprint({ ...item, addedAt }))) addedAt += 1;
    return { ...item, addedAtMs: addedAt };
  }

  /** The ids under which an earlier import may have recorded the song of an item. */
  #songIdsOf({ id, song }: SavedItem): SongId[] {
    return [this.#options.contents.recordingOf(song), this.#names.get(id) as SongId];
  }

  /** The ids of the items that earlier imports of this playlist listed too. */
  #listedBefore({ id: playlist, items }: PlaylistLine): Set<ItemId> {
    const { playlists } = this.#options.people;
    // An item that returned after an undo was stored, and recorded, under another id.
    const idsSince = (id: ItemId): ItemId[] =>
      playlists.isRemoved(playlist, id) ? [id, ...idsSince(restoredItemId(id))] : [id];

    const wanted = items.map((item) => ({ id: item.id, ids: idsSince(item.id), songs: this.#songIdsOf(item) }));
    const known = (this.#listed.get(playlist) ?? []).flatMap((earlier) => listedBefore(wanted, earlier));
    return new Set(known.map(({ id }) => id));
  }

  /** Works out the changes that merge one planned playlist into the stored one, and the entries that undo needs. */
  #step(name: string, listed: PlaylistLine): Step {
    const { people, contents, library } = this.#options;
    const { items, alreadyThere } = placeItems(listed.items, {
      present: people.playlists.storedItems(listed.id),
      skipped: this.#closed.has(listed.id) ? new Set(listed.items.map(({ id }) => id)) : this.#listedBefore(listed),
      identityOf: ({ song, tags }) => {
        const recording = contents.recordingOf(song);
        return tags && !library.recordings.playable(recording) ? nameId(tags) : recording;
      },
    });
    const record = { ...listed, items: items.map((item) => this.#withOwnFingerprint(listed.id, item)) };

    const target = { people, library, idOf: (song: SongId) => song, unknown: new Map() };
    const { changes, isNew, overflow } = mergePlaylist(record, target, contents);
    const added = changes.flatMap(({ key, value }) => {
      const id = ITEM_KEY.parse(key)?.item;
      return value && id ? { ...ITEM.decode(value), id } : [];
    });

    this.playlists[isNew ? 'added' : 'known'] += 1;
    this.songs.added += added.length;
    this.songs.known += listed.items.length - added.length;
    this.songs.missing += record.items.filter(({ tags }) => tags !== undefined).length;
    this.lateSongs += added.filter(calledSongOf).length;

    const playlist = record.id;
    const fingerprint = playlistFingerprint({ ...record, createdAt: record.createdAtMs });
    return {
      changes,
      entries: [
        { type: 'playlist', playlist, name, fingerprint, isPrivate: record.visibility === 'private', isOwned: isNew },
        ...itemEntries({ playlist, isOwned: true }, added),
        ...itemEntries({ playlist, isOwned: false }, alreadyThere),
        // Songs that didn't fit may be imported again once there is room.
        ...(overflow === 0 ? listedEntries(playlist, listed.items) : []),
      ],
    };
  }

  /** Finds earlier imports of a name. Ids derive from the name, so that every computer chooses the same ones. */
  #earlierImports(name: string): {
    existing: Map<PlaylistId, Playlist>;
    wasPrivate: boolean;
    freeId: () => PlaylistId;
  } {
    const { playlists } = this.#options.people;
    const { profile } = this.#options.header;

    const idAt = (index: number): PlaylistId => importedId(profile, name, index);
    const isDeleted = (id: PlaylistId): boolean => playlists.currentId(id) !== id;
    const isUsed = (id: PlaylistId): boolean => isDeleted(id) || playlists.find(id) !== undefined;

    const ids = new Set([...(this.#recorded.get(name) ?? []), ...(this.#following.get(name) ?? [])]);
    // A deleted playlist continues under a derived id. If it was private, its successor is private too.
    let used = 0;
    let wasPrivate = false;
    for (; isUsed(idAt(used)); used += 1) {
      let id = idAt(used);
      for (; isDeleted(id); id = restoredId(id)) wasPrivate ||= !playlists.wasShared(id);
      ids.add(id);
    }

    // After households have merged, a namesake's playlist may have one of these ids.
    const own = [...ids].flatMap((id) => playlists.find(id) ?? []).filter((playlist) => playlist.profile === profile);

    const freeId = (): PlaylistId => {
      while (isUsed(idAt(used))) used += 1;
      return idAt(used++);
    };

    return { existing: new Map(own.map((playlist) => [playlist.id, playlist])), wasPrivate, freeId };
  }

  /** Returns one record for each playlist, however many files list it. It yields empty steps, so that other work gets
   *  a turn between lists. */
  *#playlistsNamed(name: string, lists: readonly CollectedPlaylist[]): Generator<Step, Iterable<PlaylistLine>> {
    const { people, contents, header } = this.#options;
    const idsOf = ({ id, song }: { id: ItemId; song: SongId }): EntryIds => [id, contents.recordingOf(song)];
    const { existing, wasPrivate, freeId } = this.#earlierImports(name);
    const namesakes = new SameNamePlaylists();
    for (const id of existing.keys()) {
      namesakes.add(id, people.playlists.storedItems(id).map(idsOf));
      // A playlist is still recognised after the person has removed most of its imported songs.
      for (const earlier of this.#listed.get(id) ?? []) {
        const entries = earlier.map(({ id: item, song }) => (song ? [item, song] : [item]));
        const removed = entries.filter((entry) => !namesakes.holds(id, entry));
        namesakes.add(id, removed);
      }
    }
    const soughtIdsOf = (item: SavedItem): EntryIds => [item.id, ...this.#songIdsOf(item)];

    const isPrivate = this.arePrivate || wasPrivate || lists.some((list) => list.isPrivate);
    // Private songs must not be added to a playlist that others can see.
    const wouldExpose = (id: PlaylistId): boolean =>
      isPrivate && (existing.get(id)?.visibility ?? 'private') !== 'private';

    const records = new Map<PlaylistId, PlaylistLine>();
    for (const list of lists) {
      const { description, format } = list;
      const items = this.#items(list);

      // A playlist that may not grow only matches if it has, or once had, every song of the list.
      const lackedBy = (id: PlaylistId): SavedItem[] => items.filter((item) => !namesakes.holds(id, soughtIdsOf(item)));
      const mayGrow = (id: PlaylistId): boolean => !wouldExpose(id) && !existing.get(id)?.isFollowing;
      const found = namesakes.find(items.map(soughtIdsOf), (id) => mayGrow(id) || lackedBy(id).length === 0);
      const fresh = found === undefined ? items : lackedBy(found);

      // Another list of this import may have matched the same playlist. The two are joined if they fit into one.
      const planned = found && records.get(found);
      const plannedIds = new Set(planned?.items.flatMap(idsOf));
      const more = items.filter((item) => !idsOf(item).some((one) => plannedIds.has(one)));
      const fits = (planned?.items.length ?? 0) + more.length <= PLAYLIST_ITEMS_MAX;

      const id = found !== undefined && fits ? found : freeId();
      if (!mayGrow(id)) this.#closed.add(id);
      namesakes.add(id, (id === found ? fresh : items).map(idsOf));

      if (planned && fits) records.set(id, { ...planned, items: appended(planned.items, more) });
      else {
        const playlist = existing.get(id);
        records.set(id, {
          type: 'playlist',
          id,
          profile: header.profile,
          name: playlist?.name ?? this.#freeName(name, format),
          createdAtMs: playlist?.createdAt ?? header.atMs,
          visibility: playlist?.visibility ?? (isPrivate ? 'private' : 'collaborative'),
          comment: playlist?.comment ?? description.slice(0, PLAYLIST_COMMENT_CHARACTERS_MAX).toWellFormed(),
          cover: playlist?.cover ?? '',
          rules: null,
          items,
        });
      }
      yield NO_STEP;
    }

    return records.values();
  }

  /** A name that is taken becomes "Road trip (Spotify)", then "Road trip (Spotify 2)". */
  #freeName(wanted: string, format: string): string {
    let name = wanted;
    while (this.#takenNames.has(comparable(name))) {
      const number = this.#suffixes(`${wanted}\n${serviceOf(format)}`) + 1;
      const suffix = ` (${serviceOf(format)}${number > 1 ? ` ${number}` : ''})`;
      name = tidy(wanted.slice(0, PLAYLIST_NAME_CHARACTERS_MAX - suffix.length)) + suffix;
    }
    this.#takenNames.add(comparable(name));
    return name;
  }

  /** An item's id derives from its song, so that importing the same list again adds nothing. */
  #items({ songs: keys, datesAdded, format }: CollectedPlaylist): SavedItem[] {
    const { collection, matches, library, header } = this.#options;
    const positions = positionsBetween(null, null, keys.length) ?? [];
    const repeats = counter();
    return keys.map((key, i) => {
      // Release 0.3 read these files without their albums, and an entry must keep the id that it got then.
      const idKey = keyOf({ ...collection.songs.get(key)?.song, ...(format === 'TuneMyMusic' && { album: '' }) });
      const item = {
        id: halfId<ItemId>(idKey, String(repeats(idKey))),
        position: positions[i] as Position,
        addedAtMs: datesAdded[i] ?? header.atMs,
        addedBy: header.profile,
      };

      const tags = calledBy(collection.songs.get(key)?.song ?? {});
      this.#names.set(item.id, nameId(tags));

      // A song that the library lacks is stored with its tags, so that it can be matched when it arrives.
      const track = matches.get(key);
      if (track === undefined) return { ...item, song: calledItem(tags).song, tags };
      const song = library.recordings.idToStore(track);
      return { ...item, song, track: song === track ? undefined : track };
    });
  }
}
