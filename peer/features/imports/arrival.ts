// Adds one person's imported plays and likes that were waiting for music which the library now has. An import's record
// lists them as entries, and is stored in parts. The plays and likes are written in one batch with the updated parts,
// so a crash leaves each entry either waiting or resolved.
import type { SongId } from '../../../lib/ids.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Change } from '../../replication/transaction.ts';
import { laterAction, timedChanges } from '../../user-data/base/later-action.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { HISTORY_KEY } from '../../user-data/history.ts';
import { isStillOwned, markChange, readMarks } from '../../user-data/imported-marks.ts';
import { hasClearedPlays, ImportedPlays } from '../../user-data/imported-plays.ts';
import {
  type Entry,
  isMarkEntry,
  isWaitingPlayEntry,
  type MarkEntry,
  type PlayEntry,
  slices,
  type WaitingLikeEntry,
  type WaitingPlayEntry,
} from '../../user-data/imports/entries.ts';
import { type CurrentPart, rewrittenPart, winnersUnder } from '../../user-data/imports/past-imports.ts';
import { MARK } from '../../user-data/mark-records.ts';
import type { People } from '../../user-data/user-data.ts';
import { type Found, wantedKey } from './waiting-search.ts';

/** Some 1,500 plays, like a batch of an import. */
const PARTS_PER_WRITE = 6;

function playsOf(song: SongId, entry: WaitingPlayEntry): PlayEntry {
  if (entry.type === 'waitingCount') return { type: 'playCount', song, count: entry.count, lastAt: entry.lastAt };
  const { format, times, delays } = entry;
  return { type: 'plays', song, format, times, ...(delays && { delays }) };
}

/** Returns a part's entries with `isOwned` brought up to date. Writing the part again would otherwise credit the import
 *  with likes that the person has set again since. */
export async function entriesToRewrite(people: People, part: CurrentPart): Promise<Entry[]> {
  if (!part.entries.some(isMarkEntry)) return [...part.entries];
  const marks = await readMarks(people.imports.writer, part.profile, ['star']);
  return part.entries.map((one) =>
    isMarkEntry(one) ? { ...one, isOwned: isStillOwned(one, part.lamport, marks) } : one,
  );
}

export class Arrival {
  readonly #people: People;
  readonly #profile: Profile;
  readonly #found: Found;
  /** The next batch. A later entry may delete a play that an earlier one added. */
  readonly #pending = new Map<string, Value | null>();

  constructor(people: People, profile: Profile, found: Found) {
    this.#people = people;
    this.#profile = profile;
    this.#found = found;
  }

  async write(signal: AbortSignal): Promise<void> {
    const { writer } = this.#people.imports;
    const plays = await ImportedPlays.readSongs(this.#people, this.#profile, [...this.#found.songs.values()]);
    for (const keys of slices([...this.#found.keys].sort(), PARTS_PER_WRITE)) {
      if (signal.aborted) return;
      // A batch must not overlap with the person's own likes, or with a clearing of their history.
      await writer.inTurn(`star ${this.#profile}`, () =>
        writer.inTurn(HISTORY_KEY.of({ profile: this.#profile }), () => this.#writeBatch(keys, plays)),
      );
    }
  }

  async #writeBatch(keys: readonly string[], plays: ImportedPlays): Promise<void> {
    const { imports } = this.#people;
    for (const key of keys) {
      const { current } = await imports.read(key);
      if (current) await this.#resolve(current, plays);
    }

    const changes = Array.from(this.#pending, ([key, value]) => ({ key, value }));
    this.#pending.clear();
    if (changes.length > 0) await imports.writer.write(changes);
  }

  #add(changes: readonly Change[]): void {
    for (const { key, value } of changes) this.#pending.set(key, value);
  }

  async #resolve(part: CurrentPart, plays: ImportedPlays): Promise<void> {
    const entries = await entriesToRewrite(this.#people, part);
    const added = { ...part.added };

    for (const [i, entry] of entries.entries()) {
      if (entry.type === 'waitingLike') {
        const like = await this.#like(entry, part.atMs);
        entries[i] = like ?? entry;
        if (like?.isOwned) added.likes += 1;
      } else if (isWaitingPlayEntry(entry) && !hasClearedPlays(part, this.#people)) {
        const song = this.#found.songs.get(wantedKey(entry));
        if (song === undefined) continue;
        const resolved = playsOf(song, entry);
        const { changes, gain, datedGain } = plays.include({ entry: resolved, from: { id: part.id, atMs: part.atMs } });
        this.#add(changes);
        entries[i] = resolved;
        added.plays += Math.max(0, gain, datedGain);
      }
    }

    this.#add([rewrittenPart({ ...part, entries, added })]);
  }

  /** Resolves a waiting like of an album or artist. It adds no like if the person has one already, or has changed it
   *  since the import. @returns the entry that replaces the waiting one; undefined if nothing was found */
  async #like(waiting: WaitingLikeEntry, importedAt: WallClock): Promise<MarkEntry | undefined> {
    const { stars, imports } = this.#people;
    const ids = this.#found.liked.get(wantedKey(waiting)) ?? [];
    const liked = ids.find((id) => stars.at(this.#profile, id) !== undefined);
    const id = liked ?? ids[0];
    if (id === undefined) return undefined;

    const what = waiting.album === undefined ? 'artist' : 'album';
    const name = waiting.album ?? waiting.artist;
    const entry: MarkEntry = { type: 'star', what, id, name, value: importedAt, isOwned: false };

    const change = markChange(this.#profile, entry);
    const changedAt = laterAction(await winnersUnder(imports.writer, change.key), MARK.decode)?.at ?? 0;
    if (liked || changedAt > importedAt || this.#pending.has(change.key)) return entry;

    // The like has the time of the import, so it loses to a removal that this computer hasn't heard of.
    this.#add(timedChanges(change, importedAt, []));
    return { ...entry, isOwned: true };
  }
}
