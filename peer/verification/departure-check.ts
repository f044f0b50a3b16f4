// Before this computer leaves the house, this verifies that the other computers have intact files of its songs. Their
// registers only say that a file was complete when it was written.
import type { LeavingVerificationJson } from '../../lib/api/copies.ts';
import type { PeerId } from '../../lib/ids.ts';
import { VANISHING_SONGS_MAX } from '../../lib/limits.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { HeldSong } from '../../storage/library/library.ts';
import { type Holders, isStoredOn } from '../../storage/library/song-view.ts';
import type { RemoteFile } from './remote-file.ts';
import type { Answer } from './verify-request.ts';

/** A computer that will keep a song, as an original or as a copy. */
export type Keeper = Pick<RemoteFile, 'isOriginal' | 'peer'>;

export interface DepartureCheckOptions {
  readonly self: PeerId;
  readonly catalog: Pick<Catalog, 'encodings' | 'holderCounts'>;
  /** Never rejects. */
  readonly verify: (file: RemoteFile, signal: AbortSignal) => Promise<Answer>;
  readonly nameOf: (peer: PeerId) => string;
  /** The computers that can take copies. */
  readonly staying: () => readonly PeerId[];
}

interface Check extends RemoteFile {
  /** The computer is only asked to take the file, so it isn't waited for if it can't. */
  readonly isOffer?: boolean;
}

export interface DepartureProgress extends LeavingVerificationJson {
  /** All songs of this computer that are neither verified nor `unchecked`, even if nobody else has them yet. */
  readonly unsettled: number;
}

/** A computer with a damaged original gets a copy of the same file, which is verified separately. */
const keyOf = ({ peer, description, isOriginal, isOffer = false }: Check): string =>
  `${peer} ${description.file} ${isOriginal} ${isOffer}`;

export class DepartureCheck {
  readonly #options: DepartureCheckOptions;
  #answers = new Map<string, Answer>();
  /** For each song that is waiting, the files of which one has to be intact. The next song is the last. */
  #queue: (readonly Check[])[] = [];
  #abort = new AbortController();
  #isWorking = false;
  #hasReportedEnd = false;

  constructor(options: DepartureCheckOptions) {
    this.#options = options;
  }

  /** Somebody ran `retire`. An interrupted check continues, but the result of a finished one may be out of date. */
  begin(): void {
    if (this.#hasReportedEnd) this.cancel();
  }

  cancel(): void {
    this.#abort.abort();
    this.#abort = new AbortController();
    this.#answers = new Map();
    this.#queue = [];
    this.#hasReportedEnd = false;
  }

  /**
   * Counts the songs by their state, and starts verifying those that are waiting.
   * @param keepersOf the computers that have confirmed that they will keep a song
   */
  async update(keepersOf: (holders: Holders) => readonly Keeper[]): Promise<DepartureProgress> {
    const { self, catalog, nameOf } = this.#options;
    const { signal } = this.#abort;
    const isHere = (holders: Holders): boolean => isStoredOn(holders, self);

    const queue: Check[][] = [];
    const damagedSongs: LeavingVerificationJson['damagedSongs'][number][] = [];
    let seen = 0;
    let verified = 0;
    let onlyOnDisk = 0;
    let unchecked = 0;
    let damaged = 0;
    for await (const songs of catalog.encodings(isHere)) {
      for (const song of songs) {
        seen += 1;
        const files = this.#withOffers(keepersOf(song).flatMap((keeper) => filesOn(keeper, song)));
        const answers = files.map((file) => this.#answers.get(keyOf(file)));
        if (files[0] === undefined) continue;
        if (answers.includes('intact')) verified += 1;
        else if (answers.includes(undefined)) queue.push(files);
        else if (answers.includes('on-disk')) onlyOnDisk += 1;
        else if (answers.includes('unchecked')) unchecked += 1;
        else if (++damaged <= VANISHING_SONGS_MAX)
          damagedSongs.push({ id: song.id, ...song.names, computer: nameOf(files[0].peer) });
      }
    }

    // The loop can miss a song whose holders change meanwhile, as they do when a copy turns out to be damaged.
    const held = [...(catalog.holderCounts ?? [])].reduce(
      (sum, [holders, count]) => sum + (isHere(holders) ? count : 0),
      0,
    );
    verified += onlyOnDisk;
    const unsettled = Math.max(seen, held) - verified - unchecked;
    const waiting = queue.length;

    if (!signal.aborted) {
      this.#hasReportedEnd ||= unsettled === damaged;
      this.#queue = queue.reverse();
      void this.#work();
    }

    return { verified, onlyOnDisk, waiting, unchecked, damaged, damagedSongs, unsettled };
  }

  /** A file that its keeper only has space for on a backup disk is offered to the other computers. */
  #withOffers(files: readonly RemoteFile[]): Check[] {
    const onDisk = files.find((file) => this.#answers.get(keyOf(file)) === 'on-disk');
    if (!onDisk) return [...files];

    const others = this.#options.staying().filter((peer) => peer !== onDisk.peer);
    return [...files, ...others.map((peer) => ({ ...onDisk, peer, isOffer: true }))];
  }

  async #work(): Promise<void> {
    if (this.#isWorking) return;
    this.#isWorking = true;
    for (let files = this.#queue.pop(); files; files = this.#queue.pop()) {
      const answers = this.#answers;
      const { signal } = this.#abort;
      for (const file of files) {
        const answer = answers.get(keyOf(file)) ?? (await this.#options.verify(file, signal));
        if (answer === 'copying') break;
        if (answer !== 'unavailable' || file.isOffer) answers.set(keyOf(file), answer);
        if (answer === 'intact' || signal.aborted) break;
      }
    }
    this.#isWorking = false;
  }
}

/** A computer that keeps an original may evict its copy at any time, so only its originals count. */
function filesOn({ peer, isOriginal }: Keeper, song: HeldSong): RemoteFile[] {
  const files = song.outdated?.includes(peer) ? (song.earlier ?? []) : song.files;
  return files
    .filter(({ owners, providers }) => (isOriginal ? owners : providers).includes(peer))
    .map(({ description }) => ({ peer, description, isOriginal }));
}
