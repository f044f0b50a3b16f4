// Adds up what a person's imports say about each song, and assigns the missing songs to albums.
import { setImmediate } from 'node:timers/promises';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { remembering } from '../../../lib/collections/remembering.ts';
import type { SongId } from '../../../lib/ids.ts';
import type { Millis, WallClock } from '../../../lib/time.ts';
import { combinePlays, type Listed } from '../../user-data/imports/combine-plays.ts';
import { type Entry, isPlayEntry, isWaitingPlayEntry, type PlayEntry } from '../../user-data/imports/entries.ts';
import { isLiveAlbum, plainTitle } from '../../../lib/music/title-notes.ts';
import { isGenericTitle, readTitle } from '../../user-data/playlists/files/store-title.ts';
import { isPlaceholder } from '../../user-data/playlists/files/untagged.ts';
import type { CalledSong } from '../../user-data/playlists/playlist-records.ts';
import { groupByAlbum } from './compilations.ts';
import { plainer, type Release, Releases, songIn } from './releases.ts';

/** A person's plays, those of songs that the library has, and the missing albums, each as a list of its releases. */
export interface Ranking {
  readonly plays: number;
  readonly ownedPlays: number;
  readonly albums: readonly (readonly Release[])[];
}

/** A like, a playlist entry or some plays of a missing song. */
interface Mention {
  readonly tags: CalledSong;
  readonly reason: 'like' | 'playlist' | Listed;
}

/** A few milliseconds of work. */
const SONGS_PER_TURN = 500;
/** `combinePlays` takes the entries of one song, and doesn't look at its id. */
const NO_SONG = '' as SongId;

/** The start times of an entry's plays. `times` holds the start and the length of each play, in turn. */
const startsIn = (entry: PlayEntry): WallClock[] =>
  entry.type === 'plays' ? entry.times.filter((_, i) => i % 2 === 0) : [];

/** The times of one song's plays. Those that several exports list count once, as they do in the history. */
function playTimes(listed: readonly Listed[]): WallClock[] {
  const [first, second] = listed;
  if (first?.entry.type === 'plays' && !second) return [...new Set(startsIn(first.entry))];
  return combinePlays(listed, []).map(({ at }) => at);
}

function weightOf({ reason }: Mention): number {
  if (typeof reason === 'string') return 1;
  return reason.entry.type === 'plays' ? reason.entry.times.length / 2 : reason.entry.count;
}

const EPISODE_MS: Millis = 15 * 60_000;
const LONG_EPISODE_MS: Millis = 20 * 60_000;

/** Whether one artist's songs are really a podcast. Until 2023, Spotify's account data listed episodes as songs. Few
 *  musicians have so many long pieces. */
function isPodcast(songs: readonly (readonly Mention[])[]): boolean {
  const lengths: Millis[] = [];
  for (const mentions of songs) {
    let longest = 0;
    for (const { reason } of mentions) {
      const entry = typeof reason === 'string' ? undefined : reason.entry;
      if (entry?.type !== 'plays' || entry.format !== 'Spotify history') return false;
      longest = Math.max(longest, ...entry.times.filter((_, i) => i % 2 === 1));
    }
    lengths.push(longest);
  }

  const episodes = lengths.filter((ms) => ms >= EPISODE_MS);
  return episodes.length >= songs.length / 3 && episodes.some((ms) => ms >= LONG_EPISODE_MS);
}

export class MissingMusic {
  readonly #recordingOf: (song: SongId) => SongId;
  readonly #owned = new Map<SongId, Listed[]>();
  readonly #missing = new Map<string, Mention[]>();
  readonly #releases = new Releases();
  readonly #titleKey = remembering((title) => {
    const { name, live } = readTitle(plainTitle(title));
    return `${name}\n${live}`;
  });

  constructor(recordingOf: (song: SongId) => SongId) {
    this.#recordingOf = recordingOf;
  }

  /** Ignores likes of songs, because their entries stay in the record after the song has arrived. */
  addEntries(entries: readonly Entry[], { id, atMs }: Listed['from']): void {
    const from = { id, atMs };
    for (const entry of entries) {
      if (isPlayEntry(entry)) {
        const recording = this.#recordingOf(entry.song);
        if (!this.#owned.get(recording)?.push({ entry, from })) this.#owned.set(recording, [{ entry, from }]);
      } else if (isWaitingPlayEntry(entry)) {
        const played: PlayEntry =
          entry.type === 'waitingPlays'
            ? { ...entry, type: 'plays', song: NO_SONG }
            : { ...entry, type: 'playCount', song: NO_SONG };
        this.addSong(entry.tags, { entry: played, from });
      } else if (entry.type === 'waitingLike') {
        this.#releases.of({ artist: entry.artist, album: entry.album ?? '' }).liked = true;
      }
    }
  }

  addSong(tags: CalledSong, reason: Mention['reason']): void {
    if (isPlaceholder(tags.artist) && (tags.album === '' || isPlaceholder(tags.album))) return;
    // Play counts have no times that would tell one album's "Intro" from another's.
    const isCount = typeof reason !== 'string' && reason.entry.type === 'playCount';
    const album = isCount && isGenericTitle(tags.title) ? tags.album : '';
    const key = `${this.#releases.mainArtistOf(tags.artist)}\n${this.#titleKey(tags.title)}\n${album}`;
    if (!this.#missing.get(key)?.push({ tags, reason })) this.#missing.set(key, [{ tags, reason }]);
  }

  /** Call this once, after everything was added. The order of the additions doesn't matter. */
  async rank(): Promise<Ranking> {
    let songs = 0;
    let ownedPlays = 0;
    let missingPlays = 0;
    for (const listed of this.#owned.values()) {
      ownedPlays += playTimes(listed).length;
      if (++songs % SONGS_PER_TURN === 0) await setImmediate();
    }

    const artistOf = (mentions: Mention[]): string => mentions.map(({ tags }) => tags.artist).reduce(plainer);
    const music = [...groupBy(this.#missing.values(), artistOf).values()].filter((all) => !isPodcast(all));
    for (const mentions of music.flat()) {
      missingPlays += this.#assign(mentions);
      if (++songs % SONGS_PER_TURN === 0) await setImmediate();
    }

    return { plays: ownedPlays + missingPlays, ownedPlays, albums: groupByAlbum(this.#releases.byKey.values()) };
  }

  /** The album that a song is most often said to be on, or else the release of its artist. */
  #usualRelease(mentions: readonly Mention[]): Release {
    const named = mentions.filter(({ tags }) => tags.album !== '');
    const weights = new Map<Release, number>();
    for (const mention of named.length > 0 ? named : mentions) {
      const release = this.#releases.of(mention.tags);
      weights.set(release, (weights.get(release) ?? 0) + weightOf(mention));
    }
    const [usual] = [...weights].sort(([a, x], [b, y]) => y - x || (a.id < b.id ? -1 : 1));
    return usual?.[0] as Release;
  }

  /** Credits one song's mentions to the albums that they name. @returns the number of its plays */
  #assign(mentions: readonly Mention[]): number {
    const usual = this.#usualRelease(mentions);
    const title = mentions[0]?.tags.title ?? '';
    // Buying another album wouldn't bring this one's "Intro", or a song from a concert.
    const keyOn = remembering(({ artistKey, album }: Release) =>
      [artistKey, this.#titleKey(title), isLiveAlbum(album) || isGenericTitle(title) ? album : ''].join('\n'),
    );

    const listed: Listed[] = [];
    const elsewhere = new Map<WallClock, Release>();
    for (const { tags, reason } of mentions) {
      const release = tags.album === '' ? usual : this.#releases.of(tags);
      const song = songIn(release.songs, keyOn(release), tags.title);
      if (reason === 'like') song.liked = true;
      else if (reason === 'playlist') song.playlistEntries += 1;
      else {
        listed.push(reason);
        if (release !== usual) for (const at of startsIn(reason.entry)) elsewhere.set(at, release);
      }
    }

    const times = playTimes(listed);
    for (const at of times) {
      const release = elsewhere.get(at) ?? usual;
      const song = release.songs.get(keyOn(release));
      if (song) song.plays += 1;
    }
    return times.length;
  }
}
