// Finds out how much of a song was heard, by looks at its position. Jumps and pauses are not heard.

/** Steps may be longer by this than the time between two looks: the clocks of the sound and of the page differ. */
const SLACK_SECONDS = 2;

export class ListeningTime {
  #position = 0;
  #at = 0;

  /** The sound begins, or goes on after a pause, a jump or a wait.
   *  @param position seconds of the song
   *  @param at seconds of any clock that runs on */
  from(position: number, at: number): void {
    this.#position = position;
    this.#at = at;
  }

  /** @returns seconds that were heard since the last look */
  to(position: number, at: number): number {
    const moved = position - this.#position;
    const passed = at - this.#at;
    this.from(position, at);
    return moved > 0 && moved <= passed + SLACK_SECONDS ? moved : 0;
  }
}
