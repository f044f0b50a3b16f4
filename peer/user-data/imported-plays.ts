// Keeps a person's imported plays equal to what their imports add up to. Importing, undoing and restoring all use it.
// Imported plays are ordinary registers, so older releases see them come and go.
import { contentId, type PlayId, type SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Change } from '../replication/transaction.ts';
import { winnersByKey } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { isDeleted, newest, type Winners } from './base/merge.ts';
import type { Profile } from './base/profile.ts';
import { decodePlay, encodePlay, PLAY_KEY } from './play-records.ts';
import { type plays, UNDATED_BEFORE } from './play.ts';
import { combinePlays, explainedBy, type Listed } from './imports/combine-plays.ts';
import { isListening, isPlayEntry, type PlayEntry } from './imports/entries.ts';
import { type Part, type pastImports, readParts, type StoredPart } from './imports/past-imports.ts';

export interface PlayKinds {
  readonly imports: ActionsOf<typeof pastImports>;
  readonly plays: ActionsOf<typeof plays>;
}

export interface PlayUpdate {
  readonly changes: readonly Change[];
  /** The increase in the recording's play count. */
  readonly gain: number;
  /** The same for plays with a date. */
  readonly datedGain: number;
}

interface Recording {
  readonly stored: { readonly song: SongId; readonly play: PlayId; readonly at: WallClock }[];
  /** The entries of imports that list plays of the recording. */
  readonly listed: (Listed & { readonly isCleared: boolean })[];
}

/** An imported play's id is a hash of its time, which tells it from the person's own, and then a counter. A deletion is
 *  permanent, so a play that is imported again takes the next number. */
const idPrefix = (at: WallClock): string => contentId('import', String(at)).slice(0, 12);

/** A person's plays, or only those that are stored under one song id. */
function storedPlays(
  { imports }: PlayKinds,
  profile: Profile,
  song?: SongId,
): AsyncGenerator<readonly [string, Winners]> {
  const prefix = PLAY_KEY.prefix({ profile, song });
  // `winnersByKey` adds the last slash itself.
  return winnersByKey(imports.writer, prefix.slice(0, -1));
}

/** The times of the plays that are stored under one song id and were not imported. */
export async function ownPlayTimes(people: PlayKinds, profile: Profile, song: SongId): Promise<Set<WallClock>> {
  const times = new Set<WallClock>();
  for await (const [key, winners] of storedPlays(people, profile, song)) {
    const at = newest(winners, decodePlay)?.record.at;
    if (at && !PLAY_KEY.parse(key)?.play.startsWith(idPrefix(at))) times.add(at);
  }
  return times;
}

/** Whether the person has cleared their history since this part of an import's record was written. */
export const hasClearedPlays = ({ profile, clearedAt }: Part, people: PlayKinds): boolean =>
  clearedAt !== people.plays.historyOf(profile).clearedAt;

/** Streams a person's records without the plays that were cleared. Entries whose music has arrived no longer wait. */
export async function* unclearedParts(people: PlayKinds, profile: Profile): AsyncGenerator<StoredPart> {
  for await (const part of readParts(people.imports.writer, profile))
    yield hasClearedPlays(part, people) ? { ...part, entries: part.entries.filter((one) => !isListening(one)) } : part;
}

/** Beyond this, reading all of a person's plays is quicker than looking up each song. */
const SONGS_LOOKED_UP_MAX = 1_000;

/** Compares a person's stored plays with those that their imports list, and works out the changes. It is a snapshot, so
 *  update each recording only once, except with `include`. */
export class ImportedPlays {
  readonly #people: PlayKinds;
  readonly #profile: Profile;
  readonly #clearedAt: WallClock;
  readonly #recordings = new Map<SongId, Recording>();
  /** The keys of deleted and cleared plays. */
  readonly #spent = new Set<string>();

  private constructor(people: PlayKinds, profile: Profile) {
    this.#people = people;
    this.#profile = profile;
    this.#clearedAt = people.plays.historyOf(profile).clearedAt;
  }

  static async read(people: PlayKinds, profile: Profile, parts: readonly Part[]): Promise<ImportedPlays> {
    const all = new ImportedPlays(people, profile);
    await all.#readStored();
    for (const part of parts) all.#list(part, part.entries.filter(isPlayEntry));
    return all;
  }

  /** Reads only what is needed to update these songs. */
  static async readSongs(people: PlayKinds, profile: Profile, songs: readonly SongId[]): Promise<ImportedPlays> {
    const some = new ImportedPlays(people, profile);
    const { writer } = people.imports;
    const ids = new Set(songs.flatMap((song) => [song, ...writer.recordings.storedIds(song)]));
    if (ids.size > SONGS_LOOKED_UP_MAX) await some.#readStored();
    else for (const id of ids) await some.#readStored(id);

    for await (const part of readParts(writer, profile)) {
      const entries = part.entries.filter(isPlayEntry).filter(({ song }) => ids.has(song));
      some.#list(part, entries);
    }
    return some;
  }

  async #readStored(song?: SongId): Promise<void> {
    const { plays } = this.#people;
    for await (const [key, winners] of storedPlays(this.#people, this.#profile, song)) {
      const isHidden = isDeleted(winners) || winners.some((winner) => plays.isCleared(winner));
      this.#store(key, isHidden ? undefined : newest(winners, decodePlay)?.record.at);
    }
  }

  #store(key: string, at: WallClock | undefined): void {
    const named = PLAY_KEY.parse(key);
    if (named && at) this.#of(named.song).stored.push({ song: named.song, play: named.play, at });
    else this.#spent.add(key);
  }

  #list(part: Part, entries: readonly PlayEntry[]): void {
    const from = { id: part.id, atMs: part.atMs };
    const isCleared = hasClearedPlays(part, this.#people);
    for (const entry of entries) this.#of(entry.song).listed.push({ entry, from, isCleared });
  }

  /** The times of all the person's plays of a recording, in order. */
  timesOf(song: SongId): WallClock[] {
    return this.#of(song)
      .stored.map(({ at }) => at)
      .sort((a, b) => a - b);
  }

  /** Adds a new import's entries about one recording. */
  add(song: SongId, more: readonly Listed[]): PlayUpdate {
    const { stored, listed } = this.#of(song);
    return this.#update(stored, [...listed.filter(({ isCleared }) => !isCleared), ...more]);
  }

  /** Adds one entry, and assumes from now on that its changes were written. */
  include(more: Listed): PlayUpdate {
    const recording = this.#of(more.entry.song);
    const update = this.add(more.entry.song, [more]);
    recording.listed.push({ ...more, isCleared: false });

    const earlier = recording.stored.splice(0);
    for (const { key, value } of update.changes) this.#store(key, value ? decodePlay(value).at : undefined);
    for (const one of earlier)
      if (!this.#spent.has(PLAY_KEY.of({ profile: this.#profile, song: one.song, play: one.play })))
        recording.stored.push(one);
    return update;
  }

  *undo(id: string): Generator<PlayUpdate> {
    for (const { stored, listed } of this.#recordings.values()) {
      const undone = listed.filter(({ from }) => from.id === id);
      const kept = listed.filter(({ from, isCleared }) => from.id !== id && !isCleared);
      if (undone.length > 0) yield this.#update(stored, kept, undone);
    }
  }

  /** For each recording, how many of an import's plays outlast its undoing because a later import lists them too, and
   *  the id of the first such import. */
  *inheritedFrom({ id, atMs }: Listed['from']): Generator<{ readonly heir: string; readonly plays: number }> {
    for (const { stored, listed } of this.#recordings.values()) {
      const current = listed.filter(({ isCleared }) => !isCleared);
      const undone = current.filter(({ from }) => from.id === id);
      const kept = current.filter(({ from }) => from.id !== id);
      const heir = kept.find(({ from }) => from.atMs >= atMs)?.from.id;
      if (heir === undefined || undone.length === 0) continue;

      const own = stored.filter(({ at, play }) => !play.startsWith(idPrefix(at))).map(({ at }) => at);
      const addedTo = (others: readonly Listed[]): number =>
        combinePlays([...others, ...undone], own).length - combinePlays(others, own).length;
      const plays = addedTo(kept.filter(({ from }) => from.atMs < atMs)) - addedTo(kept);
      if (plays > 0) yield { heir, plays };
    }
  }

  *recount(): Generator<PlayUpdate> {
    for (const song of this.#recordings.keys()) yield this.add(song, []);
  }

  #of(song: SongId): Recording {
    const id = this.#people.imports.writer.recordings.idOf(song);
    return this.#recordings.getOrInsertComputed(id, () => ({ stored: [], listed: [] }));
  }

  /** The changes that make a recording's imported plays equal to what the `kept` entries add up to. */
  #update(stored: Recording['stored'], kept: readonly Listed[], undone: readonly Listed[] = []): PlayUpdate {
    // A play whose import has no record here counts as the person's own, so nothing removes it.
    const isExplained = explainedBy([...kept, ...undone]);
    const imported = new Set(stored.filter(({ at, play }) => isExplained(at) && play.startsWith(idPrefix(at))));
    const own = new Set(stored.filter((one) => !imported.has(one)).map(({ at }) => at));

    const wanted = new Map(combinePlays(kept, [...own]).map((play) => [play.at, play]));
    const removed = [...imported].filter(({ at }) => !wanted.delete(at));
    const added = [...wanted.values()];

    const dated = (some: readonly { at: WallClock }[]): number => some.filter(({ at }) => at >= UNDATED_BEFORE).length;
    const target = kept.at(-1)?.entry.song as SongId;
    return {
      changes: [
        ...removed.map(({ song, play }) => ({ key: PLAY_KEY.of({ profile: this.#profile, song, play }), value: null })),
        ...added.map((play) => ({ key: this.#freeKey(target, play.at), value: encodePlay(play, this.#clearedAt) })),
      ],
      gain: added.length - removed.length,
      datedGain: dated(added) - dated(removed),
    };
  }

  #freeKey(song: SongId, at: WallClock): string {
    const prefix = idPrefix(at);
    for (let number = 0; ; number += 1) {
      const key = PLAY_KEY.of({
        profile: this.#profile,
        song,
        play: (prefix + number.toString(16).padStart(4, '0')) as PlayId,
      });
      if (!this.#spent.has(key)) return key;
    }
  }
}
