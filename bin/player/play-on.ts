// Plays songs on another device of the house, or takes the music there that somebody hears now.
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import type { Client } from '../client.ts';
import { plural, printable } from '../output/text.ts';
import { titleOf } from '../output/user-data.ts';
import { devicesHere, findDevice } from '../resolve/device.ts';
import { heardSongs } from './listen.ts';

export interface PlayOnOptions {
  /** Name of the device. */
  readonly on: string;
  readonly profile: string;
  readonly shuffle: boolean;
}

export async function playOn(
  client: Client,
  songs: readonly SongJson[],
  { on, profile, shuffle }: PlayOnOptions,
): Promise<void> {
  const device = findDevice(await devicesHere(client), on);
  const wanted = await heardSongs(client, songs, { profile, shuffle });
  await client.api('POST /api/queues/:person/:id', {
    params: { person: profile, id: device.id },
    body: { songs: wanted.map(({ id }) => id), playing: true, devices: [device.id] },
  });
  const what = wanted.length === 1 ? titleOf(wanted[0] as SongJson) : plural(wanted.length, 'song');
  process.stdout.write(printable(`Playing ${what} on ${device.called}`).concat('\n'));
}

/** Takes the music that a person heard last to a device. It goes on at the same second.
 *  @throws PeerError NOT_FOUND */
export async function takeTo(client: Client, { on, profile }: Omit<PlayOnOptions, 'shuffle'>): Promise<void> {
  const device = findDevice(await devicesHere(client), on);
  const queues = await client.api('GET /api/queues');
  const own = queues.filter(({ person, song }) => person.toLowerCase() === profile.toLowerCase() && song !== null);
  const queue = own.find(({ playing }) => playing) ?? own[0];
  if (!queue?.song)
    throw new PeerError('NOT_FOUND', printable(`${profile} hasn't played anything yet; specify a song`));
  await client.api('POST /api/queues/:person/:id', { params: queue, body: { playing: true, devices: [device.id] } });
  process.stdout.write(printable(`Playing ${titleOf(queue.song)} on ${device.called}`).concat('\n'));
}
