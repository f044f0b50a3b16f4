// Asks somebody for a name who has just come to the party.
import { useSignal } from '@preact/signals';
import { reasonOf } from '../api/client.ts';
import { party as words } from './words.ts';

/** @param props.onEnter takes the name, and throws if somebody else has it */
export function Porch({ onEnter }: { readonly onEnter: (name: string) => Promise<void> }) {
  const trouble = useSignal('');
  const enter = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const name = String(new FormData(event.currentTarget as HTMLFormElement).get('name'));
    await onEnter(name).catch((error: unknown) => (trouble.value = reasonOf(error)));
  };
  return (
    <section class="party">
      <h1>{words.enterTitle}</h1>
      <p>{words.enterMore}</p>
      <form class="line" onSubmit={(event) => void enter(event)}>
        <label class="field">
          <input
            type="text"
            name="name"
            required
            autofocus
            autocomplete="given-name"
            aria-label={words.yourName}
            placeholder={words.yourName}
          />
        </label>
        <button class="button main">{words.enter}</button>
      </form>
      {trouble.value !== '' && <p role="alert">{trouble.value}</p>}
    </section>
  );
}
