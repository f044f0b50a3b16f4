// The settings for network speakers: the discovery switch, and the hidden speakers.
import { api } from '../../api/client.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { holdTap } from '../../components/taps.ts';
import { showError } from '../../components/toast.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { Switch } from '../../components/forms/switch.tsx';
import '../../widgets/devices/devices.css';
import { devicePicker as words } from '../../locales/later-texts.ts';

const setDiscovery = (isOn: boolean): Promise<unknown> => api('POST /api/network-speakers', { body: { isOn } });

/** Requests to devices count as playback, which holds no button by itself. */
const unhide = (id: string): void =>
  holdTap(api('POST /api/devices/:id', { params: { id }, body: { isHidden: false } }).catch(showError));

export function NetworkSpeakers() {
  const { isOn, hidden = [] } = useQuery('GET /api/network-speakers', {}, ['playing', 'members']).value.value ?? {};
  return (
    <CollapsedSection id="network-speakers" title={words.networkSpeakers} about={words.networkSpeakersMore}>
      <Switch label={words.discovery} isOn={isOn === true} isDisabled={isOn === undefined} save={setDiscovery} />
      {hidden.length > 0 && (
        <>
          <h3>{words.hiddenSpeakers}</h3>
          <ul class="hidden-speakers">
            {hidden.map(({ id, name }) => (
              <li key={id} class="line">
                <span class="cut" dir="auto">
                  {name}
                </span>
                <Button aria-label={words.unhideIt(name)} onClick={() => unhide(id)}>
                  {words.unhide}
                </Button>
              </li>
            ))}
          </ul>
        </>
      )}
    </CollapsedSection>
  );
}
