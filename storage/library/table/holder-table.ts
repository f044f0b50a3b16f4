// Who has what: a row for each `holding` register and for each cached file. This answers where a song is without the
// database, and names the registers to read when its full description is needed.
import type { FileId, PayloadId, PeerId, SongId } from '../../../lib/ids.ts';
import { type FileDescription, GONE_SUFFIX, holdingKey } from '../../../lib/music/song.ts';
import type { RegisterId } from '../../operation-batch.ts';
import type { Archive } from '../snapshot/archive.ts';
import type { Copy, Holding } from '../song-view.ts';
import { cellOf, Cells, ID_CELLS } from './cells.ts';
import { RowIndex } from './row-index.ts';
import { SharedValues } from './shared-values.ts';
import { UnreadableTable } from './unreadable-table.ts';
import type { WallClock } from '../../../lib/time.ts';

export type HeldFile = Pick<FileDescription, 'file' | 'payload' | 'prefixBytes' | 'payloadBytes' | 'suffixBytes'>;

export interface GoneFile extends HeldFile {
  readonly goneAtMs: WallClock;
  /** Set if the file wasn't deleted, but grew into this longer song. */
  readonly grewInto?: SongId;
}

/** A file in a computer's music folders. */
export interface OriginalFile extends HeldFile {
  readonly computer: PeerId;
  /** More than 1 if the computer has identical files. */
  readonly timesStored: number;
}

/** Ids take four cells, and `payloadBytes` two. `part` is twice the cue track's index, plus 1 for a deleted file.
 *  `reissue` is 0 for a file of the audio's main entry, and otherwise 1 more than the album number of its entry. */
const HOLDING = {
  audio: 0,
  file: 4,
  payload: 8,
  origin: 12,
  part: 13,
  prefixBytes: 14,
  suffixBytes: 15,
  payloadBytes: 16,
  duplicates: 18,
  reissue: 19,
};
const HOLDING_CELLS = 20;
const COPY = { payload: 0, file: 4, origin: 8, hasFile: 9 };
const COPY_CELLS = 10;

export class HolderTable {
  readonly #peers = new SharedValues<PeerId | ''>('');
  readonly #holdings = new Cells(HOLDING_CELLS, [{ column: HOLDING.payload, of: HOLDING.audio, cells: ID_CELLS }]);
  /** An index skips rows whose key is 0, so here and below a cell of an id that happens to be 0 gets the key 1. */
  readonly #byAudio = new RowIndex((row) => this.#holdings.get(row, HOLDING.audio) || 1);
  /** Only for Ogg files, whose payload has another id than their audio. */
  readonly #byPayload = new RowIndex((row) => {
    const cells = this.#holdings;
    for (let i = 0; i < ID_CELLS; i++)
      if (cells.get(row, HOLDING.payload, i) !== cells.get(row, HOLDING.audio, i))
        return cells.get(row, HOLDING.payload) || 1;
    return 0;
  });
  readonly #copies = new Cells(COPY_CELLS);
  readonly #copiesByPayload = new RowIndex((row) => this.#copies.get(row, COPY.payload) || 1);
  /** When each deleted file was deleted, by its row. */
  #goneAt = new Map<number, WallClock>();
  #grewInto = new Map<number, SongId>();
  /** Machines that will not return. They hold nothing, but what they said about a file is still true. */
  forgotten: readonly PeerId[] = [];
  readonly unreadable = new UnreadableTable();

  setHoldings(audio: SongId, holdings: readonly Holding[]): void {
    const cells = this.#holdings;
    for (const row of this.#holdingRows(audio)) {
      for (const index of [this.#byAudio, this.#byPayload]) index.remove(row);
      this.#goneAt.delete(row);
      this.#grewInto.delete(row);
      cells.removeRow(row);
    }

    // A file marked `isKept` still exists, as in a backup, so the song's deletions up to its time don't count.
    const keptAtMs = Math.max(
      ...holdings.map(({ description: { isKept, goneAtMs = -1 } }) => (isKept ? goneAtMs : -1)),
    );
    for (const { origin, description } of holdings) {
      const row = cells.addRow();
      cells.setId(row, HOLDING.audio, audio);
      cells.setId(row, HOLDING.file, description.file);
      cells.setId(row, HOLDING.payload, description.payload);

      cells.set(row, HOLDING.origin, this.#peers.numberOf(origin));
      cells.set(row, HOLDING.part, 2 * (description.excerpt?.index ?? 0) + Number(description.goneAtMs !== undefined));
      cells.set(row, HOLDING.prefixBytes, description.prefixBytes);
      cells.set(row, HOLDING.suffixBytes, description.suffixBytes);
      cells.set(row, HOLDING.payloadBytes, description.payloadBytes % 2 ** 32);
      cells.set(row, HOLDING.payloadBytes + 1, Math.floor(description.payloadBytes / 2 ** 32));
      cells.set(row, HOLDING.duplicates, (description.timesStored ?? 1) - 1);

      for (const index of [this.#byAudio, this.#byPayload]) index.add(row);

      const { goneAtMs = -1, excerpt } = description;
      if (goneAtMs > keptAtMs && !excerpt) this.#goneAt.set(row, goneAtMs);
      if (description.hasGrown && description.successor) this.#grewInto.set(row, description.successor);
    }
  }

  /** Records that these files put their audio on a further album. Call this after `setHoldings`. */
  setReissue(audio: SongId, album: number, files: readonly FileId[]): void {
    const cells = this.#holdings;
    const isOnAlbum = new Set(files);
    for (const row of this.#holdingRows(audio))
      if (isOnAlbum.has(cells.idAt(row, HOLDING.file))) cells.set(row, HOLDING.reissue, album + 1);
  }

  /** The files of one entry of an audio, apart from those of forgotten computers.
   *  @param reissue the entry's album number, unless it is the main entry or a cue track */
  originalsOf(audio: SongId, reissue: number | undefined): OriginalFile[] {
    const cells = this.#holdings;
    return this.#holdingRows(audio).flatMap((row) => {
      if (!this.#isOriginal(row, reissue)) return [];
      const timesStored = cells.get(row, HOLDING.duplicates) + 1;
      return { ...this.#fileAt(row, audio), computer: this.#originOf(row), timesStored };
    });
  }

  /** How often the file of an audio's main entry is stored, if the audio has only one holding. This reads no id.
   *  @param audioCell the first cell of the audio's id */
  soleFileCount(audioCell: number): number | undefined {
    const [row, other] = this.#byAudio.rowsWith(audioCell || 1, 2);
    if (row === undefined || other !== undefined) return undefined;
    return this.#isOriginal(row, undefined) ? this.#holdings.get(row, HOLDING.duplicates) + 1 : 0;
  }

  #isOriginal(row: number, reissue: number | undefined): boolean {
    const cells = this.#holdings;
    const isOfEntry = cells.get(row, HOLDING.part) === 0 && cells.get(row, HOLDING.reissue) === (reissue ?? -1) + 1;
    return isOfEntry && !this.forgotten.includes(this.#originOf(row));
  }

  /** The names of all registers that describe this audio. */
  registersOf(audio: SongId): RegisterId[] {
    return this.#holdingRows(audio).map((row) => {
      const part = this.#holdings.get(row, HOLDING.part);
      const suffix = `${part > 1 ? `/${part >>> 1}` : ''}${part % 2 === 1 ? GONE_SUFFIX : ''}`;
      return { origin: this.#originOf(row), key: holdingKey(audio, this.#holdings.idAt(row, HOLDING.file)) + suffix };
    });
  }

  /** The holdings of whole files that exist, in the order of the database. */
  filesOf(audio: SongId): Holding<HeldFile>[] {
    const cells = this.#holdings;
    const rows = this.#holdingRows(audio).filter((row) => cells.get(row, HOLDING.part) === 0);
    const holdings = rows.map((row): Holding<HeldFile> => {
      const origin = this.#originOf(row);
      const description = this.#fileAt(row, audio);
      return this.forgotten.includes(origin) ? { origin, description, forgotten: true } : { origin, description };
    });
    return holdings.sort((a, b) => (a.description.file + a.origin < b.description.file + b.origin ? -1 : 1));
  }

  /** Whether an audio's files may differ in size. This reads no id, and may err towards yes.
   *  @param audioCell the first cell of the audio's id */
  mayHaveSeveralSizes(audioCell: number): boolean {
    const rows = this.#byAudio.rowsWith(audioCell || 1);
    const sizeAt = (row: number): number =>
      this.#holdings.get(row, HOLDING.prefixBytes) +
      this.#holdings.get(row, HOLDING.payloadBytes) +
      this.#holdings.get(row, HOLDING.suffixBytes);
    return rows.length > 1 && rows.some((row) => sizeAt(row) !== sizeAt(rows[0] as number));
  }

  /** The deleted files of an audio, as often as their deletion was recorded. */
  deletedFilesOf(audio: SongId): GoneFile[] {
    if (this.#goneAt.size === 0) return [];
    return this.#holdingRows(audio).flatMap((row) => {
      const goneAtMs = this.#goneAt.get(row);
      const grewInto = this.#grewInto.get(row);
      return goneAtMs === undefined ? [] : { ...this.#fileAt(row, audio), goneAtMs, ...(grewInto && { grewInto }) };
    });
  }

  /** The audios that have lost a file. They may have other files left. */
  deletedAudios(): ReadonlySet<SongId> {
    const audios = new Set<SongId>();
    for (const row of this.#goneAt.keys()) audios.add(this.#holdings.idAt(row, HOLDING.audio));
    return audios;
  }

  /** The files that a computer has announced, even if it was forgotten since. */
  *filesOn(peer: PeerId): Generator<HeldFile & { readonly audio: SongId }> {
    for (let row = 1; row < this.#holdings.end; row++) {
      if (this.#originOf(row) !== peer || this.#holdings.get(row, HOLDING.part) !== 0) continue;
      const audio = this.#holdings.idAt<SongId>(row, HOLDING.audio);
      yield { ...this.#fileAt(row, audio), audio };
    }
  }

  /** The number of files that each computer has announced. */
  fileCounts(): ReadonlyMap<PeerId, number> {
    const counts = new Map<PeerId, number>();
    for (let row = 1; row < this.#holdings.end; row++) {
      const origin = this.#originOf(row);
      if (origin && this.#holdings.get(row, HOLDING.part) === 0) counts.set(origin, (counts.get(origin) ?? 0) + 1);
    }
    return counts;
  }

  /** The audios that have a file with this payload. Computers may disagree on a retagged WMA file's id, so those whose
   *  file still exists come first. */
  audiosOf(payload: PayloadId): SongId[] {
    const own = this.#holdingRows(payload as string as SongId);
    const rows = [...own, ...this.#byPayload.rowsWith(cellOf(payload) || 1)];
    const matching = rows.filter((row) => this.#holdings.hasId(row, HOLDING.payload, payload));
    matching.sort((a, b) => (this.#holdings.get(a, HOLDING.part) % 2) - (this.#holdings.get(b, HOLDING.part) % 2));
    return [...new Set(matching.map((row) => this.#holdings.idAt<SongId>(row, HOLDING.audio)))];
  }

  /** The audios that a mark of an unreadable file may refer to. A mark starts with eight digits of the audio's id. */
  audiosMarked(mark: string): SongId[] {
    const rows = this.#byAudio.rowsWith(cellOf(mark) || 1);
    return [...new Set(rows.map((row) => this.#holdings.idAt<SongId>(row, HOLDING.audio)))];
  }

  /** @param files those that the machine can give whole; undefined if it has no copy */
  setCopy(payload: PayloadId, peer: PeerId, files: readonly FileId[] | undefined): void {
    const cells = this.#copies;
    const origin = this.#peers.numberOf(peer);
    for (const row of this.#copyRows(payload).filter((each) => cells.get(each, COPY.origin) === origin)) {
      this.#copiesByPayload.remove(row);
      cells.removeRow(row);
    }

    // A copy that can give no file whole still gets a row.
    for (const file of files?.length === 0 ? [undefined] : (files ?? [])) {
      const row = cells.addRow();
      cells.setId(row, COPY.payload, payload);
      if (file) cells.setId(row, COPY.file, file);
      cells.set(row, COPY.origin, origin);
      cells.set(row, COPY.hasFile, Number(file !== undefined));
      this.#copiesByPayload.add(row);
    }
  }

  /** In the order of their machines. */
  copiesOf(payload: PayloadId): Copy[] {
    const copies: { peer: PeerId; files: FileId[] }[] = [];
    for (const row of this.#copyRows(payload)) {
      const peer = this.#peers.at(this.#copies.get(row, COPY.origin)) as PeerId;
      if (this.forgotten.includes(peer)) continue;
      const files = this.#copies.get(row, COPY.hasFile) === 1 ? [this.#copies.idAt<FileId>(row, COPY.file)] : [];
      const known = copies.find((copy) => copy.peer === peer);
      if (known) known.files = [...known.files, ...files].sort();
      else copies.push({ peer, files });
    }
    return copies.sort((a, b) => (a.peer < b.peer ? -1 : 1));
  }

  /** The copies of each payload that these holdings have. */
  copiesFor(holdings: readonly Holding<HeldFile>[]): ReadonlyMap<PayloadId, readonly Copy[]> {
    const copies = new Map<PayloadId, readonly Copy[]>();
    for (const { description } of holdings)
      if (!copies.has(description.payload)) copies.set(description.payload, this.copiesOf(description.payload));
    return copies;
  }

  persist(archive: Archive): void {
    const parts = [this.#peers, this.#holdings, this.#byAudio, this.#byPayload, this.#copies, this.#copiesByPayload];
    for (const part of [...parts, this.unreadable]) part.persist(archive);
    this.forgotten = archive.value(this.forgotten);
    this.#goneAt = new Map(archive.value([...this.#goneAt]));
    this.#grewInto = new Map(archive.value([...this.#grewInto]));
  }

  #fileAt(row: number, audio: SongId): HeldFile {
    const cells = this.#holdings;
    return {
      file: cells.idAt<FileId>(row, HOLDING.file),
      payload: cells.hasId(row, HOLDING.payload, audio)
        ? (audio as string as PayloadId)
        : cells.idAt<PayloadId>(row, HOLDING.payload),
      prefixBytes: cells.get(row, HOLDING.prefixBytes),
      payloadBytes: cells.get(row, HOLDING.payloadBytes) + cells.get(row, HOLDING.payloadBytes, 1) * 2 ** 32,
      suffixBytes: cells.get(row, HOLDING.suffixBytes),
    };
  }

  #originOf(row: number): PeerId {
    return this.#peers.at(this.#holdings.get(row, HOLDING.origin)) as PeerId;
  }

  #holdingRows(audio: SongId): number[] {
    return this.#byAudio.rowsWith(cellOf(audio) || 1).filter((row) => this.#holdings.hasId(row, HOLDING.audio, audio));
  }

  #copyRows(payload: PayloadId): number[] {
    const rows = this.#copiesByPayload.rowsWith(cellOf(payload) || 1);
    return rows.filter((row) => this.#copies.hasId(row, COPY.payload, payload));
  }
}
