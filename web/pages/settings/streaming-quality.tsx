// The streaming quality setting of this browser.
import type { VNode } from 'preact';
import { computerName } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Choice } from '../../components/forms/choice.tsx';
import { BITRATES, QUALITIES, type Quality } from '../../state/engine/quality.ts';
import { quality, setQuality } from '../../state/player/sound-settings.ts';
import { settings as words } from '../../locales/later-texts.ts';

const labelOf = (value: Quality): string =>
  value === 'automatic' || value === 'original' ? words[value] : `${words[value]} (${BITRATES[value]} kbps)`;

export function StreamingQuality(): VNode {
  const formats = useQuery('GET /api/transcoding', {}).value.value?.formats;
  return (
    <>
      <Choice
        label={words.quality}
        value={quality.value}
        options={QUALITIES.map((value) => [value, labelOf(value)])}
        onChange={setQuality}
      />
      {formats?.length === 0 && quality.value !== 'original' && (
        <p class="soft small" role="note">
          {words.qualityNeedsFfmpeg(computerName())}
        </p>
      )}
    </>
  );
}
