// What goes on in the house besides the phone: other devices play, a party runs, and a station is on air.
import type { Test } from 'tap';
import { contentId } from '../../../lib/ids.ts';
import { mp3 } from '../../fixtures/audio.ts';
import { head, stationServer } from '../../fixtures/station-server.ts';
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

/** An open event stream is all it takes to be listed as a speaker. */
async function addSpeaker(t: Test, library: Library, name: string): Promise<string> {
  const id = contentId(name);
  const events = await fetch(`${library.peer.httpUrl}/api/events?device=${id}&type=speaker`);
  t.teardown(() => events.body?.cancel().catch(() => undefined));
  return id;
}

export async function fillHouse(t: Test, library: Library): Promise<void> {
  const { api, songId } = library;
  const positionMs = MIDDLE * 1_000;
  const report = (profile: string, player: string, title: string) =>
    api('playing', { profile, player, song: songId(title), state: 'playing', positionMs });
  const play = async (person: string, title: string): Promise<string> => {
    const id = await addSpeaker(t, library, person);
    const queue = { songs: [songId(title)], playing: true, repeat: 'one', devices: [id], positionMs };
    await api(`queues/${person}/${id}`, { ...queue, profile: undefined });
    return id;
  };
  await addStation(t, library);
  await api(`versions/${songId('Hum 1')}/merge`, { other: songId('Hum 2') });
  await play(LISTENER, 'Low Tide');
  await report('Ben', await play('Ben', 'Driftwood'), 'Driftwood');
  await report('Clara', 'a music app', 'Harbour Light');
  const devices = [await addSpeaker(t, library, 'party')];
  await api('party', { profile: 'Dora', songs: ['Seven Spoons', 'Kettle'].map(songId), devices });
}
