// Rules for browsing that a computer and the web app's downloads share.

/** How many covers stand for a genre or a decade. */
export const GENRE_COVERS = 3;

/** The first year of a year's decade. */
export const decadeOf = (year: number): number => year - (year % 10);

/** Tags also have years such as 0, 97 or 9999, which belong to no decade. */
export const isDecade = (year: number): boolean => year >= 1000 && year < 3000 && decadeOf(year) === year;

interface Decade {
  readonly decade: number;
  albums: number;
  readonly covers: string[];
}

/** The decades of some albums, the latest first, each with its first covers. */
export function decadesOf(albums: Iterable<{ readonly year: number; readonly cover: string | null }>): Decade[] {
  const decades = new Map<number, Decade>();
  for (const album of albums) {
    const decade = decadeOf(album.year);
    const found = decades.get(decade) ?? { decade, albums: 0, covers: [] };
    decades.set(decade, found);

    found.albums += 1;
    const cover = found.covers.length < GENRE_COVERS && album.cover;
    if (cover && !found.covers.includes(cover)) found.covers.push(cover);
  }
  return [...decades.values()].filter(({ decade }) => isDecade(decade)).sort((a, b) => b.decade - a.decade);
}
