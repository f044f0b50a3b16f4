// Remote control: pauses, resumes, skips and seeks on a device, and sets its volume and sleep timer.
import type { QueueJson } from '../../../lib/api/playback.ts';
import { PeerError } from '../../../lib/errors.ts';
import { SLEEP_MINUTES_MAX } from '../../../lib/limits.ts';
import { Client } from '../../client.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { wholeNumber } from '../../options/whole-number.ts';
import { plural, printable } from '../../output/text.ts';
import type { QueueUpdate } from '../../player/play-on.ts';
import { program } from '../../program.ts';
import { fetchOnlineDevices, findOnlineDevice, type NamedDevice } from '../../resolve/device.ts';

export interface ControlOptions extends DataOptions {
  readonly on?: readonly string[];
}

const PLAYER_KEYS = "for music in a terminal, use the player's keys there (in mpv, Space pauses and Enter skips)";

interface Target {
  readonly client: Client;
  readonly device: NamedDevice;
  readonly queue: QueueJson | undefined;
}

/** Finds the device that --on names, by default the only one that is playing, or else the only one with a queue. */
async function find({ on, ...options }: ControlOptions): Promise<Target> {
  const client = await Client.any(dataFolder(options));
  const queues = await client.api('GET /api/queues');
  const queueOn = ({ id }: NamedDevice): QueueJson | undefined => queues.find((queue) => queue.devices.includes(id));
  const device = on ? await findOnlineDevice(client, on.join(' ')) : onlyOne(await fetchOnlineDevices(client), queueOn);
  return { client, device, queue: queueOn(device) };
}

function onlyOne(
  devices: readonly NamedDevice[],
  queueOn: (device: NamedDevice) => QueueJson | undefined,
): NamedDevice {
  const playing = devices.filter((device) => queueOn(device)?.playing);
  const [device, another] = playing.length > 0 ? playing : devices.filter((one) => queueOn(one) !== undefined);
  if (device === undefined) throw new PeerError('NOT_FOUND', `no speaker or web player is playing; ${PLAYER_KEYS}`);
  if (another)
    throw new PeerError(
      'BAD_USAGE',
      `more than one device is in use; choose one with --on (to list them, run: ${program} devices)`,
    );
  return device;
}

/** Updates the queue that is on the chosen device, and returns that device. */
async function change(
  options: ControlOptions,
  updateOf: (queue: QueueJson, client: Client) => QueueUpdate | Promise<QueueUpdate>,
): Promise<NamedDevice> {
  const { client, device, queue } = await find(options);
  if (queue === undefined) throw new PeerError('NOT_FOUND', printable(`nothing is queued on ${device.called}`));
  await client.api('POST /api/queues/:person/:id', { params: queue, body: await updateOf(queue, client) });
  return device;
}

export async function pause(options: ControlOptions): Promise<void> {
  await change(options, () => ({ playing: false }));
}

export async function resume(options: ControlOptions): Promise<void> {
  await change(options, () => ({ playing: true }));
}

export async function next(options: ControlOptions): Promise<void> {
  await change(options, (queue) => {
    if (queue.index + 1 < queue.length) return { index: queue.index + 1, playing: true };
    if (queue.repeat === 'off') throw new PeerError('NOT_FOUND', 'there is no next song in the queue');
    return { index: 0, playing: true };
  });
}

export async function previous(options: ControlOptions): Promise<void> {
  await change(options, ({ index }) => ({ index: Math.max(0, index - 1), playing: true }));
}

/** @throws PeerError BAD_USAGE */
function parseTimer(when: string): { readonly timer: NonNullable<QueueUpdate['sleep']>; readonly outcome: string } {
  if (when === 'off') return { timer: {}, outcome: 'The sleep timer is off' };
  if (when === 'song') return { timer: { afterSong: true }, outcome: 'Playback will stop after this song' };
  const minutes = /^\d+$/.test(when) ? Number(when) : 0;
  if (minutes < 1 || minutes > SLEEP_MINUTES_MAX)
    throw new PeerError('BAD_USAGE', `invalid sleep timer; use 1 to ${SLEEP_MINUTES_MAX} minutes, 'song' or 'off'`);
  return { timer: { afterMs: minutes * 60_000 }, outcome: `Playback will stop in ${plural(minutes, 'minute')}` };
}

/** @param when a number of minutes, `song` or `off` */
export async function sleep(when: string, options: ControlOptions): Promise<void> {
  const { timer, outcome } = parseTimer(when);
  const { called } = await change(options, () => ({ sleep: timer }));
  process.stdout.write(`${outcome} on ${printable(called)}\n`);
}

/** @param time seconds, or minutes and seconds as in 1:30 */
export async function seek(time: string, options: ControlOptions): Promise<void> {
  const [, minutes = '0', seconds = ''] = /^(?:(\d{1,4}):)?(\d{1,5})$/.exec(time) ?? [];
  if (seconds === '') throw new PeerError('BAD_USAGE', 'invalid time; use seconds (90) or minutes and seconds (1:30)');
  await change(options, ({ song }) => {
    if (song?.isStation) throw new PeerError('BAD_USAGE', printable(`${song.title} is live, so you can't seek in it`));
    return { positionMs: (Number(minutes) * 60 + Number(seconds)) * 1_000 };
  });
}

/** @param percent 0 to 100 */
export async function volume(percent: string, options: ControlOptions): Promise<void> {
  const level = wholeNumber('the volume', percent, 0);
  if (level > 100) throw new PeerError('BAD_USAGE', 'the volume must be between 0 and 100');
  const { client, device } = await find(options);
  await client.api('POST /api/devices/:id', { params: { id: device.id }, body: { volume: level } });
}
