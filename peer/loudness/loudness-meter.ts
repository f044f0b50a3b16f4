// Measures the songs whose tags lack a gain or peak, once for the whole house. The next songs of each queue are measured
// at once, even while music plays. All others wait until this computer is idle. Both pause on battery.
import type { StatusJson } from '../../lib/api/status.ts';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import { MEASURED_AHEAD_SONGS, MEASURED_AHEAD_SONG_MS_MAX } from '../../lib/limits.ts';
import type { Trouble } from '../../lib/log.ts';
import {
  encodeMeasurement,
  loudnessKey,
  type Measurement,
  parseLoudnessKey,
} from '../../lib/music/measured-loudness.ts';
import { parseDescriptionKey } from '../../lib/music/song.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import { UNREADABLE_PREFIX } from '../../lib/protocol/unreadable.ts';
import type { Shutdown } from '../../lib/async/shutdown.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Database } from '../../storage/database.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import { LoudnessStore } from '../../storage/stores/loudness-store.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import { SoundReader } from '../../storage/sound/sound-reader.ts';
import type { Members } from '../members/members.ts';
import { type Analysis, AnalysisPasses, DELAY_MS } from '../recommendations/analysis-passes.ts';
import { IdleDetector } from '../recommendations/idle.ts';
import { FeatureRegister } from '../replication/feature-register.ts';
import type { Replica } from '../replication/replica.ts';
import type { Change } from '../replication/transaction.ts';
import { NEARBY } from '../sharing/reach.ts';
import type { People } from '../user-data/user-data.ts';
import { measureSong, type SongSources } from './measure-song.ts';
import { Measurers } from './measurers.ts';
import { RemainingSongs } from './remaining-songs.ts';
import { allUnmeasured, entryOf, type Unmeasured, unmeasured, unmeasuredOf } from './unmeasured.ts';

/** Only tests set these. */
export interface LoudnessTuning {
  readonly delayMs?: Millis;
  /** The time that a computer gets to announce that it measures. */
  readonly graceMs?: Millis;
  readonly isOnBattery?: () => Promise<boolean>;
  readonly load?: () => number;
  readonly lookMs?: Millis;
}

export interface LoudnessMeterOptions extends SongSources {
  readonly clock: Clock;
  readonly database: Database;
  readonly store: OperationStore;
  readonly replica: Replica;
  readonly catalog: Catalog;
  readonly people: People;
  readonly members: Members;
  readonly hasFfmpeg: () => Promise<boolean>;
  /** This computer's other work, which goes first. */
  readonly otherWork: () => 'music' | 'scan' | 'busy' | null;
  /** Called when `progress` has changed. */
  readonly onProgress: () => void;
  /** Called when pages should fetch their songs again. This is rare, unless the measured songs are about to play. */
  readonly onMeasured: () => void;
  readonly tuning: LoudnessTuning | undefined;
  readonly shutdown: Shutdown;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
}

type Progress = NonNullable<StatusJson['loudness']>;
type Passes = AnalysisPasses<Unmeasured, Measurement, SoundReader>;

/** Somebody may install ffmpeg at any time. */
const FFMPEG_LOOK_MS: Millis = 180_000;
/** People often change a queue several times in a row. */
const QUEUE_DELAY_MS: Millis = 1_000;
const QUEUE_ANNOUNCE_MS: Millis = 5_000;
/** This computer takes over the queued songs of others after this long without a result. A computer on battery doesn't
 *  measure its share, and a queue can't wait for long. */
const QUEUE_PATIENCE_MS: Millis = 30_000;
/** A queue's songs are measured in batches, whenever an unmeasured one is this near. */
const QUEUE_NEAR_SONGS = 5;
/** Measuring a library takes many hours, during which pages and downloads catch up this often. */
const NOTIFY_MS: Millis = 10 * 60_000;

export class LoudnessMeter {
  readonly #options: LoudnessMeterOptions;
  readonly #onError: (error: unknown) => void;
  readonly #register: FeatureRegister;
  readonly #measurers: Measurers;
  readonly #starting: Task;
  readonly #counting: Task;
  readonly #remaining = new RemainingSongs();
  readonly #idle: IdleDetector;
  /** Measures the whole library while this computer is idle. */
  readonly #libraryPasses: Passes;
  /** Measures `#upcoming`, the next songs of the queues, without waiting for idle time. */
  readonly #queuePasses: Passes;
  /** The measurements under way, because both kinds of pass may reach the same song. */
  readonly #running = new Map<SongId, ReturnType<typeof measureSong>>();
  #upcoming: readonly Unmeasured[] = [];
  #isStarted = false;
  #canMeasure = false;
  #lacksFfmpeg = false;
  /** Whether a pass over the library is still to come. Otherwise the remaining songs are left to other computers. */
  #isPassDue = true;
  #reportedProgress = '';
  #cancelNotice: (() => void) | undefined;

  constructor(options: LoudnessMeterOptions) {
    this.#options = options;
    const { self, catalog, replica, members, sources, otherWork, tuning, shutdown, tasks } = options;
    const delayMs = tuning?.delayMs ?? DELAY_MS;
    const onError = options.trouble('cannot measure loudness');
    this.#onError = onError;

    this.#starting = tasks.add('starting to measure', { onError }, () => this.#startMeasuring());
    this.#counting = tasks.add('analysis', { onError }, () => this.#recount());

    // Measuring gives way to any other work, as it does to playback.
    this.#idle = new IdleDetector({ ...tuning, isPlaying: () => otherWork() !== null });
    this.#register = new FeatureRegister('loudness', options);
    const isNearby = (peer: PeerId): boolean => sources.reaches(peer, NEARBY);
    this.#measurers = new Measurers({
      ...options,
      register: this.#register,
      isNearby,
      online: () => members.online(),
      graceMs: tuning?.graceMs ?? 2 * DELAY_MS,
      onGraceOver: () => this.#schedulePasses(),
    });

    const analysis = this.#analysis();
    const shared = { self, tasks, catalog, onError, write: (changes: readonly Change[]) => replica.write(changes) };
    this.#libraryPasses = new AnalysisPasses(analysis, {
      ...shared,
      delayMs,
      idle: this.#idle,
      onProgress: () => {
        this.#isPassDue = false;
        this.#reportProgress();
      },
    });

    this.#queuePasses = new AnalysisPasses(
      { ...analysis, items: () => this.#whileUpcoming() },
      {
        ...shared,
        delayMs: Math.min(delayMs, QUEUE_DELAY_MS),
        patienceMs: QUEUE_PATIENCE_MS,
        announceEveryMs: QUEUE_ANNOUNCE_MS,
        idle: new IdleDetector({ ...tuning, isPlaying: () => false, load: () => 0 }),
      },
    );

    replica.listen({ changed: (_, winners) => this.#onReplicaChange(winners) });

    this.#watchLinks(isNearby);

    shutdown.add(async () => {
      this.#cancelNotice?.();
      this.#measurers.stop();
      await Promise.all([this.#libraryPasses.stop(), this.#queuePasses.stop()]);
    });
  }

  /** Plans again when the computers that are online or nearby change, because that decides who measures each song. */
  #watchLinks(isNearby: (peer: PeerId) => boolean): void {
    const { members } = this.#options;
    let reachable = '';
    members.on('links', () => {
      if (!this.#canMeasure) return;
      const before = reachable;
      reachable = Array.from(members.online(), (peer) => `${peer} ${isNearby(peer)}`).join();
      if (reachable === before) return;
      this.#measurers.startGracePeriods();
      this.#schedulePasses();
    });
  }

  start(): void {
    const { tuning } = this.#options;
    // The test suites count operations and processes, and compare the levels of recorded sound.
    if (!tuning && process.env['SPOTIFY_PEER_NO_LOUDNESS']) return;
    this.#isStarted = true;
    this.#starting.runWithin(tuning?.delayMs ?? DELAY_MS);
    this.#recountSoon();
  }

  get progress(): Progress {
    const library = this.#options.catalog.current;
    const remaining = library ? this.#remaining.in(library) : 0;
    return { remaining, waitingFor: remaining > 0 ? this.#waitingFor() : null };
  }

  #waitingFor(): Progress['waitingFor'] {
    if (this.#lacksFfmpeg) return 'ffmpeg';
    if (!this.#libraryPasses.isWorking && !this.#isPassDue) return 'others';
    // The idle detector reports any other work as 'music', so `otherWork` gives the real reason.
    const { resting } = this.#idle;
    return this.#options.otherWork() ?? (resting === 'music' ? null : resting);
  }

  #recountSoon(): void {
    this.#counting.runWithin(this.#options.tuning?.delayMs ?? DELAY_MS);
  }

  async #recount(): Promise<void> {
    const { catalog } = this.#options;
    await catalog.settled();
    await this.#remaining.recount(await catalog.library());
    this.#reportProgress();
  }

  #reportProgress(): void {
    const before = this.#reportedProgress;
    this.#reportedProgress = JSON.stringify(this.progress);
    if (this.#reportedProgress !== before) this.#options.onProgress();
  }

  /** Tells the other computers whether this one can measure. Without ffmpeg, it checks again later. */
  async #startMeasuring(): Promise<void> {
    const { hasFfmpeg, catalog } = this.#options;
    this.#lacksFfmpeg = !(await hasFfmpeg());
    if (this.#lacksFfmpeg) {
      this.#reportProgress();
      this.#starting.runWithin(FFMPEG_LOOK_MS);
      return this.#register.withdraw();
    }

    await this.#register.announce();
    await catalog.settled();

    this.#canMeasure = true;
    this.#measurers.startGracePeriods();
    this.#queuePasses.postponeTakeover();
    this.#schedulePasses();
    await this.#readQueues();
  }

  #schedulePasses(): void {
    if (!this.#canMeasure) return;
    this.#isPassDue = true;
    this.#libraryPasses.look();
    this.#queuePasses.look();
  }

  #analysis(): Analysis<Unmeasured, Measurement, SoundReader> {
    const { catalog, database } = this.#options;
    return {
      readers: 1,
      makeReader: () => new SoundReader(),
      loaded: () => this.#measurers.readAnnouncements(),
      store: new LoudnessStore(database),
      items: (library, due) =>
        due === 'all'
          ? allUnmeasured(library)
          : unmeasuredOf(
              due.map(({ audio }) => audio),
              library,
            ),
      has: (id) => catalog.current?.measurements.has(id) ?? false,
      computersFor: (item, library) => {
        const song = entryOf(item, library);
        return song ? this.#measurers.for(song.holders) : [];
      },
      analyse: async (item, reader) => this.#measure(item, await catalog.library(), reader),
      toChange: (id, measurement) => ({ key: loudnessKey(id), value: encodeMeasurement(measurement) }),
    };
  }

  async #measure(item: Unmeasured, library: Library, reader: SoundReader): ReturnType<typeof measureSong> {
    const song = entryOf(item, library);
    if (!song) return undefined;
    const running = this.#running.getOrInsertComputed(item.id, () => measureSong(song, reader, this.#options));
    return running.finally(() => this.#running.delete(item.id));
  }

  /** Ends when other songs are queued, so that the next pass starts with those. */
  *#whileUpcoming(): Generator<Unmeasured> {
    const upcoming = this.#upcoming;
    for (const item of upcoming) if (upcoming === this.#upcoming) yield item;
  }

  #onReplicaChange(changed: readonly Operation[]): void {
    if (!this.#isStarted) return;
    const { self, clock, catalog } = this.#options;

    // Pages learn of a measurement at once if its song is about to play, and otherwise in batches.
    const measured = changed.filter(({ key }) => parseLoudnessKey(key));
    const isUpcoming = ({ key }: Operation): boolean => this.#upcoming.some(({ id }) => loudnessKey(id) === key);
    if (measured.some(isUpcoming)) {
      this.#queuePasses.postponeTakeover();
      void catalog.settled().then(() => this.#notifyPages());
    } else if (measured.length > 0)
      this.#cancelNotice ??= clock.after(NOTIFY_MS, () => this.#notifyPages(), { ref: false });

    // The queues are stored under `session/`, and a changed description may be a new song.
    if (changed.some(({ key }) => key.startsWith('session/'))) this.#readQueues().catch(this.#onError);
    const audios = changed.flatMap(({ key }) => parseDescriptionKey(key)?.song ?? []);
    if (audios.length > 0) this.#recountSoon();

    if (!this.#canMeasure) return;
    if (measured.some(({ origin }) => origin !== self)) this.#libraryPasses.postponeTakeover();
    // A disk has come or gone, or a computer has gained or lost ffmpeg.
    if (changed.some(({ key }) => key.startsWith(UNREADABLE_PREFIX) || key === this.#register.key))
      this.#schedulePasses();
    if (audios.length > 0) this.#isPassDue = true;
    this.#libraryPasses.lookAt(audios.map((audio) => ({ id: audio, audio })));
  }

  #notifyPages(): void {
    this.#cancelNotice?.();
    this.#cancelNotice = undefined;
    this.#recountSoon();
    this.#options.onMeasured();
  }

  /** Updates `#upcoming` from the queues, with those that are playing first. */
  async #readQueues(): Promise<void> {
    const { people, catalog } = this.#options;
    await people.settled();
    const library = await catalog.library();

    const queues = people.queues.all().toSorted((a, b) => Number(b.queue.playing) - Number(a.queue.playing));
    const next = (count: number): Unmeasured[] =>
      queues
        .flatMap(({ queue: { songs, index } }) => songs.slice(index, index + count))
        .flatMap((id) => library.song(id) ?? [])
        .filter(({ durationMs }) => durationMs <= MEASURED_AHEAD_SONG_MS_MAX)
        .flatMap((song) => unmeasured(song, library) ?? []);

    const known = new Set(this.#upcoming.map(({ id }) => id));
    if (next(QUEUE_NEAR_SONGS).every(({ id }) => known.has(id))) return;

    this.#upcoming = next(MEASURED_AHEAD_SONGS);
    // This restarts the wait for the computers whose turn it is, before this one takes over their songs.
    this.#queuePasses.postponeTakeover();
    if (this.#canMeasure) this.#queuePasses.look();
  }
}
