// Stores name a guest in the title, and taggers in the artist. Both spellings are one track if they name the same people.
import { plainName } from '../../../lib/music/names.ts';
import { hashOf } from '../names.ts';
import type { Row } from '../table/row.ts';

const BRACKETED_GUESTS = /[([](?:feat|ft|featuring)\b([^()[\]]+)[)\]]/i;
/** Ends before a version, as in "Rope feat. Sam (Live)" or "Rope feat. Sam - Remix". */
const TRAILING_GUESTS = /\s(?:feat|ft|featuring)\b(.+?)(?=[([]| - |$)/i;
const BETWEEN_PERFORMERS = /[,;/&]| and |\b(?:feat|ft|featuring)\b/i;

const guestsIn = (title: string): RegExpExecArray | null => BRACKETED_GUESTS.exec(title) ?? TRAILING_GUESTS.exec(title);

export function titleWithoutGuests(title: string): string {
  const guests = guestsIn(title);
  return guests ? title.replace(guests[0], '').trim() || title : title;
}

/** Like `titleHash`, which must keep the guests because album ids are derived from it. */
export const bareTitleHash = (song: Row): number =>
  song.is('guestInTitle') ? hashOf(plainName(titleWithoutGuests(song.title))) | 0 : song.titleHash;

function performersOf({ title, credit }: Row): string {
  const names = [credit.text, ...credit.names, guestsIn(title)?.[1] ?? ''].flatMap((text) =>
    text.split(BETWEEN_PERFORMERS),
  );
  const plain = names.map((name) => plainName(name.replace(/^[.\s]+/, '').trim()));
  return [...new Set(plain.filter((name) => name !== ''))].sort().join('\0');
}

const titlesDifferInGuests = (a: Row, b: Row): boolean =>
  a.titleHash !== b.titleHash && bareTitleHash(a) === bareTitleHash(b);

/** Whether the titles differ only in where, or how, the same guests are credited. */
export const creditSameGuests = (a: Row, b: Row): boolean =>
  titlesDifferInGuests(a, b) && performersOf(a) === performersOf(b);

/** Whether the titles tell a duet from the solo version, or from a duet with someone else. */
export const creditOtherGuests = (a: Row, b: Row): boolean =>
  titlesDifferInGuests(a, b) && performersOf(a) !== performersOf(b);
