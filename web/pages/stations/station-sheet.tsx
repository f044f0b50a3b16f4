// The dialog for adding or editing a station.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import type { StationJson } from '../../../lib/api/stations.ts';
import { api } from '../../api/client.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { stationsPage as words } from '../../locales/later-texts.ts';
import { addStation } from './add-station.ts';

export function StationSheet({ station }: { readonly station?: StationJson }): VNode {
  const { name = '', url = '', homePage = '' } = station ?? {};
  const typed = useSignal({ name, url, homePage });
  const { attempt, fault } = useAttempt();
  const save = (event: Event): void => {
    event.preventDefault();
    void attempt(async () => {
      if (!station) return addStation(typed.value);
      await api('POST /api/stations/:id/edit', { params: station, body: typed.value });
      closeSheet();
    });
  };
  return (
    <Sheet title={station ? words.edit(name) : words.add} onClose={closeSheet}>
      <form class="setting-form" onSubmit={save}>
        {(['name', 'url', 'homePage'] as const).map((key) => (
          <label key={key} class="setting-field">
            {words[key]}
            <span class="field">
              <input
                inputMode={key === 'name' ? 'text' : 'url'}
                required={key !== 'homePage'}
                autofocus={key === 'name'}
                value={typed.value[key]}
                onInput={(event) => (typed.value = { ...typed.value, [key]: event.currentTarget.value })}
              />
            </span>
          </label>
        ))}
        {fault}
        <Button type="submit" class="main">
          {words.save}
        </Button>
      </form>
    </Sheet>
  );
}
