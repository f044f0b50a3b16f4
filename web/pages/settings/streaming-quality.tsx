// The streaming quality setting of this browser.
import type { VNode } from 'preact';
import { machines } from '../../api/machines.ts';
import { useQuery } from '../../api/use-query.ts';
import { BITRATES, QUALITIES, type Quality } from '../../state/engine/quality.ts';
import { quality, setQuality } from '../../state/player/now.ts';
import { settings as words } from '../../locales/later-texts.ts';

const labelOf = (value: Quality): string =>
  value === 'automatic' || value === 'original' ? words[value] : `${words[value]} (${BITRATES[value]} kbps)`;

export function StreamingQuality(): VNode {
  const formats = useQuery('GET /api/transcoding', {}).value.value?.formats;
  return (
    <>
      <h3 id="quality-title">{words.quality}</h3>
      <fieldset class="line wrap" aria-labelledby="quality-title" aria-describedby="quality-about">
        {QUALITIES.map((value) => (
          <label key={value} class="chip">
            <input type="radio" name="quality" checked={quality.value === value} onChange={() => setQuality(value)} />
            {labelOf(value)}
          </label>
        ))}
      </fieldset>
      <p id="quality-about" class="soft">
        {words.qualityMore}
      </p>
      {formats?.length === 0 && <p role="note">{words.qualityNeedsFfmpeg(machines.value[0]?.name ?? '')}</p>}
    </>
  );
}
