// The form field for the folder that a restore writes to, with the songs, their size and the free space there.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Output } from '../../../lib/api/request.ts';
import { apiHere, type BodyOf } from '../../api/client.ts';
import { computerName } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { size } from '../../locales/format.ts';
import { recovery, restore as words } from '../../locales/later-texts.ts';

const TYPING_MS = 400;

export interface TargetProps {
  /** Default: the first music folder. */
  readonly folder?: string | null;
  readonly selection: Omit<BodyOf<'POST /api/restore'>, 'to'>;
}

export function TargetFolder({ folder, selection }: TargetProps): VNode {
  const folders = useQuery('GET /api/folders', {}, []).value.value ?? [];
  const typed = useSignal<string | undefined>(undefined);
  const previews = useSignal<Readonly<Record<string, Output<'POST /api/restore/preview'>>>>({});
  const to = typed.value ?? folder ?? folders[0]?.path ?? '~/Music';
  useEffect(() => {
    const ask = async (): Promise<void> => {
      const preview = await apiHere('POST /api/restore/preview', { body: { ...selection, to: to.trim() } });
      previews.value = { ...previews.value, [to]: preview };
    };
    // A path may be half typed, so its errors only show once the form is sent.
    const timer = setTimeout(() => ask().catch(console.warn), typed.value === undefined ? 0 : TYPING_MS);
    return () => clearTimeout(timer);
  }, [to]);
  const { songs, bytes = 0, free = null } = previews.value[to] ?? {};
  return (
    <>
      <p role="status">
        <b>{songs === undefined ? '…' : words.amount(songs, size(bytes))}</b>
        {free !== null && ` · ${words.free(size(free))}`}
      </p>
      {free !== null && free < bytes && <p class="setting-fault">{words.mayNotFit}</p>}
      <label class="setting-field">
        {recovery.folder(computerName())}
        <span class="field">
          <input required name="to" list="targets" value={to} onInput={(e) => (typed.value = e.currentTarget.value)} />
        </span>
      </label>
      <datalist id="targets">
        {folders.map(({ path }) => (
          <option key={path} value={path} />
        ))}
      </datalist>
    </>
  );
}
