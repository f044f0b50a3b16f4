// Turns an import's matched records into the records of a backup, which the library already knows how to merge, and
// counts what they would add.
import type { ImportSummaryJson, TallyJson } from '../../lib/api/imports.ts';
import { contentId, type ItemId, type PlayId, type PlaylistId, type SongId } from '../../lib/ids.ts';
import { PLAYLIST_COMMENT_CHARACTERS_MAX, PLAYLIST_ITEMS_MAX, PLAYLIST_NAME_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Library } from '../../storage/library/library.ts';
import { type AlbumId, artistIdOf, plainName, withoutEdition } from '../../storage/library/names.ts';
import type { BackupRecord } from '../recovery/backup/records.ts';
import type { MarkRecord } from '../user-data/mark-backup.ts';
import { type ItemRecord, mergePlaylist, type PlaylistRecord } from '../user-data/playlists/playlist-backup.ts';
import { calledBy, tidy } from '../user-data/playlists/files/entries.ts';
import { type CalledSong, calledItem } from '../user-data/playlists/playlist-records.ts';
import { type Position, positionsBetween } from '../user-data/playlists/position.ts';
import type { NamedProfile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';
import type { Collected, CollectedPlaylist, Collection, LikedName } from './collected.ts';
import { type Play, playsNotIn, timesForCount, withPlays } from './new-plays.ts';
import { type EntryIds, SameNamePlaylists } from './same-playlist.ts';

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

/** Groups playlists by name. A list that is too long for one playlist continues in another. */
function byName(playlists: readonly CollectedPlaylist[]): Map<string, CollectedPlaylist[]> {
  const groups = new Map<string, CollectedPlaylist[]>();
  for (const playlist of playlists)
    for (let part = 0; part === 0 || part * PLAYLIST_ITEMS_MAX < playlist.songs.length; part += 1) {
      const suffix = part === 0 ? '' : ` (${part + 1})`;
      const name =
        (tidy(playlist.name.slice(0, PLAYLIST_NAME_CHARACTERS_MAX - suffix.length)) || 'Imported playlist') + suffix;
      const group = groups.get(name) ?? [];
      groups.set(name, group);
      group.push({
        ...playlist,
        songs: playlist.songs.slice(part * PLAYLIST_ITEMS_MAX, (part + 1) * PLAYLIST_ITEMS_MAX),
      });
    }
  return groups;
}

function appended(items: readonly ItemRecord[], more: readonly ItemRecord[]): ItemRecord[] {
  const positions = positionsBetween(items.at(-1)?.position ?? null, null, more.length) ?? [];
  return [...items, ...more.map((item, i) => ({ ...item, position: positions[i] as Position }))];
}

type Artist = ReturnType<Library['artist']>;

/** Another edition will do if the library doesn't have the one that is named. */
function albumNamed(artist: Artist, name: string): { readonly id: AlbumId } | undefined {
  const albums = [...(artist?.songs ?? [])].flatMap(({ album }) => album ?? []);
  const find = (key: (text: string) => string) => albums.find(({ text }) => key(text) === key(name));
  return (find(plainName) ?? find((text) => plainName(withoutEdition(text))))?.of;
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
  readonly #missing = new Map<string, CalledSong & { times: number }>();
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
    const missing = this.#missing;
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
    const { collection, people, library } = this.#options;
    const { playlists, playlistSongs } = this.#tallies;
    for (const [name, lists] of byName(collection.playlists)) {
      for (const record of yield* this.#playlistsNamed(name, lists)) {
        const merged = mergePlaylist(record, { people, library, idOf: (song) => song, unknown: new Map() });
        playlists[merged.isNew ? 'added' : 'known'] += 1;
        playlistSongs.added += merged.songs;
        playlistSongs.known += record.items.length - merged.songs;
        playlistSongs.missing += record.items.filter(({ tags }) => tags !== undefined).length;
        yield [record];
      }
    }
  }

  /** Returns one record for each playlist, however many files list it. */
  *#playlistsNamed(name: string, lists: readonly CollectedPlaylist[]): Generator<[], Iterable<PlaylistRecord>> {
    const { people, library, who, now } = this.#options;
    const idAt = (index: number): PlaylistId => contentId('import', JSON.stringify([who.profile, name, index]));
    const idsOf = ({ id, song }: { id: ItemId; song: SongId }): EntryIds => [id, library.recordings.idOf(song)];
    const namesakes = new SameNamePlaylists();
    let used = 0;
    for (; ; used += 1) {
      const id = people.playlists.currentId(idAt(used));
      if (people.playlists.find(id)) namesakes.add(idAt(used), people.playlists.items(id).map(idsOf));
      else if (id === idAt(used)) break;
    }
    const records = new Map<PlaylistId, PlaylistRecord>();
    for (const { description, songs } of lists) {
      const items = this.#items(songs);
      const found = namesakes.find(items.map(idsOf));
      const fresh = items.filter((item) => found === undefined || !namesakes.holds(found, idsOf(item)));
      const earlier = found && records.get(found);
      const fits = (earlier?.items.length ?? 0) + fresh.length <= PLAYLIST_ITEMS_MAX;
      const id = found !== undefined && fits ? found : idAt(used++);
      namesakes.add(id, (id === found ? fresh : items).map(idsOf));
      records.set(
        id,
        earlier && fits
          ? { ...earlier, items: appended(earlier.items, fresh) }
          : {
              type: 'playlist',
              id,
              profile: who.profile,
              name,
              createdAtMs: now,
              visibility: this.#arePlaylistsPrivate ? 'private' : 'collaborative',
              comment: description.slice(0, PLAYLIST_COMMENT_CHARACTERS_MAX).toWellFormed(),
              cover: '',
              rules: null,
              items,
            },
      );
      yield [];
    }
    return records.values();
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

  #countMissing({ song, mentions, likedAt, hiddenAt, rating, playCount, plays }: Collected): void {
    const called = calledBy(song);
    const name = plainName(`${called.artist} - ${called.title}`);
    const known = this.#missing.get(name);
    this.#missing.set(name, { ...called, album: known?.album || called.album, times: mentions + (known?.times ?? 0) });
    const tallies = this.#tallies;
    if (likedAt !== undefined) {
      const like = { song: called, at: likedAt };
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
    const found = liked.type === 'likeArtist' ? artist : albumNamed(artist, liked.album);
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
    const clearedAt = people.plays.clearedUpTo(profile);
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
