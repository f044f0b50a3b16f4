// Works out the register changes of edits and undos. A register holds only the latest correction of its field, so the one
// that an edit or undo replaces is stored under that action's time. Undoing then brings it back as it was, with its
// author and date.
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Change } from '../replication/transaction.ts';
import type { Profile } from './base/profile.ts';
import {
  type Corrected,
  CORRECTION_KEY,
  type CorrectionRecord,
  encodeCorrection,
  type Field,
  REPLACED_KEY,
} from './correction-records.ts';

/** Replaced corrections by the keys of their registers, and then by the time of the action. */
export type ReplacedEdits = Map<string, Map<WallClock, CorrectionRecord>>;
type CurrentEdits = ReadonlyMap<SongId, ReadonlyMap<Field, CorrectionRecord>>;

/** What a field is to have. Without a record, the file's tag counts again. */
export interface Outcome extends Corrected {
  readonly record: CorrectionRecord | undefined;
}

export class EditHistory {
  readonly #current: CurrentEdits;
  readonly #replaced: ReplacedEdits;

  constructor(current: CurrentEdits, replaced: ReplacedEdits) {
    this.#current = current;
    this.#replaced = replaced;
  }

  /** The changes for these outcomes, after a copy of each correction that they replace. Each change gets a stamp of its
   *  own. With the songs of a field in a fixed order, one of two concurrent edits of an album wins for all its songs. */
  changesFor(outcomes: readonly Outcome[], at: WallClock): Change[] {
    const copies = outcomes.flatMap(({ song, field }) => {
      const before = this.#current.get(song)?.get(field);
      return before ? { key: REPLACED_KEY.of({ song, field, atMs: `${at}` }), value: encodeCorrection(before) } : [];
    });
    const changes = outcomes
      .toSorted((a, b) => a.field.localeCompare(b.field, 'en') || Number(a.song > b.song) - Number(a.song < b.song))
      .map(({ record, ...corrected }) => ({
        key: CORRECTION_KEY.of(corrected),
        value: record ? encodeCorrection(record) : null,
      }));
    return [...copies, ...changes];
  }

  /** A field as it was before this person's latest edits of it. */
  withoutEditsBy(profile: Profile, { song, field }: Corrected): Outcome {
    const earlier = new Map(this.#replaced.get(CORRECTION_KEY.of({ song, field })));
    let record = this.#current.get(song)?.get(field);
    while (record?.by === profile) {
      const { at } = record;
      record = earlier.get(at);
      // Wrong clocks could otherwise make a loop.
      earlier.delete(at);
    }
    return { song, field, record };
  }

  /** The fields as they were before one edit or undo by this person. Those that were edited since stay as they are. */
  before(profile: Profile, at: WallClock): Outcome[] {
    const outcomes = new Map<string, Outcome>();
    for (const [key, replaced] of this.#replaced) {
      const corrected = CORRECTION_KEY.parse(key) as Corrected;
      const record = replaced.get(at);
      const current = this.#current.get(corrected.song)?.get(corrected.field);
      const wasUndone = record?.by === profile && (current === undefined || current.at < record.at);
      if (wasUndone) outcomes.set(key, { ...corrected, record });
    }

    for (const [song, fields] of this.#current) {
      for (const [field, current] of fields) {
        if (current.at !== at || current.by !== profile) continue;
        const key = CORRECTION_KEY.of({ song, field });
        outcomes.set(key, { song, field, record: this.#replaced.get(key)?.get(at) });
      }
    }
    return [...outcomes.values()];
  }
}
