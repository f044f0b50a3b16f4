// Makes a password for one music app of a person, and shows it once.
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { AppPasswordJson } from '../../../lib/api/users.ts';
import { api } from '../../api/client.ts';
import { Button } from '../../components/controls.tsx';
import { AppCard } from './app-card.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { apps as words } from '../../locales/later-texts.ts';

const LABEL_CHARACTERS_MAX = 64;

/** @param user id of the person */
export function NewApp({ user }: { readonly user: string }) {
  const made = useSignal<AppPasswordJson | null>(null);
  const { attempt, fault } = useAttempt();
  const place = useRef<HTMLDivElement>(null);
  const isShown = made.value !== null;
  const wasShown = useRef(isShown);
  // The button that was pressed is gone.
  useLayoutEffect(() => {
    if (wasShown.current === isShown) return;
    wasShown.current = isShown;
    place.current?.querySelector<HTMLElement>('h3, input')?.focus({ preventScroll: true });
    // The new app comes into the list above a moment later, and pushes the password down.
    place.current?.scrollIntoView({ block: 'center' });
  }, [isShown]);
  return (
    <div ref={place}>
      {made.value === null ? (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            const label = String(new FormData(event.currentTarget).get('label'));
            void attempt(
              async () => (made.value = await api('POST /api/users/app-password', { body: { user, label } })),
            );
          }}
        >
          <label class="setting-field">
            {words.label}
            <span class="line wrap">
              <span class="field">
                <input
                  name="label"
                  required
                  pattern=".*\S.*"
                  maxLength={LABEL_CHARACTERS_MAX}
                  placeholder={words.example}
                />
              </span>
              <Button type="submit" icon="key">
                {words.make}
              </Button>
            </span>
          </label>
          {fault}
        </form>
      ) : (
        <AppCard
          title={words.newFor(made.value.label, made.value.user)}
          text={words.once}
          name={made.value.user}
          password={made.value.password}
          onDone={() => (made.value = null)}
        />
      )}
    </div>
  );
}
