// Formats dates for music apps.
const YEAR_10000 = Date.UTC(10_000, 0);
const DAY_MS = 24 * 60 * 60_000;
/** More days than most libraries have dates on. */
const DAYS_KEPT_MAX = 4_096;

/** Caches the text of each day. Every song in a response has a date, and `toISOString` takes as long as all the song's
 *  other fields together. */
const days = new Map<number, string>();

function dayShown(day: number): string {
  let text = days.get(day);
  if (text === undefined) {
    if (days.size >= DAYS_KEPT_MAX) days.clear();
    days.set(day, (text = new Date(day * DAY_MS).toISOString().slice(0, -'00:00:00.000Z'.length)));
  }
  return text;
}

const twoDigits = (value: number): string => (value < 10 ? `0${value}` : `${value}`);

/** ISO 8601, with the three decimals that some apps insist on. */
export function toSubsonicDate(time: number): string {
  // A date from the year 10000 on has no four-digit year, so 1970 is sent instead.
  const ms = time < YEAR_10000 ? Math.trunc(time) : 0;
  const day = Math.floor(ms / DAY_MS);
  const inDay = ms - day * DAY_MS;
  const hours = twoDigits(Math.floor(inDay / 3_600_000));
  const minutes = twoDigits(Math.floor(inDay / 60_000) % 60);
  const seconds = twoDigits(Math.floor(inDay / 1_000) % 60);
  return `${dayShown(day)}${hours}:${minutes}:${seconds}.${String(inDay % 1_000).padStart(3, '0')}Z`;
}
