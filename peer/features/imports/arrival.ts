// Adds one person's imported plays, marks and dates that were waiting for music which the library now has. An import's
// record lists them as entries, and is stored in parts. They are written in one batch with the updated parts, so a crash
// leaves each entry either waiting or resolved.
import type { SongId } from '../../../lib/ids.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Change } from '../../replication/transaction.ts';
import { timedChanges } from '../../user-data/base/later-action.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { HISTORY_KEY } from '../../user-data/history.ts';
import {
  isStillOwned,
  MARK_COUNTS,
  MARK_TYPES,
  markChanges,
  marksOfType,
  readMarks,
} from '../../user-data/imported-marks.ts';
import { hasClearedPlays, ImportedPlays } from '../../user-data/imported-plays.ts';
import {
  AWAITED_MARKS,
  type Entry,
  isMarkEntry,
  isWaitingMarkEntry,
  isWaitingPlayEntry,
  type MarkEntry,
  type PlayEntry,
  slices,
  type WaitingMarkEntry,
  type WaitingPlayEntry,
} from '../../user-data/imports/entries.ts';
import { PART_KEY } from '../../user-data/imports/part-records.ts';
import { type CurrentPart, rewrittenPart } from '../../user-data/imports/past-imports.ts';
import type { People } from '../../user-data/user-data.ts';
import { NewDates } from './dates-added.ts';
import type { PlanOptions } from './step.ts';
import { type Found, wantedKey } from './waiting-search.ts';

/** Some 1,500 plays, like a batch of an import. */
const PARTS_PER_WRITE = 6;

function playsOf(song: SongId, entry: WaitingPlayEntry): PlayEntry {
  if (entry.type === 'waitingCount') return { type: 'playCount', song, count: entry.count, lastAt: entry.lastAt };
  const { format, times, delays } = entry;
  return { type: 'plays', song, format, times, ...(delays && { delays }) };
}

/** Returns a part's entries with `isOwned` brought up to date. Writing the part again would otherwise credit the import
 *  with marks that the person has set again since. */
export async function entriesToRewrite(people: People, part: CurrentPart): Promise<Entry[]> {
  const types = MARK_TYPES.filter((type) => part.entries.some((one) => one.type === type));
  const marks = await readMarks(people.imports.writer, part.profile, types);
  return part.entries.map((one) =>
    isMarkEntry(one) ? { ...one, isOwned: isStillOwned(one, part.lamport, marks) } : one,
  );
}

export class Arrival {
  readonly #people: People;
  readonly #profile: Profile;
  readonly #found: Found;
  readonly #dates: NewDates;
  /** The next batch. A later entry may delete a play that an earlier one added. */
  readonly #pending = new Map<string, Value | null>();

  constructor(target: Pick<PlanOptions, 'people' | 'library'>, profile: Profile, found: Found) {
    this.#people = target.people;
    this.#dates = new NewDates(target);
    this.#profile = profile;
    this.#found = found;
  }

  async write(signal: AbortSignal): Promise<void> {
    const { writer } = this.#people.imports;
    const plays = await ImportedPlays.readSongs(this.#people, this.#profile, [...this.#found.songs.values()]);
    // A batch must not overlap with the person's own marks, or with a clearing of their history.
    const turns = [...MARK_TYPES.map((type) => `${type} ${this.#profile}`), HISTORY_KEY.of({ profile: this.#profile })];
    const inTurns = ([turn, ...others]: readonly string[], work: () => Promise<void>): Promise<void> =>
      turn === undefined ? work() : writer.inTurn(turn, () => inTurns(others, work));

    for (const keys of slices(this.#oldestFirst(), PARTS_PER_WRITE)) {
      if (signal.aborted) return;
      await inTurns(turns, () => this.#writeBatch(keys, plays));
    }
  }

  /** The keys of the parts to resolve. If two imports rate a song, the earlier one counts, as if it had been there. */
  #oldestFirst(): string[] {
    const times = new Map(this.#people.imports.all().map(({ id, atMs }) => [id, atMs]));
    const timeOf = (key: string): WallClock => times.get(PART_KEY.parse(key)?.id ?? '') ?? 0;
    return [...this.#found.keys].sort().sort((a, b) => timeOf(a) - timeOf(b));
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
      if (isWaitingMarkEntry(entry)) {
        const mark = this.#mark(entry, part.atMs);
        entries[i] = mark ?? entry;
        if (mark?.isOwned) added[MARK_COUNTS[mark.type]] += 1;
      } else if (entry.type === 'waitingDate') {
        const track = this.#found.tracks.get(wantedKey(entry));
        if (track === undefined) continue;
        const resolved = { type: 'dateAdded', track, at: entry.at } as const;
        const changes = this.#dates.offer(resolved, part);
        this.#add(changes);
        entries[i] = resolved;
        added.dates += changes.length;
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

  /** The song, or the albums or artists, that were found for a waiting mark. */
  #thingsFor(waiting: WaitingMarkEntry): Pick<MarkEntry, 'what' | 'id' | 'name'>[] {
    const key = wantedKey(waiting);
    if ('tags' in waiting) {
      const id = this.#found.songs.get(key);
      return id ? [{ what: 'song', id, name: '' }] : [];
    }

    const what = waiting.album === undefined ? 'artist' : 'album';
    return (this.#found.named.get(key) ?? []).map((id) => ({ what, id, name: waiting.album ?? waiting.artist }));
  }

  /** Resolves a waiting mark. It adds nothing if the person has such a mark already, or has removed it.
   *  @returns the entry that replaces the waiting one; undefined if nothing was found */
  #mark(waiting: WaitingMarkEntry, importedAt: WallClock): MarkEntry | undefined {
    const type = AWAITED_MARKS[waiting.type];
    const marks = marksOfType(this.#people, type);

    const things = this.#thingsFor(waiting);
    const decided = things.find((one) => marks.isDecided(this.#profile, one));
    const thing = decided ?? things[0];
    if (thing === undefined) return undefined;

    const entry: MarkEntry = { type, ...thing, value: 'value' in waiting ? waiting.value : importedAt, isOwned: false };
    const changes = markChanges(this.#people, this.#profile, entry);
    const change = changes.pop() as Change;
    if (decided || this.#pending.has(change.key)) return entry;

    // The mark has the time of the import, so it loses to a later choice that this computer hasn't heard of.
    this.#add([...changes, ...timedChanges(change, importedAt, [])]);
    return { ...entry, isOwned: true };
  }
}
