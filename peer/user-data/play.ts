// Plays and skips. A play says that a person listened to a song, a skip that they went on to the next one early. Each
// has a key of its own, so no two machines write the same one. Plays and skips stay unless their import is undone.
// They are not shown once their person has cleared the history (history.ts).
//
// Queries add up what is stored under all ids of a recording, and list it under the id that stands for the recording.
//
// A book isn't music: its plays are in the history and in play counts, but scrobbles, charts and recommendations read
// `shared` or one of the `music…` queries, which leave them out.
import { inTurns } from '../../lib/async/in-turns.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { groupBy } from '../../lib/collections/group-by.ts';
import { Ranking } from '../../lib/collections/ranking.ts';
import { formatDuration } from '../../lib/text/duration-text.ts';
import { contentId, hex, ID_BYTES, type PeerId, type PlayId, randomHalfId, type SongId } from '../../lib/ids.ts';
import { SUMMARY_BYTES_MAX } from '../../lib/limits.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { RegisterChange } from '../replication/transaction.ts';
import { hides, including, type StampedPlay } from './clearing.ts';
import { defineKind, defineRegister } from './base/kind.ts';
import { clearingOf, DEFAULT_HISTORY, HISTORY, type History, HISTORY_KEY, mergeHistory } from './history.ts';
import { UNDATED_BEFORE } from './imports/combine-plays.ts';
import { mergeTimes, PlayViews, type Times, type TimesOfSongs } from './play-views.ts';
import { isDeleted, newest, readable, setOrDelete, setWithin, type Winners } from './base/merge.ts';
import { unchanged } from './base/move.ts';
import { checkProfile, type NamedProfile, type Profile, profilePart } from './base/profile.ts';
import type { Writer } from './base/writer.ts';
import {
  decodePlay,
  encodePlay,
  HEARD_KEYS,
  PLAY_KEY,
  type PlayKey,
  type PlayRecord,
  SKIP_KEY,
  stampedPlay,
} from './play-records.ts';

export { type Times, type TimesOfSongs, UNDATED_BEFORE };

export interface Count {
  readonly times: number;
  /** Wall time at the beginning of the latest play or skip. */
  readonly lastAt: WallClock;
}

type PlayOrSkip = 'play' | 'skip';
/** A song and who heard it. */
interface Listening {
  readonly profile: Profile;
  readonly song: SongId;
}
type AllTimes = Map<Profile, Map<SongId, Times>>;
/** This kind's data: the times of everybody's plays and skips, and each person's history settings. */
type Heard = Readonly<Record<PlayOrSkip, AllTimes>> & { readonly histories: Map<Profile, History> };

/** By the map that they derive from. */
const views = new WeakMap<TimesOfSongs, PlayViews>();
const NO_TIMES: TimesOfSongs = new Map();

function setTimes(all: AllTimes, { profile, song }: Listening, times: Times | undefined): void {
  const stored = all.get(profile);
  if (stored) views.get(stored)?.changed(song);
  setWithin(all, profile, song, times);
}

const check = checker('BAD_OPERATION');

const countOf = (times: Times): Count => ({ times: times.length, lastAt: times.at(-1) as WallClock });

function isClearedIn(history: History, operation: Operation): boolean {
  const play = history.clearedAt > 0 ? stampedPlay(operation) : undefined;
  return play !== undefined && hides(clearingOf(history), play);
}

/** Times of all plays of a song. @param winners of all plays (or all skips) of one song by one profile */
export function timesHeard(winners: Winners, history: History = DEFAULT_HISTORY): Times | undefined {
  const byKey = groupBy(winners, ({ key }) => key);
  const times: WallClock[] = [];
  for (const some of byKey.values()) {
    const isHidden = isDeleted(some) || some.some((winner) => isClearedIn(history, winner));
    const play = isHidden ? undefined : newest(some, decodePlay)?.record;
    if (play && play.at > 0) times.push(play.at);
  }
  return times.length === 0 ? undefined : times.sort((a, b) => a - b);
}

/** Summaries without this number were made by releases that cleared plays by their time alone. */
const SUMMARY_VERSION = 2;
const ID_DIGITS = 2 * ID_BYTES;

/** Packs everything as [plays, skips, histories, version]. Plays and skips are lists of [profile, song ids, number of
 *  times for each song, all times]. Columns take a third of the room and time that rows would take. */
function pack({ play, skip, histories }: Heard): Uint8Array {
  const columns = (all: AllTimes) =>
    [...all].map(([profile, songs]) => [
      profile,
      Buffer.from([...songs.keys()].join(''), 'hex'),
      Array.from(songs.values(), (times) => times.length),
      [...songs.values()].flat(),
    ]);
  return encode([
    columns(play),
    columns(skip),
    Array.from(histories, ([profile, one]) => [profile, HISTORY.encode(one)]),
    SUMMARY_VERSION,
  ]);
}

/** Reads the plays or the skips that `pack` wrote. */
function unpackTimes(columns: unknown): AllTimes {
  const all: AllTimes = new Map();
  for (const column of check.list(columns)) {
    const [profile, ids, counts, times] = check.list(column, 4);
    const songs = hex(check.bytes(ids, { atMost: SUMMARY_BYTES_MAX }));
    const flat = check.list(times).map((at) => check.count(at));

    let end = 0;
    const rows = check.list(counts).map((count, i) => {
      const start = end;
      end += check.count(count);
      const song = songs.slice(ID_DIGITS * i, ID_DIGITS * (i + 1)) as SongId;
      return [song, flat.slice(start, end)] as const;
    });
    all.set(checkProfile(profile), new Map(rows));
  }
  return all;
}

/** @throws PeerError BAD_OPERATION */
function unpack(bytes: Uint8Array): Heard {
  const list = check.list(decode(bytes, { bytesMax: SUMMARY_BYTES_MAX, code: 'BAD_OPERATION' }), 3);
  if (list[3] !== SUMMARY_VERSION) check.fail('a summary of another version');

  const play = unpackTimes(list[0]);
  const skip = unpackTimes(list[1]);
  const histories = check.list(list[2]).map((row): [Profile, History] => {
    const [profile, value] = check.list(row, 2);
    return [checkProfile(profile), HISTORY.decode(check.bytes(value, { atMost: SUMMARY_BYTES_MAX }))];
  });
  return { play, skip, histories: new Map(histories) };
}

function totalsOf(histories: Iterable<TimesOfSongs>): ReadonlyMap<SongId, number> {
  const all = new Map<SongId, number>();
  for (const songs of histories) songs.forEach((times, song) => all.set(song, (all.get(song) ?? 0) + times.length));
  return all;
}

class Plays {
  readonly #writer: Writer;
  readonly #heard: () => Heard;
  readonly #catchingUp = new SerialQueue();

  constructor(writer: Writer, heard: () => Heard) {
    this.#writer = writer;
    this.#heard = heard;
  }

  #viewsOf(profile: Profile, what: PlayOrSkip = 'play'): PlayViews | undefined {
    const stored = this.#heard()[what].get(profile);
    if (stored && !views.has(stored)) views.set(stored, new PlayViews(stored));
    return stored && views.get(stored);
  }

  #timesBy(profile: Profile, what: PlayOrSkip = 'play'): TimesOfSongs {
    return this.#viewsOf(profile, what)?.byRecording(this.#writer.recordings) ?? NO_TIMES;
  }

  /** After a start or an edit, the queries of whole histories have to look up every played song. Await this first, so that
   *  they don't hold up other requests. */
  catchUp(): Promise<void> {
    return this.#catchingUp.run(async () => {
      for (const profile of this.#heard().play.keys()) {
        const steps = this.#viewsOf(profile)?.catchUp(this.#writer.recordings, this.#writer.musicTest);
        if (steps) await inTurns(steps);
      }
    });
  }

  /** Songs that a person played, the most played first. */
  of(profile: Profile, limit = Infinity): readonly (Count & { readonly song: SongId })[] {
    const history = this.#timesBy(profile);
    const ranking = new Ranking<SongId>({ limit, idOf: (song) => song });
    history.forEach((times, song) => ranking.offer(song, times.length));
    return ranking.best().map(({ thing: song }) => ({ song, ...countOf(history.get(song) as Times) }));
  }

  totalOf(profile: Profile): number {
    let total = 0;
    this.#timesBy(profile).forEach((times) => (total += times.length));
    return total;
  }

  /** How often a person played a song. Undefined for never.
   *  @param storedIds those of the song, if the caller has already looked them up */
  countOf(profile: Profile, song: SongId, storedIds?: readonly SongId[]): Count | undefined {
    const times = this.timesOfRecording(profile, song, storedIds);
    return times.length === 0 ? undefined : countOf(times);
  }

  /** When a person played a song in any encoding, in order. */
  timesOfRecording(profile: Profile, song: SongId, storedIds?: readonly SongId[]): readonly WallClock[] {
    const stored = this.#heard().play.get(profile);
    if (stored === undefined) return [];
    let times: Times | undefined;
    for (const id of storedIds ?? this.#writer.recordings.storedIds(song)) {
      const some = stored.get(id);
      if (some) times = mergeTimes(times, some);
    }
    return times ?? [];
  }

  /** Whether a play or skip of this recording that began at this time is recorded, or was cleared. */
  isKnown(what: PlayOrSkip, { profile, song }: Listening, at: WallClock): boolean {
    const stored = this.#heard()[what].get(profile);
    const ids = this.#writer.recordings.storedIds(song);
    return at <= this.clearedUpTo(profile) || ids.some((id) => stored?.get(id)?.includes(at));
  }

  /** When a person played each recording, whether or not their listening is private or used for recommendations. */
  timesByRecording(profile: Profile): TimesOfSongs {
    return this.#timesBy(profile);
  }

  /** The same plays by the ids that they are stored under, which tell from which album a recording was played. */
  timesByStoredId(profile: Profile): TimesOfSongs {
    return this.#viewsOf(profile)?.byStoredId() ?? NO_TIMES;
  }

  /** False for a part of an audiobook or a podcast. */
  isMusic(song: SongId): boolean {
    return this.#writer.musicTest(song);
  }

  /** `timesByRecording` without books. */
  musicByRecording(profile: Profile): TimesOfSongs {
    return this.#viewsOf(profile)?.musicByRecording(this.#writer.recordings, this.#writer.musicTest) ?? NO_TIMES;
  }

  /** `timesByStoredId` without books. */
  musicByStoredId(profile: Profile): TimesOfSongs {
    return this.#viewsOf(profile)?.musicByStoredId(this.#writer.musicTest) ?? NO_TIMES;
  }

  skipsOf(profile: Profile): ReadonlyMap<SongId, Count> {
    return new Map(Array.from(this.#timesBy(profile, 'skip'), ([song, times]) => [song, countOf(times)]));
  }

  /** When each person played each song, without books, private listeners and those who opted out of recommendations.
   *  @param own a person to include even if their listening is private, because the result is only for them */
  shared(own?: Profile): ReadonlyMap<Profile, TimesOfSongs> {
    const sharing = this.publicListeners(own).filter((profile) => this.historyOf(profile).counts);
    return new Map(sharing.map((profile) => [profile, this.musicByRecording(profile)]));
  }

  /** Everyone with plays whose listening isn't private. @param own a person to include anyway */
  publicListeners(own?: Profile): readonly Profile[] {
    return [...this.#heard().play.keys()].filter(
      (profile) => profile === own || !this.#writer.isListeningPrivate(profile),
    );
  }

  historyOf(profile: Profile): History {
    return this.#heard().histories.get(profile) ?? DEFAULT_HISTORY;
  }

  /** Whether this is a play or skip that its person has cleared, which the event log leaves out. */
  isCleared(operation: Operation): boolean {
    const { profile } = PLAY_KEY.parse(operation.key) ?? SKIP_KEY.parse(operation.key) ?? {};
    return profile !== undefined && isClearedIn(this.historyOf(profile), operation);
  }

  /** Whether this is a play that another computer has removed, as undoing an import does. A removal only replaces the
   *  play's own operation if both are from the same computer. */
  async isRemoved({ key, value }: Operation): Promise<boolean> {
    if (value === null || !PLAY_KEY.parse(key)) return false;
    for await (const winners of this.#writer.registers(`${key}\0`)) if (isDeleted(winners)) return true;
    return false;
  }

  /** Plays from backups have no logical time, so those up to this time count as cleared. A clearing that is
   *  dated in the future only reaches as far as the plays that it cleared. */
  clearedUpTo(profile: Profile): WallClock {
    const history = this.historyOf(profile);
    const { byTimeMs, latestPlayMs } = clearingOf(history);
    return history.clearedAt <= this.#writer.wall() ? history.clearedAt : Math.max(byTimeMs, latestPlayMs);
  }

  /** Sets whether recommendations may use a person's listening history. */
  setCounts(who: NamedProfile, counts: boolean): Promise<Acknowledgement> {
    return this.#changeHistory(who, (history) => ({ ...history, counts }));
  }

  /** Clears a person's history: everything that was played or skipped until now. */
  clear(who: NamedProfile): Promise<Acknowledgement> {
    return this.#changeHistory(who, async (history) => {
      const cleared = including({ ...clearingOf(history), byTimeMs: 0 }, await this.#stored(who.profile));
      // The clock of a player may be ahead of ours.
      const clearedAt = Math.max(Math.ceil(this.#writer.wall()), cleared.latestPlayMs);
      return { ...history, clearedAt, clearing: { ...cleared, atMs: clearedAt } };
    });
  }

  /** A clearing cannot cover plays that had not reached its computer yet. So when this computer learns of one, it adds
   *  its own earlier plays, unless the clearing is dated in the future. */
  async completeClearings(changes: readonly RegisterChange[]): Promise<void> {
    for (const { key, origin, value } of changes.map(({ after }) => after)) {
      const { profile } = HISTORY_KEY.parse(key) ?? {};
      if (profile === undefined || origin === this.#writer.self || value === null) continue;
      const atMs = readable(value, HISTORY.decode)?.clearing?.atMs;
      if (atMs === undefined || atMs > this.#writer.wall()) continue;

      const isKnownClearing = (await this.#clearingTimesBefore(key, changes)).includes(atMs);
      if (!isKnownClearing) await this.#clearOwnPlays(profile, atMs);
    }
  }

  /** The times of the clearings that were known before these changes. Every later change of a history repeats its
   *  clearing, which must not be completed twice. */
  async #clearingTimesBefore(key: string, changes: readonly RegisterChange[]): Promise<WallClock[]> {
    const winners = new Map<PeerId, Operation | undefined>();
    for await (const some of this.#writer.registers(`${key}\0`)) for (const one of some) winners.set(one.origin, one);
    for (const { before, after } of changes) if (after.key === key) winners.set(after.origin, before);
    return [...winners.values()].flatMap((one) => (one?.value && readable(one.value, HISTORY.decode)?.clearedAt) ?? []);
  }

  #clearOwnPlays(profile: Profile, upToMs: WallClock): Promise<void> {
    const key = HISTORY_KEY.of({ profile });
    return this.#writer.inTurn(key, async () => {
      const own = (await this.#stored(profile)).filter(
        ({ origin, at, afterClearingMs }) => origin === this.#writer.self && at <= upToMs && afterClearingMs < upToMs,
      );
      const history = this.historyOf(profile);
      const clearing = clearingOf(history);
      if (own.every((play) => hides(clearing, play))) return;
      await this.#writer.write([{ key, value: HISTORY.encode({ ...history, clearing: including(clearing, own) }) }]);
    });
  }

  /** All plays and skips of a person, including the cleared ones. */
  async #stored(profile: Profile): Promise<StampedPlay[]> {
    const stored: StampedPlay[] = [];
    for (const format of [PLAY_KEY, SKIP_KEY]) {
      for await (const operations of this.#writer.registers(format.prefix({ profile })))
        stored.push(...operations.flatMap((operation) => stampedPlay(operation) ?? []));
    }
    return stored;
  }

  #changeHistory(
    who: NamedProfile,
    change: (history: History) => History | Promise<History>,
  ): Promise<Acknowledgement> {
    const key = HISTORY_KEY.of({ profile: who.profile });
    return this.#writer.inTurn(key, async () => {
      const value = HISTORY.encode(await change(this.historyOf(who.profile)));
      return this.#writer.write([...this.#writer.introduce(who), { key, value }]);
    });
  }

  /** How often a person played a song; without a profile, how often everyone except private listeners did. */
  timesOf(song: SongId, profile?: Profile): number {
    if (profile !== undefined) return this.countOf(profile, song)?.times ?? 0;
    let all = 0;
    for (const person of this.publicListeners()) all += this.timesOf(song, person);
    return all;
  }

  /** How often a person played each song; without a profile, how often everyone except private listeners did. */
  times(profile?: Profile): ReadonlyMap<SongId, number> {
    return totalsOf(
      (profile === undefined ? this.publicListeners() : [profile]).map((person) => this.#timesBy(person)),
    );
  }

  /** How often each song was played, including private listening. Don't show these counts to people. */
  ofAll(): ReadonlyMap<SongId, number> {
    return totalsOf(Array.from(this.#heard().play.keys(), (profile) => this.#timesBy(profile)));
  }

  /** Records a play. The song is not checked, since its last file may have gone while it was heard. */
  played(who: NamedProfile, song: SongId, heard: Report): Promise<Acknowledgement> {
    return this.#record('play', who, song, heard);
  }

  /** Records a skip: the person went on before the song counted as played. */
  skipped(who: NamedProfile, song: SongId, heard: Report): Promise<Acknowledgement> {
    return this.#record('skip', who, song, heard);
  }

  async #record(
    what: PlayOrSkip,
    who: NamedProfile,
    song: SongId,
    { at, listenedMs, once }: Report,
  ): Promise<Acknowledgement> {
    const began = Math.min(at ?? Infinity, this.#writer.wall());
    const listening = { profile: who.profile, song: (await this.#writer.settledRecordings()).idToStore(song) };
    const play = once && at !== undefined ? playIdOf(listening, at) : randomHalfId<PlayId>();
    const key = HEARD_KEYS[what].of({ ...listening, play });
    // Writing a repeated report again would give its play a later logical time than the clearing, and so bring it back.
    if (once && (await this.#wasCleared(who.profile, key))) return 'replicated';
    const value = encodePlay({ at: began, listenedMs }, this.historyOf(who.profile).clearedAt);
    return this.#writer.write([...this.#writer.introduce(who), { key, value }]);
  }

  async #wasCleared(profile: Profile, key: string): Promise<boolean> {
    if (this.historyOf(profile).clearedAt === 0) return false;
    for await (const winners of this.#writer.registers(`${key}\0`))
      if (winners.some((winner) => this.isCleared(winner))) return true;
    return false;
  }
}

/** Id of a play that several machines may hear of. All of them write the same key, so the play counts once. */
const playIdOf = ({ profile, song }: Listening, at: WallClock): PlayId =>
  contentId('play', `${profilePart(profile)}/${song}/${at}`).slice(0, 16) as PlayId;

/** How long somebody listened, and since when. */
export type Report = Pick<PlayRecord, 'listenedMs'> & {
  /** Time of the beginning (default: now). A time in the future becomes now. The clock of a browser may be ahead, and
   *  such a play would stay the latest for years. */
  readonly at?: WallClock | undefined;
  /** Counts all reports with the same `at` once, whichever machines they reach. Apps repeat their reports. */
  readonly once?: boolean | undefined;
};

const registerOf = (what: PlayOrSkip, did: string) =>
  defineRegister<Heard, PlayKey>({
    parts: HEARD_KEYS[what].parse,
    unit: HEARD_KEYS[what].prefix,
    move: unchanged,
    put: (heard, { profile, song }, winners) =>
      setTimes(heard[what], { profile, song }, timesHeard(winners, heard.histories.get(profile))),
    // Returning false makes the index read all plays of the song again, because an equal time may be the same play.
    add: (heard, { profile, song }, operation) => {
      const [at] = timesHeard([operation], heard.histories.get(profile)) ?? [];
      if (at === undefined) return true;
      const times = heard[what].get(profile)?.get(song) ?? [];
      const previous = times.findLastIndex((time) => time <= at);
      if (times[previous] === at) return false;
      setTimes(heard[what], { profile, song }, times.toSpliced(previous + 1, 0, at));
      return true;
    },
    facts: (value) => {
      const { at, listenedMs } = decodePlay(value);
      return { listenedMs, ...(at >= UNDATED_BEFORE && { at }) };
    },
    sentence: {
      needs: ['profile', 'song'],
      words: async ({ profile, song = '' }, { event: { listenedMs }, deleted, names }) => {
        // A play is recorded before the song is over, so its length would mislead.
        const howLong = what === 'skip' && typeof listenedMs === 'number' ? ` after ${formatDuration(listenedMs)}` : '';
        return `${profile} ${deleted ? `removed a ${what} of` : did} ${await names.song(song)}${howLong}`;
      },
    },
  });

const historyRegister = defineRegister<Heard, { readonly profile: Profile }>({
  parts: HISTORY_KEY.parse,
  affectsAll: true,
  move: unchanged,
  put: (heard, { profile }, winners) => setOrDelete(heard.histories, profile, mergeHistory(winners)),
});

export const plays = defineKind({
  // Histories are read first, because they decide which plays are cleared.
  registers: { history: historyRegister, play: registerOf('play', 'played'), skip: registerOf('skip', 'skipped') },
  empty: (): Heard => ({ play: new Map(), skip: new Map(), histories: new Map() }),
  summary: { pack, unpack },
  actions: (writer, heard) => new Plays(writer, heard),
});
