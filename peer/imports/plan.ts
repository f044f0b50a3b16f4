// Turns an import's matched records into the records of a backup, which the library already knows how to merge, and
// counts what they would add.
import type { ImportSummaryJson, TallyJson } from '../../lib/api/imports.ts';
import { contentId, type ItemId, type PlayId, type PlaylistId, type SongId } from '../../lib/ids.ts';
import { PLAYLIST_COMMENT_CHARACTERS_MAX, PLAYLIST_ITEMS_MAX, PLAYLIST_NAME_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Library } from '../../storage/library/library.ts';
import { artistIdOf, plainName } from '../../storage/library/names.ts';
import { mergePlaylist } from '../recovery/backup/merge-playlist.ts';
import type { BackupRecord, ItemRecord, MarkRecord, PlaylistRecord } from '../recovery/backup/records.ts';
import { calledBy, tidy } from '../user-data/playlists/files/entries.ts';
import { type CalledSong, calledItem } from '../user-data/playlists/playlist-records.ts';
import { type Position, positionsBetween } from '../user-data/playlists/position.ts';
import type { NamedProfile } from '../user-data/profile.ts';
import type { People } from '../user-data/user-data.ts';
import type { Collected, Collection, LikedName } from './collected.ts';
import { type Play, playsNotIn, timesForCount, withPlays } from './new-plays.ts';

export interface PlanOptions {
  readonly who: NamedProfile;
  readonly collection: Collection;
  /** The library's song for each key of the collection that has one. */
  readonly matches: ReadonlyMap<string, SongId>;
  readonly people: People;
  readonly library: Library;
  readonly now: WallClock;
}

type Tally = { -readonly [Name in keyof TallyJson]: number };

const MISSING_LISTED = 1_000;

const tally = (): Tally => ({ added: 0, known: 0, missing: 0 });
const halfId = <T extends string>(...parts: string[]): T =>
  contentId('import', JSON.stringify(parts)).slice(0, 16) as T;

/** Returns 0 the first time that it is given a key, then 1, and so on. */
function counter(): (key: string) => number {
  const counts = new Map<string, number>();
  return (key) => {
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    return count;
  };
}

function* playsOf(times: readonly number[] = []): Generator<Play> {
  for (let i = 0; i < times.length; i += 2)
    yield { at: Math.round(times[i] ?? 0), listenedMs: Math.round(times[i + 1] ?? 0) };
}

export class Plan {
  /** Liked songs that the library doesn't have yet. */
  readonly lateLikes: { readonly song: CalledSong; readonly at: WallClock }[] = [];
  readonly #options: PlanOptions;
  readonly #tallies = {
    playlists: tally(),
    playlistSongs: tally(),
    likes: tally(),
    ratings: tally(),
    hidden: tally(),
    plays: tally(),
  };
  #newLateLikes = 0;
  #playsBeforeClear = 0;

  constructor(options: PlanOptions) {
    this.#options = options;
  }

  /** With accounts, someone's playlists are not shown to the others unasked. */
  get #arePlaylistsPrivate(): boolean {
    return this.#options.people.accounts.all().length > 0;
  }

  /** Yields the records for one playlist, song, album or artist at a time. */
  *steps(): Generator<readonly BackupRecord[]> {
    const { who, collection, matches, library } = this.#options;
    yield [{ type: 'profile', name: who.name, privateListening: false, usedForRecommendations: true }];
    yield* this.#playlists();
    const recordings = new Map<SongId, { song: SongId; all: Collected[] }>();
    for (const [key, collected] of collection.songs) {
      const song = matches.get(key);
      if (song === undefined) {
        this.#countMissing(collected);
        yield [];
        continue;
      }
      const recording = recordings.get(library.recordings.idOf(song)) ?? {
        song: library.recordings.idToStore(song),
        all: [],
      };
      recordings.set(library.recordings.idOf(song), recording);
      recording.all.push(collected);
    }
    for (const { song, all } of recordings.values()) yield [...this.#marks(song, all), ...this.#plays(song, all)];
    const seen = counter();
    for (const liked of collection.likedNames) yield this.#likedName(liked, seen);
  }

  /** Complete once all steps were taken. */
  summary(): ImportSummaryJson {
    const { collection, matches } = this.#options;
    const missing = new Map<string, CalledSong & { times: number }>();
    for (const [key, { song, mentions }] of collection.songs) {
      if (matches.has(key)) continue;
      const called = calledBy(song);
      const name = plainName(`${called.artist} - ${called.title}`);
      const known = missing.get(name);
      missing.set(name, { ...called, album: known?.album || called.album, times: mentions + (known?.times ?? 0) });
    }
    const listed = [...missing.values()].sort((a, b) => b.times - a.times).slice(0, MISSING_LISTED);
    return {
      ...this.#tallies,
      lateLikes: this.#newLateLikes,
      playsBeforeClear: this.#playsBeforeClear,
      arePlaylistsPrivate: this.#arePlaylistsPrivate,
      missingSongs: missing.size,
      missing: listed.map(({ artist, title, album, times }) => ({ artist, title, album, times })),
    };
  }

  *#playlists(): Generator<readonly BackupRecord[]> {
    const { collection, people, library, who, now } = this.#options;
    const { playlists, playlistSongs } = this.#tallies;
    const [sameName, sameContents] = [counter(), counter()];
    for (const { name: given, description, songs } of collection.playlists) {
      if (sameContents(contentId('playlist', JSON.stringify([given, songs]))) > 0) continue;
      // A list that is too long for one playlist continues in another.
      for (let first = 0; first === 0 || first < songs.length; first += PLAYLIST_ITEMS_MAX) {
        const name = tidy(given.slice(0, PLAYLIST_NAME_CHARACTERS_MAX)) || 'Imported playlist';
        const items = this.#items(songs.slice(first, first + PLAYLIST_ITEMS_MAX));
        const record: PlaylistRecord = {
          type: 'playlist',
          // The same export gives the same ids, so importing it again adds nothing.
          id: contentId<PlaylistId>('import', JSON.stringify([who.profile, name, sameName(name)])),
          profile: who.profile,
          name,
          createdAtMs: now,
          visibility: this.#arePlaylistsPrivate ? 'private' : 'collaborative',
          comment: description.slice(0, PLAYLIST_COMMENT_CHARACTERS_MAX).toWellFormed(),
          cover: '',
          rules: null,
          items,
        };
        const merged = mergePlaylist(record, { people, library, idOf: (song) => song, unknown: new Map() });
        playlists[merged.isNew ? 'added' : 'known'] += 1;
        playlistSongs.added += merged.songs;
        playlistSongs.known += items.length - merged.songs;
        playlistSongs.missing += items.filter(({ tags }) => tags !== undefined).length;
        yield [record];
      }
    }
  }

  #items(keys: readonly string[]): ItemRecord[] {
    const { collection, matches, library, who, now } = this.#options;
    const positions = positionsBetween(null, null, keys.length) ?? [];
    const repeats = counter();
    return keys.map((key, i) => {
      const item = {
        id: halfId<ItemId>(key, String(repeats(key))),
        position: positions[i] as Position,
        addedAtMs: now,
        addedBy: who.profile,
      };
      const track = matches.get(key);
      if (track === undefined) {
        const tags = calledBy(collection.songs.get(key)?.song ?? {});
        return { ...item, song: calledItem(tags).song, tags };
      }
      const song = library.recordings.idToStore(track);
      return { ...item, song, track: song === track ? undefined : track };
    });
  }

  #countMissing({ song, likedAt, hiddenAt, rating, playCount, plays }: Collected): void {
    const tallies = this.#tallies;
    if (likedAt !== undefined) {
      const like = { song: calledBy(song), at: likedAt };
      this.lateLikes.push(like);
      this.#newLateLikes += this.#options.people.lateLikes.changesFor(this.#options.who.profile, [like]).length;
    }
    tallies.likes.missing += Number(likedAt !== undefined);
    tallies.hidden.missing += Number(hiddenAt !== undefined);
    tallies.ratings.missing += Number(rating !== undefined);
    tallies.plays.missing += Math.max(
      playCount?.count ?? 0,
      ...Array.from(plays?.values() ?? [], ({ length }) => length / 2),
    );
  }

  #mark(mark: Omit<MarkRecord, 'profile'>, counts: Tally, isKnown: boolean): MarkRecord[] {
    counts[isKnown ? 'known' : 'added'] += 1;
    return isKnown ? [] : [{ ...mark, profile: this.#options.who.profile }];
  }

  /** What the person has set here already stays as it is. */
  *#marks(id: SongId, all: readonly Collected[]): Generator<MarkRecord> {
    const { people, library, who } = this.#options;
    const thing = { what: 'song', id, name: '' } as const;
    const first = (field: 'hiddenAt' | 'likedAt' | 'rating'): number | undefined =>
      all.find((one) => one[field] !== undefined)?.[field];
    const [likedAt, rating, hiddenAt] = [first('likedAt'), first('rating'), first('hiddenAt')];
    const { likes, ratings, hidden } = this.#tallies;
    if (likedAt !== undefined)
      yield* this.#mark(
        { ...thing, type: 'like', value: Math.round(likedAt) },
        likes,
        people.stars.at(who.profile, id) !== undefined,
      );
    if (rating !== undefined)
      yield* this.#mark(
        { ...thing, type: 'rating', value: rating },
        ratings,
        people.ratings.ratingOf(who.profile, id) !== undefined,
      );
    if (hiddenAt === undefined) return;
    const isHidden = people.hidden.songsOf(who.profile).includes(library.recordings.idOf(id));
    yield* this.#mark({ ...thing, type: 'hidden', value: Math.round(hiddenAt) }, hidden, isHidden);
  }

  #likedName(liked: LikedName, seen: (key: string) => number): MarkRecord[] {
    const { people, library, who, now } = this.#options;
    const artist = library.artist(artistIdOf(liked.artist));
    const isWanted = (name: string): boolean =>
      liked.type === 'likeAlbum' && plainName(name) === plainName(liked.album);
    const found =
      liked.type === 'likeArtist'
        ? artist
        : [...(artist?.songs ?? [])].find(({ album }) => album && isWanted(album.text))?.album?.of;
    if (found === undefined) this.#tallies.likes.missing += 1;
    if (found === undefined || seen(found.id) > 0) return [];
    const [what, name] =
      liked.type === 'likeArtist' ? (['artist', liked.artist] as const) : (['album', liked.album] as const);
    const mark = { type: 'like', what, id: found.id, name, value: now } as const;
    return this.#mark(mark, this.#tallies.likes, people.stars.at(who.profile, found.id) !== undefined);
  }

  *#plays(song: SongId, all: readonly Collected[]): Generator<BackupRecord> {
    const { people, who } = this.#options;
    const { profile } = who;
    const { clearedAt } = people.plays.historyOf(profile);
    let known = people.plays.timesOfRecording(profile, song);
    const added: Play[] = [];
    const add = (plays: readonly Play[], offered: number): void => {
      const kept = plays.filter(({ at }) => at > clearedAt);
      this.#playsBeforeClear += plays.length - kept.length;
      this.#tallies.plays.added += kept.length;
      this.#tallies.plays.known += offered - plays.length;
      known = withPlays(known, kept);
      for (const play of kept) added.push(play);
    };
    for (const format of new Set(all.flatMap(({ plays }) => [...(plays?.keys() ?? [])]))) {
      const plays = all.flatMap((one) => [...playsOf(one.plays?.get(format))]);
      add(playsNotIn(plays, known), plays.length);
    }
    // Two programs may have counted the same plays, so the counts are not added up.
    for (const { count, lastAt } of all.flatMap(({ playCount }) => playCount ?? [])) {
      const times = timesForCount(count, lastAt, known);
      add(
        times.map((at) => ({ at: Math.round(at), listenedMs: 0 })),
        count,
      );
    }
    for (const { at, listenedMs } of added)
      yield { type: 'play', profile, song, id: halfId<PlayId>(profile, song, String(at)), atMs: at, listenedMs };
  }
}
