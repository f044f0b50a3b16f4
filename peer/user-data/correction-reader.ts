// Answers what the corrections are. The commands that change them are in correction.ts.
import { groupBy } from '../../lib/collections/group-by.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import { genresIn } from '../../lib/music/genre-list.ts';
import { isAudiobookGenre, isPodcastGenre } from '../../lib/playback/resumable.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Correction, CorrectionScope } from '../../storage/library/correction.ts';
import { isGroupingField } from '../../storage/library/manual-grouping.ts';
import { hasLapsed } from '../../storage/library/replaced-tags.ts';
import { holdsThroughTwin } from '../../storage/library/respelled-twins.ts';
import { readChosenCover } from './base/chosen-cover.ts';
import type { Writer } from './base/writer.ts';
import { type Corrected, CORRECTION_KEY, type CorrectionRecord, type Field } from './correction-records.ts';
import type { ReplacedEdits } from './edit-history.ts';
import { FORMER_ID_KEY, type FormerIdParts, type FormerIdRecord } from './former-id-records.ts';

export type Stamped = CorrectionRecord & { readonly lamport: Lamport };

export interface Shown {
  readonly current: Map<SongId, Map<Field, Stamped>>;
  readonly replaced: ReplacedEdits;
  /** By song, and then by key. */
  readonly formerIds: Map<SongId, Map<string, FormerIdRecord>>;
}

const newestByField = (records: readonly (Corrected & Stamped)[]): ReadonlyMap<Field, CorrectionRecord> =>
  new Map(
    records
      .toSorted((a, b) => a.lamport - b.lamport || (a.song < b.song ? -1 : 1))
      .map((record) => [record.field, record]),
  );

/** Imported dates, splits and merges are undone in their own ways. An inferred artist changes nothing, and stays. */
export const isEdit = ({ field }: { readonly field: Field }): boolean =>
  field !== 'added' && field !== 'inferredArtist' && !isGroupingField(field);

export class CorrectionReader {
  protected readonly writer: Writer;
  protected readonly shown: () => Shown;

  constructor(writer: Writer, shown: () => Shown) {
    this.writer = writer;
    this.shown = shown;
  }

  /** The newest correction of each field. */
  of(scope: CorrectionScope): Correction | undefined {
    const records = this.within(scope);
    const formerIds = this.#formerIdsWithin(scope);
    if (records.length + formerIds.length === 0) return undefined;

    const fields = newestByField(records);
    const lapsing = [...fields].flatMap(([field, { replaced }]) => (replaced ? [[field, replaced] as const] : []));
    const keptAlbumArtist = (fields.get('artist') ?? fields.get('albumArtist'))?.keptAlbumArtist;
    return {
      ...Object.fromEntries(Array.from(fields, ([field, { value }]) => [field, value])),
      ...(lapsing.length > 0 && { replaced: Object.fromEntries(lapsing) }),
      ...(keptAlbumArtist !== undefined && { keptAlbumArtist }),
      ...(formerIds.length > 0 && { formerIds }),
    };
  }

  #formerIdsWithin({ ids, includes }: CorrectionScope): FormerIdRecord[] {
    const { formerIds } = this.shown();
    if (!ids.some((song) => formerIds.has(song))) return [];
    const records = ids.flatMap((song) => [...(formerIds.get(song)?.values() ?? [])]);
    return records
      .filter(({ song, madeFor }) => includes(song, { madeFor, at: 0 }))
      .sort((a, b) => (FORMER_ID_KEY.of(a) < FORMER_ID_KEY.of(b) ? -1 : 1));
  }

  protected within({ ids, includes }: CorrectionScope): (Corrected & Stamped)[] {
    return ids.flatMap((song) => this.#under(song)).filter((record) => includes(record.song, record));
  }

  #under(song: SongId): (Corrected & Stamped)[] {
    return Array.from(this.shown().current.get(song) ?? [], ([field, record]) => ({ song, field, ...record }));
  }

  /** All corrected tracks, under the ids that the library lists them by, with the corrections that count. */
  byTrack(): ReadonlyMap<SongId, ReadonlyMap<Field, CorrectionRecord>> {
    const edits = [...this.shown().current.keys()].flatMap((song) => this.#under(song).filter(isEdit));
    const tracks = groupBy(edits, (record) => this.writer.recordings.correctedTrack(record.song, record));
    return new Map(Array.from(tracks, ([track, records]) => [track, newestByField(records)]));
  }

  /** Like `byTrack`, without the corrections that have lapsed because the files were retagged since. */
  async inEffect(): Promise<ReadonlyMap<SongId, ReadonlyMap<Field, CorrectionRecord>>> {
    const tracks = new Map<SongId, ReadonlyMap<Field, CorrectionRecord>>();
    for (const [track, fields] of this.byTrack()) {
      const files = [...fields.values()].some(({ replaced }) => replaced) ? await this.writer.filesOf(track) : [];
      const current = [...fields].filter(
        ([field, edit]) => !hasLapsed(field, edit.replaced, files) || this.#holdsThroughTwin(track, field, edit),
      );
      if (current.length > 0) tracks.set(track, new Map(current));
    }
    return tracks;
  }

  #holdsThroughTwin(track: SongId, field: Field, edit: CorrectionRecord): boolean {
    const { recordings } = this.writer;
    const song = recordings.playable(track);
    return song !== undefined && holdsThroughTwin({ ...edit, field }, song, recordings.twinsOf(song));
  }

  /** The genre that last made a song a book or a podcast: that of an edit, or else of its files. */
  async spokenGenreOf(song: SongId): Promise<string | undefined> {
    const { recordings } = this.writer;
    const track = recordings.trackOf(song);
    const current = this.within(recordings.correctionScope(track)).filter(({ field }) => field === 'genre');
    const earlier = current.flatMap((edit) => [
      ...(this.shown().replaced.get(CORRECTION_KEY.of(edit))?.values() ?? []),
    ]);
    const edits = [...current, ...earlier].sort((a, b) => b.at - a.at);

    const files = await this.writer.filesOf(track);
    const lists = [...edits.map(({ value }) => genresIn(String(value))), ...files.map(({ tags }) => tags.genre)];
    const latest = lists.find((genres) => genres.some(isAudiobookGenre));
    return latest?.find(isPodcastGenre) ?? latest?.find(isAudiobookGenre);
  }

  /** All corrections, by the ids that they are stored under. */
  all(): ReadonlyMap<SongId, ReadonlyMap<Field, Stamped>> {
    return this.shown().current;
  }

  /** The ids that albums and artists had before edits. */
  formerIds(): FormerIdRecord[] {
    return [...this.shown().formerIds.values()].flatMap((records) => [...records.values()]);
  }

  hasFormerId(parts: FormerIdParts): boolean {
    return this.shown().formerIds.get(parts.song)?.has(FORMER_ID_KEY.of(parts)) ?? false;
  }

  /** The chosen covers, including those that an undo may bring back. */
  covers(): CorrectionRecord[] {
    const { current, replaced } = this.shown();
    const earlier = [...replaced].filter(([key]) => CORRECTION_KEY.parse(key)?.field === 'cover');
    return [
      ...[...current.values()].flatMap((fields) => fields.get('cover') ?? []),
      ...earlier.flatMap(([, records]) => [...records.values()]),
    ];
  }

  /** The registers that give a track this date added. */
  keysOfDateAdded(track: SongId, at: WallClock): string[] {
    const records = this.within(this.writer.recordings.correctionScope(track));
    return records.filter((record) => !isEdit(record) && record.value === at).map(CORRECTION_KEY.of);
  }

  /** A cover that somebody chose, by its id. Null when it is not here, or not all of it yet. */
  cover(id: string): Promise<Uint8Array | null> {
    return readChosenCover(this.writer, id);
  }
}
