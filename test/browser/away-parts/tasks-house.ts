// What goes on in the house besides the phone: other devices play, a party runs, and a station is on air.
import type { Test } from 'tap';
import type { QueueJson } from '../../../lib/api/playback.ts';
import { contentId } from '../../../lib/ids.ts';
import { mp3 } from '../../fixtures/audio.ts';
import { head, stationServer } from '../../fixtures/internet/station-server.ts';
import { LISTENER } from './phone-music.ts';
import type { Library } from './tasks-library.ts';

export const STATION = { name: 'Harbour FM', hertz: 3_000 };
/** The second of their songs at which other devices start. */
export const MIDDLE = 40;

async function addStation(t: Test, library: Library): Promise<void> {
  const second = await mp3({ frequency: STATION.hertz });
  const { url } = await stationServer(t, {
    '/live'(socket) {
      socket.write(head('audio/mpeg'));
      // Faster than real time, so that the browser's buffer fills quickly.
      const timer = setInterval(() => socket.write(second), 50);
      socket.on('close', () => clearInterval(timer));
    },
  });
  await library.api('stations', { name: STATION.name, url: `${url}/live`, profile: undefined });
}

/** Each speaker is named after its room. */
export const ROOMS = { own: 'Kitchen', ben: 'Study', party: 'Living room' };

/** An open event stream is all it takes to be listed as a speaker. */
async function addSpeaker(t: Test, library: Library, name: string): Promise<void> {
  const id = contentId(name);
  const events = await fetch(`${library.peer.httpUrl}/api/events?device=${id}&type=speaker`);
  t.teardown(() => events.body?.cancel().catch(() => undefined));
  await library.api(`devices/${id}`, { name, profile: undefined });
}

/** Reads a route that takes no profile. */
export const read = async ({ peer }: Pick<Library, 'peer'>, path: string): Promise<any> =>
  (await fetch(`${peer.httpUrl}/api/${path}`)).json();

export const updateQueue = (library: Library, { person, id }: Pick<QueueJson, 'id' | 'person'>, update: object) =>
  library.api(`queues/${person}/${id}`, { ...update, profile: undefined });

/** Gives a person a queue of one song on the named device, starting in the middle of that song. */
export function queueOn(library: Library, name: string, person: string, title: string, playing = true) {
  const id = contentId(name);
  const queue = { songs: [library.songId(title)], playing, repeat: 'one', devices: [id], positionMs: MIDDLE * 1_000 };
  return updateQueue(library, { person, id }, queue);
}

/** The queue that a speaker is told to play. These speakers make no sound, so this is the evidence of what they play. */
export async function playingOn(library: Library, room: string): Promise<QueueJson | undefined> {
  const queues: QueueJson[] = await read(library, 'queues');
  return queues.find(({ playing, devices }) => playing && devices.includes(contentId(room)));
}

export async function fillHouse(t: Test, library: Library): Promise<void> {
  const { api, songId } = library;
  const report = (profile: string, player: string, title: string) =>
    api('playing', { profile, player, song: songId(title), state: 'playing', positionMs: MIDDLE * 1_000 });
  await addStation(t, library);
  await api(`versions/${songId('Hum 1')}/merge`, { other: songId('Hum 2') });
  for (const room of Object.values(ROOMS)) await addSpeaker(t, library, room);
  await queueOn(library, ROOMS.own, LISTENER, 'Low Tide');
  await queueOn(library, ROOMS.ben, 'Ben', 'Driftwood');
  await report('Ben', contentId(ROOMS.ben), 'Driftwood');
  await report('Clara', 'a music app', 'Harbour Light');
  const devices = [contentId(ROOMS.party)];
  await api('party', { profile: 'Dora', songs: ['Seven Spoons', 'Kettle'].map(songId), devices });
}
