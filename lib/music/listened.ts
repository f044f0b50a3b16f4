// Measures how much of a song was heard, by sampling the playback position. Seeks and pauses don't count as listening.

/** The position may advance this much more than the time between two samples before that counts as a seek, because
 *  the audio's clock and the page's clock differ. */
const SLACK_SECONDS = 2;

export class ListeningTime {
  #position = 0;
  #at = 0;

  /** Call this when playback starts, or continues after a pause, a seek or buffering.
   *  @param position the position in the song, in seconds
   *  @param at the time in seconds, on any clock that keeps running */
  from(position: number, at: number): void {
    this.#position = position;
    this.#at = at;
  }

  /** Takes a sample. @returns the seconds that were heard since the previous one */
  to(position: number, at: number): number {
    const moved = position - this.#position;
    const passed = at - this.#at;
    this.from(position, at);
    return moved > 0 && moved <= passed + SLACK_SECONDS ? moved : 0;
  }
}
