// The playback settings of this browser and its listener.
import type { VNode } from 'preact';
import { crossfade, CROSSFADE_SECONDS_MAX, setCrossfade } from '../../state/player/crossfade.ts';
import { isLevelled } from '../../state/player/levelling.ts';
import { setLevelling } from '../../state/player/now.ts';
import { Section } from '../../components/forms/section.tsx';
import { Switch } from '../../components/forms/switch.tsx';
import { settings as words } from '../../locales/later-texts.ts';
import { OwnExplicit } from './explicit.tsx';
import { StreamingQuality } from './streaming-quality.tsx';
import { hasFixedVolume } from '../../state/engine/fixed-volume.ts';
import { canProcessAudio, isIos } from '../../api/platform.ts';
import { isConnected } from '../../api/connection.ts';
import { Button } from '../../components/controls.tsx';
import { BAND_DB_MAX, equaliser, isFlat, setEqualiser } from '../../state/engine/equaliser.ts';
import { BANDS } from '../../state/engine/filters.ts';
import { isPlaying } from '../../state/player/now.ts';
import { playsHere } from '../../state/player/shared-queue.ts';

const Crossfade = (): VNode => (
  <label class="setting-control">
    {words.crossfade(crossfade.value)}
    <input
      type="range"
      max={CROSSFADE_SECONDS_MAX}
      value={crossfade.value}
      onInput={({ currentTarget }) => setCrossfade(currentTarget.valueAsNumber)}
    />
  </label>
);

const Equaliser = (): VNode => (
  <div role="group" aria-label={words.equaliser}>
    <div class="setting-control">
      <b>{words.equaliser}</b>
      <Button disabled={isFlat.value} onClick={() => setEqualiser({})}>
        {words.resetEqualiser}
      </Button>
    </div>
    {BANDS.map((band) => (
      <label key={band} class="setting-control">
        {`${words.bands[band]}: ${equaliser.value[band] > 0 ? '+' : ''}${equaliser.value[band]} dB`}
        <input
          type="range"
          min={-BAND_DB_MAX}
          max={BAND_DB_MAX}
          value={equaliser.value[band]}
          onInput={({ currentTarget }) => setEqualiser({ ...equaliser.value, [band]: currentTarget.valueAsNumber })}
        />
      </label>
    ))}
  </div>
);

export const Playback = () => (
  <Section worksOffline id="playback" title={words.playback}>
    {!hasFixedVolume.value && <Switch label={words.levelling} isOn={isLevelled.value} save={setLevelling} />}
    {isConnected.value && <OwnExplicit />}
    <StreamingQuality />
    {!isIos() && <Crossfade />}
    {canProcessAudio() && (playsHere.value || !isPlaying.value) && <Equaliser />}
  </Section>
);
