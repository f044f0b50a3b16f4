// The house of one story: two computers, a speaker, two browsers, and the oracle that watches them.
import { messageOf } from '../../../lib/errors.ts';
import { integerBetween, type Random } from '../../../lib/random.ts';
import type { Millis } from '../../../lib/time.ts';
import { progressOf, recordingOf } from '../../../peer/library/progress.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { chance, pick } from '../chance.ts';
import { Browser } from './browser.ts';
import { Computer } from './computer.ts';
import {
  ALL_SONGS,
  BOOK,
  clockText,
  library,
  offsetOf,
  PEOPLE,
  type Person,
  type Song,
  songWith,
  starterOf,
  type Work,
  WORKS,
} from './music.ts';
import { type Device, Oracle } from './oracle.ts';
import type { LoadPage } from './page.ts';
import { QueuedSongs } from './queued.ts';
import { type Ears, ENDING_MS } from './sound.ts';
import { KitchenSpeaker } from './speaker.ts';
import type { Time } from './time.ts';

const CLOCK_ERRORS_MS = [-3 * 3_600_000, -600_000, -90_000, 0, 90_000, 600_000, 3 * 3_600_000];

export interface HouseOptions {
  readonly seed: number;
  readonly time: Time;
  readonly loadPage: LoadPage;
  /** Adds the pages' writes to the story. */
  readonly isVerbose: boolean;
}

export class House {
  readonly time: Time;
  readonly computers: readonly Computer[];
  readonly speaker: KitchenSpeaker;
  readonly browsers: readonly Browser[];
  readonly oracle: Oracle;
  readonly queued: QueuedSongs = new QueuedSongs(this);
  readonly story: string[] = [];
  fault: string | undefined;
  isSplit = false;
  readonly #areClocksRight: boolean;

  constructor({ seed, time, loadPage, isVerbose }: HouseOptions) {
    const random = chance(seed, 'house');
    const areClocksRight = random() < 0.7;
    const delays = chance(seed, 'replication');
    const onError = (error: unknown): void => this.fail((error as Error).stack ?? messageOf(error));
    this.time = time;
    this.#areClocksRight = areClocksRight;

    this.computers = ['computer A', 'computer B'].map((name, i) => {
      const computer: Computer = new Computer({
        name,
        time,
        // Two clocks never agree to the millisecond.
        clockErrorMs: 7 * i + (areClocksRight ? 0 : this.#clockError(random, name)),
        others: () => (computer.isUp ? this.#linked.filter((one) => one !== computer) : []),
        delayMs: () => integerBetween(delays, 1, 30) * 20,
        onError,
      });
      return computer;
    });
    this.speaker = new KitchenSpeaker(this.computers[0] as Computer);

    this.browsers = (['Anna', random() < 0.7 ? 'Anna' : 'Ben'] as const).map((person, i) => {
      const name = `${person}'s ${i === 0 ? 'phone' : 'laptop'}`;
      return new Browser({
        name,
        person,
        time,
        clockErrorMs: random() < 0.7 ? 0 : this.#clockError(random, name),
        computers: random() < 0.5 ? this.computers : this.computers.toReversed(),
        loadPage,
        onRequest: (computer, { url, body }, { status }) => {
          if (!isVerbose || !body) return;
          this.note(`    ${name} to ${computer.name}: ${url.pathname} ${JSON.stringify(body)} ${status}`);
        },
        onError,
      });
    });

    const shownAfter = this.#shownAfter.bind(this);
    this.oracle = new Oracle({ time, areClocksRight, shownAfter, note: this.note, fail: this.fail });
  }

  readonly note = (line: string): void => {
    if (this.fault === undefined) this.story.push(`${clockText(this.time.now).padStart(5)}  ${line}`);
  };

  readonly fail = (fault: string): void => {
    this.fault ??= fault;
  };

  #clockError(random: Random, name: string): Millis {
    const ms = pick(random, CLOCK_ERRORS_MS);
    if (ms !== 0) this.note(`the clock of ${name} is ${Math.abs(ms) / 60_000} min ${ms < 0 ? 'behind' : 'ahead'}`);
    return ms;
  }

  get #linked(): readonly Computer[] {
    return this.isSplit ? [] : this.computers.filter(({ isUp }) => isUp);
  }

  /** Whether both computers are linked, and their clocks are right. */
  get isCalm(): boolean {
    return this.#areClocksRight && this.#linked.length === this.computers.length;
  }

  reachesSpeaker(computer: Computer | undefined): boolean {
    const own = this.speaker.computer;
    return computer?.isUp === true && (computer === own || (own.isUp && !this.isSplit));
  }

  #earsAt(device: Device): Ears {
    const ears = this.oracle.earsAt(device);
    let playing: Song | undefined;
    return {
      ...ears,
      onStart: (song, positionMs) => {
        // Music that moves at the last moment only finishes its song on the other device.
        playing = song.durationMs - positionMs > ENDING_MS ? song : undefined;
        this.queued.settle(song);
        ears.onStart(song, positionMs);
      },
      onStop: (ending) => {
        if (playing && ending === 'over') this.queued.heardToEnd(playing, device);
        ears.onStop(ending);
      },
    };
  }

  start(computer: Computer): void {
    computer.start();
    if (computer === this.speaker.computer) this.speaker.start(this.#earsAt(this.speaker), this.fail);
    this.#relink();
  }

  crash(computer: Computer): void {
    computer.crash();
    if (computer === this.speaker.computer) this.speaker.crash();
    this.#relink();
  }

  setSplit(isSplit: boolean): void {
    this.isSplit = isSplit;
    this.#relink();
  }

  #relink(): void {
    this.oracle.computersChanged();
    for (const computer of this.computers) {
      computer.replicate();
      computer.emit('members');
    }
  }

  open(browser: Browser): void {
    browser.open(this.#earsAt(browser)).catch((error: Error) => this.fail(error.stack ?? ''));
  }

  /** Brings the oracle up to date, and checks where each computer would continue each work. */
  async check(): Promise<void> {
    this.oracle.catchUp(this.#linked, this.browsers);
    if (this.#linked.length < this.computers.length) this.queued.allowTwoLists();
    if (this.browsers.some(({ computer }) => !computer)) this.queued.allowCopies();
    for (const browser of this.browsers) if (browser.computer) browser.book = BOOK.files;

    for (const computer of this.computers.filter(({ isUp }) => isUp))
      for (const person of PEOPLE)
        for (const work of WORKS)
          this.oracle.checkPlace(computer, { person, work }, await this.placeOn(computer, person, work));
  }

  /** The offset at which a computer would continue a work. */
  async placeOn(computer: Computer, person: Person, work: Work): Promise<Millis> {
    const stores = { people: await computer.people((people) => people), library };
    const progress = progressOf(profileNamed(person).profile, stores);
    const place = progress.continuationOf(recordingOf(work.files[0]?.id, library)!);
    return place ? offsetOf(songWith(place.recording.id), place.positionMs) : 0;
  }

  /** Call this once every device has sent what it played. */
  async checkPlays(): Promise<void> {
    for (const person of PEOPLE) {
      const counts = await this.speaker.computer.people(({ plays }) => plays.of(profileNamed(person).profile));
      for (const song of ALL_SONGS.filter(starterOf)) {
        const times = counts.find((one) => one.song === song.id)?.times ?? 0;
        const isStarter = starterOf(song) === person;
        const heard = isStarter ? (this.oracle.heardWhole.get(song)?.size ?? 0) : 0;

        this.oracle.checks.plays += heard;
        if (isStarter ? times < heard : times > 0)
          this.fail(`${person} has ${times} plays of ${song.title}, but started ${heard} that were heard to the end`);
      }
    }
  }

  #shownAfter(device: Device, song: Song): Song | null | undefined {
    const showsSpeaker = ({ web, computer }: Browser): boolean =>
      this.reachesSpeaker(computer) && web.isPlaying.value && web.activeDevices.value.includes(this.speaker.id);
    const { web } = this.browsers.find((one) => (device === this.speaker ? showsSpeaker(one) : one === device)) ?? {};
    if (web?.current.value?.id !== song.id) return undefined;

    const { later, repeated } = web.upcomingEntries.value;
    const [next] = web.repeat.value === 'one' ? repeated : [...later, ...repeated];
    return next ? songWith(next.song.id) : null;
  }
}
