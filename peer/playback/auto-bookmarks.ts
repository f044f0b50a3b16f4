// Watches the queues, and bookmarks long recordings and audiobooks as people listen to them. Each queue is watched by the
// peer that its first device is connected to, so there is one writer, and speakers need no open page. A queue
// that someone other than its owner has moved saves nothing (other-people.ts).
import type { DeviceId, SongId } from '../../lib/ids.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { positionMsAt, RENEWAL_MS, renewalIntervalMs } from '../../lib/playback/follower.ts';
import { isAtEnd, isInCredits, START_MS } from '../../lib/playback/resumable.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { isAudiobook } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import { PARTY, type Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';
import type { QueueState } from '../user-data/queues/queue.ts';
import { type QueuePosition, speedOf } from './position.ts';
import { savePlaces } from './progress.ts';
import { isResumable } from './resume.ts';

/** After a longer gap between two checks, this computer was asleep, and nobody heard what happened in between. */
const GAP_MS_MAX: Millis = 2 * RENEWAL_MS;
/** A paused position that is older than this comes from a device that was away. */
const LATE_MS: Millis = 10_000;
/** A position this close to a bookmark counts as being on it. */
const SAME_PLACE_MS: Millis = 1_000;

export interface WatchedQueue {
  readonly profile: Profile;
  readonly device: DeviceId;
  readonly devices: readonly DeviceId[];
  readonly queue: Pick<QueueState, 'sounding'> & { readonly songs: readonly SongId[] };
  readonly place: QueuePosition;
  readonly now: Millis;
}

export interface AutoBookmarksOptions {
  readonly queues: () => Promise<readonly WatchedQueue[]>;
  /** The devices that are connected to this peer. */
  readonly devices: () => readonly { readonly id: DeviceId }[];
  /** The clock that the queues use. */
  readonly now: () => Millis;
  readonly library: () => Promise<Pick<Library, 'song'>>;
  readonly people: <T>(work: (people: People) => T | Promise<T>) => Promise<T>;
  readonly clock: Clock;
}

/** The state of a queue whose current recording is resumable. */
interface Progress {
  readonly profile: Profile;
  readonly song: SongId;
  readonly durationMs: Millis;
  readonly isChapter: boolean;
  readonly positionMs: Millis;
  readonly playing: boolean;
  readonly speed: number;
  readonly at: Millis;
  /** The last time at which the listener is known to have been there. A silent device may have left the house. */
  readonly confirmedAt: Millis;
  /** Whether this peer is the one that writes. */
  readonly isOurs: boolean;
}

interface Update extends Progress {
  readonly isFinished?: true;
  /** True if the queue was moved while it stayed paused. */
  readonly isUnheard?: true;
}

export class AutoBookmarks {
  readonly #options: AutoBookmarksOptions;
  /** Our queues as of the last check. */
  #watched: ReadonlyMap<string, Progress> = new Map();
  readonly #checks = new SerialQueue();
  #cancelTimer: (() => void) | undefined;
  #isStopped = false;

  constructor(options: AutoBookmarksOptions) {
    this.#options = options;
  }

  /** Call this whenever a queue or a device has changed. Never rejects. */
  changed(): Promise<void> {
    return this.#enqueue({ isSaveDue: false });
  }

  /** Saves the position of whatever is playing. */
  stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancelTimer?.();
    const now = this.#options.now();
    const playing = [...this.#watched.values()].filter((one) => one.playing && now - one.at <= GAP_MS_MAX);
    return this.#write(playing.map((one) => advanced(one, now)));
  }

  #enqueue(when: { readonly isSaveDue: boolean }): Promise<void> {
    const updates = this.#checks.run(async () => {
      // A check only fails while the peer stops or switches networks. The next one catches up.
      const found = await this.#check(when).catch(() => []);
      this.#setTimer();
      return found;
    });
    // The next check doesn't wait for the writes, because it would then see its change late.
    return updates.then((some) => this.#write(some));
  }

  async #check({ isSaveDue }: { readonly isSaveDue: boolean }): Promise<readonly Update[]> {
    if (this.#isStopped || (this.#watched.size === 0 && this.#options.devices().length === 0)) return [];
    const current = await this.#read();
    const now = this.#options.now();
    const before = new Map([...this.#watched].filter(([, one]) => !one.playing || now - one.at <= GAP_MS_MAX));
    const ours = [...current].filter(([, one]) => one.isOurs && !isAtEnd(one.positionMs, one.durationMs));
    this.#watched = new Map(ours);

    const started = ours.filter(([key, one]) => hasEnteredPart(before.get(key), one));
    return [
      ...[...before].flatMap(([key, one]) => updateOf(one, current.get(key), { now, isSaveDue }) ?? []),
      ...started.map(([, one]) => ({ ...one, confirmedAt: now })),
    ];
  }

  async #read(): Promise<ReadonlyMap<string, Progress>> {
    const library = await this.#options.library();
    const queues = await this.#options.queues();
    const connected = this.#options.devices();
    const found = new Map<string, Progress>();
    for (const { profile, device, devices, queue, place, now } of queues) {
      const id = queue.songs[place.index];
      const song = id && library.song(id);
      if (!song || !isResumable(song) || profile === PARTY.profile || queue.sounding?.isMovedByOthers) continue;

      const { isRenewed, placeAt = now } = queue.sounding ?? {};
      found.set(`${profile}/${device}`, {
        profile,
        song: id,
        durationMs: song.durationMs,
        isChapter: isAudiobook(song),
        positionMs: place.positionMs,
        playing: place.playing,
        speed: speedOf(queue),
        at: now,
        confirmedAt: isRenewed || !place.playing ? placeAt : now,
        isOurs: connected.some((one) => one.id === devices[0]),
      });
    }
    return found;
  }

  #setTimer(): void {
    const speeds = [...this.#watched.values()].filter(({ playing }) => playing).map(({ speed }) => speed);
    if (this.#isStopped || speeds.length === 0) {
      this.#cancelTimer?.();
      this.#cancelTimer = undefined;
      return;
    }

    this.#cancelTimer ??= this.#options.clock.after(renewalIntervalMs(Math.max(...speeds)), () => {
      this.#cancelTimer = undefined;
      void this.#enqueue({ isSaveDue: true });
    });
  }

  /** Failures are ignored: `status` already reports a full disk, and playback must go on. */
  async #write(updates: readonly Update[]): Promise<void> {
    const now = this.#options.now();
    const profiles = new Set(updates.map(({ profile }) => profile));
    await Promise.allSettled([...profiles].map((profile) => this.#writeFor(profile, updates, now)));
  }

  async #writeFor(profile: Profile, updates: readonly Update[], now: Millis): Promise<void> {
    const library = await this.#options.library();
    await this.#options.people(async (people) => {
      const places = updates
        .filter((update) => update.profile === profile && !isOnBookmark(update, people))
        .map(({ song, positionMs, isFinished, isUnheard, confirmedAt }) => {
          const ageMs = Math.max(0, now - confirmedAt);
          return { song, positionMs, isFinished, ageMs, isLate: isUnheard && ageMs > LATE_MS };
        });

      const who = { profile, name: people.profiles.nameOf(profile) };
      if (places.length > 0) await savePlaces(who, places, { people, library });
    });
  }
}

const advanced = (progress: Progress, now: Millis): Progress =>
  progress.playing ? { ...progress, positionMs: positionMsAt({ ...progress, placeAtMs: progress.at }, now) } : progress;

/** Whether a queue has started playing another part of a book. That is saved at once, or Continue would lead to the
 *  part that was left or has just finished. */
function hasEnteredPart(before: Progress | undefined, after: Progress): boolean {
  if (!after.isChapter || !after.playing || before?.song === after.song) return false;

  // A queue that this computer sees for the first time may be an old one.
  return before !== undefined || after.positionMs < START_MS;
}

/** The position to save, if any, when a queue has gone from one state to the next. */
function updateOf(
  before: Progress,
  after: Progress | undefined,
  { now, isSaveDue }: { readonly now: Millis; readonly isSaveDue: boolean },
): Update | undefined {
  const expected = { ...advanced(before, now), confirmedAt: now };
  const { durationMs } = before;
  const finish = isInCredits(expected.positionMs, durationMs)
    ? ({ ...expected, isFinished: true } as const)
    : undefined;

  // A paused queue was saved when it paused, and the person may have listened further on another device since.
  if (after?.song !== before.song) return before.playing ? (finish ?? expected) : undefined;
  // A queue that ends or repeats goes back to the start.
  if (before.playing && finish && after.positionMs < Math.min(START_MS, durationMs / 2)) return finish;
  if (after.playing) return isSaveDue || !after.isOurs || isAtEnd(after.positionMs, durationMs) ? after : undefined;
  if (before.playing) return after;
  return after.positionMs === before.positionMs ? undefined : { ...after, isUnheard: true };
}

/** A phone that returns home puts its paused queue on the bookmark, which must not make that the latest place. */
const isOnBookmark = ({ profile, song, positionMs, isUnheard }: Update, { bookmarks }: People): boolean =>
  isUnheard === true && Math.abs(positionMs - (bookmarks.positionOf(profile, song) ?? 0)) < SAME_PLACE_MS;
