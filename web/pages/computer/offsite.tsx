// The off-site backup: whether the computer that serves this page keeps the songs of another location.
import type { VNode } from 'preact';
import type { OffsiteJson } from '../../../lib/api/copies.ts';
import { OFFSITE_RATE } from '../../../lib/limits.ts';
import { apiHere } from '../../api/client.ts';
import { size } from '../../locales/format.ts';
import { Switch } from '../../components/forms/switch.tsx';
import { LimitForm } from '../../components/forms/limit-form.tsx';
import { copies as words } from '../../locales/later-texts.ts';

/** In bytes. */
const MEGABIT = 125_000;

const SpeedLimit = ({ bytesPerSecond }: { readonly bytesPerSecond: number }): VNode => (
  <LimitForm
    label={words.offsiteLimit}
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

/** Renders nothing until the house has another location. */
export function Offsite({ offsite }: { readonly offsite: OffsiteJson }): VNode | null {
  const { state, hasOtherHome, fits, homeSongs, homeSongsOffsite } = offsite;
  if (!hasOtherHome && state === 'off') return null;
  return (
    <>
      <Switch
        label={words.offsiteSwitch}
        hint={progressText(offsite)}
        isOn={state !== 'off'}
        save={(isOn) => apiHere('POST /api/storage', { body: { offsite: isOn } })}
      />
      {(state === 'copying' || state === 'no-space') && !fits && (
        <p class="small setting-fault">{words.offsiteNoSpace}</p>
      )}
      {state !== 'off' && <SpeedLimit bytesPerSecond={offsite.bytesPerSecond} />}
      {hasOtherHome && homeSongs > 0 && <p class="soft small">{words.offsiteOurs(homeSongsOffsite, homeSongs)}</p>}
    </>
  );
}
