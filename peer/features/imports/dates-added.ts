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

/** Records a date for each matched track that has one, but only changes the track if that is earlier than its own. */
export function* dateSteps(
  { collection, matches, library, people, header }: PlanOptions,
  tally: Tally,
): Generator<Step> {
  const dates = new Map<SongId, WallClock>();
  for (const [key, { addedAt }] of collection.songs) {
    if (addedAt === undefined) continue;
    const song = matches.get(key);
    const track = song && library.recordings.trackOf(song);
    if (track) dates.set(track, Math.min(addedAt, dates.get(track) ?? Infinity));
    else tally.missing += 1;
  }
  for (const [track, at] of dates) {
    const entry = { type: 'dateAdded', track, at } as const;
    const isEarlier = at < 1_000 * (library.song(track)?.addedSeconds ?? 0);
    tally[isEarlier ? 'added' : 'known'] += 1;
    yield { changes: isEarlier ? [dateChange(people, entry, header)] : [], entries: [entry] };
  }
}

const datesIn = ({ entries }: Part): DateEntry[] => entries.filter((entry) => entry.type === 'dateAdded');

/** Yields the changes for each track that gets the date of another import, or of its file, when an import is undone. */
export async function* undoneDates(people: People, undone: readonly Part[]): AsyncGenerator<readonly Change[]> {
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
  for (const { track, at } of entries) {
    const heir = heirs.get(recordings.trackOf(track));
    const keys = people.corrections.keysOfDateAdded(track, at);
    if (keys.length === 0 || heir?.entry.at === at) continue;
    const next = heir ? [dateChange(people, heir.entry, heir.from)] : [];
    yield [...keys.filter((key) => key !== next[0]?.key).map((key) => ({ key, value: null })), ...next];
  }
}
