// The form field for the folder that a restore writes to, with the songs, their size and the free space there.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Output } from '../../../lib/api/request.ts';
import { apiHere, type BodyOf } from '../../api/client.ts';
import { computerName } from '../../api/status.ts';
import { useQueryHere } from '../../api/use-query.ts';
import { errorMessage } from '../../components/error-message.ts';
import { size } from '../../locales/format.ts';
import { recovery, restore as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';

const TYPING_MS = 400;

export interface TargetProps {
  /** Default: the first music folder. */
  readonly folder?: string | null;
  readonly selection: Omit<BodyOf<'POST /api/restore'>, 'to'>;
  /** For a form that can't be sent before it shows the number of songs. */
  readonly onCount?: ((songs: number) => void) | undefined;
}

/** A restore counts audio files, and a song may have several. */
function amountOf(files: number, extraFiles = 0): string {
  return extraFiles === 0 ? common.songs(files) : recovery.songsInFiles(files - extraFiles, files);
}

export function TargetFolder({ folder, selection, onCount }: TargetProps): VNode | null {
  const folders = useQueryHere('GET /api/folders', {}, []).value.value ?? [];
  const typed = useSignal<string | undefined>(undefined);
  const previews = useSignal<Readonly<Record<string, Output<'POST /api/restore/preview'>>>>({});
  const failure = useSignal('');
  const to = typed.value ?? folder ?? folders[0]?.path ?? '~/Music';

  useEffect(() => {
    const ask = async (): Promise<void> => {
      const preview = await apiHere('POST /api/restore/preview', { body: { ...selection, to: to.trim() } });
      previews.value = { ...previews.value, [to]: preview };
      onCount?.(preview.songs);
    };
    // A path may be half typed, so its errors only show once the form is sent, unless they keep it from being sent.
    const fail = (error: unknown): void => {
      if (onCount) failure.value = errorMessage(error);
      else console.warn(error);
    };

    const timer = setTimeout(() => ask().catch(fail), typed.value === undefined ? 0 : TYPING_MS);
    return () => clearTimeout(timer);
  }, [to]);

  // Only the free space depends on the folder.
  const { songs, extraFiles, bytes = 0 } = previews.value[to] ?? Object.values(previews.value).at(-1) ?? {};
  const free = previews.value[to]?.free ?? null;
  if (selection.onlyMissing && songs === 0) return null;

  return (
    <>
      <p role="status">
        <b>{songs === undefined ? '…' : `${amountOf(songs, extraFiles)} · ${size(bytes)}`}</b>
        {free !== null && ` · ${words.free(size(free))}`}
      </p>
      {songs === undefined && failure.value !== '' && (
        <p class="setting-fault" role="alert">
          {failure.value}
        </p>
      )}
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
