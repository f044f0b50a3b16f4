// Corrections: better tags for a song, shown in the whole network without touching a file. Each field has its own
// register, so two people can correct different fields at once. The newest correction counts. A tombstone brings back
// the file's tag. A correction is stored under the id of one encoding, and applies to the whole album track.
import { groupBy } from '../../lib/collections/group-by.ts';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import { TAG_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { WallClock } from '../../lib/time.ts';
import { typedName } from '../../lib/typed-names.ts';
import type { Correction, CorrectionScope } from '../../storage/library/correction.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { piecesOf, readChosenCover } from './base/chosen-cover.ts';
import { defineKind, defineRegister } from './base/kind.ts';
import { newest, setWithin } from './base/merge.ts';
import { withField } from './base/move.ts';
import type { NamedProfile } from './base/profile.ts';
import type { SongRelations } from './base/song-relations.ts';
import type { Writer } from './base/writer.ts';
import { type GroupingField, isGroupingField } from '../../storage/library/manual-grouping.ts';
import { fingerprintsOf, hasLapsed } from '../../storage/library/replaced-tags.ts';
import type { Change } from '../replication/transaction.ts';
import {
  BASIC_CORRECTION,
  type Corrected,
  CORRECTION_KEY,
  type CorrectionRecord,
  decodeCorrection,
  encodeCorrection,
  type Field,
} from './correction-records.ts';

type Stamped = CorrectionRecord & { readonly lamport: Lamport };
type Shown = Map<SongId, Map<Field, Stamped>>;

const newestByField = (records: readonly (Corrected & Stamped)[]): ReadonlyMap<Field, CorrectionRecord> =>
  new Map(
    records
      .toSorted((a, b) => a.lamport - b.lamport || (a.song < b.song ? -1 : 1))
      .map((record) => [record.field, record]),
  );

/** Imported dates, splits and merges are undone in their own ways. */
const isEdit = ({ field }: { readonly field: Field }): boolean => field !== 'added' && !isGroupingField(field);

/** The form in which a typed text is stored. An empty text clears the field, which a title does not allow.
 *  @throws PeerError BAD_USAGE */
const tidy = (field: Field, text: string): string =>
  field !== 'title' && text.trim() === ''
    ? ''
    : typedName(text, { what: `the ${field}`, charactersMax: TAG_CHARACTERS_MAX });

class CorrectionsOfPeople {
  readonly #writer: Writer;
  readonly #shown: () => Shown;

  constructor(writer: Writer, shown: () => Shown) {
    this.#writer = writer;
    this.#shown = shown;
  }

  /** The newest correction of each field. */
  of(scope: CorrectionScope): Correction | undefined {
    const records = this.#within(scope);
    if (records.length === 0) return undefined;
    const fields = [...newestByField(records)];
    const correction: Correction = Object.fromEntries(fields.map(([field, { value }]) => [field, value]));
    const lapsing = fields.flatMap(([field, { replaced }]) => (replaced ? [[field, replaced] as const] : []));
    return lapsing.length > 0 ? { ...correction, replaced: Object.fromEntries(lapsing) } : correction;
  }

  #within({ ids, includes }: CorrectionScope): (Corrected & Stamped)[] {
    return ids.flatMap((song) => this.#under(song)).filter((record) => includes(record.song, record));
  }

  #under(song: SongId): (Corrected & Stamped)[] {
    return Array.from(this.#shown().get(song) ?? [], ([field, record]) => ({ song, field, ...record }));
  }

  /** All corrected tracks, under the ids that the library lists them by, with the corrections that count. */
  byTrack(): ReadonlyMap<SongId, ReadonlyMap<Field, CorrectionRecord>> {
    const edits = [...this.#shown().keys()].flatMap((song) => this.#under(song).filter(isEdit));
    const tracks = groupBy(edits, (record) => this.#writer.recordings.correctedTrack(record.song, record));
    return new Map(Array.from(tracks, ([track, records]) => [track, newestByField(records)]));
  }

  /** Like `byTrack`, without the corrections that have lapsed because the files were retagged since. */
  async inEffect(): Promise<ReadonlyMap<SongId, ReadonlyMap<Field, CorrectionRecord>>> {
    const tracks = new Map<SongId, ReadonlyMap<Field, CorrectionRecord>>();
    for (const [track, fields] of this.byTrack()) {
      const files = [...fields.values()].some(({ replaced }) => replaced) ? await this.#writer.filesOf(track) : [];
      const current = [...fields].filter(([field, { replaced }]) => !hasLapsed(field, replaced, files));
      if (current.length > 0) tracks.set(track, new Map(current));
    }
    return tracks;
  }

  /** All corrections, by the ids that they are stored under. */
  all(): ReadonlyMap<SongId, ReadonlyMap<Field, Stamped>> {
    return this.#shown();
  }

  /** Corrects fields of some songs, alike for all of them. A `picture` becomes the cover.
   *  @throws PeerError BAD_USAGE, NOT_FOUND, TOO_LARGE */
  async correct(
    who: NamedProfile,
    songs: readonly SongId[],
    {
      picture,
      ...fields
    }: Omit<Correction, 'cover' | 'added' | 'replaced' | GroupingField> & { readonly picture?: Uint8Array | undefined },
  ): Promise<Acknowledgement> {
    const words = Object.entries(fields).map(([field, value]) => ({
      field: field as Field,
      value: typeof value === 'string' ? tidy(field as Field, value) : (value as number),
    }));
    const cover = picture && piecesOf(picture);
    if (cover) words.push({ field: 'cover', value: cover.cover });
    if (words.length === 0) throw new PeerError('BAD_USAGE', 'specify what to edit');
    return this.#writer.inTurn('corrections', async () => {
      const recordings = await this.#writer.settledRecordings();
      this.#writer.checkSongs(songs);
      const at = this.#writer.wall();
      const changes: Change[] = [];
      for (const track of songs) {
        const files = (await Promise.all(recordings.idsOfTrack(track).map((id) => this.#writer.filesOf(id)))).flat();
        for (const { id: song, madeFor } of recordings.correctionTargets(track)) {
          for (const { field, value } of words) {
            const rest = this.#shown().get(song)?.get(field)?.rest ?? [];
            const record = { value, by: who.profile, at, madeFor, replaced: fingerprintsOf(field, files), rest };
            changes.push({ key: CORRECTION_KEY.of({ song, field }), value: encodeCorrection(record) });
          }
        }
      }
      // the picture goes first, so that other machines have it before a song names it
      return this.#writer.write([...this.#writer.introduce(who), ...(cover?.changes ?? []), ...changes]);
    });
  }

  /** Replaces the splits and merges of some tracks, whoever made them. @param songs all their encodings */
  group(
    who: NamedProfile,
    field: GroupingField,
    songs: readonly (readonly [SongId, value: string | undefined])[],
  ): Promise<Acknowledgement> {
    if (songs.some(([, value = '']) => value.length > TAG_CHARACTERS_MAX))
      throw new PeerError('TOO_LARGE', 'the names are too long to merge; shorten them first');
    return this.#writer.inTurn('corrections', async () => {
      const recordings = await this.#writer.settledRecordings();
      const record = { by: who.profile, at: this.#writer.wall(), rest: [] };
      // Replaced files lose their own records, so that they follow the existing ones.
      const changes: Change[] = songs.flatMap(([song]) =>
        this.#within(recordings.correctionScope(song))
          .filter((one) => one.field === field && recordings.correctedTrack(one.song, one) === recordings.trackOf(song))
          .map((one) => ({ key: CORRECTION_KEY.of(one), value: null })),
      );
      for (const [song, value] of songs) {
        const { id, madeFor = id } = recordings.correctionTarget(song);
        if (value !== undefined)
          changes.push({
            key: CORRECTION_KEY.of({ song: id, field }),
            value: encodeCorrection({ ...record, value, madeFor }),
          });
      }
      return this.#writer.write([
        ...this.#writer.introduce(who),
        ...new Map(changes.map((one) => [one.key, one])).values(),
      ]);
    });
  }

  /** Takes back this person's corrections of some tracks, in all their encodings. Other people's corrections stay.
   *  @returns how many there were
   *  @throws PeerError NOT_FOUND when there was none */
  undo(
    { profile }: NamedProfile,
    songs: readonly SongId[],
  ): Promise<{ readonly undone: number; readonly acknowledged: Acknowledgement }> {
    return this.#writer.inTurn('corrections', async () => {
      const recordings = await this.#writer.settledRecordings();
      const records = songs.flatMap((song) => this.#editsToUndo(song, recordings));
      const all = [...new Map(records.map((record) => [CORRECTION_KEY.of(record), record])).values()];
      const changes = all
        .filter(({ by }) => by === profile)
        .map((corrected) => ({ key: CORRECTION_KEY.of(corrected), value: null }));
      if (changes.length === 0) {
        const others = [...new Set(all.map(({ by }) => by))].join(', ');
        throw new PeerError(
          'NOT_FOUND',
          others === ''
            ? 'there are no edits to undo'
            : `${profile} has no edits to undo here; the edits are by ${others}`,
        );
      }
      return { undone: changes.length, acknowledged: await this.#writer.write(changes) };
    });
  }

  /** The parts of a book may share an earlier edit. It only goes once a part has no edit of its own to undo. */
  #editsToUndo(song: SongId, recordings: SongRelations): (Corrected & Stamped)[] {
    const edits = this.#within(recordings.correctionScope(song)).filter(isEdit);
    const own = recordings.hasLookAlikes(song) ? edits.filter((edit) => edit.song === edit.madeFor) : [];
    return own.length > 0 ? own : edits;
  }

  /** The registers that give a track this date added. */
  keysOfDateAdded(track: SongId, at: WallClock): string[] {
    const records = this.#within(this.#writer.recordings.correctionScope(track));
    return records.filter((record) => !isEdit(record) && record.value === at).map(CORRECTION_KEY.of);
  }

  /** A cover that somebody chose, by its id. Null when it is not here, or not all of it yet. */
  cover(id: string): Promise<Uint8Array | null> {
    return readChosenCover(this.#writer, id);
  }
}

export const corrections = defineKind({
  registers: {
    correction: defineRegister<Shown, Corrected>({
      parts: CORRECTION_KEY.parse,
      move: (operation, to) => withField(operation, BASIC_CORRECTION, 'by', to.credit),
      put: (songs, { song, field }, winners) => {
        const latest = newest(winners, (value) => decodeCorrection(field, value));
        setWithin(songs, song, field, latest && { ...latest.record, lamport: latest.lamport });
      },
      facts: (value, { field }) => {
        const { value: now, by, at } = decodeCorrection(field, value);
        return { at, profile: by, value: now };
      },
      sentence: {
        needs: ['song', 'field'],
        words: async ({ song = '', field = '', profile = '' }, { event: { value }, deleted, names }) => {
          const title = await names.song(song);
          if (deleted) return `undid the edit to the ${field} of ${title}`;
          return `${profile} edited the ${field} of ${title}${field === 'cover' ? '' : `: ${String(value)}`}`;
        },
      },
    }),
  },
  empty: (): Shown => new Map(),
  actions: (writer, shown) => new CorrectionsOfPeople(writer, shown),
});
