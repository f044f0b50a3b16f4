// Routes for single songs and their audio.
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { songRoutes } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { AudioSource } from '../../streaming/audio-source.ts';
import { goneSignal, sendAudio, streamOf } from '../audio.ts';
import { addressOf } from '../auth/origins.ts';
import type { Handlers } from '../route.ts';
import { found } from './shared.ts';

async function play(
  find: (gone: AbortSignal) => AudioSource | null | Promise<AudioSource | null>,
  request: FastifyRequest,
  reply: FastifyReply,
  download = false,
): Promise<FastifyReply> {
  const gone = goneSignal(reply);
  return sendAudio(request, reply, found(await find(gone), 'song'), { download, gone });
}

function checkFormat(format: 'wav' | undefined, original: boolean): void {
  if (format && original) throw new PeerError('BAD_USAGE', 'ask for either the original or another format, not both');
}

export const songHandlers: Handlers<typeof songRoutes> = {
  'GET /api/songs/:id': async ({ params, core }) => found(await core.song(params.id), 'song'),

  'GET /api/songs/:id/audio': ({ params, query: { file, original = false, format, next }, core, request, reply }) => {
    checkFormat(format, original);
    const options = { ...streamOf(request), original, file, format, next };
    return play((signal) => core.audio(params.id, { ...options, signal }), request, reply, original);
  },

  'GET /api/sample': ({ core, request, reply }) => play(() => core.sample(), request, reply),

  'POST /api/play': async ({
    body: { song, file, original = false, format, next },
    core,
    access,
    playUrls,
    request,
  }) => {
    checkFormat(format, original);
    found(await core.song(song), 'song');
    await (await core.session()).music.checkDecodable(song, format);
    const visitor = await access.visitorOf(request);
    return playUrls.create({
      ...(visitor.kind === 'person' && { login: visitor.login }),
      song,
      original,
      file,
      format,
      next,
    });
  },

  'GET /play/:key': async ({ params, core, persons, running, playUrls, request, reply }) => {
    const playable = found(playUrls.use(params.key, addressOf(request)) ?? null, 'playback URL, or it has expired');
    const { login } = playable;
    if (login !== undefined) running.add(reply.raw, await persons.runningOf(login));
    const options = { ...playable, ...streamOf(request), client: params.key, isOneStream: true };
    return play((signal) => core.audio(playable.song, { ...options, signal }), request, reply);
  },
};
