// Searches the Radio Browser directory. Nothing is sent until the form is submitted.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import type { FoundStationJson, StationJson } from '../../../lib/api/stations.ts';
import { api } from '../../api/client.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { showError } from '../../components/toast.tsx';
import { stationsPage as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { addStation } from './add-station.ts';

const add = ({ name, url, homePage }: FoundStationJson): void =>
  void addStation({ name, url, homePage, publicOnly: true }).catch(showError);

export function Directory({ stations }: { readonly stations: readonly StationJson[] }): VNode {
  const typed = useSignal('');
  const found = useSignal<readonly FoundStationJson[] | undefined>(undefined);
  const { isBusy, attempt, fault } = useAttempt();
  const search = (event: Event): void => {
    event.preventDefault();
    void attempt(async () => (found.value = await api('POST /api/stations/search', { body: { words: typed.value } })));
  };
  return (
    <>
      <h2>{words.find}</h2>
      <p class="soft">{words.findMore}</p>
      <form class="line" onSubmit={search}>
        <span class="field">
          <input required aria-label={words.find} onInput={(event) => (typed.value = event.currentTarget.value)} />
        </span>
        <Button type="submit" aria-disabled={isBusy}>
          {common.search}
        </Button>
      </form>
      {fault}
      {found.value?.length === 0 && <p role="status">{words.noResults}</p>}
      <ul aria-busy={isBusy}>
        {found.value?.map((one) => (
          <li key={one.url} class="setting">
            <span class="setting-text">
              <b dir="auto">{one.name}</b>
              <span class="soft small">
                {[one.country, one.codec, one.kbps && `${one.kbps} kbps`].filter(Boolean).join(' · ')}
              </span>
            </span>
            {stations.some(({ url }) => url === one.url) ? (
              <span class="soft">{words.added}</span>
            ) : (
              <IconButton icon="plus" label={words.addNamed(one.name)} onClick={() => add(one)} />
            )}
          </li>
        ))}
      </ul>
    </>
  );
}
