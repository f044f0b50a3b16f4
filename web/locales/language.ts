// Chooses the language of the page, loads its texts, and fills their gaps with English.
import type { PartialTexts } from './en/types.ts';
import { ENGLISH, type Language, LANGUAGES } from './languages.ts';

/** The key in `localStorage` that holds the language chosen in Settings. */
export const LANGUAGE_KEY = 'language';

const byCode = (code: string | null): Language | undefined => LANGUAGES.find((each) => each.code === code);

function storedLanguage(): Language | undefined {
  try {
    return byCode(localStorage.getItem(LANGUAGE_KEY));
  } catch {
    // The browser may forbid storage.
    return undefined;
  }
}

const chosen = storedLanguage();
const preferred = chosen ?? navigator.languages.map((tag) => byCode(tag.slice(0, 2))).find(Boolean) ?? ENGLISH;

/** The code of the language chosen in Settings, or undefined to follow the browser. */
export const chosenLanguage = chosen?.code;

/** The code of the language that the page shows. It stays English if the preferred language fails to load. */
export let language = ENGLISH.code;

const translated: PartialTexts = {};
let loadingLater: Promise<void> | undefined;

/** Never rejects. */
export async function loadFirstTexts(): Promise<void> {
  try {
    Object.assign(translated, await preferred.first?.());
    language = preferred.code;
  } catch (error) {
    console.warn(error);
  }
}

/** Never rejects. After a failure, the pages that load later are in English. */
export async function loadLaterTexts(): Promise<void> {
  loadingLater ??= preferred.later?.().then((texts) => void Object.assign(translated, texts), console.warn);
  await loadingLater;
}

const isGroup = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function merge(english: unknown, translation: unknown): unknown {
  if (!isGroup(english) || !isGroup(translation)) return translation ?? english;
  const keys = Object.keys({ ...english, ...translation });
  return Object.fromEntries(keys.map((key) => [key, merge(english[key], translation[key])]));
}

/** Replaces each English text that has a loaded translation. */
export const translate = <T extends PartialTexts>(english: T): T => merge(english, translated) as T;
