// The settings for network speakers: the discovery switch, and the hidden speakers.
import { api } from '../../api/client.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { Section } from '../../components/forms/section.tsx';
import '../../widgets/devices/devices.css';
import { devicePicker as words } from '../../locales/later-texts.ts';

const setDiscovery = (isOn: boolean): void =>
  void api('POST /api/network-speakers', { body: { isOn } }).catch(showError);

const unhide = (id: string): void =>
  void api('POST /api/devices/:id', { params: { id }, body: { isHidden: false } }).catch(showError);

export function NetworkSpeakers() {
  const { isOn, hidden = [] } = useQuery('GET /api/network-speakers', {}, ['playing', 'members']).value.value ?? {};
  return (
    <Section id="network-speakers" title={words.networkSpeakers} about={words.networkSpeakersMore}>
      <label class="line">
        <input
          type="checkbox"
          role="switch"
          class="switch"
          checked={isOn === true}
          disabled={isOn === undefined}
          onChange={({ currentTarget }) => setDiscovery(currentTarget.checked)}
        />
        {words.discovery}
      </label>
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
    </Section>
  );
}
