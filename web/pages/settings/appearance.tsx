// This browser's theme and language, and the way to the keyboard shortcuts.
import type { VNode } from 'preact';
import { store, stored } from '../../api/stored.ts';
import { chosenTheme } from '../../state/theme.ts';
import { Choice } from '../../components/forms/choice.tsx';
import { Section } from '../../components/forms/section.tsx';
import { Icon } from '../../components/icon.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { chosenLanguage, LANGUAGE_KEY } from '../../locales/language.ts';
import { LANGUAGES } from '../../locales/languages.ts';
import { settings as words } from '../../locales/later-texts.ts';
import { reopen } from '../../storage/address.ts';
import { PLAYER_KEY } from '../../storage/launch.ts';
import { showKeys } from '../../widgets/layout/keys.tsx';

const THEMES = [
  ['device', words.device],
  ['light', words.day],
  ['dark', words.night],
] as const;

/** Reloads the page, because modules read their texts when they load. */
function chooseLanguage(code: string): void {
  store(LANGUAGE_KEY, code);
  reopen();
}

export const Appearance = (): VNode => (
  <Section worksOffline id="look" title={words.look}>
    <Choice
      label={words.lookMore}
      value={chosenTheme.value}
      options={THEMES}
      onChange={(theme) => (chosenTheme.value = theme)}
    />
    <Choice<string>
      id="language"
      label={words.language}
      value={chosenLanguage ?? ''}
      options={[['', words.automatic], ...LANGUAGES.map(({ code, name }) => [code, name] as const)]}
      isDisabled={lacksComputer({ worksOffline: stored(PLAYER_KEY) !== null })}
      onChange={chooseLanguage}
    />
  </Section>
);

/** A browser can't tell whether there is a keyboard, but devices with a mouse or a trackpad have one. */
export const Keys = (): VNode | null =>
  matchMedia('(any-pointer: fine)').matches ? (
    <section id="keys" class="setting-entry">
      <button type="button" class="setting-opener" onClick={showKeys}>
        {words.keys}
        <Icon name="down" />
      </button>
    </section>
  ) : null;
