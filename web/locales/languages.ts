// The list of languages. The picker in Settings, the detection and all formats derive from it.
import type { FirstTexts, LaterTexts, PartialTexts } from './en/types.ts';

export interface Language {
  /** The two-letter code, which is also the name of the language's folder. */
  readonly code: string;
  /** The name in the language itself, so that people can find theirs whatever the page is showing. */
  readonly name: string;
  readonly first?: () => Promise<PartialTexts>;
  /** Texts of the first screen aren't allowed here, because they would arrive too late. */
  readonly later?: () => Promise<PartialTexts & Partial<Record<keyof FirstTexts, never>>>;
}

interface CompleteLanguage extends Language {
  readonly first: () => Promise<FirstTexts>;
  readonly later: () => Promise<LaterTexts>;
}

/** English has nothing to load. As the fallback, it is part of the app. */
export const ENGLISH: Language = { code: 'en', name: 'English' };

export const LANGUAGES: readonly Language[] = [
  ENGLISH,
  {
    code: 'es',
    name: 'Español',
    first: () => import('./es/first.ts'),
    later: () => import('./es/later.ts'),
  } satisfies CompleteLanguage,
];
