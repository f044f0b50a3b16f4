// A device's volume, which anyone may change.
import { IconButton } from '../../components/controls.tsx';
import { deviceWith, setVolume, volumeOf } from '../../state/player/devices.ts';

interface Props {
  readonly device: string;
  readonly label: string;
}

export function VolumeSlider({ device, label }: Props) {
  const level = volumeOf(device);
  if (level === undefined) return null;
  return (
    <input
      // A drag must not carry over when the music moves to another device.
      key={device}
      class="volume"
      type="range"
      min={0}
      max={1}
      step={deviceWith(device)?.isNetworkSpeaker ? 0.01 : 0.02}
      value={level}
      aria-label={label}
      style={{ '--at': `${level * 100}%` }}
      onInput={(event) => setVolume(device, event.currentTarget.valueAsNumber)}
    />
  );
}

/** The volume of each device before this page muted it. */
const beforeMuting = new Map<string, number>();

export function MuteButton({ device, label }: Props) {
  const level = volumeOf(device);
  if (level === undefined) return null;
  // Full volume is normal for a computer, but it could damage the speakers of an amplifier.
  const unmuted = beforeMuting.get(device) ?? (deviceWith(device)?.isNetworkSpeaker ? undefined : 1);
  const toggle = (): void => {
    if (level > 0) beforeMuting.set(device, level);
    else beforeMuting.delete(device);
    setVolume(device, level > 0 ? 0 : (unmuted ?? 0));
  };
  const isDisabled = level === 0 && unmuted === undefined;
  return (
    <IconButton
      icon={level === 0 ? 'muted' : 'volume'}
      label={label}
      aria-pressed={level === 0}
      disabled={isDisabled}
      onClick={toggle}
    />
  );
}
