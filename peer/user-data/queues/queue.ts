// A play queue: its songs, the position in them, and the devices that play it. Every computer has every queue, so a
// queue outlives each of them and any device can control it. Older parts of the API call queues playback sessions.
import type { DeviceId, SongId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import type { EntryId, EntryList, Listed } from '../../../lib/music/queue-edits.ts';
import type { Repeat } from '../../../lib/playback/next.ts';
import type { Millis, WallClock } from '../../../lib/time.ts';
import type { NamedProfile, Profile } from '../base/profile.ts';

/** Writes of queues and of places take turns, because a change of a queue reads and saves places. */
export const QUEUES_TURN = 'queues';

export interface QueueEntry extends Listed {
  readonly song: SongId;
  /** True if the song is outside the owner's limit, and plays because someone else has put it here. */
  readonly isSent?: boolean | undefined;
}

/** The devices that play a queue, and the clock that they follow. */
export interface Sounding {
  /** The first one records the listening history. */
  readonly devices: readonly DeviceId[];
  /** When the devices were chosen. A device follows the queue that chose it last. */
  readonly chosen: Lamport;
  /** Time on the shared clock at which the song was at `positionMs`. */
  readonly placeAt: Millis;
  readonly repeat: Repeat;
  /** When someone last pressed a button. Corrections of the position and edits of the list leave it as it is. */
  readonly pressed: Lamport;
  /** Whether these devices store the position every minute. */
  readonly isRenewed?: boolean;
  /** The speed that the listener chose for a book. See `speedOf`. */
  readonly speed?: number;
  /** The other people to whose devices the queue was sent. */
  readonly lentTo?: readonly Profile[] | undefined;
  /** Whether someone else has started or moved the queue since its owner last pressed Play. */
  readonly isMovedByOthers?: boolean | undefined;
}

/** Playback stops at a time on the shared clock, or at the end of an entry. With `inChapterMs`, it stops at the end of
 *  the chapter that has this position. */
export type Sleep =
  | { readonly kind: 'at'; readonly at: Millis }
  | { readonly kind: 'song'; readonly entry: EntryId; readonly inChapterMs?: Millis };

export interface Radio {
  /** Ids of songs, albums, artists and genres, or "pl-" and the id of a playlist. */
  readonly from: readonly string[];
  /** From 0, close to the seeds, to 100, far away. */
  readonly far: number;
  /** Songs that the listener did not want, the latest last. */
  readonly skipped: readonly SongId[];
  /** When it started. Songs that were liked since then steer it. */
  readonly since: WallClock;
  /** Whether the upcoming songs were chosen before the listener's latest feedback. */
  readonly isStale: boolean;
}

/** A shuffle of the whole library. The seed gives each song a rank, and the songs play in that order. */
export interface LibraryShuffle {
  readonly seed: number;
  /** The last song that was queued. */
  readonly last: SongId | undefined;
  /** The id of the library to shuffle. Default: Music, or those that the person is limited to. */
  readonly library?: number | undefined;
}

/** The source of a queue. A radio or a library shuffle keeps adding songs. */
export interface Source {
  readonly name: string;
  /** A page of the web app; empty if there is none. */
  readonly href: string;
  readonly isShuffled: boolean;
  readonly radio?: Radio | undefined;
  readonly library?: LibraryShuffle | undefined;
  /** Whether autoplay applies even if the owner has never turned it on, as in queues started in the web app. */
  readonly autoplay?: boolean;
}

export const NO_SOURCE: Source = { name: '', href: '', isShuffled: false };

export interface QueueState extends EntryList<QueueEntry> {
  readonly positionMs: Millis;
  readonly playing: boolean;
  readonly source: Source;
  readonly sleep?: Sleep | undefined;
  /** Name of the music app that saved it. */
  readonly app?: string | undefined;
  /** Undefined if a music app or the first release saved it. The queue then plays on the device that started it. */
  readonly sounding?: Sounding | undefined;
}

export interface Queue extends QueueState {
  /** The song of each entry. */
  readonly songs: readonly SongId[];
  /** For display only. */
  readonly at: WallClock;
  /** False for a moment while the parts of a long queue are arriving from another computer. */
  readonly isComplete: boolean;
}

export interface QueueOwner {
  readonly profile: Profile;
  /** The device that started the queue. */
  readonly device: DeviceId;
}

export interface OwnedQueue extends QueueOwner {
  readonly queue: Queue;
  /** True if this computer couldn't store its latest playback, and holds that in memory. */
  readonly isUnsaved?: boolean;
}

export interface QueueChange {
  readonly who: NamedProfile;
  readonly device: DeviceId;
  readonly queue: QueueState;
  /** The one entry that was moved. Any other change of the order stores the whole list again. */
  readonly moved?: EntryId | undefined;
}

/** Entries for a plain list of songs, such as older versions write. The ids are derived from the songs, so that all
 *  computers agree on them, and they survive when the list is reordered. */
export function entriesOfSongs(songs: readonly SongId[]): QueueEntry[] {
  const repeats = new Map<SongId, number>();
  const entries = songs.toReversed().map((song) => {
    const times = repeats.get(song) ?? 0;
    repeats.set(song, times + 1);
    return { id: Number.parseInt(song.slice(0, 12), 16) + times, song, isAdded: false };
  });
  return entries.reverse();
}
