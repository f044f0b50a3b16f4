// Checks the fourth invariant: a song that someone queued plays once, unless they removed it or replaced the queue
// knowingly. Each song is queued only once in a story, so the song itself says which request it was.
import type { Browser } from './browser.ts';
import type { Computer } from './computer.ts';
import { listOf, PEOPLE, type Person, type Song } from './music.ts';

interface House {
  readonly browsers: readonly Browser[];
  readonly speaker: { readonly computer: Computer };
  readonly oracle: { readonly checks: { queued: number } };
  readonly fail: (fault: string) => void;
}

interface Request {
  readonly person: Person;
  /** True for Play last, which lasts only as long as its list. */
  readonly extendsList: boolean;
  /** Whether it has had its turn, or the person has given it up. */
  isSettled: boolean;
  mayPlayAgain: boolean;
  /** Whether a page has been closed or offline since. It may then play its own copy of the queue. */
  mayBeCopied: boolean;
  readonly heardOn: object[];
}

export class QueuedSongs {
  readonly #house: House;
  readonly #requests = new Map<Song, Request>();

  constructor(house: House) {
    this.#house = house;
  }

  /** The songs that nobody has queued yet. */
  get unused(): Song[] {
    return listOf('singles').filter((song) => !this.#requests.has(song));
  }

  add(person: Person, song: Song, { extendsList = false } = {}): void {
    // Repeat plays a list again, and Repeat one any song.
    const mayPlayAgain = extendsList || this.#house.browsers.some(({ web }) => web?.repeat.value === 'one');
    this.#requests.set(song, { person, extendsList, isSettled: false, mayPlayAgain, mayBeCopied: false, heardOn: [] });
  }

  /** The song has begun, or was removed. */
  settle(song: Song): void {
    const request = this.#requests.get(song);
    if (request) request.isSettled = true;
  }

  /** The person has started another list. A music app's jukebox replaces the songs that were added by hand too. */
  replace(person: Person, { isWholeQueue = false } = {}): void {
    for (const request of this.#requests.values())
      if (request.person === person && (isWholeQueue || request.extendsList)) request.isSettled = true;
  }

  /** The person has pressed Previous or Repeat one. */
  allowAgain(): void {
    for (const request of this.#requests.values()) request.mayPlayAgain = true;
  }

  /** Computers that are apart may each play their own list, of which only one is kept. */
  allowTwoLists(): void {
    this.allowAgain();
    for (const person of PEOPLE) this.replace(person);
  }

  allowCopies(): void {
    for (const request of this.#requests.values()) request.mayBeCopied = true;
  }

  heardToEnd(song: Song, device: object): void {
    const request = this.#requests.get(song);
    if (!request || request.mayPlayAgain) return;

    if (request.heardOn.some((one) => one === device || !request.mayBeCopied))
      this.#house.fail(`${song.title} was queued once, but has played twice`);
    request.heardOn.push(device);
  }

  /** Call this when everything is connected. Every song that hasn't had its turn must still be waiting. */
  async check(): Promise<void> {
    const queues = await this.#house.speaker.computer.remote.queues();
    for (const [song, request] of this.#requests) {
      const isWaiting = queues.some(({ queue }) => queue.songs.includes(song.id, queue.index));
      this.#house.oracle.checks.queued += 1;
      if (!request.isSettled && !isWaiting) this.#house.fail(`${request.person} queued ${song.title}, which is lost`);
    }
  }
}
