// The playback settings of this browser and its listener.
import { isLevelled, setLevelling } from '../../state/player/now.ts';
import { Section } from '../../components/forms/section.tsx';
import { settings as words } from '../../locales/later-texts.ts';
import { OwnExplicit } from './explicit.tsx';
import { StreamingQuality } from './streaming-quality.tsx';
import { hasFixedVolume } from '../../api/platform.ts';
import { isConnected } from '../../api/connection.ts';

export const Playback = () => (
  <Section worksOffline id="playback" title={words.playback}>
    {!hasFixedVolume() && (
      <>
        <label class="line">
          <input
            type="checkbox"
            role="switch"
            class="switch"
            aria-describedby="levelling-about"
            checked={isLevelled.value}
            onChange={({ currentTarget }) => setLevelling(currentTarget.checked)}
          />
          {words.levelling}
        </label>
        <p id="levelling-about" class="soft">
          {words.levellingMore}
        </p>
      </>
    )}
    {isConnected.value && <OwnExplicit />}
    <StreamingQuality />
  </Section>
);
