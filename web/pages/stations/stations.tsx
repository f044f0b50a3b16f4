// The house's internet radio stations.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import type { StationJson } from '../../../lib/api/stations.ts';
import { base64Of } from '../../api/base64.ts';
import { api } from '../../api/client.ts';
import { isGuest } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { openSheet } from '../../components/sheet.tsx';
import { stationsPage as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { Directory } from './directory.tsx';
import { StationButton } from '../../widgets/player/station-button.tsx';
import { StationSheet } from './station-sheet.tsx';
import './stations.css';

function Row({ station }: { readonly station: StationJson }): VNode {
  const { name, url, homePage } = station;
  const act = () => api('POST /api/stations/:id/remove', { params: station });
  const removal = { title: words.removeNamed(name), text: words.removeMore, action: words.remove, act };
  return (
    <li class="setting">
      <StationButton station={station} />
      <span class="setting-text">
        <b dir="auto">{name}</b>
        <span class="soft small cut">{homePage || url}</span>
      </span>
      {!isGuest.value && (
        <>
          <IconButton
            icon="pen"
            label={words.edit(name)}
            onClick={() => openSheet(<StationSheet station={station} />)}
          />
          <IconButton icon="close" label={removal.title} onClick={() => askToConfirm(removal)} />
        </>
      )}
    </li>
  );
}

function AddButtons(): VNode {
  const picker = useRef<HTMLInputElement>(null);
  const report = useSignal<readonly string[]>([]);
  const { attempt, fault } = useAttempt();
  const importFile = async (input: HTMLInputElement): Promise<void> => {
    const file = input.files?.[0];
    input.value = '';
    if (!file) return;
    const body = { content: await base64Of(file) };
    const { added, existing, refused } = await api('POST /api/stations/import', { body });
    const skipped = refused.map(({ name, reason }) => `${words.skipped(name)} (${reason})`);
    report.value = [words.imported(added, existing), ...skipped];
  };
  return (
    <>
      <div class="line wrap">
        <Button icon="plus" onClick={() => openSheet(<StationSheet />)}>
          {words.add}
        </Button>
        <Button onClick={() => picker.current?.click()}>{words.importFile}</Button>
        <input
          ref={picker}
          type="file"
          hidden
          onChange={(event) => void attempt(() => importFile(event.currentTarget))}
        />
      </div>
      {fault ?? (
        <div role="status" class="setting-text">
          {report.value.map((line) => (
            <p key={line}>{line}</p>
          ))}
        </div>
      )}
    </>
  );
}

export function Stations(): VNode {
  const { value: stations, error } = useQuery('GET /api/stations', {}, ['stations']).value;
  // A link to one station puts it at the top.
  const linked = useLocation().query['id'];
  const listed = [...(stations ?? [])].sort((a, b) => Number(b.id === linked) - Number(a.id === linked));
  return (
    <div class="stations setting-form">
      <h1>{common.stationsPage}</h1>
      <p class="soft">{words.about}</p>
      {!isGuest.value && <AddButtons />}
      {!stations && error && <LoadError error={error} />}
      {stations?.length === 0 && <p>{words.none}</p>}
      <ul>
        {listed.map((station) => (
          <Row key={station.id} station={station} />
        ))}
      </ul>
      {!isGuest.value && <Directory stations={stations ?? []} />}
    </div>
  );
}
