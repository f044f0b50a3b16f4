// The off-site backup: whether the computer that serves this page keeps the songs of the other home.
import type { VNode } from 'preact';
import type { OffsiteJson } from '../../../lib/api/copies.ts';
import { OFFSITE_RATE } from '../../../lib/limits.ts';
import { apiHere } from '../../api/client.ts';
import { size } from '../../locales/format.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { LimitForm } from '../../components/forms/limit-form.tsx';
import { copies as words } from '../../locales/later-texts.ts';

/** In bytes. */
const MEGABIT = 125_000;

const SpeedLimit = ({ bytesPerSecond }: { readonly bytesPerSecond: number }): VNode => (
  <LimitForm
    label={words.offsiteLimit}
    hint={words.offsiteLimitMore}
    value={bytesPerSecond / MEGABIT}
    min={OFFSITE_RATE.min / MEGABIT}
    max={OFFSITE_RATE.max / MEGABIT}
    save={(megabits) =>
      apiHere('POST /api/storage', { body: { offsiteBytesPerSecond: Math.round(megabits * MEGABIT) } })
    }
  />
);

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
