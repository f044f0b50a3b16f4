// Plays and likes that no computer has confirmed yet. Each has its own key in `localStorage`, which is written at once, so
// neither a second tab nor closing the page loses one.

export type Report =
  | { readonly kind: 'plays' | 'skips'; readonly song: string; readonly listenedMs: number; readonly at: number }
  | {
      readonly kind: 'songs' | 'albums' | 'artists';
      readonly ids: readonly string[];
      readonly starred: boolean;
      readonly at: number;
    };

export class Outbox {
  readonly #prefix: string;

  /** @param store the name of the person's `DownloadStore` */
  constructor(store: string) {
    this.#prefix = `unsent/${store}/`;
  }

  /** @throws if the browser's storage is full */
  add(report: Report): void {
    localStorage.setItem(this.#keyOf(report), JSON.stringify(report));
  }

  remove(report: Report): void {
    localStorage.removeItem(this.#keyOf(report));
  }

  /** The oldest first. */
  all(): Report[] {
    return Object.keys(localStorage)
      .filter((key) => key.startsWith(this.#prefix))
      .flatMap((key) => (JSON.parse(localStorage.getItem(key) ?? 'null') as Report | null) ?? [])
      .sort((a, b) => a.at - b.at);
  }

  #keyOf(report: Report): string {
    return `${this.#prefix}${report.at}/${report.kind}/${'song' in report ? report.song : report.ids[0]}`;
  }
}
