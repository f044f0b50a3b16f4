// The release day, which orders the albums of one year.

export interface ReleaseDates {
  /** 'YYYY[-MM[-DD]]', like the other. */
  readonly releaseDate?: string | undefined;
  readonly originalReleaseDate?: string | undefined;
}

const DAYS_PER_MONTH_MAX = 31;

/** A number that grows with the month and the day, and is 0 if only the year is known. The date of a reissue in
 *  another year doesn't count. */
export function releaseDayIn(year: number, { originalReleaseDate, releaseDate }: ReleaseDates): number {
  const date = [originalReleaseDate, releaseDate].find((each) => each?.startsWith(`${year}-`)) ?? '';
  const [, month = 0, day = 0] = date.split('-').map((part) => Number(part) || 0);
  return month * (DAYS_PER_MONTH_MAX + 1) + day;
}
