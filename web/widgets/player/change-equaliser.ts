// Changes the equaliser, and moves the volume by the opposite amount, so that the music stays as loud as it was.
import { device } from '../../api/this-device.ts';
import { equaliser, FADE_SECONDS, type GainsDb, setEqualiser } from '../../state/engine/equaliser.ts';
import { levelOf } from '../../state/engine/equaliser-level.ts';
import { scaleVolume } from '../devices/volume-slider.tsx';

/** A change may have to wait for the one before it, and each takes two fades. */
const HEARD_AFTER_MS = 4 * FADE_SECONDS * 1_000;

/** The level that the volume suits, while it is waiting to be raised. */
let matchedLevel: number | undefined;

function matchVolumeTo(level: number): void {
  const presentLevel = levelOf(equaliser.peek());
  scaleVolume(device, (matchedLevel ?? presentLevel) / level);
  matchedLevel = level === presentLevel ? undefined : level;
}

/** The volume goes down before the filters change, and up after them, so the music is never louder in between. */
export function changeEqualiser(gains: Partial<GainsDb>): void {
  matchedLevel ??= levelOf(equaliser.peek());
  setEqualiser(gains);

  const level = levelOf(equaliser.peek());
  if (level >= matchedLevel) matchVolumeTo(level);
  else setTimeout(() => matchVolumeTo(Math.max(level, levelOf(equaliser.peek()))), HEARD_AFTER_MS);
}
