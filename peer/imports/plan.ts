// Turns an import's matched records into changes to the library, and counts what they would add.
import type { ImportSummaryJson } from '../../lib/api/imports.ts';
import type { SongId } from '../../lib/ids.ts';
import {
  forEachImportCount,
  type ImportCount,
  type ImportCounts,
  importCounts,
  type Tally,
} from '../../lib/reports/import-counts.ts';
import type { Library } from '../../storage/library/library.ts';
import { type AlbumId, artistIdOf, plainName, withoutEdition } from '../../storage/library/names.ts';
import { LISTED_PER_ENTRY, type MarkEntry, type PlayEntry, slices } from '../user-data/imports/entries.ts';
import { MARK_COUNTS, markChange } from '../user-data/imported-marks.ts';
import { encodeLateLike, storedTags, whole } from '../user-data/late-likes.ts';
import { calledBy } from '../user-data/playlists/files/entries.ts';
import type { CalledSong } from '../user-data/playlists/playlist-records.ts';
import type { Collected, LikedName } from './collected.ts';
import { PlaylistPlan } from './playlist-plan.ts';
import { counter, NO_STEP, type PlanOptions, type Step } from './step.ts';

const MISSING_LISTED = 1_000;

type Artist = ReturnType<Library['artist']>;

/** Another edition will do if the library doesn't have the one that is named. */
function albumNamed(artist: Artist, name: string): { readonly id: AlbumId } | undefined {
  const albums = [...(artist?.songs ?? [])].flatMap(({ album }) => album ?? []);
  const find = (key: (text: string) => string) => albums.find(({ text }) => key(text) === key(name));
  return (find(plainName) ?? find((text) => plainName(withoutEdition(text))))?.of;
}

function* playEntries(song: SongId, { plays, playCount }: Collected): Generator<PlayEntry> {
  for (const [format, all] of plays ?? [])
    for (const times of slices(all.map(whole), 2 * LISTED_PER_ENTRY)) yield { type: 'plays', song, format, times };
  if (playCount)
    yield { type: 'playCount', song, count: whole(playCount.count), lastAt: whole(playCount.lastAt ?? 0) || undefined };
}

export class Plan {
  readonly #options: PlanOptions;
  readonly #playlists: PlaylistPlan;
  readonly #tallies: Record<ImportCount, Tally>;
  readonly #missing = new Map<string, CalledSong & { times: number }>();
  readonly #hidden: ReadonlySet<SongId>;
  readonly #timesLiked = counter();
  #newLateLikes = 0;

  constructor(options: PlanOptions) {
    this.#options = options;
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
    const { collection, matches, library } = this.#options;
    yield* this.#playlists.steps();
    const recordings = new Map<SongId, { song: SongId; all: Collected[] }>();
    for (const [key, collected] of collection.songs) {
      const song = matches.get(key);
      if (song === undefined) {
        this.#countMissing(collected);
        yield this.#lateLike(collected);
        continue;
      }
      const recording = recordings.get(library.recordings.idOf(song)) ?? {
        song: library.recordings.idToStore(song),
        all: [],
      };
      recordings.set(library.recordings.idOf(song), recording);
      recording.all.push(collected);
    }
    for (const { song, all } of recordings.values()) {
      const steps = [...this.#marks(song, all), this.#plays(song, all)];
      yield { changes: steps.flatMap(({ changes }) => changes), entries: steps.flatMap(({ entries }) => entries) };
    }
    for (const liked of collection.likedNames) yield this.#likedName(liked);
  }

  /** The additions of the steps so far. */
  added(): ImportCounts {
    return importCounts((name) => this.#tallies[name].added + (name === 'likes' ? this.#newLateLikes : 0));
  }

  /** Complete once all steps were taken. */
  summary(): Omit<ImportSummaryJson, 'scanning'> {
    const missing = this.#missing;
    const listed = [...missing.values()].sort((a, b) => b.times - a.times).slice(0, MISSING_LISTED);
    return {
      ...this.#tallies,
      lateLikes: this.#newLateLikes,
      latePlaylistSongs: this.#playlists.lateSongs,
      playsBeforeClear: 0,
      arePlaylistsPrivate: this.#playlists.arePrivate,
      missingSongs: missing.size,
      missing: listed.map(({ artist, title, album, times }) => ({ artist, title, album, times })),
    };
  }

  #countMissing({ song, mentions, likedAt, hiddenAt, rating, playCount, plays }: Collected): void {
    const called = calledBy(song);
    const name = plainName(`${called.artist} - ${called.title}`);
    const known = this.#missing.get(name);
    this.#missing.set(name, { ...called, album: known?.album || called.album, times: mentions + (known?.times ?? 0) });
    const tallies = this.#tallies;
    tallies.likes.missing += Number(likedAt !== undefined);
    tallies.hidden.missing += Number(hiddenAt !== undefined);
    tallies.ratings.missing += Number(rating !== undefined);
    tallies.plays.missing += Math.max(
      playCount?.count ?? 0,
      ...Array.from(plays?.values() ?? [], ({ length }) => length / 2),
    );
  }

  #lateLike({ song, likedAt }: Collected): Step {
    if (likedAt === undefined) return NO_STEP;
    const { people, header } = this.#options;
    const [tags, at] = [storedTags(calledBy(song)), whole(likedAt)];
    const { key, isWaiting } = people.lateLikes.slotOf(header.profile, tags);
    if (this.#timesLiked(key) > 0) return NO_STEP;
    this.#newLateLikes += Number(!isWaiting);
    return {
      changes: isWaiting ? [] : [{ key, value: encodeLateLike({ song: tags, at }) }],
      entries: [{ type: 'lateLike', tags, at, isOwned: !isWaiting }],
    };
  }

  /** What the person has set here already stays as it is. */
  #mark(mark: Omit<MarkEntry, 'isOwned'>, isKnown: boolean): Step {
    this.#tallies[MARK_COUNTS[mark.type]][isKnown ? 'known' : 'added'] += 1;
    const entry = { ...mark, value: whole(mark.value), isOwned: !isKnown };
    return { changes: isKnown ? [] : [markChange(this.#options.header.profile, entry)], entries: [entry] };
  }

  *#marks(id: SongId, all: readonly Collected[]): Generator<Step> {
    const { people, library, header } = this.#options;
    for (const [type, field, isKnown] of [
      ['star', 'likedAt', people.stars.at(header.profile, id) !== undefined],
      ['rating', 'rating', people.ratings.ratingOf(header.profile, id) !== undefined],
      ['hidden', 'hiddenAt', this.#hidden.has(library.recordings.idOf(id))],
    ] as const) {
      const value = all.find((one) => one[field] !== undefined)?.[field];
      if (value !== undefined) yield this.#mark({ type, what: 'song', id, name: '', value }, isKnown);
    }
  }

  #likedName(liked: LikedName): Step {
    const { people, library, header } = this.#options;
    const artist = library.artist(artistIdOf(liked.artist));
    const found = liked.type === 'likeArtist' ? artist : albumNamed(artist, liked.album);
    if (found === undefined) this.#tallies.likes.missing += 1;
    if (found === undefined || this.#timesLiked(found.id) > 0) return NO_STEP;
    const [what, name] =
      liked.type === 'likeArtist' ? (['artist', liked.artist] as const) : (['album', liked.album] as const);
    const mark = { type: 'star', what, id: found.id, name, value: header.atMs } as const;
    return this.#mark(mark, people.stars.at(header.profile, found.id) !== undefined);
  }

  #plays(song: SongId, all: readonly Collected[]): Step {
    const { plays, header } = this.#options;
    const entries = all.flatMap((one) => [...playEntries(song, one)]);
    if (entries.length === 0) return NO_STEP;
    const listed = entries.map((entry) => ({ entry, from: header }));
    const { changes, gain, datedGain } = plays.add(song, listed);
    const offered = entries.reduce((sum, one) => sum + (one.type === 'plays' ? one.times.length / 2 : one.count), 0);
    // A play that gives a date to one from a play count is new, although the total stays the same.
    const added = Math.min(offered, Math.max(0, gain, datedGain));
    this.#tallies.plays.added += added;
    this.#tallies.plays.known += offered - added;
    return { changes, entries };
  }
}
