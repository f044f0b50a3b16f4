// The language setting of this browser.
import { chooseLanguage, chosenLanguage, type Language } from '../../i18n/language.ts';
import { Part } from '../../components/forms/part.tsx';
import { page as words } from '../../settings/words/page.ts';

/** Each language is named in itself, so that people can find theirs whatever the page is showing. */
const CHOICES: readonly (readonly [Language | undefined, string])[] = [
  [undefined, words.automatic],
  ['en', 'English'],
  ['es', 'Español'],
];

export const LanguageSetting = () => (
  <Part id="language" title={words.language} about={words.languageMore}>
    <fieldset class="line wrap">
      <legend class="unseen">{words.language}</legend>
      {CHOICES.map(([value, name]) => (
        <label key={name} class="chip" lang={value}>
          <input
            type="radio"
            name="language"
            checked={chosenLanguage === value}
            onChange={() => chooseLanguage(value)}
          />
          {name}
        </label>
      ))}
    </fieldset>
  </Part>
);
