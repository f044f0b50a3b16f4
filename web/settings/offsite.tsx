// The off-site backup: whether the computer that serves this page keeps the songs of the other home.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import type { OffsiteJson } from '../../lib/api/copies.ts';
import { OFFSITE_RATE } from '../../lib/limits.ts';
import { apiHere } from '../api/client.ts';
import { Button } from '../components/controls.tsx';
import { size } from '../i18n/language.ts';
import { useAttempt } from './attempt.tsx';
import { copies as words } from './words/copies.ts';

/** In bytes. */
const MEGABIT = 125_000;

function SpeedLimit({ bytesPerSecond }: { readonly bytesPerSecond: number }): VNode {
  const typed = useSignal<string | undefined>(undefined);
  const { isBusy, attempt, fault } = useAttempt();
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (typed.value === undefined) return;
    const body = { offsiteBytesPerSecond: Math.round(Number(typed.value) * MEGABIT) };
    if (await attempt(() => apiHere('POST /api/storage', { body }))) typed.value = undefined;
  };
  return (
    <form onSubmit={(event) => void submit(event)}>
      <div class="line wrap">
        <label class="line wrap">
          {words.offsiteLimit}
          <span class="field storage-limit">
            <input
              type="number"
              required
              min={OFFSITE_RATE.min / MEGABIT}
              max={OFFSITE_RATE.max / MEGABIT}
              step="any"
              value={typed.value ?? bytesPerSecond / MEGABIT}
              onInput={(event) => (typed.value = event.currentTarget.value)}
            />
          </span>
        </label>
        <Button type="submit" aria-disabled={isBusy || typed.value === undefined}>
          {words.save}
        </Button>
      </div>
      <p class="soft small">{words.offsiteLimitMore}</p>
      {fault}
    </form>
  );
}

function progressText({ state, hasOtherHome, songs, copied, bytesLeft }: OffsiteJson): string {
  if (!hasOtherHome) return words.offsiteNoHome;
  if (state === 'off') return bytesLeft > 0 ? words.offsiteNeeds(size(bytesLeft)) : '';
  if (state === 'disk-missing') return words.folderMissing;
  if (state === 'complete') return songs === 0 ? words.offsiteNoSongs : words.offsiteDone(songs);
  const progress = words.fullCopyProgress(copied, songs, size(bytesLeft));
  return state === 'offline' ? `${progress} ${words.offsiteOffline}` : progress;
}

export function Offsite({ offsite }: { readonly offsite: OffsiteJson }): VNode {
  const { attempt, fault } = useAttempt();
  const { state, hasOtherHome, fits, homeSongs, homeSongsOffsite } = offsite;
  const set = (isOn: boolean): void => void attempt(() => apiHere('POST /api/storage', { body: { offsite: isOn } }));
  return (
    <>
      <div>
        <b>{words.offsite}</b>
        <p class="soft small">{words.offsiteMore}</p>
        {hasOtherHome && homeSongs > 0 && <p class="soft small">{words.offsiteOurs(homeSongsOffsite, homeSongs)}</p>}
      </div>
      <div>
        <label class="line">
          <input
            type="checkbox"
            role="switch"
            class="switch"
            checked={state !== 'off'}
            onChange={({ currentTarget }) => set(currentTarget.checked)}
          />
          {words.offsiteSwitch}
        </label>
        <p class="soft small">{progressText(offsite)}</p>
        {(state === 'copying' || state === 'no-space') && !fits && (
          <p class="small setting-fault">{words.offsiteNoSpace}</p>
        )}
        {fault}
      </div>
      {state !== 'off' && <SpeedLimit bytesPerSecond={offsite.bytesPerSecond} />}
    </>
  );
}
