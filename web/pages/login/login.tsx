// The login page. It only suggests names that were used on this device, so that strangers can't list the accounts.
import { useSignal } from '@preact/signals';
import { errorMessage } from '../../components/error-message.ts';
import { recentNames, rememberName } from '../../api/recent-names.ts';
import { logIn } from '../../api/session.ts';
import { Icon } from '../../components/icon.tsx';
import { hueOf } from '../../components/hue.ts';
import { JoiningBanner } from '../../widgets/layout/indexing-banner.tsx';
import './login.css';
import { login as words } from '../../locales/texts.ts';
import { command } from '../../../lib/system/command.ts';

const Door = ({
  name,
  text,
  isChosen,
  onChoose,
}: {
  /** Null for the door of a name that is typed. */
  readonly name: string | null;
  readonly text: string;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}) => (
  <label class="door">
    <b dir="auto">{text}</b>
    <input class="unseen" type="radio" name="door" checked={isChosen} onChange={onChoose} />
    <span class="door-leaf" style={{ '--hue': name === null ? 195 : hueOf(name) }}>
      {name === null ? <Icon name="more" /> : [...name][0]?.toUpperCase()}
    </span>
  </label>
);

export function Login() {
  const names = recentNames();
  const chosen = useSignal<string | null>(names[0] ?? null);
  const trouble = useSignal('');
  const isAsking = useSignal(false);
  const enter = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    const name = chosen.value ?? String(form.get('name')).trim();
    isAsking.value = true;
    trouble.value = '';
    try {
      await logIn(name, String(form.get('password')));
      rememberName(name);
    } catch (error) {
      trouble.value = errorMessage(error);
      isAsking.value = false;
    }
  };
  return (
    <main class="porch">
      <h1>{words.title}</h1>
      <div class="porch-house night">
        <div class="porch-roof" />
        <fieldset class="porch-front">
          <legend class="unseen">{words.who}</legend>
          {[...names, null].map((name) => (
            <Door
              key={name ?? ''}
              name={name}
              text={name ?? (names.length === 0 ? words.you : words.else)}
              isChosen={chosen.value === name}
              onChoose={() => (chosen.value = name)}
            />
          ))}
        </fieldset>
      </div>
      <div class="porch-step night">
        <JoiningBanner />
        <form class="porch-form" onSubmit={(event) => void enter(event)}>
          {chosen.value === null && (
            <label>
              <span class="soft small">{words.name}</span>
              <span class="field">
                <input
                  name="name"
                  autocomplete="username"
                  autocapitalize="none"
                  spellcheck={false}
                  required
                  autofocus
                />
              </span>
            </label>
          )}
          <label>
            <span class="soft small">{chosen.value === null ? words.password : words.passwordOf(chosen.value)}</span>
            <span class="field">
              <input
                name="password"
                type="password"
                autocomplete="current-password"
                required
                autofocus={chosen.value !== null}
              />
            </span>
          </label>
          <button type="submit" class="button main" disabled={isAsking.value}>
            <Icon name="door" />
            {words.enter}
          </button>
        </form>
        <p class="porch-trouble" role="alert">
          {trouble.value}
        </p>
        <p class="soft small">
          {names.length > 0 ? words.before : words.new} {words.forgotten}
        </p>
        <p class="soft small">{words.noAccount}</p>
        <details class="soft small">
          <summary>{words.isYours}</summary>
          <p>
            {words.useLink} <code>{command('login')}</code>
          </p>
        </details>
      </div>
    </main>
  );
}
