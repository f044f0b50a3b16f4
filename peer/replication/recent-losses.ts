// Recognises a file that was retagged and renamed in one step. The scanner reports that as a deletion, followed by a
// new file with the same audio.
import type { FileId, SongId } from '../../lib/ids.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import type { Clock } from '../../lib/time.ts';
import { hasTitleTag } from '../../storage/library/completeness.ts';

/** How long after a deletion a scan may begin and still find the same file under its new name. */
const EDIT_WINDOW_MS = 60_000;

export interface Loss {
  readonly song: SongId;
  readonly file: FileId;
  readonly cueTracks: number;
  readonly album: string;
  readonly hasTitleTag: boolean;
  readonly atMs: number;
}

export class RecentLosses {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #bySong = new Map<SongId, Loss[]>();
  #isScanning = false;

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  /** Losses only expire when a scan begins, because a long scan may take hours to reach the renamed file. */
  setScanning(isScanning: boolean): void {
    if (isScanning && !this.#isScanning) {
      const oldestMs = this.#clock.now() - EDIT_WINDOW_MS;
      for (const song of this.#bySong.keys()) this.#keep(song, ({ atMs }) => atMs >= oldestMs);
    }
    this.#isScanning = isScanning;
  }

  add(description: FileDescription, cueTracks: number): void {
    const { song, file, tags } = description;
    const loss = { song, file, cueTracks, album: tags.album, hasTitleTag: hasTitleTag(description) };
    const others = this.#bySong.get(song)?.filter((loss) => loss.file !== file) ?? [];
    this.#bySong.set(song, [...others, { ...loss, atMs: this.#clock.now() }]);
  }

  forget({ song, file }: FileDescription): void {
    this.#keep(song, (loss) => loss.file !== file);
  }

  /** Removes and returns the loss that a new file makes up for, if there is one. Several files with its audio may have
   *  been lost, so the likeliest is taken: the very same file, else one of the same album, else the latest. */
  take({ song, file, tags }: FileDescription): Loss | undefined {
    const losses = this.#bySong.get(song) ?? [];
    const taken =
      losses.find((loss) => loss.file === file) ?? losses.find(({ album }) => album === tags.album) ?? losses.at(-1);
    if (taken) this.#keep(song, (loss) => loss !== taken);
    return taken;
  }

  #keep(song: SongId, isKept: (loss: Loss) => boolean): void {
    const kept = this.#bySong.get(song)?.filter(isKept) ?? [];
    if (kept.length > 0) this.#bySong.set(song, kept);
    else this.#bySong.delete(song);
  }
}
