// Tells a disc's own title from a label that only numbers it.

const NUMBER = '\\d{1,3}(?: ?(?:/|of) ?\\d{1,3})?|one|two|three|four|five|six|[ivx]{1,4}';
const DISC = `(?:cd|dis[ck]|disco|disque|lp|dvd)(?:\\d{1,3}|[ .#]+(?:${NUMBER}))`;
const SIDE = `(?:side|seite|cara|lado|face) (?:[a-z]|${NUMBER})`;
const LABEL = new RegExp(`^(?:(?:${DISC}|${SIDE})(?:$|\\s*[:.,]\\s*|\\s+[-–]\\s+))+`, 'i');

/** "Harbour Nights" for "Disc 2: Harbour Nights", and nothing for "Disc 2" or "Side A". */
export const ownDiscTitle = (title = ''): string => title && title.replace(LABEL, '');
