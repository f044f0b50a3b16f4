// Connects queues to their owners' places in books and long recordings, by the rules in lib/playback.
import type { SongId } from '../../lib/ids.ts';
import { NO_DETAILS } from '../../lib/music/file-details.ts';
import type { EntryList } from '../../lib/music/queue-edits.ts';
import type { Playhead } from '../../lib/playback/playhead.ts';
import type { Progress } from '../../lib/playback/progress.ts';
import { bookOf, type Recording } from '../../lib/playback/resumable.ts';
import type { Track } from '../../lib/playback/shuffle-list.ts';
import { listAt, type StartContext, startOf } from '../../lib/playback/start.ts';
import type { Millis } from '../../lib/time.ts';
import { positionInChapter, positionInFile } from '../../storage/library/spoken/cue-chapters.ts';
import type { Change } from '../replication/transaction.ts';
import { PARTY, type Profile } from '../user-data/base/profile.ts';
import { formerFileOf, inCurrentCuts } from '../user-data/queues/current-cuts.ts';
import type { OwnedQueue, Queue, QueueEntry } from '../user-data/queues/queue.ts';
import { withWholeFiles } from '../user-data/queues/whole-files.ts';
import type { LengthOf, QueuePosition } from './position.ts';
import { changesOf, progressOf, recordingOf, type Stores } from '../library/progress.ts';

/** The time, lengths and places with which one request reads the queues. */
export interface QueueMoment {
  readonly now: Millis;
  readonly lengthOf: LengthOf;
  readonly places: QueuePlaces;
}

interface Asked {
  readonly positionMs: Millis | undefined;
  readonly isPick: boolean;
}

/** A list, and the position in its current entry if the update gives or implies one. */
interface Listed<List> {
  readonly list: List;
  readonly positionMs: Millis | undefined;
}

/** Everyone's places for the duration of one request, with the changes that it makes. */
export class QueuePlaces {
  readonly #stores: Stores;
  readonly #progress = new Map<Profile, Progress>();

  constructor(stores: Stores) {
    this.#stores = stores;
  }

  recordingOf(song: SongId | undefined): Recording | undefined {
    return recordingOf(song, this.#stores.library);
  }

  trackOf(id: SongId): Track {
    const song = this.#stores.library.song(id);
    const { works, movements } = song?.furtherDetails ?? NO_DETAILS;
    const book = bookOf(this.recordingOf(id));
    return {
      title: works.length > 0 ? (song?.tags.title ?? '') : '',
      works,
      movements,
      albumId: song?.album?.of.id,
      book,
    };
  }

  /** Puts the files that the library lists in place of the cue tracks and former files that an update has added. */
  inListedFiles<List extends EntryList<QueueEntry>>(profile: Profile, list: List, asked: Asked): Listed<List> {
    const whole = this.#inWholeFiles(profile, list, asked);
    const { recordings } = this.#stores.library;
    const former = formerFileOf(whole.list.entries[whole.list.index]?.song, recordings);

    // A former file that was picked starts at its own bookmark, like any other.
    const picked = former && asked.isPick ? this.recordingOf(former.id) : undefined;
    const positionMs = whole.positionMs ?? (picked && this.of(profile).progress?.resumeMsOf(picked));
    const current = inCurrentCuts({ ...whole.list, positionMs: positionMs ?? 0 }, recordings);
    if (!current) return whole;

    const files = { ...whole.list, entries: current.entries, index: current.index };
    return { list: files, positionMs: positionMs === undefined ? undefined : current.positionMs };
  }

  #inWholeFiles<List extends EntryList<QueueEntry>>(profile: Profile, list: List, asked: Asked): Listed<List> {
    const { positionMs, isPick } = asked;
    const whole = withWholeFiles(list, this.#stores.library.recordings);
    const files = whole ? { ...list, entries: whole.entries, index: whole.index } : list;
    const current = whole?.current;
    if (!current) return { list: files, positionMs };
    if (positionMs !== undefined) return { list: files, positionMs: positionInFile(current, positionMs) };

    // The book resumes as usual if its place is in what was asked for.
    const recording = this.recordingOf(current.file);
    const placeMs = (recording && this.of(profile).progress?.resumeMsOf(recording)) ?? 0;
    const resumes = (isPick ? [current] : whole.chapters).some((one) => positionInChapter(one, placeMs) !== undefined);
    return { list: files, positionMs: resumes ? undefined : current.startMs };
  }

  /** A party has no places. */
  of(profile: Profile): StartContext<QueueEntry> {
    const recordingOfEntry = ({ song }: QueueEntry): Recording | undefined => this.recordingOf(song);
    if (profile === PARTY.profile) return { progress: undefined, recordingOf: recordingOfEntry };

    const progress = this.#progress.getOrInsertComputed(profile, () => progressOf(profile, this.#stores));
    return { progress, recordingOf: recordingOfEntry };
  }

  /** Only devices that renew the position show that they are still playing between their reports. */
  playheadOf(queue: Queue, { index, positionMs, playing }: QueuePosition): Playhead {
    const { isRenewed = false, isMovedByOthers = false } = queue.sounding ?? {};
    return {
      recording: this.recordingOf(queue.songs[index]),
      positionMs,
      playing,
      isHeard: isRenewed && !isMovedByOthers,
      countedFromMs: queue.positionMs,
    };
  }

  /** A paused queue has no place of its own: it is wherever its owner has listened last. One that another person has
   *  moved or borrowed stays where they left it, until the owner presses Play. */
  atOwnersPlace(owned: OwnedQueue, place: QueuePosition): OwnedQueue {
    const { profile, queue } = owned;
    if (place.playing || queue.sounding?.isMovedByOthers || queue.sounding?.lentTo?.length) return owned;

    const context = this.of(profile);
    const start = startOf(queue, { kind: 'resumes', positionMs: place.positionMs }, context);
    const { index, positionMs } = start;
    const isThere = index === queue.index && positionMs === queue.positionMs;
    if (isThere) return owned;

    const list = listAt(queue, start, context);
    const songs = list.entries === queue.entries ? queue.songs : list.entries.map(({ song }) => song);
    return { ...owned, queue: { ...queue, ...list, songs, positionMs, playing: false } };
  }

  async changes(): Promise<readonly Change[]> {
    const all = [...this.#progress].map(([profile, progress]) => changesOf(profile, progress, this.#stores));
    return (await Promise.all(all)).flat();
  }
}
