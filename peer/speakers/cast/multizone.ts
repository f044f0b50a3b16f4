// Recognises the Cast announcements that are not standalone speakers: the temporary groups that arise when someone
// moves music between rooms, and the halves of a stereo pair, which has its own announcement.
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { RENDERER_RESPONSE_BYTES_MAX, RENDERER_TIMEOUT_MS } from '../../../lib/limits.ts';
import { rendererIdOf } from './announcements.ts';
import type { CastDevice } from './connection.ts';
import { type Fields, fieldsOf, listOf } from './messages.ts';

/** The port of the setup API, which a group shares with the speaker that leads it. */
const SETUP_PORT = 8443;
const SETUP_PATH = '/setup/eureka_info?params=multizone';
const GROUP_MODEL = 'Google Cast Group';

async function fetchMultizone({ host, localHost: localAddress }: CastDevice, port: number): Promise<Fields> {
  const signal = AbortSignal.timeout(RENDERER_TIMEOUT_MS);
  // Cast devices sign their own certificates.
  const request = get({ host, port, localAddress, path: SETUP_PATH, agent: false, rejectUnauthorized: false, signal });
  const [response] = (await once(
    request.on('error', () => undefined),
    'response',
  )) as [IncomingMessage];
  let text = '';
  for await (const part of response) {
    text += part;
    if (text.length > RENDERER_RESPONSE_BYTES_MAX) return {};
  }
  return fieldsOf(JSON.parse(text));
}

/** @returns undefined if the device doesn't say, as many TVs don't */
export async function isStandalone(device: CastDevice, port: number = SETUP_PORT): Promise<boolean | undefined> {
  const { multizone } = await fetchMultizone(device, port).catch((): Fields => ({}));
  if (!multizone) return undefined;
  const { groups, dynamic_groups: temporary } = fieldsOf(multizone);
  const isSelf = ({ uuid }: Fields): boolean => typeof uuid === 'string' && rendererIdOf(uuid) === device.id;
  if (listOf(temporary).some(isSelf)) return false;
  if (device.model === GROUP_MODEL || listOf(groups).some(isSelf)) return true;
  // A leader that names no port for its pair may be the only way to reach it.
  return !listOf(groups).some(
    (group) =>
      group['multichannel_group'] === true &&
      (Boolean(group['cast_port']) || (group['elected_leader'] ?? group['leader']) !== 'self'),
  );
}
