// Calls for internet radio stations. Apps connect to a station themselves, and can't add a local address.
import type { SongId } from '../../../lib/ids.ts';
import { saveStation } from '../../stations/manage.ts';
import type { Call, Endpoints } from './endpoint.ts';
import type { Content } from './response.ts';

const idOf = ({ parameters }: Call): SongId => parameters.text('id') as SongId;

async function save({ peer, parameters }: Call, id?: SongId): Promise<Content> {
  const [name, url] = [parameters.text('name'), parameters.text('streamUrl')];
  await saveStation(peer, { id, name, url, homePage: parameters.maybeText('homepageUrl') });
  return {};
}

export const internetRadio: Endpoints = {
  getInternetRadioStations: async ({ peer }) => {
    const all = await peer.people(({ stations }) => stations.all());
    const listed = all.map(({ id, name, url, homePage }) => ({ id, name, streamUrl: url, homePageUrl: homePage }));
    return { internetRadioStations: { internetRadioStation: listed } };
  },
  createInternetRadioStation: (call) => save(call),
  updateInternetRadioStation: (call) => save(call, idOf(call)),
  deleteInternetRadioStation: (call) =>
    call.peer.people(({ stations }) => stations.remove(idOf(call))).then(() => ({})),
};
