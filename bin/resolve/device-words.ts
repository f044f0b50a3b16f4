// Separates a device's name from the words that follow it after `--on`.
import { isOwnSpeaker } from '../../lib/device-names.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { comparable } from '../../lib/typed-names.ts';
import { Client } from '../client.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { printable, quoted } from '../output/text.ts';
import { fetchOnlineDevices, findOnlineDevice } from './device.ts';

export interface DeviceWords {
  readonly device: readonly string[];
  readonly rest: readonly string[];
}

/** Finds the leading words that are exactly one of these names, and that leave other words.
 *  @throws PeerError BAD_USAGE if several names fit */
function splitAfterName(words: readonly string[], names: readonly string[]): DeviceWords | undefined {
  const known = new Set(names.map(comparable));
  const readings = words
    .map((_, length) => ({ device: words.slice(0, length), rest: words.slice(length) }))
    .filter(({ device }) => device.length > 0 && known.has(comparable(device.join(' '))));
  if (readings.length <= 1) return readings[0];
  const choices = readings.map(({ device, rest }) => `${quoted(rest.join(' '))} --on ${quoted(device.join(' '))}`);
  throw new PeerError('BAD_USAGE', printable(`more than one device fits; put --on last: ${choices.join(', or ')}`));
}

async function splitAfterDevice(client: Client, words: readonly string[]): Promise<DeviceWords | undefined> {
  const devices = await fetchOnlineDevices(client);
  const { peer, members } = await client.status();
  const computers = [peer, ...members];
  // A computer's name stands for its speaker. If the computer is offline or has no speaker, the command explains that.
  const withSpeaker = computers.filter(({ id }) => devices.some((device) => isOwnSpeaker(device, id)));
  const deviceNames = [...devices.map(({ called }) => called), ...withSpeaker.map(({ name }) => name)];
  const computerNames = computers.map(({ name }) => name);
  return splitAfterName(words, deviceNames) ?? splitAfterName(words, computerNames);
}

/** If all the words together name a device, that reading wins. @throws PeerError NOT_FOUND, BAD_USAGE */
export async function separateDevice(words: readonly string[], options: DataOptions): Promise<DeviceWords> {
  const client = await Client.any(dataFolder(options));
  try {
    await findOnlineDevice(client, words.join(' '));
    return { device: words, rest: [] };
  } catch (error) {
    const split = codeOf(error) === 'NOT_FOUND' ? await splitAfterDevice(client, words) : undefined;
    if (!split) throw error;
    return split;
  }
}
