// How a station's stream is framed for each kind of network speaker.
import { connect } from 'node:net';
import t from 'tap';
import { stationAsSong } from '../../../lib/playback/station-id.ts';
import { createMedia } from '../../../peer/speakers/renderer-media.ts';
import { addStation } from '../../../peer/features/stations/manage.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { MockRenderer } from '../../fixtures/speakers/renderer.ts';
import { head, stationServer, TEST_INTERNET } from '../../fixtures/internet/station-server.ts';
import { home } from '../../fixtures/whole-peer.ts';

const AUDIO = 'the audio';

/** Asks in HTTP/1.1 and decodes nothing, like a device that can't read chunks. */
async function rawResponse(url: string, userAgent: string): Promise<string> {
  const { host, hostname, port, pathname } = new URL(url);
  const headers = [`Host: ${host}`, ...(userAgent ? [`User-Agent: ${userAgent}`] : [])];
  const socket = connect(Number(port), hostname);
  socket.write([`GET ${pathname} HTTP/1.1`, ...headers, '', ''].join('\r\n'));
  let response = '';
  for await (const part of socket) if ((response += part).includes(AUDIO)) break;
  return response;
}

t.test('only Sonos and Cast devices get a station in chunks', async (t) => {
  const peer = await settledPeer(t, await home(t), { internet: TEST_INTERNET });
  const { url } = await stationServer(t, { '/': (socket) => socket.write(head('audio/mpeg') + AUDIO) });
  const { id } = await addStation(peer.core, { name: 'FM', url });
  const device = { renderer: await (await MockRenderer.start(t)).client(), contentTypes: [] };
  const media = await createMedia(peer.speakerHost, device, stationAsSong({ id, name: 'FM' }), 0);
  for (const userAgent of ['Kodi/20.1 (X11; Linux x86_64)', 'SEC_HHP_[TV] Samsung/1.0 DLNADOC/1.50', '']) {
    const [headers, body] = (await rawResponse(media.url, userAgent)).split('\r\n\r\n');
    t.equal(body, AUDIO, userAgent);
    t.match(headers, /^connection: close/im);
    t.notMatch(headers, /^(transfer-encoding|content-length)/im);
  }
  for (const userAgent of ['Linux UPnP/1.0 Sonos/72.2-39150 (ZPS12)', 'Mozilla/5.0 (X11; Linux) CrKey/1.56.500000'])
    t.match(await rawResponse(media.url, userAgent), /^transfer-encoding: chunked/im, userAgent);
});
