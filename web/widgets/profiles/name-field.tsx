// Asks for a name, on a network without logins.
import { hasName, profile } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { nameField as words } from '../../locales/texts.ts';

const CHARACTERS_MAX = 32;

interface NameFieldProps {
  readonly onName: (name: string) => void;
  /** Also saves when the field loses the focus. */
  readonly savesOnBlur?: boolean;
  /** Starts empty, for adding a person. */
  readonly isNew?: boolean;
  readonly hasFocus?: boolean;
}

export const NameField = ({ onName, savesOnBlur = false, isNew = false, hasFocus = false }: NameFieldProps) => (
  <form
    class="line"
    onChange={({ currentTarget }) => savesOnBlur && currentTarget.requestSubmit()}
    onSubmit={(event) => {
      event.preventDefault();
      const name = String(new FormData(event.currentTarget).get('name')).trim();
      if (name !== '') onName(name);
    }}
  >
    <label class="field">
      <input
        name="name"
        autofocus={hasFocus}
        aria-label={words.yourName}
        placeholder={isNew && hasName.value ? words.newName : words.yourName}
        defaultValue={hasName.value && !isNew ? profile.value : ''}
        maxLength={CHARACTERS_MAX}
        autocomplete="nickname"
        dir="auto"
      />
    </label>
    <IconButton type="submit" icon="check" label={words.save} />
  </form>
);
