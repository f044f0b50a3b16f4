// Stores how far a person has got in books and other long recordings. Players, music apps and phones that return home
// all report here, so that bookmarks and what is finished always agree.
import type { SongId } from '../../lib/ids.ts';
import { isAtEnd, isPodcastGenre, START_MS } from '../../lib/playback/resumable.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { Album, LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { isAudiobook } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import { inPlayingOrder } from '../../storage/library/track-order.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Change } from '../replication/transaction.ts';
import type { NamedProfile, Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';
import { isResumable } from './resume.ts';

/** A stored time that is further ahead comes from a wrong clock, and would refuse late places until it is reached. */
const AHEAD_MS_MAX: Millis = 60 * 60_000;

/** A playback position that is reported for a long recording, or for a part (one file or track) of a book. */
export interface Place {
  readonly song: SongId;
  readonly positionMs: Millis;
  /** True finishes the recording, and false resets it. Without this, the position decides. */
  readonly isFinished?: boolean | undefined;
  /** How long ago it was heard. Default: just now. */
  readonly ageMs?: Millis | undefined;
  /** True if the person may have listened elsewhere since. */
  readonly isLate?: boolean | undefined;
}

interface Stores {
  readonly people: Pick<People, 'bookmarks' | 'finished' | 'recordings'>;
  readonly library: Pick<Library, 'song'>;
}

/** Stores a person's places in one write. It leaves out ordinary songs, those that have gone, and every late place that
 *  wasn't heard after the person's latest place or finish in its book. */
export function savePlaces(who: NamedProfile, places: readonly Place[], stores: Stores): Promise<Acknowledgement> {
  return stores.people.bookmarks.update(who, (now) => {
    const progress = new Progress(who.profile, stores, now);
    const oldestFirst = places.toSorted((a, b) => (b.ageMs ?? 0) - (a.ageMs ?? 0));
    for (const place of oldestFirst) progress.add(place);
    return progress.changes();
  });
}

/** The album whose parts share one place. Episodes of a podcast and long pieces of music stand alone. */
function bookOf(song: LibrarySong): Album | undefined {
  const album = song.album?.of;
  const isEpisode = song.genres.some(({ text }) => isPodcastGenre(text));
  return isAudiobook(song) && !isEpisode && !album?.isOthers ? album : undefined;
}

/** A person's stored progress, with the places that are about to be written. Null stands for a removal. */
class Progress {
  readonly #profile: Profile;
  readonly #stores: Stores;
  readonly #now: WallClock;
  /** In the order of writing, because a book continues in the part whose bookmark was written last. */
  readonly #bookmarks = new Map<SongId, { readonly positionMs: Millis; readonly at: WallClock } | null>();
  readonly #finishes = new Map<SongId, WallClock | null>();
  readonly #parts = new Map<Album, readonly SongId[]>();
  readonly #latestTimes = new Map<Album | SongId, WallClock>();

  constructor(profile: Profile, stores: Stores, now: WallClock) {
    this.#profile = profile;
    this.#stores = stores;
    this.#now = now;
  }

  add({ song: anyId, positionMs, isFinished, ageMs = 0, isLate }: Place): void {
    const song = this.#stores.library.song(anyId);
    if (song === undefined || !isResumable(song)) return;

    const id = this.#stores.people.recordings().idOf(anyId);
    const book = bookOf(song);
    const at = Math.max(0, Math.round(this.#now - ageMs));
    if (isLate && at <= this.#latestTimeIn(book ?? id)) return;

    if (isFinished ?? isAtEnd(positionMs, song.durationMs)) {
      this.#finishes.set(id, at);
      this.#bookmarks.set(id, null);
    } else if (isFinished === false) {
      this.#finishes.set(id, null);
      this.#bookmarks.set(id, null);
    } else if (positionMs >= START_MS) {
      for (const part of this.#partsHeardAgain(id, book)) this.#finishes.set(part, null);
      this.#moveBookmark(id, Math.round(positionMs), at);
    } else if (isAudiobook(song)) {
      // In a part's first seconds, it becomes the current part but keeps its bookmarked position, so that starting it
      // by mistake loses nothing.
      this.#moveBookmark(id, this.#positionOf(id) ?? 0, at);
    }
  }

  /** Only what is stored gets removed, so that saving a position leaves no tombstone beside it. */
  async changes(): Promise<readonly Change[]> {
    const { bookmarks, finished } = this.#stores.people;
    const profile = this.#profile;
    const changes: Change[] = [];

    for (const [song, at] of this.#finishes) {
      if (at !== null || finished.timeOf(profile, song) !== undefined)
        changes.push(...(await finished.changesFor(profile, song, at)));
    }
    for (const [song, place] of this.#bookmarks) {
      if (place !== null || bookmarks.get(profile, song) !== undefined)
        changes.push(...(await bookmarks.changesFor(profile, song, place)));
    }
    return changes;
  }

  /** The time of the latest stored place or finish in a book, or in a recording that stands alone. */
  #latestTimeIn(subject: Album | SongId): WallClock {
    const known = this.#latestTimes.get(subject);
    if (known !== undefined) return known;

    const { bookmarks, finished } = this.#stores.people;
    const latest = (typeof subject === 'string' ? [subject] : this.#partsOf(subject))
      .flatMap((part) => [
        bookmarks.get(this.#profile, part)?.changedAt ?? 0,
        finished.timeOf(this.#profile, part) ?? 0,
      ])
      .filter((time) => time <= this.#now + AHEAD_MS_MAX)
      .reduce((a, b) => Math.max(a, b), 0);
    this.#latestTimes.set(subject, latest);
    return latest;
  }

  /** Listening to a finished book starts it over from that part. Otherwise only the part itself becomes unfinished. */
  #partsHeardAgain(id: SongId, book: Album | undefined): readonly SongId[] {
    if (book === undefined || !this.#isFinished(id)) return [id];

    const parts = this.#partsOf(book);
    return parts.every((part) => this.#isFinished(part)) ? [id, ...parts.slice(parts.indexOf(id) + 1)] : [id];
  }

  #partsOf(book: Album): readonly SongId[] {
    const recordings = this.#stores.people.recordings();
    const parts = this.#parts.get(book) ?? inPlayingOrder(book.songs).map(({ id }) => recordings.idOf(id));
    this.#parts.set(book, parts);
    return parts;
  }

  #isFinished(id: SongId): boolean {
    const pending = this.#finishes.get(id);
    if (pending !== undefined) return pending !== null;
    return this.#stores.people.finished.timeOf(this.#profile, id) !== undefined;
  }

  #positionOf(id: SongId): Millis | undefined {
    if (this.#bookmarks.has(id)) return this.#bookmarks.get(id)?.positionMs;
    return this.#stores.people.bookmarks.positionOf(this.#profile, id);
  }

  #moveBookmark(id: SongId, positionMs: Millis, at: WallClock): void {
    this.#bookmarks.delete(id);
    this.#bookmarks.set(id, { positionMs, at });
  }
}
