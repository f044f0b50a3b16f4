// Recognises a decade in a search, in English or Spanish.

const DECADE = /^(the |(?:los |a[ñn]os |d[eé]cada de )+)?['’‘]?(1\d|20)?(\d0)(['’]?s)?$/;
/** Without a century, "20s" means the 2020s, and "30s" the 1930s. */
const FIRST_DECADE_IN_1900S = 30;

/** The first year of the decade that the words name. A bare number is a year or a title. */
export function decadeIn(words: string): number | undefined {
  const [, lead, century, tens, plural] = DECADE.exec(words.normalize().toLowerCase().replace(/\s+/g, ' ')) ?? [];
  if (!lead && !plural) return undefined;
  return Number(`${century ?? (Number(tens) < FIRST_DECADE_IN_1900S ? 20 : 19)}${tens}`);
}
