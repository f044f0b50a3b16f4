// Imports the dates on which songs were added to another program. A track has one date for everyone: the earliest that
// its file or anybody's import gives. It is stored as a correction that only imports write.
import type { SongId } from '../../../lib/ids.ts';
import type { Tally } from '../../../lib/user-data/import-counts.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Change } from '../../replication/transaction.ts';
import { CORRECTION_KEY, encodeCorrection } from '../../user-data/correction-records.ts';
import type { DateEntry } from '../../user-data/imports/entries.ts';
import type { Part, PastImport } from '../../user-data/imports/past-imports.ts';
import type { People } from '../../user-data/user-data.ts';
import type { PlanOptions, Step } from './step.ts';

function dateChange(people: People, { track, at }: DateEntry, from: Pick<PastImport, 'profile' | 'atMs'>): Change {
  const { id: song, madeFor } = people.recordings().correctionTarget(track);
  return {
    key: CORRECTION_KEY.of({ song, field: 'added' }),
    value: encodeCorrection({ value: at, by: from.profile, at: from.atMs, madeFor, rest: [] }),
  };
}

/** Gives tracks the imported dates that are earlier than their own. */
export class NewDates {
  readonly #target: Pick<PlanOptions, 'people' | 'library'>;
  /** The dates that were given so far, which the library may not show yet. */
  readonly #given = new Map<SongId, WallClock>();

  constructor(target: Pick<PlanOptions, 'people' | 'library'>) {
    this.#target = target;
  }

  /** @returns one change, or none if the track has this date or an earlier one */
  offer(entry: DateEntry, from: Pick<PastImport, 'profile' | 'atMs'>): Change[] {
    const { people, library } = this.#target;
    const { track, at } = entry;
    const current = this.#given.get(track) ?? 1_000 * (library.song(track)?.addedSeconds ?? 0);
    if (at >= current) return [];

    this.#given.set(track, at);
    return [dateChange(people, entry, from)];
  }
}

/** Records a date for each matched track that has one, but only changes the track if that is earlier than its own. */
export function* dateSteps(options: PlanOptions, tally: Tally): Generator<Step> {
  const { collection, matches, library, header } = options;
  const earliest = new Map<SongId, WallClock>();
  for (const [key, { addedAt }] of collection.songs) {
    const song = matches.get(key);
    if (addedAt === undefined || song === undefined) continue;
    const track = library.recordings.trackOf(song);
    earliest.set(track, Math.min(addedAt, earliest.get(track) ?? Infinity));
  }

  const dates = new NewDates(options);
  for (const [track, at] of earliest) {
    const entry = { type: 'dateAdded', track, at } as const;
    const changes = dates.offer(entry, header);
    tally[changes.length > 0 ? 'added' : 'known'] += 1;
    yield { changes, entries: [entry] };
  }
}

const datesIn = ({ entries }: Part): DateEntry[] => entries.filter((entry) => entry.type === 'dateAdded');

/** The changes that give a track the date of another import or of its file, or else the import that has the same date. */
type UndoneDate = { readonly changes: readonly Change[] } | { readonly keptBy: Part };

/** Yields what undoing an import means for each track that has its date. */
export async function* undoneDates(people: People, undone: readonly Part[]): AsyncGenerator<UndoneDate> {
  const entries = undone.flatMap(datesIn);
  if (entries.length === 0) return;
  const recordings = people.recordings();
  // A track's heir is the earliest date that any other import gives it.
  const heirs = new Map<SongId, { entry: DateEntry; from: Part }>();
  for (const profile of new Set(people.imports.all().map((past) => past.profile)))
    for (const from of await people.imports.partsOf(profile)) {
      if (from.id === undone[0]?.id && profile === undone[0].profile) continue;
      for (const entry of datesIn(from)) {
        const track = recordings.trackOf(entry.track);
        if (entry.at < (heirs.get(track)?.entry.at ?? Infinity)) heirs.set(track, { entry, from });
      }
    }

  // Two waiting entries may have found the same track.
  for (const { track, at } of new Map(entries.map((entry) => [`${entry.track} ${entry.at}`, entry])).values()) {
    const heir = heirs.get(recordings.trackOf(track));
    const keys = people.corrections.keysOfDateAdded(track, at);
    if (keys.length === 0) continue;
    if (heir?.entry.at === at) {
      yield { keptBy: heir.from };
      continue;
    }

    const next = heir ? [dateChange(people, heir.entry, heir.from)] : [];
    const removals = keys.filter((key) => key !== next[0]?.key).map((key) => ({ key, value: null }));
    yield { changes: [...removals, ...next] };
  }
}
