// Reads a person's marks on a recording (lib/playback/marks.ts) from their bookmarks and finished recordings. A place
// belongs to its book, so it may be stored under the book's cue tracks, or under the files of another cut.
import type { SongId } from '../../lib/ids.ts';
import { progressIn } from '../../lib/playback/book-progress.ts';
import { type Bookmark, type Marks, stampOf } from '../../lib/playback/marks.ts';
import type { Recording } from '../../lib/playback/resumable.ts';
import type { WallClock } from '../../lib/time.ts';
import { positionInFile } from '../../storage/library/spoken/cue-chapters.ts';
import { type Cut, type RecutFile, sameMomentIn, type Span } from '../../storage/library/spoken/cuts.ts';
import type { Profile } from './base/profile.ts';
import type { SongRelations } from './base/song-relations.ts';

/** The mark with the greatest stamp that any computer holds. */
interface Greatest {
  readonly stamp: WallClock;
  readonly isRemoved: boolean;
}

interface Listed {
  of(profile: Profile): readonly { readonly song: SongId }[];
}

export interface MarkStores {
  readonly bookmarks: Listed & {
    greatest(profile: Profile, song: SongId): (Greatest & { readonly place: Bookmark }) | undefined;
  };
  readonly finished: Listed & { greatest(profile: Profile, song: SongId): Greatest | undefined };
}

/** Finishing a recording removes its bookmark, and hearing it again removes its finish. Such a removal has no stamp,
 *  so it may have covered something that was heard later on another computer. That still counts, unless both marks
 *  were removed. */
export function storedMarksOf({ bookmarks, finished }: MarkStores, profile: Profile, song: SongId): Marks {
  const bookmark = bookmarks.greatest(profile, song);
  const finish = finished.greatest(profile, song);
  const counts = (one: Greatest | undefined, other: Greatest | undefined): boolean =>
    one !== undefined && (!one.isRemoved || (other?.isRemoved === false && one.stamp > other.stamp));

  return {
    bookmark: counts(bookmark, finish) ? bookmark?.place : undefined,
    finishedAt: counts(finish, bookmark) ? finish?.stamp : undefined,
    removedAt: Math.max(bookmark?.stamp ?? 0, finish?.stamp ?? 0),
  };
}

/** A file of a cut or a cue track, as a part of a book. */
export const toPart = ({ id, startMs, endMs }: Span, book?: string): Recording => ({
  id,
  durationMs: endMs - startMs,
  kind: 'part',
  book,
});

/** The marks of a book as if it were one file, by those of its parts. */
function marksOfWhole(spans: readonly Span[], marksOf: (id: SongId) => Marks): Marks {
  const marks = new Map(spans.map(({ id }) => [id as string, marksOf(id)]));
  const stamp = Math.max(-1, ...marks.values().map(stampOf));
  if (stamp < 0) return {};

  const recordings = spans.map((span) => toPart(span));
  const { at, parts } = progressIn(recordings, (id) => marks.get(id) ?? {});
  const current = spans[at];
  if (current) {
    const positionMs = positionInFile(current, parts[at]?.heardMs ?? 0);
    return { bookmark: { positionMs, at: stamp, trail: marks.get(current.id)?.bookmark?.trail } };
  }

  // A place stays beneath Mark as finished, so that the mark can be taken back.
  const covered = spans.flatMap((span) => {
    const { bookmark, finishedAt = -1 } = marks.get(span.id) ?? {};
    if (!bookmark || bookmark.at >= finishedAt) return [];
    return { positionMs: positionInFile(span, bookmark.positionMs), at: bookmark.at };
  });
  return { finishedAt: stamp, bookmark: covered.sort((a, b) => b.at - a.at)[0] };
}

const later = (own: Marks, other: Marks): Marks =>
  stampOf(other) > stampOf(own) ? { ...other, removedAt: own.removedAt } : own;

/** Reads a person's marks. It remembers what it reads, so it is only good for one request. */
export class StoredMarks {
  readonly #people: MarkStores;
  readonly #profile: Profile;
  readonly #recordings: SongRelations;
  readonly #ofCuts = new Map<Cut, Marks>();

  constructor(people: MarkStores, profile: Profile, recordings: SongRelations) {
    this.#people = people;
    this.#profile = profile;
    this.#recordings = recordings;
  }

  /** The marks of a recording. Those that are stored elsewhere in its book count until it has a later one. */
  of(song: SongId): Marks {
    const file = this.#recordings.recutFileOf(song);
    const own = this.#inFile(song);
    return file ? later(own, this.fromOtherCuts(file)) : own;
  }

  /** The marks that the latest place in another cut gives a file. The files before that place count as finished. */
  fromOtherCuts(file: RecutFile): Marks {
    const others = file.allCuts.filter((cut) => cut !== file.cut);
    return others.map((cut) => this.#fromCut(cut, file)).reduce(later, {});
  }

  /** The ids of the recordings that may have marks. A book's current files come before its former ones. */
  *ids(): Generator<SongId> {
    const { bookmarks, finished } = this.#people;
    const seen = new Set<Cut>();

    for (const { song } of [...bookmarks.of(this.#profile), ...finished.of(this.#profile)]) {
      const id = this.#recordings.idOf(song);
      const file = this.#recordings.recutFileOf(id);
      if (!file) yield id;
      else if (!seen.has(file.current)) {
        seen.add(file.current);
        for (const { files } of file.allCuts) yield* files.map((each) => each.id);
      }
    }
  }

  /** The marks on the current files of the books that were cut again. A backup saves these, because the house that
   *  restores it may never have had the former files. */
  inRecutBooks(): ReadonlyMap<SongId, Marks> {
    const marks = new Map<SongId, Marks>();
    for (const id of this.ids()) {
      const file = this.#recordings.recutFileOf(id);
      if (file && file.cut === file.current) marks.set(id, this.of(id));
    }
    return marks;
  }

  /** Whether another cut of its book gives a recording a mark with at least this stamp. */
  hasFromOtherCut(song: SongId, stamp: WallClock): boolean {
    const file = this.#recordings.recutFileOf(song);
    return file !== undefined && stampOf(this.fromOtherCuts(file)) >= stamp;
  }

  #inFile(song: SongId): Marks {
    const stored = (id: SongId): Marks => storedMarksOf(this.#people, this.#profile, id);
    const sheets = this.#recordings.chaptersOf(song);
    return sheets.map((chapters) => marksOfWhole(chapters, stored)).reduce(later, stored(song));
  }

  #fromCut(cut: Cut, file: RecutFile): Marks {
    const whole = this.#ofCuts.getOrInsertComputed(cut, () => marksOfWhole(cut.files, (id) => this.#inFile(id)));
    const { bookmark, finishedAt } = whole;
    if (!bookmark) return whole;

    const { song, positionMs } = sameMomentIn(file.cut, cut, bookmark.positionMs);
    if (song === file.id) return { bookmark: { ...bookmark, positionMs }, finishedAt };

    const isBefore = file.cut.files.some(({ id, startMs }) => id === song && startMs > file.startMs);
    return { finishedAt: finishedAt ?? (isBefore ? bookmark.at : undefined) };
  }
}
