// One person's plays or skips in the forms that queries need: by stored id or by recording, with or without books.
// Each form is an immutable map that catches up with the changes of the one it derives from. It stays the same object
// until something in it changes, which tells recommendations and tallies that they have nothing to do.
import { atOnce, type Steps, visiting } from '../../lib/async/in-turns.ts';
import { LayeredMap } from '../../lib/collections/layered-map.ts';
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { MusicTest } from '../../storage/library/music-test.ts';
import { recordingIdsIn, type SongRelations } from './base/song-relations.ts';

/** Wall times at which a person began to play or skip a song, in order. Never empty. */
export type Times = readonly WallClock[];
export type TimesOfSongs = ReadonlyMap<SongId, Times>;
type History = LayeredMap<SongId, Times>;

interface Derived {
  readonly from: History;
  readonly result: History;
}

interface Grouped extends Derived {
  readonly recordings: SongRelations;
  readonly linksVersion: number;
  /** The stored ids of each recording, other than the one that stands for it. */
  readonly otherIds: Map<SongId, Set<SongId>>;
}

interface Music extends Derived {
  readonly isMusic: MusicTest;
}

/** Some 5 ms of work. */
const SONGS_PER_STEP = 2_048;

/** An app may repeat a report to a computer that stores it under another id, so equal times are the same play. */
export function mergeTimes(some: Times | undefined, others: Times): Times {
  if (some === undefined) return others;
  const known = new Set(some);
  return [...some, ...others.filter((at) => !known.has(at))].sort((a, b) => a - b);
}

/** The songs that have to be looked at. */
const newSince = (known: Derived | undefined, from: History): Iterable<SongId> =>
  known ? LayeredMap.changedKeys(known.from, from) : from.keys();

/** Adds up the plays of each recording. Most are stored under their recording's id, and need no change. */
function* grouped(from: History, recordings: SongRelations, earlier: Grouped | undefined): Steps<Grouped> {
  const { linksVersion } = recordings;
  const known = earlier?.recordings === recordings && earlier.linksVersion === linksVersion ? earlier : undefined;
  const otherIds = known?.otherIds ?? new Map<SongId, Set<SongId>>();
  const idOf = recordingIdsIn(recordings);

  const changes = new Map<SongId, Times | undefined>();
  const changed = new Set<SongId>();
  yield* visiting(newSince(known, from), SONGS_PER_STEP, (song) => {
    const id = idOf(song);
    if (known || id !== song) changed.add(id);
    if (id !== song) {
      otherIds.getOrInsertComputed(id, () => new Set<SongId>()).add(song);
      changes.set(song, undefined);
    }
  });

  for (const id of changed) {
    let merged = from.get(id);
    for (const other of otherIds.get(id) ?? []) {
      const some = from.get(other);
      if (some) merged = mergeTimes(merged, some);
    }
    changes.set(id, merged);
  }
  return { recordings, linksVersion, otherIds, from, result: (known?.result ?? from).with(changes) };
}

function* withoutBooks(from: History, isMusic: MusicTest, earlier: Music | undefined): Steps<Music> {
  const known = earlier?.isMusic === isMusic ? earlier : undefined;
  const changes = new Map<SongId, Times | undefined>();
  yield* visiting(newSince(known, from), SONGS_PER_STEP, (song) => {
    if (!isMusic(song)) changes.set(song, undefined);
    else if (known) changes.set(song, from.get(song));
  });
  return { isMusic, from, result: (known?.result ?? from).with(changes) };
}

export class PlayViews {
  readonly #stored: TimesOfSongs;
  /** The stored ids whose times have changed since `#byStoredId` was made. */
  readonly #changed = new Set<SongId>();
  #byStoredId: History;
  #grouped: Grouped | undefined;
  #musicByRecording: Music | undefined;
  #musicByStoredId: Music | undefined;

  /** @param stored the index's own map, whose changes must be reported to `changed` */
  constructor(stored: TimesOfSongs) {
    this.#stored = stored;
    this.#byStoredId = new LayeredMap(new Map(stored));
  }

  changed(song: SongId): void {
    this.#changed.add(song);
  }

  byStoredId(): History {
    this.#byStoredId = this.#byStoredId.with(Array.from(this.#changed, (song) => [song, this.#stored.get(song)]));
    this.#changed.clear();
    return this.#byStoredId;
  }

  byRecording(recordings: SongRelations): History {
    this.#grouped = atOnce(grouped(this.byStoredId(), recordings, this.#grouped));
    return this.#grouped.result;
  }

  musicByRecording(recordings: SongRelations, isMusic: MusicTest): History {
    this.#musicByRecording = atOnce(withoutBooks(this.byRecording(recordings), isMusic, this.#musicByRecording));
    return this.#musicByRecording.result;
  }

  musicByStoredId(isMusic: MusicTest): History {
    this.#musicByStoredId = atOnce(withoutBooks(this.byStoredId(), isMusic, this.#musicByStoredId));
    return this.#musicByStoredId.result;
  }

  /** Does the lookups of the methods above in steps. */
  *catchUp(recordings: SongRelations, isMusic: MusicTest): Steps<void> {
    this.#grouped = yield* grouped(this.byStoredId(), recordings, this.#grouped);
    this.#musicByRecording = yield* withoutBooks(this.#grouped.result, isMusic, this.#musicByRecording);
  }
}
