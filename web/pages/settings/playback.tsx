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
import { isIos } from '../../api/platform.ts';
import { isConnected } from '../../api/connection.ts';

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

export const Playback = () => (
  <Section worksOffline id="playback" title={words.playback}>
    {!hasFixedVolume.value && <Switch label={words.levelling} isOn={isLevelled.value} save={setLevelling} />}
    {isConnected.value && <OwnExplicit />}
    {!isIos() && <Crossfade />}
    <StreamingQuality />
  </Section>
);
