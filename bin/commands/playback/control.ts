// Remote control: pauses, goes on, skips and seeks on a device of the house, and sets its volume.
import type { QueueJson, WholeQueueJson } from '../../../lib/api/playback.ts';
import type { Input } from '../../../lib/api/request.ts';
import { PeerError } from '../../../lib/errors.ts';
import { Client } from '../../client.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { wholeNumber } from '../../options/whole-number.ts';
import { printable } from '../../output/text.ts';
import { program } from '../../program.ts';
import { devicesHere, findDevice, type NamedDevice } from '../../resolve/device.ts';

export interface ControlOptions extends DataOptions {
  readonly on?: readonly string[];
}

type QueueUpdate = NonNullable<Input<'POST /api/queues/:person/:id'>['body']>;

interface Target {
  readonly client: Client;
  readonly device: NamedDevice;
  readonly queue: QueueJson | undefined;
}

/** The device that is named, else the only one that has music. */
async function find({ on, ...options }: ControlOptions): Promise<Target> {
  const client = await Client.any(dataFolder(options));
  const [devices, queues] = await Promise.all([devicesHere(client), client.api('GET /api/queues')]);
  const queueOn = ({ id }: NamedDevice): QueueJson | undefined => queues.find((queue) => queue.devices.includes(id));
  const device = on === undefined ? onlyOne(devices, queueOn) : findDevice(devices, on.join(' '));
  return { client, device, queue: queueOn(device) };
}

function onlyOne(
  devices: readonly NamedDevice[],
  queueOn: (device: NamedDevice) => QueueJson | undefined,
): NamedDevice {
  const playing = devices.filter((device) => queueOn(device)?.playing);
  const [device, another] = playing.length > 0 ? playing : devices.filter((one) => queueOn(one) !== undefined);
  if (device === undefined)
    throw new PeerError('NOT_FOUND', `nothing is playing on any device; see: ${program} play --help`);
  if (another)
    throw new PeerError(
      'BAD_USAGE',
      `more than one device is in use; choose one with --on (to list them, run: ${program} devices)`,
    );
  return device;
}

async function change(options: ControlOptions, wish: (queue: WholeQueueJson) => QueueUpdate): Promise<void> {
  const { client, device, queue } = await find(options);
  if (queue === undefined) throw new PeerError('NOT_FOUND', printable(`nothing is queued on ${device.called}`));
  const whole = await client.api('GET /api/queues/:person/:id', { params: queue });
  await client.api('POST /api/queues/:person/:id', { params: queue, body: wish(whole) });
}

export const pause = (options: ControlOptions): Promise<void> =>
  change(options, (): QueueUpdate => ({ playing: false }));
export const goOn = (options: ControlOptions): Promise<void> => change(options, (): QueueUpdate => ({ playing: true }));

export const next = (options: ControlOptions): Promise<void> =>
  change(options, ({ index, songs, repeat }): QueueUpdate => {
    if (index + 1 < songs.length) return { index: index + 1, playing: true };
    if (repeat === 'off') throw new PeerError('NOT_FOUND', 'there is no next song in the queue');
    return { index: 0, playing: true };
  });

export const previous = (options: ControlOptions): Promise<void> =>
  change(options, ({ index }): QueueUpdate => ({ index: Math.max(0, index - 1), playing: true }));

/** @param time seconds, or minutes and seconds as in 1:30 */
export async function seek(time: string, options: ControlOptions): Promise<void> {
  const [, minutes = '0', seconds = ''] = /^(?:(\d{1,4}):)?(\d{1,5})$/.exec(time) ?? [];
  if (seconds === '') throw new PeerError('BAD_USAGE', 'invalid time; use seconds (90) or minutes and seconds (1:30)');
  await change(options, (): QueueUpdate => ({ positionMs: (Number(minutes) * 60 + Number(seconds)) * 1_000 }));
}

/** @param percent 0 to 100 */
export async function volume(percent: string, options: ControlOptions): Promise<void> {
  const level = wholeNumber('the volume', percent, 0);
  if (level > 100) throw new PeerError('BAD_USAGE', 'the volume must be between 0 and 100');
  const { client, device } = await find(options);
  await client.api('POST /api/devices/:id', { params: { id: device.id }, body: { volume: level } });
}
