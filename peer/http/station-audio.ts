// Sends the audio of an internet radio station to a player.
import { Readable } from 'node:stream';
import type { FastifyReply } from 'fastify';
import type { SongId } from '../../lib/ids.ts';
import { STATION_OUTAGE_MS_MAX } from '../../lib/limits.ts';
import { goneSignal } from './audio.ts';
import type { RouteCall } from './route.ts';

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
  const { stations } = core.hooks;
  const { format, audio } = await stations.open(id, goneSignal(reply));
  reply.headers({ 'accept-ranges': 'none', 'cache-control': 'no-store', 'content-type': format.contentType });
  if (request.method === 'HEAD') return reply.send(Readable.from([]));

  // A player that has vanished would otherwise keep its connection to the station.
  reply.raw.setTimeout(STATION_OUTAGE_MS_MAX);

  const wantsTitles = request.headers['icy-metadata'] === '1' && format.suffix !== 'ogg';
  const titled = wantsTitles ? stations.withTitles(id, audio) : undefined;
  if (titled) reply.header('icy-metaint', titled.intervalBytes);

  const stream = titled?.audio ?? audio;
  return reply.send(Readable.from(onAudio ? tapped(stream, onAudio) : stream, { objectMode: false }));
}
