// The settings for the theme and the keyboard shortcuts.
import { showKeys } from '../../widgets/layout/keys.tsx';
import { type Theme as Choice, chosenTheme } from '../../api/theme.ts';
import { Button } from '../../components/controls.tsx';
import { Section } from '../../components/forms/section.tsx';
import { settings as words } from '../../locales/later-texts.ts';

const LOOKS: readonly (readonly [Choice, string])[] = [
  ['device', words.device],
  ['light', words.day],
  ['dark', words.night],
];

export const Appearance = () => (
  <Section worksOffline id="look" title={words.look}>
    <fieldset class="line wrap">
      <legend class="unseen">{words.lookMore}</legend>
      {LOOKS.map(([value, name]) => (
        <label key={value} class="chip">
          <input
            type="radio"
            name="look"
            checked={chosenTheme.value === value}
            onChange={() => (chosenTheme.value = value)}
          />
          {name}
        </label>
      ))}
    </fieldset>
  </Section>
);

/** A phone has no keys. */
export const Keys = () => (
  <div class="wide">
    <Section worksOffline id="keys" title={words.keys} about={words.keysMore}>
      <Button onClick={showKeys}>{words.showKeys}</Button>
    </Section>
  </div>
);
