// Follows the positions that a player reports in one song, and decides when to save the place. A player that reports
// none leaves the place where it was.
import type { SongJson } from '../../lib/api/songs.ts';
import { RENEWAL_MS } from '../../lib/playback/follower.ts';
import { recordingOfSong } from '../../lib/playback/known-progress.ts';
import { placeLeft } from '../../lib/playback/playhead.ts';
import { hasPlace, START_MS } from '../../lib/playback/resumable.ts';
import { type Millis, systemClock, type WallClock } from '../../lib/time.ts';
import type { Places } from './places.ts';

export type PlaceStore = Pick<Places, 'save' | 'startOf'>;

export class PlaceInSong {
  readonly #song: SongJson;
  readonly #startMs: Millis;
  readonly #places: PlaceStore;
  #heard: { readonly positionMs: Millis; readonly at: WallClock } | undefined;
  /** True if the player began well before the position that it was asked for. */
  #hasMissedStart = false;
  #saved: { readonly positionMs: Millis; readonly isStored: Promise<boolean> } | undefined;

  constructor(song: SongJson, startMs: Millis, places: PlaceStore) {
    this.#song = song;
    this.#startMs = startMs;
    this.#places = places;
  }

  isAt(positionMs: Millis): void {
    if (!this.#heard) this.#hasMissedStart = positionMs < this.#startMs - START_MS;
    this.#heard = { positionMs, at: systemClock.wall() };
    if (!this.#saved || Math.abs(positionMs - this.#saved.positionMs) >= RENEWAL_MS) this.save({ isLeaving: false });
  }

  /** @param how.isLeaving whether the listener is going on to another song */
  save(how: { readonly isLeaving: boolean }): void {
    const recording = recordingOfSong(this.#song);
    if (!this.#heard || this.#hasMissedStart || !hasPlace(recording)) return;

    const { positionMs, at } = this.#heard;
    const place = placeLeft({ recording, positionMs, playing: true, isHeard: true }, how);
    if (!place || (positionMs === this.#saved?.positionMs && !place.isOver)) return;
    this.#saved = { positionMs, isStored: this.#places.save(place, at) };
  }

  /** Whether the person has listened elsewhere since this player was paused. Never rejects. */
  async isOutdated(): Promise<boolean> {
    const saved = this.#saved;
    if (!saved || !(await saved.isStored)) return false;

    const { positionMs } = saved;
    const start = await this.#places.startOf(this.#song, { kind: 'resumes', positionMs }).catch(() => undefined);
    const isElsewhere = start && (start.instead !== undefined || Math.abs(start.positionMs - positionMs) > START_MS);
    return isElsewhere === true;
  }
}
