// Which file of a song is read. Files of one song differ in what surrounds its sound, so the bytes that a player gets piece by piece
// must all be of one of them, also when the machine that has it leaves in the middle. Therefore the choice is remembered: who goes
// on gets the file that it began with, or none; who begins gets that one too while it can be had, else another. Two players may be in
// two files of one song: then whoever asks for the next piece gets the file of which the last one ended there.
import { LRUCache } from 'lru-cache';
import { PeerError } from '../../lib/errors.ts';
import type { FileId, SongId } from '../../lib/ids.ts';
import { CHOSEN_FILES_MAX } from '../../lib/limits.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { type Clock, type Millis, systemClock } from '../../lib/time.ts';
import { playableFiles } from '../../storage/library/earlier-files.ts';
import { machinesOf, type Song, type SongFile } from '../../storage/library/song-view.ts';
import type { FileReader } from '../sharing/file-reader.ts';
import { NEARBY, NOT_OVERDUE, type Reach } from '../sharing/reach.ts';
import type { Sources } from '../sharing/sources.ts';

export interface Wish {
  readonly file?: FileId | undefined;
  /** The exact bytes of the file, and not the form to play. */
  readonly original: boolean;
  /** The first byte that is wanted. Whoever asks for one behind the beginning has what precedes it. */
  readonly from?: number | undefined;
  /** Aborts when nobody waits any more. */
  readonly signal?: AbortSignal | undefined;
}

export interface ChosenFilesOptions {
  readonly sources: Pick<Sources, 'reaches'>;
  readonly files: Pick<FileReader, 'holdsEdges' | 'bringStart'>;
  readonly clock?: Clock;
}

/** A machine that has the first file may be gone without anybody knowing it yet: then another file is tried beside it. */
const HEAD_START_MS: Millis = 200;
/** Tried for one player. */
const TRIED_MAX = 3;

export class ChosenFiles {
  readonly #options: ChosenFilesOptions;
  readonly #chosen = new LRUCache<string, FileDescription>({ max: CHOSEN_FILES_MAX });
  /** By where a piece of them ended. */
  readonly #ended = new LRUCache<string, FileDescription>({ max: CHOSEN_FILES_MAX });

  constructor(options: ChosenFilesOptions) {
    this.#options = options;
  }

  /** The file asked for, else the one chosen before, else the first; but one that somebody reachable has is better than the first.
   *  @throws PeerError NOT_FOUND when the song has no such file */
  of(song: Song, { file: id, original, from = 0 }: Wish): FileDescription {
    if (id !== undefined) {
      const named = playableFiles(song).find(({ description }) => description.file === id);
      if (!named) throw new PeerError('NOT_FOUND', 'this song has no such file');
      return named.description;
    }
    const key = keyOf(song.id, original);
    const before = (from > 0 && this.#ended.get(`${key} ${from}`)) || this.#chosen.get(key);
    // whoever begins to take the original is promised the file whose tags are shown
    if (before && (from > 0 || (!original && this.#canPlay(song, before)))) return before;
    const files = original ? [song.shown, ...song.files] : song.files;
    const within = (reach?: Reach): Song['shown'] | undefined =>
      files.find(({ providers }) => providers.some((peer) => this.#options.sources.reaches(peer, reach)));
    const [earlier] = this.#earlierInReach(song);
    const fallback = earlier && ![...machinesOf(song)].some((peer) => this.#options.sources.reaches(peer)) ? earlier : undefined;
    const { description } = fallback ?? (original ? undefined : within(NEARBY)) ?? within() ?? song.files[0];
    this.#chosen.set(key, description);
    return description;
  }

  /** Whether some file of the song could be played now. */
  canPlay(song: Song): boolean {
    return playableFiles(song).some(({ description }) => this.#canPlay(song, description));
  }

  /** A player has a piece of this file up to there, and will ask for the next one. */
  gave(song: Song, file: FileDescription, { original, end }: { readonly original: boolean; readonly end: number }): void {
    if (playableFiles(song).length > 1) this.#ended.set(`${keyOf(song.id, original)} ${end}`, file);
  }

  /** As `of`, for whoever begins: nothing plays before what precedes the sound is here, so of several files it is the one of which
   *  that comes first. */
  async begin(song: Song, wish: Wish): Promise<FileDescription> {
    const first = this.of(song, wish);
    if (wish.file !== undefined || wish.original || wish.from) return first;
    const others = [...song.files, ...this.#earlierInReach(song)].filter(({ description, providers }) => description.file !== first.file && providers.some((peer) => this.#options.sources.reaches(peer)));
    if (others.length === 0) return first;
    const isOverdue = ({ file }: FileDescription): boolean =>
      !playableFiles(song).some(({ description, providers }) => description.file === file && providers.some((peer) => this.#options.sources.reaches(peer, NOT_OVERDUE)));
    const files = [first, ...others.map(({ description }) => description)].sort((a, b) => Number(isOverdue(a)) - Number(isOverdue(b)));
    const soonest = await this.#soonest(files.slice(0, TRIED_MAX), wish.signal);
    if (soonest === undefined) return first;
    this.#chosen.set(keyOf(song.id, wish.original), soonest);
    return soonest;
  }

  /** One after the other, the next when one has failed or takes long; then the others are called off. @returns undefined when none can be had */
  #soonest(files: readonly FileDescription[], gone?: AbortSignal): Promise<FileDescription | undefined> {
    const { files: reader, clock = systemClock } = this.#options;
    return new Promise((resolve) => {
      const left = [...files];
      const over = new AbortController();
      const stop = gone === undefined ? over.signal : AbortSignal.any([over.signal, gone]);
      let running = 0;
      let callOff = (): void => {};
      const tryNext = (): void => {
        callOff();
        const file = left.shift();
        if (file === undefined) {
          if (running === 0) resolve(undefined);
          return;
        }
        running++;
        if (left.length > 0) callOff = clock.after(HEAD_START_MS, tryNext);
        void reader.bringStart(file, stop).then((isHere) => {
          running--;
          if (over.signal.aborted) return;
          if (!isHere) return tryNext();
          callOff();
          resolve(file);
          over.abort();
        });
      };
      tryNext();
    });
  }

  /** The earlier files on reachable computers that have no current one. */
  #earlierInReach({ earlier = [], outdated = [] }: Song): SongFile[] {
    return earlier.filter(({ providers }) => providers.some((peer) => outdated.includes(peer) && this.#options.sources.reaches(peer)));
  }

  /** Is it one of the song's still, and all that a player needs of it here or with somebody who can be reached? */
  #canPlay(song: Song, chosen: FileDescription): boolean {
    const { files, copies } = song;
    const { sources, files: reader } = this.#options;
    const listed = files.find(({ description }) => description.file === chosen.file);
    if (!listed) return this.#earlierInReach(song).some(({ description }) => description.file === chosen.file);
    if (listed.providers.some((peer) => sources.reaches(peer))) return true;
    if (!reader.holdsEdges(chosen)) return false;
    const sameSound = files.filter(({ description }) => description.payload === chosen.payload).flatMap(({ providers }) => providers);
    return [...sameSound, ...(copies.get(chosen.payload) ?? []).map(({ peer }) => peer)].some((peer) => sources.reaches(peer));
  }
}

const keyOf = (song: SongId, original: boolean): string => (original ? `${song} original` : song);
