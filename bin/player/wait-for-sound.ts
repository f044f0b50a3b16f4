// Waits briefly for a speaker to confirm that it is playing, or to report a problem.
import { setTimeout as pause } from 'node:timers/promises';
import { PeerError } from '../../lib/errors.ts';
import type { Client } from '../client.ts';
import { printable } from '../output/text.ts';
import type { NamedDevice } from '../resolve/device.ts';

const WAIT_MS = 3_000;
const POLL_MS = 300;

/** @param device the device as it was listed before the music was sent
 *  @throws PeerError NO_PLAYER if the device reports a problem */
export async function waitForSound(
  client: Client,
  device: NamedDevice,
  signal: AbortSignal = AbortSignal.timeout(WAIT_MS),
): Promise<'audible' | 'muted' | 'unconfirmed'> {
  let wasPlaying = false;
  while (device.type === 'speaker' && !signal.aborted) {
    // A speaker that doesn't answer in time may still report a problem.
    const { sound } = await client
      .api('GET /api/devices/:id/sound', { params: { id: device.id }, signal })
      .catch(() => ({ sound: 'silent' }) as const);
    const problem = await newProblemOf(client, device, signal).catch(() => undefined);
    if (problem) throw new PeerError('NO_PLAYER', printable(`couldn't play on ${device.called}: ${problem}`));
    if (sound === 'unknown') break;
    // The first answer may still be about the previous song.
    if (wasPlaying && sound !== 'silent') return sound;
    wasPlaying = sound !== 'silent';
    await pause(POLL_MS, undefined, { signal }).catch(() => undefined);
  }
  return 'unconfirmed';
}

/** A problem from an earlier attempt stays listed, so it only counts once the music has stopped again. */
async function newProblemOf(client: Client, before: NamedDevice, signal: AbortSignal): Promise<string | null> {
  const { problem = null } =
    (await client.api('GET /api/devices', { signal })).find(({ id }) => id === before.id) ?? {};
  if (problem === null || problem !== before.problem) return problem;
  const queues = await client.api('GET /api/queues', { signal });
  return queues.some(({ playing, devices }) => playing && devices.includes(before.id)) ? null : problem;
}
