// Buttons that resume a paused party. If it has lost its devices, they offer each speaker and this device.
import type { DeviceJson, QueueJson } from '../../../lib/api/playback.ts';
import { profile } from '../../api/session.ts';
import { device } from '../../api/this-device.ts';
import { Button, RoundButton } from '../../components/controls.tsx';
import { devices, nameOfDevice } from '../../state/player/devices.ts';
import { queueSync } from '../../state/player/moves.ts';
import { isPlaying } from '../../state/player/now.ts';
import { transferPlayback, toggle } from '../../state/player/player.ts';
import { isSameName, queues } from '../../state/player/shared-queue.ts';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { act } from './act.ts';
import { mayChange, partyQueue } from './control.ts';
import { partyPage as words } from '../../locales/later-texts.ts';

/** @param on the device to play on. Default: the party's current devices */
async function resume(queue: QueueJson, on?: string): Promise<void> {
  await queueSync.control(queue);
  if (on !== undefined) transferPlayback([on]);
  if (!isPlaying.peek()) toggle();
}

function resumeOnSpeaker(queue: QueueJson, speaker: DeviceJson): void {
  const other = queues.peek().find((one) => one.playing && one.devices.includes(speaker.id));
  if (other === undefined || isSameName(other.person, profile.peek())) return act(resume(queue, speaker.id));
  askToConfirm({
    title: words.takeOverAsk(nameOfDevice(speaker)),
    text: words.takeOverMore(other.person),
    action: words.resume,
    isHarmless: true,
    act: () => resume(queue, speaker.id),
  });
}

export function Resume() {
  const queue = partyQueue.value;
  if (queue === undefined || !mayChange.value) return null;
  if (queue.devices.length > 0) {
    return (
      <div class="party-resume">
        <RoundButton onClick={() => act(resume(queue))}>{words.resume}</RoundButton>
      </div>
    );
  }
  const speakers = devices.value.filter(({ type }) => type === 'speaker');
  return (
    <div class="party-resume">
      <p class="soft">{words.pausedNoDevice}</p>
      <div class="line wrap">
        {speakers.map((speaker) => (
          <Button key={speaker.id} icon="speaker" onClick={() => resumeOnSpeaker(queue, speaker)}>
            {words.resumeOn(nameOfDevice(speaker))}
          </Button>
        ))}
        <Button icon="play" onClick={() => act(resume(queue, device))}>
          {words.resumeHere}
        </Button>
      </div>
    </div>
  );
}
