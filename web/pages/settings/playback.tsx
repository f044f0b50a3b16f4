// The playback settings of this browser and its listener.
import type { VNode } from 'preact';
import { crossfade, CROSSFADE_SECONDS_MAX, setCrossfade } from '../../state/player/crossfade.ts';
import { isLevelled } from '../../state/player/levelling.ts';
import { setLevelling } from '../../state/player/sound-settings.ts';
import { Section } from '../../components/forms/section.tsx';
import { Switch } from '../../components/forms/switch.tsx';
import { settings as words } from '../../locales/later-texts.ts';
import { OwnExplicit } from './explicit.tsx';
import { OwnLibraryLimit } from './library-limit.tsx';
import { StreamingQuality } from './streaming-quality.tsx';
import { hasFixedVolume } from '../../state/engine/fixed-volume.ts';
import { canProcessAudio, isIos } from '../../components/platform.ts';
import { isConnected } from '../../api/connection.ts';
import { player } from '../../locales/texts.ts';
import { Equaliser } from '../../widgets/player/equaliser.tsx';
import { hasEqualiser } from '../../widgets/player/equaliser-button.tsx';

const Crossfade = (): VNode => (
  <label class="setting-control">
    {words.crossfade(crossfade.value)}
    <input
      class="slider"
      type="range"
      max={CROSSFADE_SECONDS_MAX}
      value={crossfade.value}
      onInput={({ currentTarget }) => setCrossfade(currentTarget.valueAsNumber)}
    />
  </label>
);

function Unsupported(): VNode | null {
  const names = [
    !canProcessAudio() && words.features.equaliser,
    isIos() && words.features.crossfade,
    hasFixedVolume.value && words.features.levelling,
  ].filter(Boolean);
  return names.length === 0 ? null : <p class="soft small">{words.unsupported(names.join(', '))}</p>;
}

export const Playback = () => (
  <Section worksOffline id="playback" title={words.playback}>
    {!hasFixedVolume.value && <Switch label={words.levelling} isOn={isLevelled.value} save={setLevelling} />}
    {isConnected.value && <OwnExplicit />}
    {isConnected.value && <OwnLibraryLimit />}
    <StreamingQuality />
    {!isIos() && <Crossfade />}
    {hasEqualiser.value && (
      <div>
        <b class="setting-control">{player.equaliser}</b>
        <Equaliser />
      </div>
    )}
    <Unsupported />
  </Section>
);
