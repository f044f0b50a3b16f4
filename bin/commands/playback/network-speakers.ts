// Hides and unhides network speakers, and turns their discovery on or off.
import { findDevice, shortDeviceId } from '../../../lib/device-names.ts';
import { PeerError } from '../../../lib/errors.ts';
import { Client } from '../../client.ts';
import { dataFolder } from '../../options/data-folder.ts';
import { commandFor, runHere } from '../../output/advice.ts';
import { print } from '../../output/print.ts';
import { lookOf, table } from '../../output/table.ts';
import { printable } from '../../output/text.ts';
import { fetchOnlineDevices } from '../../resolve/device.ts';
import type { DevicesOptions } from './devices.ts';

function printResult({ json }: DevicesOptions, value: unknown, text: string): void {
  print(json ? JSON.stringify(value) : text);
}

export async function hide(words: readonly string[], options: DevicesOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const { id, called: name } = findDevice(await fetchOnlineDevices(client), words.join(' '));
  await client.api('POST /api/devices/:id', { params: { id }, body: { isHidden: true } });
  const text = `${name} is now hidden. To show it again, ${runHere(`devices unhide ${shortDeviceId(id)}`)}`;
  printResult(options, { id, name, isHidden: true }, printable(text));
}

export async function unhide(words: readonly string[], options: DevicesOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const { hidden } = await client.api('GET /api/network-speakers');
  const asked = words.join(' ');
  const { id, called: name } = findDevice(
    hidden.map(({ id, name }) => ({ id, called: name })),
    asked,
    `no hidden speaker named '${printable(asked)}' is online; see: ${commandFor('devices hidden')}`,
  );
  await client.api('POST /api/devices/:id', { params: { id }, body: { isHidden: false } });
  printResult(options, { id, name, isHidden: false }, printable(`${name} is no longer hidden`));
}

export async function listHidden(options: DevicesOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const { hidden } = await client.api('GET /api/network-speakers');
  const columns = [
    { name: 'DEVICE', share: 1 },
    { name: 'ID', share: 0 },
  ] as const;
  const rows = hidden.map(({ id, name }) => [name, shortDeviceId(id)]);
  const lines = rows.length > 0 ? table(columns, rows, lookOf(process.stdout)) : ['No hidden speakers are online.'];
  printResult(options, hidden, lines.join('\n'));
}

/** @param state `on` or `off`; undefined only shows the setting */
export async function discovery(state: string | undefined, options: DevicesOptions): Promise<void> {
  if (state !== undefined && state !== 'on' && state !== 'off')
    throw new PeerError('BAD_USAGE', "invalid setting; use 'on' or 'off'");
  const client = await Client.any(dataFolder(options));
  if (state !== undefined) await client.api('POST /api/network-speakers', { body: { isOn: state === 'on' } });
  const { isOn } = await client.api('GET /api/network-speakers');
  printResult(options, { isOn }, `Discovery of UPnP and Cast speakers is ${isOn ? 'on' : 'off'}`);
}
