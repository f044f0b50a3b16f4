// The settings for the theme and the keyboard shortcuts.
import { showKeys } from '../../widgets/layout/keys.tsx';
import { type Look as Choice, look } from '../../api/look.ts';
import { Button } from '../../components/controls.tsx';
import { Part } from '../../components/forms/part.tsx';
import { settings as words } from '../../locales/later-texts.ts';

const LOOKS: readonly (readonly [Choice, string])[] = [
  ['device', words.device],
  ['light', words.day],
  ['dark', words.night],
];

export const Look = () => (
  <Part id="look" title={words.look}>
    <fieldset class="line wrap">
      <legend class="unseen">{words.lookMore}</legend>
      {LOOKS.map(([value, name]) => (
        <label key={value} class="chip">
          <input type="radio" name="look" checked={look.value === value} onChange={() => (look.value = value)} />
          {name}
        </label>
      ))}
    </fieldset>
  </Part>
);

/** A phone has no keys. */
export const Keys = () => (
  <div class="wide">
    <Part id="keys" title={words.keys} about={words.keysMore}>
      <Button onClick={showKeys}>{words.showKeys}</Button>
    </Part>
  </div>
);
