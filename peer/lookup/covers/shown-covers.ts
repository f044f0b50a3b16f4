// Tells the library which of the covers that were found online to show: all that nobody has rejected.
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { FoundCover } from '../../user-data/lookup.ts';
import type { People } from '../../user-data/user-data.ts';

export interface ShownCoversOptions {
  readonly people: Pick<People, 'lookup'>;
  readonly catalog: Pick<Catalog, 'showFoundCovers'>;
}

export class ShownCovers {
  readonly #options: ShownCoversOptions;
  #sources = new Map<string, FoundCover>();

  constructor(options: ShownCoversOptions) {
    this.#options = options;
  }

  update(): void {
    const { people, catalog } = this.#options;
    const rejected = people.lookup.rejectedCovers();
    const shown = [...people.lookup.foundCovers()].filter(([album]) => !rejected.has(album));
    this.#sources = new Map(shown.map(([, found]) => [found.cover, found]));
    catalog.showFoundCovers(new Map(shown.map(([album, { cover }]) => [album, cover])));
  }

  sourceOf(cover: string): FoundCover | undefined {
    return this.#sources.get(cover);
  }
}
