// Plays, likes and playlist additions that no computer has confirmed yet. Each has its own key in `localStorage`, which
// is written at once, so neither a second tab nor closing the page loses one.
import type { SongJson } from '../../lib/api/songs.ts';

/** Each song has its own addition, so that a song that has left the library doesn't take others with it. */
export interface Addition {
  readonly kind: 'addition';
  readonly playlist: { readonly id: string; readonly name: string; readonly createdAtMs?: number };
  /** The id of the new item, by which computers recognise a repeat. */
  readonly item: string;
  readonly track: SongJson;
  readonly at: number;
}

type Change =
  | Addition
  | { readonly kind: 'plays' | 'skips'; readonly song: string; readonly listenedMs: number; readonly at: number }
  | {
      readonly kind: 'songs' | 'albums' | 'artists';
      readonly ids: readonly string[];
      readonly starred: boolean;
      readonly at: number;
    };

/** A report from before a rebuild is marked as taken over, and waits until its song or playlist is restored. */
export type Report = Change & { readonly isTakenOver?: boolean };

export class Outbox {
  readonly #prefix: string;
  /** Releases 0.4 and 0.5 take everything under the other prefix for a play or a like. */
  readonly #additionPrefix: string;

  /** @param store the name of the person's `DownloadStore` */
  constructor(store: string) {
    this.#prefix = `unsent/${store}/`;
    this.#additionPrefix = `unsent-additions/${store}/`;
  }

  /** @throws if the browser's storage is full */
  add(report: Report): void {
    localStorage.setItem(this.#keyOf(report), JSON.stringify(report));
  }

  remove(report: Report): void {
    localStorage.removeItem(this.#keyOf(report));
  }

  has(report: Report): boolean {
    return localStorage.getItem(this.#keyOf(report)) !== null;
  }

  /** The oldest first. */
  all(): Report[] {
    return Object.keys(localStorage)
      .filter((key) => key.startsWith(this.#prefix) || key.startsWith(this.#additionPrefix))
      .flatMap((key) => (JSON.parse(localStorage.getItem(key) ?? 'null') as Report | null) ?? [])
      .sort((a, b) => a.at - b.at);
  }

  additions(): Addition[] {
    return this.all().filter((report) => report.kind === 'addition');
  }

  /** Marks every report as taken over, after moving in those of `other`. */
  takeOver(other: Outbox, playlists: readonly Addition['playlist'][]): void {
    const created = new Map(playlists.map(({ id, createdAtMs }) => [id, createdAtMs]));
    const likes = new Map<string, Report>();
    for (const original of [...this.all(), ...other.all()]) {
      const report = { ...original, isTakenOver: true };
      if (report.kind === 'addition')
        report.playlist = { createdAtMs: created.get(report.playlist.id), ...report.playlist };
      if (!('ids' in report)) this.add(report);
      // Songs come back one by one, so each gets its own report, with only its latest like or unlike.
      for (const id of 'ids' in report ? [...report.ids].reverse() : []) {
        const [earlier, like] = [likes.get(id), { ...report, ids: [id] }];
        if (earlier) this.remove(earlier);
        this.add(like);
        likes.set(id, like);
      }
      other.remove(original);
    }
  }

  #keyOf(report: Report): string {
    if (report.kind === 'addition') return this.#additionPrefix + report.item;
    return `${this.#prefix}${report.at}/${report.kind}/${'song' in report ? report.song : report.ids[0]}`;
  }
}
