// Adds songs to the queue that is playing on a device.
import type { QueueJson } from '../../lib/api/playback.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import { ALARM_QUEUE_PREFIX } from '../../lib/playback/alarm-queue.ts';
import { shuffledSongs } from '../../lib/playback/shuffle-list.ts';
import { startsOwnQueue } from '../../lib/playback/whose-queue.ts';
import { comparable } from '../../lib/typed-names.ts';
import { PARTY } from '../../peer/user-data/base/profile.ts';
import type { Client } from '../client.ts';
import { currentName } from '../options/profile.ts';
import { printable } from '../output/text.ts';
import { fetchOnlineDevices, findOnlineDevice, type NamedDevice } from '../resolve/device.ts';
import { heardSongs } from './listen.ts';
import { describeSongs } from './play-on.ts';
import type { Source } from './queue-source.ts';

export type AddedPlace = 'last' | 'next' | 'queue';

interface AddOptions {
  readonly place: AddedPlace;
  /** Name of the device. Default: the one that the person is using. */
  readonly on: string | undefined;
  readonly profile: string;
  readonly shuffle: boolean;
  readonly source: Source | undefined;
}

/** The person's queue that is playing, or else their latest one on an online device. On a device that was named, it is
 *  the party there, or the queue of whoever is listening there. @throws PeerError NOT_FOUND */
async function findQueue(
  client: Client,
  { on, profile, place }: AddOptions,
): Promise<{ readonly queue: QueueJson; readonly device: NamedDevice }> {
  const name = await currentName(client, profile);
  const devices = on === undefined ? await fetchOnlineDevices(client) : [await findOnlineDevice(client, on)];
  // A party takes requests even while it is paused or has run out of songs.
  const party = on === undefined ? null : (await client.api('GET /api/party')).queue;

  const candidates = (await client.api('GET /api/queues')).flatMap((queue) => {
    const device = devices.find(({ id }) => queue.devices.includes(id));
    const isCallers = comparable(queue.person) === comparable(name);
    const playing = queue.playing || (queue.person === party?.person && queue.id === party.id);
    const mayAdd = on === undefined ? isCallers : !startsOwnQueue('add', { isCallers, playing });
    // An alarm's queue is emptied when it stops.
    return device && mayAdd && queue.length > 0 && !queue.id.startsWith(ALARM_QUEUE_PREFIX) ? { queue, device } : [];
  });
  const found = candidates.find(({ queue }) => queue.playing) ?? candidates[0];
  if (found) return found;

  const where = on === undefined ? 'any speaker or web player' : devices[0]?.called;
  const advice = `to start one, use --on without --${place}`;
  throw new PeerError('NOT_FOUND', printable(`${name} has no queue on ${where}; ${advice}`));
}

export async function addToQueue(client: Client, songs: readonly SongJson[], options: AddOptions): Promise<void> {
  const { place } = options;
  const { queue, device } = await findQueue(client, options);
  const heard = await heardSongs(client, songs, options);
  const ids = (options.shuffle ? shuffledSongs(heard) : heard).map(({ id }) => id);
  // Votes decide the order of a party, so songs can only be requested.
  const isParty = comparable(queue.person) === PARTY.profile;
  if (isParty) await client.api('POST /api/party/songs', { body: { profile: options.profile, songs: ids } });
  else await client.api('POST /api/queues/:person/:id', { params: queue, body: { insert: { songs: ids, place } } });

  const what = describeSongs(heard);
  const line = place === 'next' && !isParty ? `${what} will play next` : `Added ${what} to the queue`;
  process.stdout.write(`${printable(`${line} on ${device.called}`)}\n`);
}
