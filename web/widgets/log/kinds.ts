// Kinds of events that the log can be narrowed to. Kinds of newer versions are in none of them, and are not asked for.
import { type KindName, USER_DATA_KINDS } from '../../../lib/user-data/kinds.ts';

const logged = (...names: readonly KindName[]): string[] => names.flatMap((name) => [...USER_DATA_KINDS[name].logged]);

export const CHOICES = {
  playlists: logged('playlists'),
  listening: logged('plays').filter((kind) => kind !== 'skip'),
  loved: logged('stars', 'ratings', 'hidden'),
  corrections: logged('corrections'),
  jobs: ['election', 'handover', 'forget'],
  settings: ['setting', ...logged('profiles', 'accounts')],
} as const;

export type Choice = keyof typeof CHOICES;

const isChoice = (text: string | undefined): text is Choice => text !== undefined && Object.hasOwn(CHOICES, text);

/** Kinds to ask for, as the address of the log takes them. */
export const kindsOf = (choice?: string): string =>
  (isChoice(choice) ? CHOICES[choice] : Object.values(CHOICES).flat()).join(',');
