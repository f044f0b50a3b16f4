// Recognises a decade in a search, in English or Spanish.

const DECADE = /^(the |(?:los |a[ñn]os |d[eé]cada de )+)?['’‘]?(1\d|20)?(\d0)(['’]?s)?$/;

/** The first year of the decade that the words name. A bare number is a year or a title. */
export function decadeIn(words: string): number | undefined {
  const [, lead, century, tens, plural] = DECADE.exec(words.normalize().toLowerCase().replace(/\s+/g, ' ')) ?? [];
  if (!lead && !plural) return undefined;
  return Number(`${century ?? (Number(tens) < 30 ? 20 : 19)}${tens}`);
}
