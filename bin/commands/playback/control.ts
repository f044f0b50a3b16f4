// Remote control: pauses, resumes, skips and seeks on a device, and sets its volume, speed and sleep timer.
import type { ControlRequest } from '../../../lib/api/control.ts';
import { PeerError } from '../../../lib/errors.ts';
import { SLEEP_MINUTES_MAX } from '../../../lib/limits.ts';
import { SPEED_MAX, SPEED_MIN } from '../../../lib/playback/speed.ts';
import { formatDuration } from '../../../lib/text/duration-text.ts';
import { Client } from '../../client.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { wholeNumber } from '../../options/whole-number.ts';
import { runHere } from '../../output/advice.ts';
import { plural, printable, quoted } from '../../output/text.ts';

export interface ControlOptions extends DataOptions {
  readonly on?: readonly string[];
}

/** Sends a request for the device that --on names, and prints the way back from a long jump.
 *  @returns the device's name */
async function control(request: ControlRequest, { on, ...options }: ControlOptions): Promise<string> {
  const client = await Client.any(dataFolder(options));
  const body = { ...request, ...(on && { device: on.join(' ') }) };
  const { device, jumpedFrom } = await client.api('POST /api/control', { body });

  if (jumpedFrom) {
    const time = jumpedFrom.positionMs === 0 ? '0:00' : formatDuration(jumpedFrom.positionMs);
    const wayBack = `. To go back, ${runHere(`control seek ${time} --on ${quoted(on?.join(' ') ?? device.name)}`)}`;
    const line = `Jumped from ${time} in ${jumpedFrom.title}${jumpedFrom.isSameFile ? wayBack : ''}`;
    process.stdout.write(`${printable(line)}\n`);
  }
  return printable(device.name);
}

const button =
  (action: ControlRequest['action']) =>
  async (options: ControlOptions): Promise<void> =>
    void (await control({ action }, options));

export const pause = button('pause');
export const resume = button('play');
export const next = button('next');
export const previous = button('previous');

/** @throws PeerError BAD_USAGE */
function parseTimer(when: string): { readonly timer: NonNullable<ControlRequest['sleep']>; readonly outcome: string } {
  if (when === 'off') return { timer: {}, outcome: 'The sleep timer is off' };
  if (when === 'song') return { timer: { afterSong: true }, outcome: 'Playback will stop after this song' };
  if (when === 'chapter') return { timer: { afterChapter: true }, outcome: 'Playback will stop after this chapter' };

  const minutes = /^\d+$/.test(when) ? Number(when) : 0;
  if (minutes < 1 || minutes > SLEEP_MINUTES_MAX) {
    const choices = `1 to ${SLEEP_MINUTES_MAX} minutes, 'song', 'chapter' or 'off'`;
    throw new PeerError('BAD_USAGE', `invalid sleep timer; use ${choices}`);
  }
  return { timer: { afterMs: minutes * 60_000 }, outcome: `Playback will stop in ${plural(minutes, 'minute')}` };
}

/** @param when a number of minutes, `song`, `chapter` or `off` */
export async function sleep(when: string, options: ControlOptions): Promise<void> {
  const { timer, outcome } = parseTimer(when);
  const name = await control({ action: 'sleep', sleep: timer }, options);
  process.stdout.write(`${outcome} on ${name}\n`);
}

/** @param time as in 90, 1:30 or 2:01:30 */
export async function seek(time: string, options: ControlOptions): Promise<void> {
  if (!/^(\d{1,4}:){0,2}\d{1,5}$/.test(time)) {
    const forms = 'seconds (90), minutes and seconds (1:30), or hours too (2:01:30)';
    throw new PeerError('BAD_USAGE', `invalid time; use ${forms}`);
  }
  const seconds = time.split(':').reduce((sum, part) => 60 * sum + Number(part), 0);
  await control({ action: 'seek', positionMs: seconds * 1_000 }, options);
}

/** @param percent 0 to 100 */
export async function volume(percent: string, options: ControlOptions): Promise<void> {
  const level = wholeNumber('the volume', percent, 0);
  if (level > 100) throw new PeerError('BAD_USAGE', 'the volume must be between 0 and 100');
  await control({ action: 'volume', volume: level }, options);
}

/** @param factor as in 1.25 */
export async function speed(factor: string, options: ControlOptions): Promise<void> {
  const wanted = Number(factor);
  if (!(wanted >= SPEED_MIN && wanted <= SPEED_MAX))
    throw new PeerError('BAD_USAGE', `the speed must be a number between ${SPEED_MIN} and ${SPEED_MAX}`);
  await control({ action: 'speed', speed: wanted }, options);
}
