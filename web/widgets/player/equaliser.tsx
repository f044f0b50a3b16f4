// The equaliser's sliders, for Settings and for the player's dialog.
import type { VNode } from 'preact';
import { Button } from '../../components/controls.tsx';
import '../../components/forms/forms.css';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { settings as words } from '../../locales/later-texts.ts';
import { player } from '../../locales/texts.ts';
import { BAND_DB_MAX, equaliser, isFlat } from '../../state/engine/equaliser.ts';
import { BANDS } from '../../state/engine/filters.ts';
import { changeEqualiser } from './change-equaliser.ts';

export const Equaliser = (): VNode => (
  <div role="group" aria-label={player.equaliser}>
    {BANDS.map((band) => (
      <label key={band} class="setting-control">
        {`${words.bands[band]}: ${equaliser.value[band] > 0 ? '+' : ''}${equaliser.value[band]} dB`}
        <input
          class="slider"
          type="range"
          min={-BAND_DB_MAX}
          max={BAND_DB_MAX}
          value={equaliser.value[band]}
          onInput={({ currentTarget }) => changeEqualiser({ ...equaliser.value, [band]: currentTarget.valueAsNumber })}
        />
      </label>
    ))}
    <div class="setting-control">
      <span class="soft small">{words.equaliserMore}</span>
      <Button aria-disabled={isFlat.value} onClick={() => changeEqualiser({})}>
        {words.resetEqualiser}
      </Button>
    </div>
  </div>
);

export const openEqualiser = (): void =>
  openSheet(
    <Sheet worksOffline title={player.equaliser} onClose={closeSheet}>
      <Equaliser />
    </Sheet>,
  );
