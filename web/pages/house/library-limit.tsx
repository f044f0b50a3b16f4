// The dialog in which an owner limits a person to some libraries.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import type { UserJson } from '../../../lib/api/users.ts';
import { libraryIdOf } from '../../../lib/music/libraries.ts';
import { api } from '../../api/client.ts';
import { Switch } from '../../components/forms/switch.tsx';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { people as words } from '../../locales/later-texts.ts';
import { libraries } from '../../state/library/libraries.ts';
import { PersonForm } from '../../widgets/accounts/person-sheets.tsx';
import { libraryName } from '../../state/library/library-name.ts';

export function LibraryLimitSheet({ user }: { readonly user: UserJson }): VNode {
  const offered = libraries.value.map(({ name }) => name);
  // A library of the limit stays in the list while no computer announces it.
  const names = new Map([...offered, ...(user.libraries ?? [])].map((name) => [libraryIdOf(name), name]));
  const chosen = useSignal(user.libraries);
  const isChosen = (id: number): boolean => chosen.value?.some((name) => libraryIdOf(name) === id) ?? false;

  const save = async (): Promise<void> => {
    if (chosen.value?.length === 0) return showToast(words.chooseLibrary);
    await api('POST /api/users/libraries', { body: { user: user.id, libraries: chosen.value } });
    closeSheet();
  };
  const choose = (id: number, isOn: boolean): void => {
    chosen.value = [...names].filter(([one]) => (one === id ? isOn : isChosen(one))).map(([, name]) => name);
  };

  return (
    <Sheet title={`${words.libraries}: ${user.name}`} onClose={closeSheet}>
      <PersonForm action={words.saveLimit} onSend={save}>
        <Switch
          label={words.allLibraries}
          hint={words.limitMore}
          isOn={!chosen.value}
          save={(isAll) => (chosen.value = isAll ? undefined : [])}
        />
        {chosen.value &&
          [...names].map(([id, name]) => (
            <Switch key={id} label={libraryName(name)} isOn={isChosen(id)} save={(isOn) => choose(id, isOn)} />
          ))}
      </PersonForm>
    </Sheet>
  );
}
