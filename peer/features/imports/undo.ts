// Undoes an import, using its record, which lists what the import contained. Anything that the person has changed since
// then stays. Anything that another import also contains is handed over to that import, its heir, which then counts it as
// its own. The record is deleted last, so an interrupted undo can be repeated.
import type { UndoneImportJson } from '../../../lib/api/imports.ts';
import { type ImportCount, type ImportCounts, importCounts } from '../../../lib/user-data/import-counts.ts';
import { profilePart } from '../../user-data/base/profile.ts';
import { Batches } from '../../user-data/imports/batches.ts';
import type { Entry, MarkEntry, PlaylistEntry } from '../../user-data/imports/entries.ts';
import { isStillOwned, MARK_COUNTS, MARK_TYPES, readMarks, type StoredMarks } from '../../user-data/imported-marks.ts';
import { ImportedPlays } from '../../user-data/imported-plays.ts';
import { PART_KEY } from '../../user-data/imports/part-records.ts';
import { partChanges, type PastImport, type StoredPart } from '../../user-data/imports/past-imports.ts';
import { lateLikeId } from '../../user-data/late-likes.ts';
import { MARK, MARK_KEYS } from '../../user-data/mark-records.ts';
import type { Item, PlaylistContents } from '../../user-data/playlists/contents.ts';
import { calledSongOf } from '../../user-data/playlists/playlist-records.ts';
import type { People } from '../../user-data/user-data.ts';
import { undoneDates } from './dates-added.ts';
import type { ImportOptions } from './import.ts';
import { subjectOf } from './recorded-marks.ts';
import {
  itemEntries,
  itemFingerprint,
  playlistFingerprint,
  type RecordedPlaylist,
  recordedPlaylists,
} from './recorded-playlists.ts';

export interface UndoOptions extends Pick<ImportOptions, 'match'> {
  readonly people: People;
  readonly past: PastImport;
  /** The records of all the person's imports. */
  readonly parts: readonly StoredPart[];
}

/** An entry, with the part of an import's record that holds it. */
interface Recorded<Of> {
  readonly entry: Of;
  readonly from: StoredPart;
}

/** Whether the person has shared a playlist that the import created as private. */
const isSharedSince = (created: PlaylistEntry, playlist: RecordedPlaylist['playlist']): boolean =>
  created.isPrivate && playlist.visibility !== 'private';

/** Counts the items that aren't waiting for their songs. */
const countInLibrary = (items: readonly Item[], contents: PlaylistContents): number =>
  items.filter((item) => !calledSongOf(item) || contents.songOf(item.song) !== item.song).length;

export class Undo {
  readonly #options: UndoOptions;
  readonly #batches: Batches;
  readonly #removed = importCounts();
  readonly #keptPlaylists: string[] = [];
  /** Entries that the next batch adds to the records of other imports. */
  readonly #handedOver = new Map<string, { readonly to: PastImport; readonly entries: Entry[] }>();
  /** What each heir takes over, by its id. Like every count, this leaves out what still waits for its music. */
  readonly #inherited = new Map<string, ImportCounts>();

  constructor(options: UndoOptions) {
    this.#options = options;
    this.#batches = new Batches(options.people.imports.writer, () => {
      const all = [...this.#handedOver.values()];
      this.#handedOver.clear();
      return all.flatMap(({ to, entries }) => partChanges({ ...to, added: importCounts() }, entries));
    });
  }

  /** Removes what the import added, but not its record. */
  async removeData(): Promise<void> {
    const { people, past, parts } = this.#options;
    const { id, profile } = past;
    const { writer } = people.imports;

    for (const recorded of recordedPlaylists(people, profile, parts)) await this.#undoPlaylist(recorded);
    // This takes turns with the person's own likes and ratings.
    for (const type of MARK_TYPES) await writer.inTurn(`${type} ${profile}`, () => this.#undoMarks(type));

    const imported = await ImportedPlays.read(people, profile, parts);
    for (const { heir, plays } of imported.inheritedFrom(past)) this.#credit(heir, 'plays', plays);
    for (const { changes, gain } of imported.undo(id)) {
      await this.#batches.add(changes);
      this.#removed.plays += Math.max(0, -gain);
    }

    const own = parts.filter((part) => part.id === id);
    for await (const date of undoneDates(people, own)) {
      if ('changes' in date) {
        await this.#batches.add(date.changes);
        this.#removed.dates += 1;
      } else if (date.keptBy.profile === profile && date.keptBy.atMs >= past.atMs) {
        this.#credit(date.keptBy.id, 'dates', 1);
      }
    }

    await this.#batches.flush();
  }

  async run(): Promise<UndoneImportJson> {
    const { people, past, parts } = this.#options;
    const { id, profile } = past;
    await this.removeData();

    // The heirs' counts are written with the deletion, so that a repeated undo doesn't add them twice.
    const own = parts.filter((part) => part.id === id);
    const counts = [...this.#inherited].flatMap(([heir, added]) =>
      partChanges({ ...(parts.find((part) => part.id === heir) as StoredPart), added }, []),
    );
    await this.#batches.add([...counts, ...own.map((part) => ({ key: PART_KEY.of(part), value: null }))]);
    await this.#batches.flush();

    const inherited = [...this.#inherited.values()];
    const handedOver = importCounts((name) => inherited.reduce((sum, added) => sum + added[name], 0));
    return {
      id,
      profile: people.imports.writer.nameOf(profile),
      removed: this.#removed,
      ...(inherited.length > 0 && { handedOver }),
      keptPlaylists: this.#keptPlaylists,
      acknowledged: this.#batches.acknowledged ?? 'replicated',
    };
  }

  #handOver(to: PastImport, entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    const pending = this.#handedOver.getOrInsertComputed(to.id, () => ({ to, entries: [] }));
    pending.entries.push(...entries);
  }

  #credit(heir: string, name: ImportCount, count: number): void {
    if (count > 0) this.#inherited.getOrInsertComputed(heir, () => importCounts())[name] += count;
  }

  #entries<Type extends Entry['type']>(type: Type): Recorded<Entry & { type: Type }>[] {
    return this.#options.parts.flatMap((from) =>
      from.entries.flatMap((entry) => (entry.type === type ? { entry: entry as Entry & { type: Type }, from } : [])),
    );
  }

  /** This import's entries, each with its heir: the entry about the same thing in the oldest other import. */
  #withHeirs<Of>(all: readonly Recorded<Of>[], keyOf: (entry: Of) => string) {
    const { id } = this.#options.past;
    const others = all.filter(({ from }) => from.id !== id).sort((a, b) => b.from.atMs - a.from.atMs);
    const heirs = new Map(others.map((other) => [keyOf(other.entry), other]));
    return all.filter(({ from }) => from.id === id).map((own) => ({ ...own, heir: heirs.get(keyOf(own.entry)) }));
  }

  /** Removes the songs that only this import added. A playlist that it created is deleted, unless the person has
   *  changed it or another import has it too. `recorded` has one element for each import of the playlist. */
  async #undoPlaylist(recorded: readonly RecordedPlaylist[]): Promise<void> {
    const { people, past } = this.#options;
    const own = recorded.find(({ from }) => from.id === past.id);
    const playlist = own && people.playlists.find(own.playlist.id);
    if (!own || !playlist) return;

    // Imports that didn't know of each other may each have created it.
    const creations = own.entries.filter(({ isOwned }) => isOwned);
    const unchanged = creations.find(({ fingerprint }) => fingerprint === playlistFingerprint(playlist));
    const created = unchanged ?? creations[0];
    if (playlist.isFollowing) return this.#undoFollowedPlaylist({ ...own, playlist }, recorded, unchanged);

    const contents = await people.playlists.contents([playlist]);
    const present = people.playlists.storedItems(playlist.id);
    let removed = present.filter((item) => own.items.get(itemFingerprint(item)));
    const heirs = recorded.filter((other) => other !== own);
    for (const { from, entries, items, itemIds } of heirs) {
      const of = { playlist: (entries[0] as PlaylistEntry).playlist, isOwned: true };
      const shared = new Set(removed.filter((item) => itemIds.has(item.id) || items.has(itemFingerprint(item))));
      removed = removed.filter((item) => !shared.has(item));
      this.#handOver(from, [...(created ? [{ ...created, ...of }] : []), ...itemEntries(of, [...shared])]);
      this.#credit(from.id, 'playlistSongs', countInLibrary([...shared], contents));
    }
    this.#removed.playlistSongs += countInLibrary(removed, contents);
    // Every heir owns the playlist, but only the oldest counts it.
    if (created && heirs[0] && own === recorded[0]) this.#credit(heirs[0].from.id, 'playlists', 1);

    if (created && heirs.length === 0) {
      const isUntouched = removed.length === present.length && unchanged && !isSharedSince(created, playlist);
      if (isUntouched) {
        await people.playlists.delete(playlist.id, { profile: past.profile, name: playlist.owner });
        this.#removed.playlists += 1;
        return;
      }
      this.#keptPlaylists.push(playlist.shownName);
    }

    const ids = removed.map(({ id }) => id);
    if (ids.length > 0) await people.playlists.remove(playlist.id, ids);
  }

  /** Undoes the import of a playlist that follows a file. The file chooses its songs, so none is removed on its own.
   *  Unless a later import has the playlist too, it is deleted if the import created it and nobody has changed or
   *  shared it since, and otherwise detached from the file if the import made it follow. */
  async #undoFollowedPlaylist(
    { playlist, entries, from }: RecordedPlaylist,
    recorded: readonly RecordedPlaylist[],
    unchanged: PlaylistEntry | undefined,
  ): Promise<void> {
    const { playlists } = this.#options.people;
    const heirs = recorded.filter((other) => other.from.id !== from.id);
    const startedFollowing = entries.some((entry) => entry.startedFollowing);
    const created = entries.find(({ isOwned }) => isOwned);
    const laterHeirs = heirs.filter((heir) => heir.from.atMs > from.atMs);
    const songs = countInLibrary(playlists.storedItems(playlist.id), await playlists.contents([playlist]));

    if (laterHeirs[0]) {
      // A playlist that was converted since is no longer the import's own.
      if (startedFollowing) for (const heir of laterHeirs) this.#handOver(heir.from, entries);
      if (startedFollowing && created) {
        this.#credit(laterHeirs[0].from.id, 'playlists', 1);
        this.#credit(laterHeirs[0].from.id, 'playlistSongs', songs);
      }
    } else if (startedFollowing && unchanged && !isSharedSince(unchanged, playlist)) {
      await playlists.delete(playlist.id, { profile: playlist.profile, name: playlist.owner });
      this.#removed.playlists += 1;
      this.#removed.playlistSongs += songs;
    } else {
      if (startedFollowing) await playlists.following.detach(playlist.id);
      if (created) this.#keptPlaylists.push(playlist.shownName);
    }
  }

  /** Removes the import's likes, ratings or hidden songs, except those that the person has set again since. */
  async #undoMarks(type: MarkEntry['type']): Promise<void> {
    const { people, past } = this.#options;
    const marks = await readMarks(people.imports.writer, past.profile, [type]);
    const all = [...this.#entries(type), ...(type === 'star' ? await this.#arrivedLikes(marks) : [])];

    const done = new Set<string>();
    const removed = new Set<string>();
    const heirs = new Map<string, string>();
    for (const { entry, from, heir } of this.#withHeirs<MarkEntry>(all, (one) =>
      subjectOf(people, past.profile, one),
    )) {
      if (done.has(entry.id) || !isStillOwned(entry, from.lamport, marks)) continue;
      done.add(entry.id);

      // A like keeps its place in the list, but a rating becomes the other import's.
      const next = heir && type === 'rating' ? { ...entry, value: heir.entry.value } : entry;
      const key = MARK_KEYS[type].of({ profile: past.profile, ...entry });
      const change = { key, value: MARK.encode({ number: next.value, rest: marks(entry)?.record.rest ?? [] }) };
      if (heir) {
        this.#handOver(heir.from, [next]);
        heirs.set(subjectOf(people, past.profile, entry), heir.from.id);
        await this.#batches.add(next.value === entry.value ? [] : [change]);
      } else {
        removed.add(subjectOf(people, past.profile, entry));
        await this.#batches.add([{ key, value: null }]);
      }
    }

    this.#removed[MARK_COUNTS[type]] += removed.size;
    for (const heir of heirs.values()) this.#credit(heir, MARK_COUNTS[type], 1);
    if (type === 'star') await this.#undoWaitingLikes();
    await this.#batches.flush();
  }

  /** A late like is an imported like of a song that the library lacked. This returns those whose songs have arrived,
   *  as entries about ordinary likes. */
  async #arrivedLikes(marks: StoredMarks): Promise<Recorded<MarkEntry>[]> {
    const { people, past, match } = this.#options;
    const late = this.#entries('lateLike');
    if (late.length === 0) return [];
    const songs = await match(late.map(({ entry }) => entry.tags));

    // A late like's star is written directly after its deletion. Any later one is the person's own.
    const deletions = new Set<string>();
    for await (const operations of people.imports.writer.registers(`late-like/${profilePart(past.profile)}/`))
      for (const { key, value, lamport } of operations) if (value === null) deletions.add(`${key} ${lamport}`);

    return late.flatMap(({ entry: { tags, at, isOwned }, from }, i) =>
      (songs[i] ? people.recordings().storedIds(songs[i]) : []).map((id) => {
        const entry = { type: 'star', what: 'song', id, name: '', value: at, isOwned } as const;
        const likedAt = marks(entry)?.lamport ?? 0;
        const { deletedKeys } = people.lateLikes.slotOf(past.profile, tags);
        const isUntouched = deletedKeys.some((key) => deletions.has(`${key} ${likedAt - 1}`));
        // Dating the record after the star makes `isStillOwned` count the star as the import's.
        return { entry, from: isUntouched ? { ...from, lamport: likedAt + 1 } : from };
      }),
    );
  }

  /** Removes the late likes whose songs are still missing. */
  async #undoWaitingLikes(): Promise<void> {
    const { people, past } = this.#options;
    const done = new Set<string>();
    for (const { entry, heir } of this.#withHeirs(this.#entries('lateLike'), ({ tags }) => lateLikeId(tags))) {
      const { key, isWaiting } = people.lateLikes.slotOf(past.profile, entry.tags);
      if (!entry.isOwned || !isWaiting || done.has(key)) continue;
      done.add(key);
      if (heir) this.#handOver(heir.from, [entry]);
      await this.#batches.add(heir ? [] : [{ key, value: null }]);
    }
  }
}
