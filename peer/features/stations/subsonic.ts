// Subsonic calls for internet radio stations. Apps can't add a local address. They normally connect to a station
// themselves, but many can't read an M3U or PLS playlist, so stations with such an address are relayed.
import type { SongId } from '../../../lib/ids.ts';
import { addStation, editStation } from './manage.ts';
import { noSuchStation, type Station } from '../../user-data/stations/station.ts';
import { isHttps } from '../../http/auth/proxy.ts';
import { sendStation } from '../../http/station-audio.ts';
import type { Call, Endpoints } from '../../http/subsonic/endpoint.ts';
import { stationKeyOf, STREAM_STATION } from '../../http/subsonic/login.ts';
import type { Content } from '../../http/subsonic/response.ts';

const RELAY_PATH = `/rest/${STREAM_STATION}`;

const idOf = ({ parameters }: Call): SongId => parameters.text('id') as SongId;

/** Goes by the address alone, because listing stations must not contact them. Apps do play HLS (.m3u8). */
const isPlaylist = (url: string): boolean => /^\w+:\/\/[^/]+\/(.*[./=])?(m3u|pls)($|[/?&#])/i.test(url);

async function list({ peer, who, request }: Call): Promise<Content> {
  const password = who.app?.password ?? (await peer.appPasswords())[0];
  const { host } = request.headers;
  function streamUrlOf({ id, url }: Station): string {
    if (!isPlaylist(url) || !password || !host) return url;
    const query = new URLSearchParams({ id, u: who.name, key: stationKeyOf(id, { password }) });
    return `${isHttps(request) ? 'https' : 'http'}://${host}${RELAY_PATH}?${query}`;
  }
  const all = await peer.people(({ stations }) => stations.all());
  const listed = all.map((one) => ({
    id: one.id,
    name: one.name,
    streamUrl: streamUrlOf(one),
    homePageUrl: one.homePage,
  }));
  return { internetRadioStations: { internetRadioStation: listed } };
}

/** An app that renames a relayed station sends the relay's address back, which must not replace the station's own. */
async function enteredAddress({ peer, parameters }: Call): Promise<string> {
  const text = parameters.text('streamUrl');
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.pathname !== RELAY_PATH) return text;
  return peer.people(({ stations }) => (stations.get(url.searchParams.get('id') as SongId) ?? noSuchStation()).url);
}

async function save(call: Call, id?: SongId): Promise<Content> {
  const { peer, parameters } = call;
  const name = parameters.text('name');
  const url = await enteredAddress(call);
  const entered = { name, url, homePage: parameters.maybeText('homepageUrl') };
  await (id === undefined ? addStation(peer, entered) : editStation(peer, { ...entered, id }));
  return {};
}

export const internetRadio: Endpoints = {
  getInternetRadioStations: list,
  createInternetRadioStation: (call) => save(call),
  updateInternetRadioStation: (call) => save(call, idOf(call)),
  deleteInternetRadioStation: (call) =>
    call.peer.people(({ stations }) => stations.remove(idOf(call))).then(() => ({})),
  [STREAM_STATION]: (call) => sendStation({ ...call, core: call.peer }, idOf(call)).then(() => null),
};
