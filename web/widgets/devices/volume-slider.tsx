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

/** Multiplies a device's volume, as far as the slider goes. If it is muted, this applies when it is unmuted. */
export function scaleVolume(device: string, factor: number): void {
  const level = volumeOf(device);
  if (level) setVolume(device, Math.min(1, level * factor));
  else beforeMuting.set(device, Math.min(1, (beforeMuting.get(device) ?? 1) * factor));
}

export function MuteButton({ device, label }: Props) {
  const level = volumeOf(device);
  if (level === undefined) return null;
  // Full volume is normal for a computer, but it could damage the speakers of an amplifier.
  const unmuted = (): number | undefined =>
    beforeMuting.get(device) ?? (deviceWith(device)?.isNetworkSpeaker ? undefined : 1);
  const toggle = (): void => {
    setVolume(device, level > 0 ? 0 : (unmuted() ?? 0));
    if (level > 0) beforeMuting.set(device, level);
    else beforeMuting.delete(device);
  };
  const isDisabled = level === 0 && unmuted() === undefined;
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
