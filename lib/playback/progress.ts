// Decides how a reported place changes a person's marks (marks.ts). Computers and the web app both save through this,
// whether the place comes from a queue, a music app, a command or a phone that returns home.
import type { Millis, WallClock } from '../time.ts';
import { type BookProgress, progressIn } from './book-progress.ts';
import { jumpBetween, offsetOf, type Spot } from './jumps.ts';
import { isFinished, type Marks, openBookmark, resumeMsOf, stampOf, type Step } from './marks.ts';
import { hasPlace, isAtEnd, type Recording, START_MS } from './resumable.ts';
import { trailAfter, trailOf } from './trail.ts';

/** A stamp that is further ahead comes from a wrong clock, and would refuse late places until it is reached. */
const AHEAD_MS_MAX: Millis = 60 * 60_000;
/** Clocks that are right differ by less than this. */
const SKEW_MS_MAX: Millis = 10_000;
/** Positions that are this close count as the same. */
const SAME_PLACE_MS: Millis = 1_000;

/** A playback position in a long recording, an episode or a part of a book. */
export interface Place {
  readonly recording: Recording;
  readonly positionMs: Millis;
  /** True if it was heard to its end. Without this, the position decides. */
  readonly isOver?: boolean | undefined;
  /** True if the person went there instead of listening up to it. */
  readonly isJump?: boolean | undefined;
  /** Set if it was heard a while ago, so that the person may have listened elsewhere since. */
  readonly lateByMs?: Millis | undefined;
  /** Set if no device has reported it, and it was counted on from this earlier position. */
  readonly countedFromMs?: Millis | undefined;
}

/** A place, or else Mark as finished (true) or Mark as unfinished (false). */
export type Report = Place & { readonly isFinished?: boolean | undefined };

/** One person's stored marks, and the books that they belong to. */
export interface StoredProgress {
  marksOf(id: string): Marks;
  /** The known files of the recording's book or podcast in order, or else the recording alone. */
  partsOf(recording: Recording): readonly Recording[];
}

/** The greatest stamps in a book: of all marks, and of those that can refuse a late place. */
interface Stamps {
  greatest: WallClock;
  readonly plausible: WallClock;
}

interface SpotWithTrail extends Spot {
  readonly trail?: readonly Step[] | undefined;
}

/** A person's stored progress, together with the changes that are about to be saved. */
export class Progress {
  /** The recordings whose marks have changed, the latest last. */
  readonly changed = new Map<string, Marks>();
  readonly now: WallClock;
  readonly #stored: StoredProgress;
  readonly #stamps = new Map<string, Stamps>();
  /** The last place that was added in each book, which spares a long batch from searching the book for each. */
  readonly #spots = new Map<string, SpotWithTrail>();

  constructor(stored: StoredProgress, now: WallClock) {
    this.#stored = stored;
    this.now = now;
  }

  marksOf(id: string): Marks {
    return this.changed.get(id) ?? this.#stored.marksOf(id);
  }

  partsOf(recording: Recording): readonly Recording[] {
    return this.#stored.partsOf(recording);
  }

  resumeMsOf(recording: Recording): Millis {
    return resumeMsOf(recording, this.marksOf(recording.id));
  }

  in(parts: readonly Recording[]): BookProgress {
    return progressIn(parts, (id) => this.marksOf(id));
  }

  /** The place at which the person continues this recording, or the book that has it. A finished one starts over.
   *  @returns undefined if they haven't begun it */
  continuationOf(recording: Recording): Spot | undefined {
    const parts = this.sharingPlaceWith(recording);
    const { at, isBegun } = this.in(parts);
    const part = parts[Math.max(0, at)];
    return isBegun && part ? { recording: part, positionMs: at < 0 ? 0 : this.resumeMsOf(part) } : undefined;
  }

  /** Ignores ordinary songs, and a late or counted place if the person has listened elsewhere since. */
  add(place: Place): void {
    const { recording, lateByMs, countedFromMs } = place;
    if (!hasPlace(recording) || (countedFromMs === undefined && this.isOutdated(place))) return;

    // A counted place may not have been heard, so it gets the time of the report that it was counted from.
    const heardAt = this.now - (lateByMs ?? 0) - Math.max(0, place.positionMs - (countedFromMs ?? place.positionMs));
    const before = this.#spots.get(bookKeyOf(recording)) ?? this.continuationOf(recording);
    const hasMovedSince = countedFromMs !== undefined && !isAt(before, { recording, positionMs: countedFromMs });
    if (hasMovedSince && this.#isStampedSince(recording, heardAt)) return;

    const marks = this.marksOf(recording.id);
    const positionMs = Math.max(0, Math.round(place.positionMs));
    const isFalseStart = positionMs < START_MS;
    const isOver = place.isOver ?? isAtEnd(positionMs, recording.durationMs);
    // Only a book needs a bookmark to say which of its files is the current one.
    if (isFalseStart && !isOver && recording.kind === 'long' && !openBookmark(marks)) return;

    const earlierTrail = place.isJump ? [] : this.#trailTo(before, recording);
    const at = this.#stamp(recording, heardAt);
    const movedMs = this.#offsetOf({ recording, positionMs }) - (before ? this.#offsetOf(before) : 0);
    const trail = trailAfter(earlierTrail, movedMs, at);
    if (isOver) {
      this.#change(recording, { ...marks, finishedAt: at, bookmark: place.isJump ? marks.bookmark : undefined });
      // A counted place that has got this far was heard after the stored one, even if that is in another file.
      if (before?.recording.id === recording.id || countedFromMs !== undefined) this.#beginPartAfter(recording, trail);
      const goesOn = this.sharingPlaceWith(recording).at(-1)?.id !== recording.id;
      if (goesOn) this.#spots.set(bookKeyOf(recording), { recording, positionMs: recording.durationMs, trail });
      return;
    }

    const { jump: earlier, at: earlierAt = 0 } = (before && openBookmark(this.marksOf(before.recording.id))) ?? {};
    const from = before ?? (recording.kind === 'long' ? { recording, positionMs: 0 } : undefined);
    const parts = this.sharingPlaceWith(recording);
    const jump = from && jumpBetween(from, place, { earlier, restedMs: this.now - earlierAt, parts });

    const finishedAt = isFalseStart && isFinished(marks) ? marks.finishedAt : undefined;
    this.#change(recording, { ...marks, finishedAt, bookmark: { positionMs, at, jump, trail } });
    this.#spots.set(bookKeyOf(recording), { recording, positionMs, trail });
  }

  /** Adds reports in the order in which they were made. The marks that were set together stay together. */
  addAll(reports: readonly Report[]): void {
    const oldestFirst = reports.toSorted((a, b) => (b.lateByMs ?? 0) - (a.lateByMs ?? 0));
    let marked: Recording[] = [];

    for (const [i, report] of oldestFirst.entries()) {
      const { recording, isFinished: mark, lateByMs } = report;
      if (mark === undefined) {
        this.add(report);
        continue;
      }

      marked.push(recording);
      const next = oldestFirst[i + 1];
      if (next?.isFinished === mark && next.lateByMs === lateByMs) continue;
      const elsewhere = this.#placesOutside(marked);
      if (mark) this.#markFinished(marked, lateByMs);
      else this.#markUnfinished(marked, lateByMs);
      for (const part of elsewhere) this.#keepPlaceIn(part);
      marked = [];
    }
  }

  /** A book goes on at the start of its next file, whatever was heard of that file before. */
  #beginPartAfter(recording: Recording, trail: readonly Step[]): void {
    const parts = this.sharingPlaceWith(recording);
    const next = parts[parts.findIndex(({ id }) => id === recording.id) + 1];
    const marks = next && this.marksOf(next.id);
    if (!next || !marks || stampOf(marks) < 0) return;

    const at = this.#stamp(next, 0);
    this.#change(next, { ...marks, bookmark: { positionMs: 0, at, trail: trailAfter(trail, 0, at) } });
  }

  /** The trail of the place before a move. If it has none, that place has been there since the book's latest stamp. */
  #trailTo(before: SpotWithTrail | undefined, recording: Recording): readonly Step[] {
    const trail = before?.trail ?? trailOf(before && openBookmark(this.marksOf(before.recording.id)));
    return trail ?? [{ at: this.#stampsOf(recording).greatest, behindMs: 0 }];
  }

  #offsetOf({ recording, positionMs }: Spot): Millis {
    return offsetOf(recording.id, positionMs, this.sharingPlaceWith(recording)) ?? positionMs;
  }

  /** The other files that were heard last in the books of these recordings. Marking a chapter isn't listening to it. */
  #placesOutside(recordings: readonly Recording[]): Recording[] {
    const ids = new Set(recordings.map(({ id }) => id));
    const books = new Map(recordings.map((one) => [bookKeyOf(one), one]));
    return [...books.values()].flatMap((one) => {
      const stamp = ({ id }: Recording): WallClock => stampOf(this.marksOf(id));
      const last = this.sharingPlaceWith(one).reduce((a, b) => (stamp(b) >= stamp(a) ? b : a), one);
      return ids.has(last.id) ? [] : last;
    });
  }

  /** Gives a bookmark the greatest stamp in its book again. */
  #keepPlaceIn(part: Recording): void {
    const marks = this.marksOf(part.id);
    const bookmark = openBookmark(marks);
    if (bookmark && bookmark.at < this.#stampsOf(part).greatest)
      this.#change(part, { ...marks, bookmark: { ...bookmark, at: this.#stamp(part, 0) } });
  }

  /** Mark as finished. The recordings share one stamp, by which `#markUnfinished` knows them again. */
  #markFinished(recordings: readonly Recording[], lateByMs: Millis | undefined): void {
    const accepted = recordings.filter((one) => hasPlace(one) && !this.isOutdated({ recording: one, lateByMs }));
    const open = accepted.filter(({ id }) => !isFinished(this.marksOf(id)) || openBookmark(this.marksOf(id)));

    const heardAt = Math.round(this.now - (lateByMs ?? 0));
    const finishedAt = open.reduce((at, one) => Math.max(at, this.#stampsOf(one).greatest + 1), heardAt);
    for (const one of open) {
      this.#stampsOf(one).greatest = finishedAt;
      this.#change(one, { ...this.marksOf(one.id), finishedAt });
    }
  }

  /** Takes back the last Mark as finished if that covered a place. Otherwise the recordings become unheard. */
  #markUnfinished(recordings: readonly Recording[], lateByMs: Millis | undefined): void {
    const accepted = recordings.filter((one) => hasPlace(one) && !this.isOutdated({ recording: one, lateByMs }));
    const all = accepted.map((recording) => ({ recording, ...this.marksOf(recording.id) }));
    const covering = all.flatMap((one) => (one.bookmark && !openBookmark(one) ? (one.finishedAt ?? []) : []));
    const markedAt = covering.reduce((a, b) => Math.max(a, b), -1);

    const heardAt = this.now - (lateByMs ?? 0);
    const taken = markedAt < 0 ? all : all.filter(({ finishedAt }) => finishedAt === markedAt);
    // The bookmarks get new stamps in their old order, so that they beat the mark on every computer.
    for (const { recording, bookmark } of taken.toSorted((a, b) => (a.bookmark?.at ?? 0) - (b.bookmark?.at ?? 0))) {
      const kept = markedAt < 0 ? undefined : bookmark;
      this.#change(recording, { bookmark: kept && { ...kept, at: this.#stamp(recording, heardAt) } });
    }
  }

  /** Removes a bookmark, as a music app may ask for. */
  forget(recording: Recording): void {
    const marks = this.marksOf(recording.id);
    this.#change(recording, { finishedAt: isFinished(marks) ? marks.finishedAt : undefined });
  }

  #change(recording: Recording, marks: Marks): void {
    this.#spots.delete(bookKeyOf(recording));
    this.changed.delete(recording.id);
    this.changed.set(recording.id, marks);
  }

  /** The files of a recording's book, or else the recording alone. */
  sharingPlaceWith(recording: Recording): readonly Recording[] {
    return recording.kind === 'part' ? this.partsOf(recording) : [recording];
  }

  /** A late place counts only if it was heard after the latest stored place or finish in its book. */
  isOutdated({ recording, lateByMs }: Pick<Place, 'lateByMs' | 'recording'>): boolean {
    return lateByMs !== undefined && this.now - lateByMs <= this.latestStampIn(recording);
  }

  /** Whether a book's latest mark is from this time or later. A stamp in the future doesn't say when it was heard. */
  #isStampedSince(recording: Recording, at: WallClock): boolean {
    const { greatest } = this.#stampsOf(recording);
    return greatest >= at && greatest <= this.now + SKEW_MS_MAX;
  }

  /** The greatest stored stamp in a recording's book that doesn't come from a wrong clock. */
  latestStampIn(recording: Recording): WallClock {
    return this.#stampsOf(recording).plausible;
  }

  /** The stamp for a new mark: the time at which it was heard, or just after the book's greatest stamp. */
  #stamp(recording: Recording, heardAt: WallClock): WallClock {
    const stamps = this.#stampsOf(recording);
    stamps.greatest = Math.max(Math.round(heardAt), stamps.greatest + 1);
    return stamps.greatest;
  }

  #stampsOf(recording: Recording): Stamps {
    const known = this.#stamps.get(bookKeyOf(recording));
    if (known) return known;

    const stamps = { greatest: 0, plausible: 0 };
    for (const { id } of this.sharingPlaceWith(recording)) {
      const marks = this.#stored.marksOf(id);
      stamps.greatest = Math.max(stamps.greatest, stampOf(marks), marks.removedAt ?? 0);
      for (const at of [marks.bookmark?.at ?? 0, marks.finishedAt ?? 0])
        if (at <= this.now + AHEAD_MS_MAX) stamps.plausible = Math.max(stamps.plausible, at);
    }
    this.#stamps.set(bookKeyOf(recording), stamps);
    return stamps;
  }
}

/** Recordings that share one place have the same key. */
export const bookKeyOf = ({ kind, book, id }: Recording): string => (kind === 'part' ? (book ?? id) : id);

/** Whether the person's place is this one. A false start may have left none. */
function isAt(place: Spot | undefined, { recording, positionMs }: Spot): boolean {
  if (place && place.recording.id !== recording.id) return false;
  const placeMs = place?.positionMs ?? 0;
  return Math.abs(placeMs - positionMs) <= SAME_PLACE_MS || Math.max(placeMs, positionMs) < START_MS;
}
