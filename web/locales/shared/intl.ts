// Numbers and plurals of a language. Each language folder binds its own, so that an English fallback text keeps
// English plural rules on a page in another language.

/** A text for each plural category that the language has. A missing category uses `other`. */
type PluralForms = Partial<Record<Intl.LDMLPluralRule, string>> & { readonly other: string };

/** A time today, or else a date. A sentence needs different words before each. */
export interface Moment {
  readonly text: string;
  readonly isTime: boolean;
}

interface LanguageIntl {
  /** The browser's regional variant of the language, such as 'en-GB', if it has one. */
  readonly locale: string;
  readonly number: (value: number) => string;
  readonly plural: (count: number, forms: PluralForms) => string;
  /** Returns a function that writes a count with its noun: '1 song', '2,000 songs'. */
  readonly counted: (nouns: PluralForms) => (count: number) => string;
}

export function intlFor(language: string): LanguageIntl {
  const locale = navigator.languages.find((tag) => tag.startsWith(language)) ?? language;
  const numbers = new Intl.NumberFormat(locale);
  const rules = new Intl.PluralRules(language);
  const number = (value: number): string => numbers.format(value);
  const plural = (count: number, forms: PluralForms): string => forms[rules.select(count)] ?? forms.other;
  return { locale, number, plural, counted: (nouns) => (count) => `${number(count)} ${plural(count, nouns)}` };
}
