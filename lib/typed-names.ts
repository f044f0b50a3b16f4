// Names that people type. The same word from two keyboards has to be one name, or a household has two of everything. So
// one form is shown (Unicode's NFC, with single spaces), and another one compared (in lower case).
import { PeerError } from './errors.ts';

/** Characters that no name has: controls break lines of a terminal, and UTF-8 cannot hold half a character. */
const REFUSED = /[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]/u;

export interface NameOptions {
  /** As in "a playlist's name". */
  readonly what: string;
  readonly charactersMax: number;
}

/** Composes letters and accents, and makes one space of any white space. */
export const folded = (text: string): string => text.normalize('NFC').trim().replace(/\s+/gu, ' ');

/** Checks a name and returns the form that is shown.
 *  @throws PeerError BAD_USAGE when it is empty, too long or holds what is no character of a text */
export function typedName(text: string, { what, charactersMax }: NameOptions): string {
  // A text that is far too long is refused as it is, because composing it would take time.
  const name = text.length > 4 * charactersMax ? text : folded(text);
  if (name === '') throw new PeerError('BAD_USAGE', `${what} is empty`, { reason: 'invalidName' });
  if (name.length > charactersMax)
    throw new PeerError('BAD_USAGE', `${what} can have at most ${charactersMax} characters`, {
      reason: 'tooLong',
      values: { max: charactersMax },
    });
  if (REFUSED.test(name))
    throw new PeerError('BAD_USAGE', `${what} can only contain printable characters`, { reason: 'invalidName' });
  return name;
}

/** The form that is compared. Takes a name as `typedName` or `folded` returns it. */
export const comparable = (name: string): string => name.toLowerCase().normalize('NFC');

/** What status puts at the end of a name that its table has no room for. */
const CUT = '…';
const ID_CHARACTERS_LEAST = 4;

/** Whether somebody means a computer or a disk: by its name, or by the start of its id. */
export function isMeant({ id, name }: { readonly id: string; readonly name: string }, asked: string): boolean {
  if (asked.length >= ID_CHARACTERS_LEAST && id.startsWith(asked.toLowerCase())) return true;
  const typed = comparable(asked);
  const isCut = typed.endsWith(CUT) && typed !== CUT;
  return isCut ? comparable(name).startsWith(typed.slice(0, -CUT.length)) : comparable(name) === typed;
}

/** Characters that look like a space without being white space: Hangul fillers and the empty Braille pattern. */
const BLANK = /[\u115f\u1160\u2800\u3164\uffa0]/gu;
const INVISIBLE = /[\p{Default_Ignorable_Code_Point}\ufff9-\ufffb]/gu;

/** The form in which two names look the same. It is never stored, because emoji and Persian need their joiners. */
export const visibleForm = (name: string): string =>
  comparable(folded(name.replace(BLANK, ' ').replace(INVISIBLE, '')));

/** The profile that all browsers share until they choose a name. */
export const UNNAMED_PROFILE = 'Guest';
/** The name under which a party's queue and plays are stored. */
export const PARTY_PROFILE = 'the party';
