// Listens to every device, and checks three invariants. The fourth is in queued.ts.
// 1. A book continues where that person heard it last (places.ts).
// 2. What plays is what the queue showed, and never a song that its owner has hidden.
// 3. A play counts for the person who started it.
//
// These are all the allowances:
// - After a crash, or when a queue loses its device as computers meet again, the last minute is heard twice.
// - A queued song plays again after Previous, on Repeat one, while the computers are apart, or if a page was away with
//   its own copy of the queue. It needn't play if it was removed, or its queue was replaced knowingly.
// - A command that was held up while the computers were apart starts its device up to HELD_UP_MS further on.
// - If another computer stops a page after a split, the page's former computer counts up to UNNOTICED_MS more.
// - A late place that is further on may win or lose, outside the scripted trips of trip.ts.
// - A late place that arrives while another device plays the book holds until that device's next report.
// - If one person hears one book on two devices at once, either place wins.
// - If a computer's clock is wrong, a place only beats those that its writer knew of, and a place that a browser sends
//   late may win or lose.
import type { Millis } from '../../../lib/time.ts';
import { clockText, offsetOf, type Person, type Song, starterOf, type Work, workOf } from './music.ts';
import { type Knowledge, Places, type Question, type Range, type Stretch } from './places.ts';
import { type Ears, type Ending, ENDING_MS, type Sound } from './sound.ts';
import type { Time } from './time.ts';

/** A device may start at a stale place for this long, until a computer has corrected it. */
const MOMENT_MS: Millis = 2_000;
/** The most that is heard twice after a crash: the minute between two reports, and the time that a report takes. */
const REPEATED_MS: Millis = 63_000;
/** A command that was held up while the computers were apart arrives with the time since then counted as played. After
 *  this long without a report, its queue counts as paused. */
const HELD_UP_MS: Millis = 90_000;
/** A page that another computer has stopped still counts as playing on its former one, until its connection ends. */
const UNNOTICED_MS: Millis = 15_000;
/** The time in which news reaches everyone who is connected. */
const NEWS_MS: Millis = 5_000;

/** A computer, a browser or a speaker. */
export interface Knower {
  readonly name: string;
  /** The computer that decides for it now; undefined for a browser that is closed or away. */
  readonly computer: Knower | undefined;
  /** The computers that a browser has sent requests to since then. */
  computersSince?(at: Millis): readonly Knower[];
}

export interface Device extends Knower {
  readonly person: Person;
  readonly sound: Sound | undefined;
}

/** Sound that hasn't stopped yet. */
interface Run {
  readonly person: Person;
  readonly song: Song;
  /** The offset in its work at the time `at`. */
  readonly offsetMs: Millis;
  readonly at: Millis;
  /** The time since which the device has been playing the work without a jump. */
  readonly since: Millis;
  readonly startMs: Millis;
  /** The time at which its place was first saved, and the devices that have passed the music on since. */
  readonly origin: { readonly at: Millis; readonly devices: readonly string[] };
  readonly mayBeHeldUp: boolean;
  isChecked: boolean;
}

interface Hiding {
  readonly song: Song;
  readonly savedAt: Millis;
}

export interface OracleOptions {
  readonly time: Time;
  readonly areClocksRight: boolean;
  /** The song that a page shows as the next on this device: null for none, and undefined if no page shows its queue. */
  readonly shownAfter: (device: Device, song: Song) => Song | null | undefined;
  readonly note: (line: string) => void;
  readonly fail: (fault: string) => void;
}

export class Oracle {
  readonly places: Places;
  /** The times at which each song began, if it was heard to its end. Two that begin at once are one play. */
  readonly heardWhole = new Map<Song, Set<Millis>>();
  /** How often each invariant was put to the test. */
  readonly checks = {
    places: 0,
    queues: 0,
    hidden: 0,
    plays: 0,
    trips: 0,
    offers: 0,
    cuts: 0,
    queued: 0,
    works: 0,
    playlists: 0,
    switches: 0,
  };
  readonly #options: OracleOptions;
  readonly #runs = new Map<Device, Run>();
  readonly #ended = new Map<Device, Run>();
  readonly #known = new Map<Knower, Set<object>>();
  /** The facts that are on their way from a device to a computer. */
  readonly #unsent = new Map<Knower, Set<Hiding | Stretch>>();
  readonly #hidings: Hiding[] = [];
  #disturbedAt: Millis = 0;
  /** Whether the last thing that happened was that computers met, parted, started or crashed. */
  #haveComputersChanged = false;

  constructor(options: OracleOptions) {
    this.#options = options;
    this.places = new Places(options);
  }

  get #now(): Millis {
    return this.#options.time.now;
  }

  knownTo(knower: Knower): Set<object> {
    return this.#known.getOrInsertComputed(knower, () => new Set());
  }

  earsAt(device: Device): Ears {
    return {
      onStart: (song, positionMs) => this.#onStart(device, song, positionMs),
      onStop: (ending) => this.#onStop(device, ending),
      onEnding: (song) => this.#watchNextSong(device, song),
    };
  }

  /** Call this before anything happens. It notes what has been heard so far, and passes on the news.
   *  @param linked the computers that have been exchanging their data */
  catchUp(linked: readonly Knower[], devices: readonly Knower[]): void {
    this.#disturbedAt = this.#now;
    this.#haveComputersChanged = false;
    for (const [device, run] of this.#runs) {
      this.#noteHeard(device, run, 'cut');
      this.#runs.set(device, { ...run, offsetMs: this.#offsetIn(run), at: this.#now });
    }

    for (const [knower, facts] of this.#unsent) {
      for (const fact of facts) {
        if (!knower.computer) this.places.arrivals.set(fact, Infinity);
        if (!knower.computer || fact.savedAt > this.#now - NEWS_MS) continue;
        // After a failover, it may be on either computer until they meet.
        const used = knower.computersSince?.(fact.savedAt - NEWS_MS) ?? [];
        if (linked.length < 2 && used.some((one) => one !== knower.computer)) continue;

        this.knownTo(knower.computer).add(fact);
        facts.delete(fact);
        if (this.places.arrivals.has(fact)) this.places.arrivals.set(fact, this.#now);
      }
    }

    const shared = linked.flatMap((computer) => [...this.knownTo(computer)]);
    for (const computer of linked) this.#known.set(computer, new Set(shared));
    // A page that is connected replaces what it knew.
    for (const device of devices) if (device.computer) this.#known.set(device, new Set(this.knownTo(device.computer)));
  }

  computersChanged(): void {
    this.#haveComputersChanged = true;
  }

  /** The person has gone to one of these places on purpose. */
  chose(device: Knower, person: Person, work: Work, ranges: readonly Range[]): void {
    const at = this.#now + MOMENT_MS / 2;
    for (const range of ranges) this.#add(device, { ...range, person, work, endAt: at, savedAt: at, isChoice: true });
  }

  hid(computer: Knower, song: Song): void {
    const hiding = { song, savedAt: this.#now };
    this.#hidings.push(hiding);
    this.#send(computer, hiding);
  }

  /** Whether the person is hearing this work on any device. */
  isHearing(person: Person, work: Work): boolean {
    return [...this.#runs.values()].some((run) => run.person === person && workOf(run.song) === work);
  }

  /** Checks the place that a computer has saved, or that a device has started at. */
  checkPlace(knower: Knower, question: Omit<Question, 'known'>, offsetMs: Millis): void {
    const fault = this.places.faultOf({ ...question, known: this.knownTo(knower.computer ?? knower) }, offsetMs);
    if (fault) this.#options.fail(`${question.person} continues on ${knower.name} ${fault}`);
  }

  #send(knower: Knower, fact: Hiding | Stretch): void {
    this.#unsent.getOrInsertComputed(knower, () => new Set()).add(fact);
  }

  #add(device: Knower, fields: Omit<Stretch, 'device' | 'knew'>): void {
    const { computer } = device;
    // A late place is refused if a wrong clock has stamped an earlier one ahead of it, so it needn't beat any.
    const hasStayed = (device.computersSince?.(this.#now - 2 * REPEATED_MS) ?? []).every((one) => one === computer);
    const onTheirWay = hasStayed ? (this.#unsent.get(device) ?? []) : [];
    const knew = new Set(computer ? [...this.knownTo(computer), ...onTheirWay] : []);
    const stretch = { ...fields, device: device.name, knew: knew as Knowledge };
    if (computer) knew.add(stretch);

    this.places.all.push(stretch);
    this.#send(device, stretch);
    if (computer) return;

    this.knownTo(device).add(stretch);
    this.places.arrivals.set(stretch, Infinity);
  }

  #offsetIn({ offsetMs, at }: Run): Millis {
    return offsetMs + this.#now - at;
  }

  #onStart(device: Device, song: Song, positionMs: Millis): void {
    const { person, name } = device;
    const now = this.#now;
    const offsetMs = offsetOf(song, positionMs);
    const isContinued = (run: Run): boolean =>
      run.person === person &&
      (workOf(run.song) ?? run.song) === (workOf(song) ?? song) &&
      Math.abs(this.#offsetIn(run) - offsetMs) <= MOMENT_MS;

    const before = this.#ended.get(device);
    const justEnded = [...this.#ended.values()].filter(({ at }) => now - at <= MOMENT_MS);
    const { at = now, devices = [] } = [...this.#runs.values(), ...justEnded].find(isContinued)?.origin ?? {};
    const origin = { at, devices: [...devices, name] };

    const fresh = { since: now, startMs: offsetMs, origin, mayBeHeldUp: this.#haveComputersChanged, isChecked: false };
    const start = before?.at === now && isContinued(before) ? before : fresh;
    this.#runs.set(device, { ...start, person, song, offsetMs, at: now });
  }

  #onStop(device: Device, ending: Ending): void {
    const run = this.#runs.get(device);
    if (!run) return;

    this.#noteHeard(device, run, ending);
    this.#runs.delete(device);
    this.#ended.set(device, { ...run, offsetMs: this.#offsetIn(run), at: this.#now });

    const isWhole = ending === 'over' && run.startMs < MOMENT_MS && starterOf(run.song);
    if (isWhole) this.heardWhole.getOrInsertComputed(run.song, () => new Set<Millis>()).add(run.since);
  }

  #noteHeard(device: Device, run: Run, ending: Ending): void {
    const { person, song, since } = run;
    const work = workOf(song);
    const now = this.#now;
    const isMoment = now - since < MOMENT_MS;
    if (!run.isChecked && !isMoment) this.#checkStart(device, run);
    if (!work || (isMoment && ending === 'stopped')) return;

    const range = { fromMs: run.offsetMs, toMs: this.#offsetIn(run) };
    const savedAt = isMoment ? -Infinity : this.#savedAt(device, run, ending);
    const countedMs = ending === 'stopped' && this.#haveComputersChanged ? UNNOTICED_MS : 0;
    const isResent = ending === 'closed';
    this.#add(device, { ...range, person, work, endAt: now, savedAt, countedMs, isChoice: false, isResent });
  }

  /** The time up to which a run must have been saved. */
  #savedAt(device: Device, { person, song, origin }: Run, ending: Ending): Millis {
    const now = this.#now;
    const work = workOf(song) as Work;
    // Nothing has to be saved before the first report.
    const reportedAt = now - origin.at < REPEATED_MS ? -Infinity : now - REPEATED_MS;

    // Hearing a work in two places at once may go either way. Moving the music can put a report off by a minute.
    const rivalsSince = Math.max(origin.at + MOMENT_MS, now - 2 * REPEATED_MS);
    const isRival = ({ device: name, endAt, isChoice }: Stretch): boolean =>
      isChoice
        ? name !== device.name && endAt > rivalsSince
        : !origin.devices.includes(name) && endAt > rivalsSince - MOMENT_MS;
    // A late place that arrives meanwhile holds until the device's next report.
    const hasJustArrived = (stretch: Stretch): boolean => {
      const at = this.places.arrivals.get(stretch) ?? Infinity;
      return stretch.device !== device.name && at > Math.max(origin.at, now - REPEATED_MS - NEWS_MS) && at <= now;
    };
    const isShared =
      this.places.of(person, work).some((one) => isRival(one) || hasJustArrived(one)) ||
      [...this.#runs].some(([other, one]) => other !== device && one.person === person && workOf(one.song) === work);

    // When computers meet, another version of a queue can take a device's music away. That is like a crash.
    const isAsked = !this.#haveComputersChanged && now - this.#disturbedAt <= NEWS_MS;
    const savedAt = ending === 'cut' || (ending === 'stopped' && !isAsked) ? reportedAt : now;
    return isShared ? Math.min(savedAt, rivalsSince - 2 * MOMENT_MS) : savedAt;
  }

  #checkStart(device: Device, run: Run): void {
    const { person, song, startMs, since } = run;
    const work = workOf(song);
    run.isChecked = true;
    this.#options.note(
      `  since ${clockText(since)}, ${device.name} plays ${work?.name ?? song.title} from ${clockText(startMs)} for ${person}`,
    );
    if (!work) return;

    this.checks.places += 1;
    this.checkPlace(device, { person, work, aheadMs: run.mayBeHeldUp ? HELD_UP_MS : 0 }, startMs);
  }

  /** Compares what follows a song with what was shown, unless something has happened in between. */
  #watchNextSong(device: Device, song: Song): void {
    const { time, shownAfter, fail } = this.#options;
    const disturbedAt = this.#disturbedAt;
    if (this.#now - disturbedAt < 2 * NEWS_MS) return;

    const shown = shownAfter(device, song);
    const known = this.knownTo(device.computer ?? device);
    const hidden = this.#hidings.filter((one) => known.has(one) && one.song !== song).map((one) => one.song);
    time.after(ENDING_MS + MOMENT_MS, () => {
      if (this.#disturbedAt !== disturbedAt) return;

      const next = (device.sound?.isPlaying && device.sound.song) || null;
      const played = `after ${song.title}, ${device.name} plays ${next?.title ?? 'nothing'}`;
      if (shown !== undefined) this.checks.queues += 1;
      // A book that comes after something else continues in whichever file has the place.
      const entered = shown && workOf(shown) !== workOf(song) ? workOf(shown) : undefined;
      const isShown = shown === undefined || shown === next || (next && entered && workOf(next) === entered);
      if (!isShown) fail(`${played}, but the queue showed ${shown?.title ?? 'nothing'}`);

      if (hidden.some((one) => starterOf(one) === starterOf(song))) this.checks.hidden += 1;
      if (next && hidden.includes(next)) fail(`${played}, which is hidden`);
    });
  }
}
