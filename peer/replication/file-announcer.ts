// Turns the scanner's changes to paths into changes to `holding` registers, and tells deletions from edits and moves.
// A `holding` register tells the other computers that this one has a file, and describes it.
import type { FileDescription } from '../../lib/music/song.ts';
import type { Clock } from '../../lib/time.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { mostComplete, hasTitleTag } from '../../storage/library/completeness.ts';
import { withFactsOfCopies } from '../../storage/library/facts-of-copies.ts';
import { cueTrackId } from '../../storage/library/entries.ts';
import type { KnownFile, LossCause } from '../../storage/scanner/known-files.ts';
import type { OwnRegisters } from './own-registers.ts';
import { RecentLosses } from './recent-losses.ts';
import { fullerTracks, withTimesStored } from './stored-descriptions.ts';

/** What a path held before and after a change. The file store already reflects it. */
export interface ScanChange extends LossCause {
  readonly before?: KnownFile;
  readonly after?: KnownFile;
}

/** What is announced for a file, taken from all paths that have its bytes. */
interface Shared {
  readonly whole: FileDescription;
  readonly tracks: readonly FileDescription[];
  readonly paths: number;
}

export class FileAnnouncer {
  readonly #files: FileStore;
  readonly #losses: RecentLosses;

  constructor(files: FileStore, clock: Pick<Clock, 'now'>) {
    this.#files = files;
    this.#losses = new RecentLosses(clock);
  }

  setScanning(isScanning: boolean): void {
    this.#losses.setScanning(isScanning);
  }

  async announce({ before, after, ...cause }: ScanChange, registers: OwnRegisters): Promise<void> {
    // `shared` describes the file that the path has now, and `remaining` its former file, if any path still has that.
    const old = before?.description;
    const current = after?.description;
    const shared = current ? await this.#sharedOf(current) : undefined;
    const remaining = old && old.file !== current?.file ? await this.#sharedOf(old) : shared;

    // Both lookups come first, so that a retagged file is announced and withdrawn in one batch.
    if (shared) this.#announceFile(shared, registers);
    if (shared && old?.song !== shared.whole.song) this.#recogniseEdit(shared, registers);
    // Retagging can restore a file that was just deleted, which must not be withdrawn later.
    else if (shared) this.#losses.forget(shared.whole);
    if (!old) return;
    const cueTracks = before?.cue?.tracks.length ?? 0;
    const announced = { song: old.song, file: old.file, cueTracks };
    if (remaining) {
      if (remaining !== shared) this.#announceFile(remaining, registers);
      registers.lostTracks(announced, remaining.tracks.length);
    } else if (shared?.whole.song === old.song) {
      registers.replaced(announced, shared.tracks.length, { isWiped: hasTitleTag(old) && !hasTitleTag(shared.whole) });
    } else if (current && cause.hasGrown) {
      this.#losses.forget(old);
      registers.grew(old, current.song);
      for (const [i, track] of before?.cue?.tracks.entries() ?? [])
        registers.grew(track, cueTrackId(current.song, i + 1));
    } else {
      this.#losses.add(old, cueTracks);
      await registers.lost(old, cueTracks, cause);
    }
  }

  #announceFile({ whole, tracks }: Shared, registers: OwnRegisters): void {
    for (const description of [whole, ...tracks]) registers.found(description);
  }

  /** A new file may be one that was just reported as deleted. A further copy of a known file is not. */
  #recogniseEdit({ whole, tracks, paths }: Shared, registers: OwnRegisters): void {
    const loss = paths === 1 ? this.#losses.take(whole) : undefined;
    if (!loss || loss.file === whole.file) return;
    registers.replaced(loss, tracks.length, { isWiped: loss.hasTitleTag && !hasTitleTag(whole) });
  }

  async #sharedOf({ file }: FileDescription): Promise<Shared | undefined> {
    const copies = await this.#files.copiesOf(file);
    const descriptions = copies.flatMap(({ description }) => description ?? []);
    const whole = mostComplete(descriptions);
    const tracks = copies.map(({ cue }) => cue?.tracks ?? []).reduce(fullerTracks, []);
    return (
      whole && { whole: withFactsOfCopies(withTimesStored(whole, copies), descriptions), tracks, paths: copies.length }
    );
  }
}
