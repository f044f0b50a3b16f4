// Lists the devices of the house and what each plays, and gives them names.
import type { QueueJson } from '../../../lib/api/playback.ts';
import { shortId } from '../../../lib/ids.ts';
import { Client } from '../../client.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { lookOf, table } from '../../output/table.ts';
import { titleOf } from '../../output/user-data.ts';
import { devicesHere, findDevice } from '../../resolve/device.ts';

export interface DevicesOptions extends DataOptions {
  readonly json?: boolean;
}

export async function listDevices({ json, ...options }: DevicesOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const [devices, queues] = await Promise.all([devicesHere(client), client.api('GET /api/queues')]);
  const queueOn = (device: string): QueueJson | undefined =>
    queues.find((queue) => queue.playing && queue.devices.includes(device));
  if (json) {
    const shown = devices.map(({ called, ...device }) => ({ ...device, called, queue: queueOn(device.id) ?? null }));
    process.stdout.write(`${JSON.stringify(shown)}\n`);
    return;
  }
  if (devices.length === 0) {
    process.stdout.write('No devices are online. Open the web app, or start spotify-peer with --speaker.\n');
    return;
  }
  const columns = [
    { name: 'DEVICE', share: 2 },
    { name: 'PLAYING', share: 3 },
    { name: 'LISTENER', share: 1 },
    { name: 'VOLUME', share: 0, align: 'right' },
    { name: 'ID', share: 0 },
  ] as const;
  const rows = devices.map(({ called, volume, id }) => {
    const queue = queueOn(id);
    return [called, queue?.song ? titleOf(queue.song) : '-', queue?.person ?? '-', `${volume ?? 100}`, shortId(id)];
  });
  process.stdout.write(`${table(columns, rows, lookOf(process.stdout)).join('\n')}\n`);
}

export async function nameDevice(device: string, name: readonly string[], options: DataOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const { id, called } = findDevice(await devicesHere(client), device);
  await client.api('POST /api/devices/:id', { params: { id }, body: { name: name.join(' ') } });
  process.stdout.write(`Renamed ${called} to ${name.join(' ')}\n`);
}
