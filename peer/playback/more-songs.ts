// Chooses the next songs of a radio, of a shuffle of the whole library, and of autoplay. All that it needs is stored in
// the queue, so any computer can carry on from any other.
import { codeOf } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { inserted, newEntryId, removed } from '../../lib/music/queue-edits.ts';
import type { EntryTest } from '../../lib/playback/next.ts';
import { isAudiobook } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import { librariesCovered } from '../library/libraries.ts';
import { scopeOf } from '../library/scope.ts';
import { hasOnlyBooks } from '../library/selections.ts';
import type { RadioQuery, Suggestions } from '../recommendations/suggestions.ts';
import { Unwanted } from '../library/unwanted.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { LibraryShuffle, QueueEntry, Radio } from '../user-data/queues/queue.ts';
import type { People } from '../user-data/user-data.ts';
import { type Contents, isEndless, type List, RADIO_FAR } from './edit-queue.ts';

export interface MoreSongsOptions {
  readonly people: <T>(work: (people: People) => T | Promise<T>) => Promise<T>;
  readonly library: () => Promise<Library>;
  readonly suggestions: Pick<Suggestions, 'radio'>;
  /** A test of whether any online computer has a song. */
  readonly availability: () => Promise<(song: SongId) => boolean>;
}

/** Adds the chosen songs to the queue as it is by then, unless it has moved on to something else. */
export type Extension = (contents: Contents) => Contents;

/** A radio looks only a quarter of an hour ahead, so that a skip changes what plays soon. */
const RADIO_AHEAD = 6;
const LIBRARY_AHEAD = 30;
const AHEAD_MIN = 4;
/** Autoplay continues from this many of the last songs. */
const AUTOPLAY_SEEDS = 5;
/** Played songs that an endless queue keeps. They are dropped many at a time, because an older speaker reopens the
 *  song whenever its index changes. */
const HISTORY = { kept: 250, max: 350 };

/** The entries after the current one, except those that a listener added by hand. */
const upcoming = ({ entries, index }: List): readonly QueueEntry[] =>
  entries.slice(index + 1).filter(({ isAdded }) => !isAdded);

/** Whether a radio or library shuffle is running low, or has to choose again. */
export const needsMore = (contents: Contents, canPlay: EntryTest<QueueEntry>): boolean =>
  isEndless(contents.source) &&
  (contents.source.radio?.isStale === true || upcoming(contents).filter(canPlay).length < AHEAD_MIN);

/** Appends songs, and drops the oldest played ones if there are too many. An ordinary queue only loses those that
 *  autoplay added, which have a `reason`. */
function appended(contents: Contents, songs: readonly Pick<QueueEntry, 'song' | 'reason'>[]): Contents {
  const { source, entries, index } = contents;
  const history = entries.slice(0, index).filter(({ reason }) => isEndless(source) || reason !== undefined);
  const old = history.length > HISTORY.max ? history.slice(0, -HISTORY.kept) : [];
  const first = newEntryId();
  const more = songs.map((song, i) => ({ ...song, id: first + i, isAdded: false }));
  return { source, ...inserted(removed(contents, new Set(old.map(({ id }) => id))), more, { place: 'end' }) };
}

/** A song's place in a library shuffle. Song ids are random already; the multiplications spread the seed over them. */
function rankOf(song: SongId, seed: number): number {
  const mixed = Math.imul(Number.parseInt(song.slice(0, 8), 16) ^ seed, 0x2c1b3c6d);
  return Math.imul(mixed ^ (mixed >>> 15), 0x297a2d39) >>> 0;
}

export class MoreSongs {
  readonly #options: MoreSongsOptions;

  constructor(options: MoreSongsOptions) {
    this.#options = options;
  }

  /** A queue that is neither a radio nor a library shuffle is extended by autoplay. */
  extend(profile: Profile, contents: Contents): Promise<Extension> {
    const { radio, library } = contents.source;
    if (radio) return this.#radio(profile, contents, radio);
    return library ? this.#library(profile, library) : this.#autoplay(profile, contents);
  }

  async #radio(profile: Profile, contents: Contents, radio: Radio): Promise<Extension> {
    const liked = await this.#options.people(({ stars }) =>
      contents.entries.map(({ song }) => song).filter((song) => (stars.at(profile, song) ?? 0) >= radio.since),
    );
    const outdated = radio.isStale ? upcoming(contents).filter(({ song }) => !liked.includes(song)) : [];
    const kept = removed(contents, new Set(outdated.map(({ id }) => id)));
    const found = await this.#similar({
      ...radio,
      profile,
      far: radio.far / 100,
      liked,
      heard: kept.entries.map(({ song }) => song),
      limit: Math.max(1, RADIO_AHEAD - upcoming(kept).length),
    });
    return (now) => {
      const present = now.source.radio;
      // `now` is the latest state of the queue, whose radio may have been replaced while the songs were being chosen.
      if (present?.since !== radio.since) return now;
      const hasNewFeedback = present.far !== radio.far || present.skipped.at(-1) !== radio.skipped.at(-1);
      const source = { ...now.source, radio: { ...present, isStale: hasNewFeedback } };
      // One of the outdated songs may have started in the meantime.
      const dropped = found.length === 0 ? [] : upcoming(now).filter(({ id }) => outdated.some((one) => one.id === id));
      const playing = now.entries[now.index]?.song;
      const fresh = found.filter(({ song }) => song !== playing || found.length === 1);
      return appended({ ...removed(now, new Set(dropped.map(({ id }) => id))), source }, fresh);
    };
  }

  async #autoplay(profile: Profile, { entries }: Contents): Promise<Extension> {
    const songs = entries.map(({ song }) => song);
    if (isAudiobook((await this.#options.library()).song(songs.at(-1) as SongId))) return (now) => now;
    const chosen = entries.filter(({ reason }) => reason === undefined).map(({ song }) => song);
    const found = await this.#similar({
      profile,
      from: (chosen.length > 0 ? chosen : songs).slice(-AUTOPLAY_SEEDS),
      heard: songs.slice(-HISTORY.max),
      liked: [],
      skipped: [],
      far: RADIO_FAR / 100,
      limit: RADIO_AHEAD,
      musicOnly: true,
    });
    return (now) => (now.entries.at(-1)?.id === entries.at(-1)?.id ? appended(now, found) : now);
  }

  async #similar(query: RadioQuery): Promise<readonly Pick<QueueEntry, 'song' | 'reason'>[]> {
    // Seeds outside the owner's limit aren't found.
    const scoped = { ...query, scope: await this.#options.people((people) => scopeOf(people, query.profile)) };
    const found = await this.#options.suggestions.radio(scoped).catch((error: unknown) => {
      // The seeds were deleted.
      if (codeOf(error) === 'NOT_FOUND') return [];
      throw error;
    });
    return found.map(({ song, reason }) => ({ song: song.id as SongId, reason }));
  }

  /** Every song plays once before any plays again. Then the shuffle starts over in a new order. */
  async #library(profile: Profile, shuffle: LibraryShuffle): Promise<Extension> {
    const [library, isAvailable] = await Promise.all([this.#options.library(), this.#options.availability()]);
    const request = { library: shuffle.library, pickFrom: library };
    const libraries = await this.#options.people((people) => librariesCovered(people, profile, request));
    const unwanted = await this.#options.people((people) => Unwanted.of(people, profile, library, { libraries }));
    const withBooks = hasOnlyBooks(library, libraries);

    const nextOf = ({ seed, last }: LibraryShuffle): SongId[] => {
      const after = last === undefined ? -1 : rankOf(last, seed);
      const next: { readonly song: SongId; readonly rank: number }[] = [];
      for (const { id } of library.songs) {
        const rank = rankOf(id, seed);
        if (rank <= after || rank > (next[LIBRARY_AHEAD - 1]?.rank ?? Infinity)) continue;
        if (unwanted.has(id) || !isAvailable(id) || (!withBooks && isAudiobook(library.song(id)))) continue;
        next.splice(next.findLastIndex((one) => one.rank < rank) + 1, 0, { song: id, rank });
        next.length = Math.min(next.length, LIBRARY_AHEAD);
      }
      return next.map(({ song }) => song);
    };
    const rest = nextOf(shuffle);
    const seed = rest.length > 0 ? shuffle.seed : Math.floor(Math.random() * 2 ** 32);
    const songs = rest.length > 0 ? rest : nextOf({ seed, last: undefined });
    return (now) => {
      const present = now.source.library;
      if (songs.length === 0 || present?.seed !== shuffle.seed || present.last !== shuffle.last) return now;
      const source = { ...now.source, library: { ...shuffle, seed, last: songs.at(-1) } };
      return appended(
        { ...now, source },
        songs.map((song) => ({ song })),
      );
    };
  }
}
