// Plays, likes and playlist additions that no computer has confirmed yet. Each has its own key in `localStorage`, which
// is written at once, so neither a second tab nor closing the page loses one.
import type { SongJson } from '../../lib/api/songs.ts';

/** Each song has its own addition, so that a song that has left the library doesn't take others with it. */
export interface Addition {
  readonly kind: 'addition';
  readonly playlist: { readonly id: string; readonly name: string };
  /** The id of the new item, by which computers recognise a repeat. */
  readonly item: string;
  readonly track: SongJson;
  readonly at: number;
}

export type Report =
  | Addition
  | { readonly kind: 'plays' | 'skips'; readonly song: string; readonly listenedMs: number; readonly at: number }
  | {
      readonly kind: 'songs' | 'albums' | 'artists';
      readonly ids: readonly string[];
      readonly starred: boolean;
      readonly at: number;
    };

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

  #keyOf(report: Report): string {
    if (report.kind === 'addition') return this.#additionPrefix + report.item;
    return `${this.#prefix}${report.at}/${report.kind}/${'song' in report ? report.song : report.ids[0]}`;
  }
}
