// An earlier upload, in the state that its inbox reports now.
import { useSignal, useSignalEffect } from '@preact/signals';
import type { VNode } from 'preact';
import type { UploadJson } from '../../../lib/api/uploads.ts';
import { api, isNotFound } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { changes } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import type { QueryResult } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { Meter } from '../../components/forms/meter.tsx';
import { showError } from '../../components/toast.tsx';
import { settings, uploads as words } from '../../locales/later-texts.ts';
import { dropReceipt, type Receipt } from '../../state/uploads/receipts.ts';
import { Card, uploadErrorText } from './job-card.tsx';
import { Results } from './results.tsx';

const POLL_MS = { changing: 1_500, settled: 15_000 };

/** Unlike `useQuery`, this keeps no earlier response, whose advice to delete files may no longer hold. */
function useUpload(id: string): QueryResult<UploadJson> {
  const result = useSignal<QueryResult<UploadJson>>({});
  useSignalEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isShown = true;
    const load = oneAtATime(async () => {
      clearTimeout(timer);
      result.value = await api('GET /api/uploads/:id', { params: { id } }).then(
        (value) => ({ value }),
        (error: Error) => ({ error }),
      );
      const { value, error } = result.peek();
      const isChanging = value?.state === 'checking' || (value?.state === 'done' && value.isCopying);
      if (isShown && !isNotFound(error)) timer = setTimeout(load, isChanging ? POLL_MS.changing : POLL_MS.settled);
    });
    const ends = [changes.members, changes.catalog, isConnected].map((change) => change.subscribe(() => load()));
    return () => {
      isShown = false;
      clearTimeout(timer);
      for (const end of ends) end();
    };
  });
  return result.value;
}

function Unfinished({ id, files }: UploadJson): VNode {
  const sum = (field: 'bytes' | 'receivedBytes'): number => files.reduce((total, file) => total + file[field], 0);
  const cancel = (): void =>
    void api('POST /api/uploads/:id/cancel', { params: { id } }).then(() => dropReceipt(id), showError);
  return (
    <>
      <p>{words.unfinished}</p>
      <Meter label={words.title} value={sum('receivedBytes')} max={sum('bytes')} />
      <Button onClick={cancel}>{settings.cancel}</Button>
    </>
  );
}

export function ReceiptCard({ id, name }: Receipt): VNode {
  const { value: upload, error } = useUpload(id);
  return (
    <Card name={name}>
      {error && <p role="status">{isNotFound(error) ? words.expired : words.cannotCheck}</p>}
      {upload?.error && (
        <p class="setting-fault">
          {words.failed} {uploadErrorText(upload.error)}
        </p>
      )}
      {upload?.state === 'checking' && <p>{words.checking}</p>}
      {upload?.state === 'done' && (upload.isUndone ? <p>{words.undone}</p> : <Results {...upload} />)}
      {upload?.state === 'receiving' ? (
        <Unfinished {...upload} />
      ) : (
        <Button onClick={() => dropReceipt(id)}>{words.dismiss}</Button>
      )}
    </Card>
  );
}
