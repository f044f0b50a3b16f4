// The device picker.
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { DeviceJson, QueueJson } from '../../../lib/api/playback.ts';
import { api } from '../../api/client.ts';
import { isGuest, profile } from '../../api/session.ts';
import { computerName } from '../../api/status.ts';
import { device as here } from '../../api/this-device.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { Icon } from '../../components/icon.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast, showError } from '../../components/toast.tsx';
import { titleOf } from '../../components/names.ts';
import { isAtParty, party } from '../../state/player/party.ts';
import { devicePicker as words } from '../../locales/later-texts.ts';
import { devices as deviceWords, party as partyWords } from '../../locales/texts.ts';
import { queueSync } from '../../state/player/moves.ts';
import { current, isPlaying } from '../../state/player/now.ts';
import { transferPlayback } from '../../state/player/player.ts';
import { isMine, isSame, isSameName, queues, shown, activeDevices } from '../../state/player/shared-queue.ts';
import { unlessInUse } from '../../state/player/takeover.ts';
import { number } from '../../locales/format.ts';
import { refreshDevices, canSync, devices, nameOfDevice, setLatency, volumeOf } from '../../state/player/devices.ts';
import { sectionAddress } from '../../state/settings-sections.ts';
import './devices.css';
import { VolumeSlider } from './volume-slider.tsx';
import { withLink } from '../settings/settings-link.tsx';

/** The largest audio delay that can be set, which is enough for a slow speaker. */
const LATE_MS_MAX = 500;
const LOOK_MS = 2_000;

const ICONS = { computer: 'computer', phone: 'phone', tablet: 'phone', speaker: 'speaker' } as const;

/** The queue that is playing on a device, unless it is the one that this page shows. */
const otherQueueOn = (device: string): QueueJson | undefined =>
  queues.value.find((queue) => queue.playing && queue.devices.includes(device) && !isSame(queue, shown.value));

function NameField({ device, onClose }: { readonly device: DeviceJson; readonly onClose: () => void }) {
  const typed = useSignal(device.name ?? '');
  const save = async (event: Event): Promise<void> => {
    event.preventDefault();
    await api('POST /api/devices/:id', { params: { id: device.id }, body: { name: typed.value } });
    onClose();
  };
  return (
    <form class="line" onSubmit={(event) => void save(event).catch(showError)}>
      <label class="field">
        <input
          type="text"
          autofocus
          aria-label={words.name}
          placeholder={nameOfDevice(device)}
          value={typed.value}
          onInput={(event) => (typed.value = event.currentTarget.value)}
        />
      </label>
      <button class="button">{words.save}</button>
    </form>
  );
}

/** The slider for a device's audio delay, which people adjust by ear until the rooms are in sync. */
const Delay = ({ device, name }: { readonly device: DeviceJson; readonly name: string }) => (
  <>
    <p class="device-more soft small">{words.lateMore}</p>
    <label class="device-slider">
      <Icon name="wave" />
      <input
        class="volume"
        type="range"
        min={-LATE_MS_MAX}
        max={LATE_MS_MAX}
        step={5}
        value={device.lateMs}
        aria-label={words.late(name)}
        aria-valuetext={words.lateBy(number(device.lateMs))}
        style={{ '--at': `${50 + (50 * device.lateMs) / LATE_MS_MAX}%` }}
        onInput={(event) => setLatency(device.id, event.currentTarget.valueAsNumber)}
      />
      <span class="number small">{words.lateBy(number(device.lateMs))}</span>
    </label>
  </>
);

async function hide(device: DeviceJson): Promise<void> {
  const setHidden = (isHidden: boolean): Promise<unknown> =>
    api('POST /api/devices/:id', { params: { id: device.id }, body: { isHidden } });
  await setHidden(true);
  closeSheet();
  showToast(withLink(words.isHidden(nameOfDevice(device)), 'network-speakers'), () => setHidden(false));
}

function Row({ device }: { readonly device: DeviceJson }) {
  const isNaming = useSignal(false);
  const name = nameOfDevice(device);
  const isOn = activeDevices.value.includes(device.id);
  const other = otherQueueOn(device.id);
  const isEmpty = current.value === undefined;

  const move = (): void => {
    closeSheet();
    // Moving someone else's music takes it away from where they are listening.
    const isBorrowed = !isMine(shown.peek()) && !isAtParty.peek() && !isOn;
    const affected = isBorrowed ? [device.id, ...activeDevices.peek()] : [device.id];
    unlessInUse({ devices: affected, isMove: !isBorrowed }, () => transferPlayback([device.id]));
  };

  const addOrRemove = (): void => {
    const others = activeDevices.value.filter((id) => id !== device.id);
    if (isOn) transferPlayback(others);
    else unlessInUse({ devices: [device.id], isMove: true }, () => transferPlayback([...others, device.id]));
  };

  const takeControl = (queue: QueueJson): void => {
    queueSync.control(queue).then(closeSheet, showError);
  };

  const isTogether = isOn && !isEmpty && !current.value?.isStation && activeDevices.value.length > 1;
  const off = isTogether && device.offMs !== null ? number(Math.round(Math.abs(device.offMs) * 10) / 10) : undefined;
  const state = off !== undefined ? words.inStep(off) : isPlaying.value ? words.soundsNow : words.selected;
  const what = other?.song ? words.playsThere(other.person, titleOf(other.song)) : isOn ? state : words.nothing;
  const canAddOrRemove = isOn ? activeDevices.value.length > 1 : canSync([device.id, ...activeDevices.value]);

  return (
    <li class={`device ${isOn && !isEmpty ? 'is-on' : ''}`}>
      <div class="line">
        <button
          type="button"
          class="choice"
          aria-label={words.playOn(name)}
          onClick={() => (isEmpty && other ? takeControl(other) : move())}
        >
          <Icon name={device.isNetworkSpeaker ? 'networkSpeaker' : ICONS[device.type]} />
          <span class="cut">
            <b class="cut" dir="auto">
              {name}
            </b>
            <span class="soft small cut" dir="auto">
              {device.id === here && device.name !== null ? `${deviceWords.thisOne}, ${what}` : what}
            </span>
          </span>
        </button>
        {other && (
          <button type="button" class="button" aria-label={words.controlIt(name)} onClick={() => takeControl(other)}>
            {words.control}
          </button>
        )}
        {!isGuest.value && (
          <IconButton
            icon="pen"
            label={device.isNetworkSpeaker ? words.renameOrHide(name) : words.rename(name)}
            onClick={() => (isNaming.value = !isNaming.value)}
          />
        )}
        {!isEmpty && canAddOrRemove && (
          <IconButton
            icon={isOn ? 'less' : 'alsoPlay'}
            label={isOn ? words.takeFrom(name) : words.addTo(name)}
            onClick={addOrRemove}
          />
        )}
      </div>
      {device.problem && (
        <p class="device-more device-problem small">{words.problem(device.problem, device.problemCode)}</p>
      )}
      {isNaming.value && (
        <>
          <NameField device={device} onClose={() => (isNaming.value = false)} />
          {isTogether && canSync([device.id]) && <Delay device={device} name={name} />}
          {device.isNetworkSpeaker && (
            <p class="device-more">
              <Button onClick={() => void hide(device).catch(showError)}>{words.hide}</Button>
            </p>
          )}
        </>
      )}
      {/* A network speaker may be loud, so it can be turned down before anything plays on it. */}
      {((isOn && !isEmpty) || (device.isNetworkSpeaker && !isGuest.value)) && volumeOf(device.id) !== undefined && (
        <label class="device-slider">
          <Icon name="volume" />
          <VolumeSlider device={device.id} label={words.volumeOf(name)} />
          {device.isNetworkSpeaker && <span class="number small">{number(device.volume ?? 0)}</span>}
        </label>
      )}
    </li>
  );
}

function DevicesSheet() {
  // The list is polled, because it shows how far each device is out of sync, which keeps changing.
  useEffect(() => {
    refreshDevices();
    return pollWhileVisible(refreshDevices, LOOK_MS);
  }, []);

  // Guests are only offered their own devices.
  const isOffered = ({ person }: DeviceJson): boolean => !isGuest.value || isSameName(person, profile.value);
  const ordered = devices.value.filter(isOffered).sort((a, b) => Number(b.id === here) - Number(a.id === here));
  return (
    <Sheet title={deviceWords.title} onClose={closeSheet}>
      <ul class="devices">
        {ordered.map((device) => (
          <Row key={device.id} device={device} />
        ))}
      </ul>
      {ordered.some(({ isNetworkSpeaker }) => isNetworkSpeaker) && <p class="soft small">{words.noSync}</p>}
      {devices.value.length < 2 && (
        <p class="soft small">
          {words.alone}{' '}
          {!isGuest.value && (
            <a href={sectionAddress('computer')} onClick={closeSheet}>
              {words.useAsSpeaker(computerName())}
            </a>
          )}
        </p>
      )}
      <p>
        <a href="/party" onClick={closeSheet}>
          {party.value.queue === null ? partyWords.begin : partyWords.goThere}
        </a>
      </p>
    </Sheet>
  );
}

export const showDevicesSheet = (): void => openSheet(<DevicesSheet />);
