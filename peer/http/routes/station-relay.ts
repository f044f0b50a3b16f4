// Routes for the audio and the current title of internet radio stations.
import { Readable } from 'node:stream';
import type { FastifyReply } from 'fastify';
import type { stationRelayRoutes } from '../../../lib/api/station-relay.ts';
import type { SongId } from '../../../lib/ids.ts';
import { STATION_OUTAGE_MS_MAX } from '../../../lib/limits.ts';
import type { HouseQueue } from '../../playback/remote.ts';
import { ICY_INTERVAL, withIcyBlocks } from '../../features/stations/titles.ts';
import { goneSignal } from '../audio.ts';
import { queuesFor } from '../auth/device-access.ts';
import { viewerOf } from '../auth/viewers.ts';
import type { Handlers, RouteCall } from '../route.ts';

async function* tapped(audio: AsyncIterable<Buffer>, onPart: () => void): AsyncIterable<Buffer> {
  for await (const part of audio) {
    onPart();
    yield part;
  }
}

/** @param onAudio called for each piece of audio that the player takes */
export async function sendStation(
  { core, request, reply }: Pick<RouteCall<unknown>, 'core' | 'reply' | 'request'>,
  id: SongId,
  onAudio?: () => void,
): Promise<FastifyReply> {
  const { format, audio } = await core.stations.open(id, goneSignal(reply));
  reply.headers({ 'accept-ranges': 'none', 'cache-control': 'no-store', 'content-type': format.contentType });
  if (request.method === 'HEAD') return reply.send(Readable.from([]));
  // A player that has vanished would otherwise keep its connection to the station.
  reply.raw.setTimeout(STATION_OUTAGE_MS_MAX);
  const wantsTitles = request.headers['icy-metadata'] === '1' && format.suffix !== 'ogg';
  if (wantsTitles) reply.header('icy-metaint', ICY_INTERVAL);
  const stream = wantsTitles ? withIcyBlocks(audio, () => core.stations.localStatusOf(id).title ?? '') : audio;
  return reply.send(Readable.from(onAudio ? tapped(stream, onAudio) : stream, { objectMode: false }));
}

export const stationRelayHandlers: Handlers<typeof stationRelayRoutes> = {
  'GET /api/stations/:id/audio': (call) => sendStation(call, call.params.id),

  'GET /api/stations/:id/now': async (call) => {
    const { core, params } = call;
    const playsIt = ({ queue, place }: HouseQueue): boolean => place.playing && queue.songs[place.index] === params.id;
    const [all, visible] = [await core.remote.queues(), await queuesFor(core, await viewerOf(call))];
    // A title would reveal which station someone is listening to in private.
    if (all.some(playsIt) && !visible.some(playsIt)) return { title: null, problem: null };
    return core.stations.statusOf(params.id);
  },
};
