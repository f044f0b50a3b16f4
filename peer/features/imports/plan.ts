// Turns the songs, playlists and plays that were read from an import's files into changes to the library, and counts
// what they would add. Each step has the changes, and the entries for the import's record, by which it can be undone.
// An empty step (`NO_STEP`) lets the caller show progress and give other work a turn.
//
// A mark is a like, a rating or a hiding. An entry `isOwned` if this import adds the thing, so that undoing the import
// removes it. Data about music that the library lacks waits for that music. A song's waiting like is called a late like
// and has a register of its own, while waiting plays, dates and all other marks are only entries of the record.
import type { ImportSummaryJson } from '../../../lib/api/imports.ts';
import type { SongId } from '../../../lib/ids.ts';
import {
  forEachImportCount,
  type ImportCount,
  type ImportCounts,
  importCounts,
  LEFT_OUT_REASONS,
  type LeftOutReason,
  shownTally,
  type Tally,
} from '../../../lib/user-data/import-counts.ts';
import { plainName } from '../../../lib/music/names.ts';
import { labelOf } from '../../user-data/base/backup-line.ts';
import { combinePlays } from '../../user-data/imports/combine-plays.ts';
import type { MarkEntry, PlayEntry, WaitingEntry, WaitingNamedEntry } from '../../user-data/imports/entries.ts';
import { MARK_COUNTS, MARK_TYPES, markChanges } from '../../user-data/imported-marks.ts';
import { encodeLateLike, storedTags, whole } from '../../user-data/late-likes.ts';
import { calledBy } from '../../user-data/playlists/files/entries.ts';
import { isGenericTitle } from '../../user-data/playlists/files/store-title.ts';
import type { CalledSong } from '../../user-data/playlists/playlist-records.ts';
import type { Collected, NamedMark } from './collected.ts';
import { dateSteps } from './dates-added.ts';
import { albumsNamed, artistsNamed } from './named-things.ts';
import { amongVersions, MARK_FIELDS, type Version } from './other-versions.ts';
import { missingSong, playEntries, waitingPlayEntries } from './play-entries.ts';
import { PlaylistPlan } from './playlist-plan.ts';
import { counter, NO_STEP, type PlanOptions, type Step } from './step.ts';

const MISSING_LISTED = 1_000;
/** An entry's `times` holds the start and the length of each play. */
const NUMBERS_PER_PLAY = 2;
/** Stands in for a missing song's id, in entries that are only counted and never stored. */
const NO_SONG = '' as SongId;

/** The imported data of each recording, and the id to store it under. */
type ByRecording = Map<SongId, { readonly song: SongId; readonly all: Collected[] }>;

/** The songs that the library lacks, by the name of their artist. */
type ByArtist = Map<string | undefined, Collected[]>;

function* waitingSongEntries(collected: Collected): Generator<WaitingEntry> {
  const { rating, hiddenAt, addedAt } = collected;
  yield* waitingPlayEntries(collected);
  if (rating !== undefined) yield { type: 'waitingRating', ...missingSong(collected), value: whole(rating) };
  if (hiddenAt !== undefined) yield { type: 'waitingHidden', ...missingSong(collected), value: whole(hiddenAt) };
  if (addedAt !== undefined) yield { type: 'waitingDate', ...missingSong(collected), at: whole(addedAt) };
}

function waitingNamedEntry(mark: NamedMark): WaitingNamedEntry {
  const artist = labelOf(mark.artist);
  if (mark.type === 'likeArtist') return { type: 'waitingLike', artist };
  const album = labelOf(mark.album);
  if (mark.type === 'likeAlbum') return { type: 'waitingLike', artist, album };
  return { type: 'waitingAlbumRating', artist, album, value: whole(mark.rating) };
}

export class Plan {
  readonly #options: PlanOptions;
  readonly #playlists: PlaylistPlan;
  readonly #tallies: Record<ImportCount, Tally>;
  /** The songs that the library lacks, by artist and title, for the summary. */
  readonly #missingByName = new Map<string, CalledSong & { times: number; readonly all: Collected[] }>();
  readonly #leftOut: Record<LeftOutReason, number>;
  readonly #hidden: ReadonlySet<SongId>;
  /** Counts how often a key has come up, so that a repeated like or rating is only planned once. */
  readonly #timesMarked = counter();
  #newLateLikes = 0;

  constructor(options: PlanOptions) {
    this.#options = options;
    this.#leftOut = { ...options.collection.leftOut };
    this.#playlists = new PlaylistPlan(options);
    this.#hidden = new Set(options.people.hidden.songsOf(options.header.profile));
    this.#tallies = {
      ...forEachImportCount(() => ({ added: 0, known: 0, missing: 0 })),
      playlists: this.#playlists.playlists,
      playlistSongs: this.#playlists.songs,
    };
  }

  /** Yields one playlist, song, album or artist at a time. */
  *steps(): Generator<Step> {
    yield* this.#playlists.steps();

    const { matched, missing } = yield* this.#separateMissingSongs();
    const recordings = yield* this.#amongVersions(matched);
    yield* this.#marksAndPlays(recordings);
    yield* this.#waitingEntries(missing);
    yield* this.#countMissingPlays();

    for (const mark of this.#options.collection.namedMarks) yield this.#namedMark(mark);
    yield* dateSteps(this.#options, this.#tallies.dates);
  }

  /** The additions of the steps so far, as the summary shows them. */
  added(): ImportCounts {
    const summary = { ...this.#tallies, latePlaylistSongs: this.#playlists.lateSongs };
    return importCounts((name) => shownTally(summary, name).added);
  }

  /** Complete once all steps were taken. */
  summary(): Omit<ImportSummaryJson, 'scanning'> {
    const missing = this.#missingByName;
    const listed = [...missing.values()].sort((a, b) => b.times - a.times).slice(0, MISSING_LISTED);
    return {
      ...this.#tallies,
      lateLikes: this.#newLateLikes,
      latePlaylistSongs: this.#playlists.lateSongs,
      leftOut: LEFT_OUT_REASONS.map((reason) => ({ reason, count: this.#leftOut[reason] })).filter((one) => one.count),
      // The API still has this field, but clearing the history doesn't affect later imports.
      playsBeforeClear: 0,
      arePlaylistsPrivate: this.#playlists.arePrivate,
      missingSongs: missing.size,
      missing: listed.map(({ artist, title, album, times }) => ({ artist, title, album, times })),
    };
  }

  /** Separates the songs that the library has from those that it lacks, and plans the likes of the latter. */
  *#separateMissingSongs(): Generator<Step, { readonly matched: ByRecording; readonly missing: ByArtist }> {
    const { collection, matches } = this.#options;
    const matched: ByRecording = new Map();
    const missing: ByArtist = new Map();

    for (const [key, collected] of collection.songs) {
      const song = matches.get(key);
      if (song !== undefined) {
        this.#assign(matched, song, collected);
      } else if (collection.isEpisode(collected)) {
        this.#leftOut.notMusic += collected.mentions;
      } else {
        this.#countMissing(collected);
        const { artist } = collected.song;
        if (!missing.get(artist)?.push(collected)) missing.set(artist, [collected]);
        yield this.#lateLike(collected);
      }
    }
    return { matched, missing };
  }

  *#marksAndPlays(recordings: ByRecording): Generator<Step> {
    for (const { song, all } of recordings.values()) {
      const steps = [...this.#marks(song, all), this.#plays(song, all)];
      yield { changes: steps.flatMap(({ changes }) => changes), entries: steps.flatMap(({ entries }) => entries) };
    }
  }

  /** Records the plays, ratings, hidden flags and dates of missing songs. The import's record is stored in parts, and
   *  a part is rewritten when one of its songs arrives. An artist's songs therefore stay together, so that a new album
   *  rewrites few parts. */
  *#waitingEntries(missing: ByArtist): Generator<Step> {
    for (const collected of [...missing.values()].flat())
      yield { changes: [], entries: [...waitingSongEntries(collected)] };
  }

  *#countMissingPlays(): Generator<Step> {
    for (const { title, all } of this.#missingByName.values()) {
      const entryLists = all.map((one) => [...playEntries(NO_SONG, one)]);
      // Each album's "Intro" has its own play count.
      const areDifferentSongs = all.some((one) => one.playCount) && isGenericTitle(title);
      const entriesOfEachSong = areDifferentSongs ? entryLists : [entryLists.flat()];
      for (const entries of entriesOfEachSong) this.#tallies.plays.missing += this.#countPlays(entries);
      yield NO_STEP;
    }
  }

  #assign(to: ByRecording, song: SongId, collected: Collected): void {
    const { recordings } = this.#options.library;
    const id = recordings.idOf(song);
    if (!to.get(id)?.all.push(collected)) to.set(id, { song: recordings.idToStore(song), all: [collected] });
  }

  /** Moves data to another version of a song if the person already has it there (other-versions.ts). */
  *#amongVersions(matched: ByRecording): Generator<Step, ByRecording> {
    const { library, plays } = this.#options;
    const versionOf = (song: SongId): Version => ({
      song,
      hasMark: (type) => this.#isKnown({ type, what: 'song', id: song }),
      times: plays.timesOf(song),
      matched: matched.get(library.recordings.idOf(song))?.all ?? [],
    });

    const assigned: ByRecording = new Map();
    for (const { song, all } of matched.values()) {
      const others = library.recordings.variantsOf(song).map(versionOf);
      const own = others.length > 0 ? versionOf(song) : undefined;
      for (const collected of all)
        for (const [id, part] of own ? amongVersions(collected, own, others) : [[song, collected] as const])
          this.#assign(assigned, id, part);
      yield NO_STEP;
    }
    return assigned;
  }

  #countMissing(collected: Collected): void {
    const { song, mentions, likedAt, hiddenAt, rating, addedAt } = collected;
    const called = calledBy(song);
    const name = plainName(`${called.artist} - ${called.title}`);
    const { album = '', times = 0, all = [] } = this.#missingByName.get(name) ?? {};
    all.push(collected);
    this.#missingByName.set(name, { ...called, album: album || called.album, times: times + mentions, all });

    const tallies = this.#tallies;
    tallies.likes.missing += Number(likedAt !== undefined);
    tallies.hidden.missing += Number(hiddenAt !== undefined);
    tallies.ratings.missing += Number(rating !== undefined);
    tallies.dates.missing += Number(addedAt !== undefined);
  }

  /** Counts the different plays of one song, and notes the rest as repeats. */
  #countPlays(entries: readonly PlayEntry[]): number {
    const listed = entries.map((entry) => ({ entry, from: this.#options.header }));
    const rows = entries.reduce(
      (sum, one) => sum + (one.type === 'plays' ? one.times.length / NUMBERS_PER_PLAY : one.count),
      0,
    );
    const { length } = combinePlays(listed, []);
    this.#leftOut.repeated += rows - length;
    return length;
  }

  /** Plans a like of a song that the library lacks. It becomes an ordinary like when the song arrives. */
  #lateLike({ song, likedAt }: Collected): Step {
    if (likedAt === undefined) return NO_STEP;
    const { people, header, recordedMarks } = this.#options;
    const tags = storedTags(calledBy(song));
    const at = whole(likedAt);
    const { key, isWaiting } = people.lateLikes.slotOf(header.profile, tags);
    if (this.#timesMarked(key) > 0) return NO_STEP;

    const isKnown = isWaiting || recordedMarks.hasArrived(tags);
    this.#newLateLikes += Number(!isKnown);
    return {
      changes: isKnown ? [] : [{ key, value: encodeLateLike({ song: tags, at }) }],
      entries: [{ type: 'lateLike', tags, at, isOwned: !isKnown }],
    };
  }

  /** Plans one mark. If it `isKnown`, it is recorded but not changed. */
  #mark(mark: Omit<MarkEntry, 'isOwned'>, isKnown: boolean): Step {
    this.#tallies[MARK_COUNTS[mark.type]][isKnown ? 'known' : 'added'] += 1;
    const entry = { ...mark, value: whole(mark.value), isOwned: !isKnown };
    const { people, header } = this.#options;
    return { changes: isKnown ? [] : markChanges(people, header.profile, entry), entries: [entry] };
  }

  /** Whether the person has this mark, or an earlier import recorded it. */
  #isKnown({ type, what, id }: Pick<MarkEntry, 'type' | 'what' | 'id'>): boolean {
    const { people, library, header, recordedMarks } = this.#options;
    if (recordedMarks.has({ type, what, id })) return true;
    if (type === 'hidden') return this.#hidden.has(library.recordings.idOf(id as SongId));
    return (type === 'star' ? people.stars.at : people.ratings.ratingOf)(header.profile, id) !== undefined;
  }

  *#marks(id: SongId, all: readonly Collected[]): Generator<Step> {
    for (const type of MARK_TYPES) {
      const values = all.flatMap((one) => one[MARK_FIELDS[type]] ?? []);
      // A file without dates gives the time of the import, so the earliest is the real one.
      const [value] = type === 'rating' ? values : values.sort((a, b) => a - b);
      const mark = { type, what: 'song', id, name: '' } as const;
      if (value !== undefined) yield this.#mark({ ...mark, value }, this.#isKnown(mark));
    }
  }

  /** Plans a like or rating of an album or artist. If the library lacks it, the mark waits. */
  #namedMark(mark: NamedMark): Step {
    const options = this.#options;
    const [type, value] =
      mark.type === 'rateAlbum' ? (['rating', mark.rating] as const) : (['star', options.header.atMs] as const);
    const [what, name, all] =
      mark.type === 'likeArtist'
        ? (['artist', mark.artist, artistsNamed(mark.artist, options)] as const)
        : (['album', mark.album, albumsNamed(mark, options)] as const);

    const marked = all.find(({ id }) => this.#isKnown({ type, what, id }));
    const found = marked ?? all.at(0);
    if (found === undefined) {
      this.#tallies[MARK_COUNTS[type]].missing += 1;
      return { changes: [], entries: [waitingNamedEntry(mark)] };
    }

    if (this.#timesMarked(`${type} ${found.id}`) > 0) return NO_STEP;
    return this.#mark({ type, what, id: found.id, name, value }, marked !== undefined);
  }

  #plays(song: SongId, all: readonly Collected[]): Step {
    const { plays, header } = this.#options;
    const entries = all.flatMap((one) => [...playEntries(song, one)]);
    if (entries.length === 0) return NO_STEP;

    const listed = entries.map((entry) => ({ entry, from: header }));
    const { changes, gain, datedGain } = plays.add(song, listed);

    const offered = this.#countPlays(entries);
    // A play that gives a date to one from a play count is new, although the total stays the same.
    const added = Math.min(offered, Math.max(0, gain, datedGain));
    this.#tallies.plays.added += added;
    this.#tallies.plays.known += offered - added;
    return { changes, entries };
  }
}
