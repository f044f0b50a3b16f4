// Kinds of events that the log can be narrowed to. Kinds of newer versions are in none of them, and are not asked for.

export const CHOICES = {
  playlists: ['playlist', 'item'],
  listening: ['play', 'skip'],
  loved: ['star', 'rating', 'hidden'],
  corrections: ['correction'],
  jobs: ['election', 'handover', 'forget'],
  settings: ['setting', 'profile', 'account', 'removed', 'password', 'app'],
} as const;

export type Choice = keyof typeof CHOICES;

const isChoice = (text: string | undefined): text is Choice => text !== undefined && Object.hasOwn(CHOICES, text);

/** Kinds to ask for, as the address of the log takes them. */
export const kindsOf = (choice?: string): string =>
  (isChoice(choice) ? CHOICES[choice] : Object.values(CHOICES).flat()).join(',');
