// Asks for a name, so that requests and votes can be told apart.
import { useAttempt } from '../../components/forms/attempt.tsx';
import { partyPage as words } from '../../locales/later-texts.ts';
import { party as partyWords } from '../../locales/texts.ts';

interface PorchProps {
  /** Takes the name, and throws if somebody else has it. */
  readonly onEnter: (name: string) => Promise<void>;
}

export function NameForm({ action, onEnter }: PorchProps & { readonly action: string }) {
  const { attempt, fault } = useAttempt();
  const enter = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const name = String(new FormData(event.currentTarget as HTMLFormElement).get('name'));
    await attempt(() => onEnter(name));
  };
  return (
    <>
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
        <button class="button main">{action}</button>
      </form>
      {fault}
    </>
  );
}

export const NamePrompt = ({ onEnter }: PorchProps) => (
  <section class="party-intro">
    <h1 class="huge">{partyWords.enterTitle}</h1>
    <p class="soft">{words.enterMore}</p>
    <NameForm action={words.enter} onEnter={onEnter} />
  </section>
);
