// Rules for browsing that a computer and the web app's downloads share.

/** How many covers stand for a genre. */
export const GENRE_COVERS = 3;

/** The first year of a year's decade. */
export const decadeOf = (year: number): number => year - (year % 10);
