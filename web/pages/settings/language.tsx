// The language setting of this browser.
import { store, stored } from '../../api/stored.ts';
import { chosenLanguage, LANGUAGE_KEY } from '../../locales/language.ts';
import { LANGUAGES } from '../../locales/languages.ts';
import { Section } from '../../components/forms/section.tsx';
import { settings as words } from '../../locales/later-texts.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { reopen } from '../../storage/address.ts';
import { PLAYER_KEY } from '../../storage/launch.ts';

const CHOICES = [{ code: undefined, name: words.automatic }, ...LANGUAGES];

/** Reloads the page, because modules read their texts when they load. */
function chooseLanguage(code: string | undefined): void {
  store(LANGUAGE_KEY, code ?? '');
  reopen();
}

export const LanguageSetting = () => (
  <Section worksOffline id="language" title={words.language} about={words.languageMore}>
    <fieldset class="line wrap" disabled={lacksComputer({ worksOffline: stored(PLAYER_KEY) !== null })}>
      <legend class="unseen">{words.language}</legend>
      {CHOICES.map(({ code, name }) => (
        <label key={name} class="chip" lang={code}>
          <input type="radio" name="language" checked={chosenLanguage === code} onChange={() => chooseLanguage(code)} />
          {name}
        </label>
      ))}
    </fieldset>
  </Section>
);
