// Lists the devices of the house and what each plays, and gives them names.
import { shortDeviceId } from '../../../lib/device-names.ts';
import type { QueueJson } from '../../../lib/api/playback.ts';
import { Client } from '../../client.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { lookOf, table } from '../../output/table.ts';
import { printable } from '../../output/text.ts';
import { titleOf } from '../../output/user-data.ts';
import { fetchOnlineDevices, findOnlineDevice } from '../../resolve/device.ts';

export interface DevicesOptions extends DataOptions {
  readonly json?: boolean;
}

interface Activity {
  readonly state: 'idle' | 'paused' | 'playing';
  /** Only a playing queue, because scripts use this field to tell whether a device is playing. */
  readonly queue: QueueJson | null;
  readonly pausedQueue: QueueJson | null;
  /** Null without a sleep timer. `remainingMs` is null if playback stops after the current song or chapter. */
  readonly sleep: { readonly remainingMs: number | null; readonly afterChapter?: true } | null;
}

function sleepOf({ sleep }: QueueJson, houseMs: number): Activity['sleep'] {
  if (!sleep) return null;
  if (sleep.atMs === null) return { remainingMs: null, ...(sleep.afterChapter && { afterChapter: true }) };
  return sleep.atMs > houseMs ? { remainingMs: Math.round(sleep.atMs - houseMs) } : null;
}

function activityOf(device: string, queues: readonly QueueJson[], houseMs: number): Activity {
  const own = queues.filter(({ devices }) => devices.includes(device));
  const playing = own.find((queue) => queue.playing);
  if (playing) return { state: 'playing', queue: playing, pausedQueue: null, sleep: sleepOf(playing, houseMs) };
  const paused = own.find(({ song }) => song !== null);
  if (paused) return { state: 'paused', queue: null, pausedQueue: paused, sleep: sleepOf(paused, houseMs) };
  return { state: 'idle', queue: null, pausedQueue: null, sleep: null };
}

function sleepText(sleep: Activity['sleep']): string {
  if (sleep === null) return '-';
  if (sleep.afterChapter) return 'end of chapter';
  return sleep.remainingMs === null ? 'end of song' : `${Math.ceil(sleep.remainingMs / 60_000)} min`;
}

export async function listDevices({ json, ...options }: DevicesOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const [online, queues, { houseMs }] = await Promise.all([
    fetchOnlineDevices(client),
    client.api('GET /api/queues'),
    client.api('GET /api/time'),
  ]);
  const devices = await Promise.all(
    online.map(async (device) => {
      const activity = activityOf(device.id, queues, houseMs);
      const song = activity.queue?.song;
      const now = song?.isStation ? await client.api('GET /api/stations/:id/now', { params: song }) : undefined;
      return { ...device, ...activity, stationTitle: now?.title };
    }),
  );

  if (json) return void process.stdout.write(`${JSON.stringify(devices)}\n`);
  if (devices.length === 0) {
    process.stdout.write('No devices are online. Open the web app, or start spotify-peer with --speaker.\n');
    process.stdout.write('UPnP and Cast speakers only appear on a trusted local network, while discovery is on.\n');
    return;
  }

  const hasTimer = devices.some(({ sleep }) => sleep !== null);
  const columns = [
    { name: 'DEVICE', share: 2 },
    { name: 'SONG', share: 3 },
    { name: 'LISTENER', share: 1 },
    { name: 'VOLUME', share: 0, align: 'right' },
    { name: 'STATUS', share: 0 },
    ...(hasTimer ? [{ name: 'SLEEP', share: 0 }] : []),
    { name: 'ID', share: 0 },
  ] as const;
  const rows = devices.map(
    ({ called, volume, isNetworkSpeaker, id, state, queue, pausedQueue, sleep, stationTitle }) => {
      const { song, person = '-' } = queue ?? pausedQueue ?? {};
      const timer = hasTimer ? [sleepText(sleep)] : [];
      const level = `${volume ?? (isNetworkSpeaker ? '-' : 100)}`;
      const onAir = stationTitle ? `: ${printable(stationTitle)}` : '';
      return [called, song ? titleOf(song) + onAir : '-', person, level, state, ...timer, shortDeviceId(id)];
    },
  );
  process.stdout.write(`${table(columns, rows, lookOf(process.stdout)).join('\n')}\n`);

  const problems = devices.flatMap(({ called, problem }) =>
    problem ? [printable(problem.includes(called) ? problem : `${called}: ${problem}`)] : [],
  );
  if (problems.length > 0) process.stdout.write(`\n${problems.join('\n')}\n`);
}

export async function nameDevice(device: string, name: readonly string[], options: DataOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const { id, called } = await findOnlineDevice(client, device);
  await client.api('POST /api/devices/:id', { params: { id }, body: { name: name.join(' ') } });
  process.stdout.write(`${printable(`Renamed ${called} to ${name.join(' ')}`)}\n`);
}
