// Routes for single songs and their audio.
import { randomBytes } from 'node:crypto';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { songRoutes } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import { isStationId } from '../../../lib/playback/station-id.ts';
import { chaptersJsonOf } from '../../library/chapters.ts';
import type { AudioSource } from '../../streaming/audio-source.ts';
import { goneSignal, sendAudio, streamOf } from '../audio.ts';
import { addressOf, RENDERER_CORS } from '../auth/origins.ts';
import { laterCheck, playbackAccessOf } from '../auth/playback-access.ts';
import { dlnaAudioHeaders, readsChunks } from '../../streaming/dlna.ts';
import type { Handlers } from '../route.ts';
import { sendTranscoding, transcoderFor, transcodingOf } from '../transcoded-audio.ts';
import { found } from '../shared.ts';
import { sendStation } from '../station-audio.ts';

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
  'GET /api/songs/:id': async (call) => {
    const song = found(await playbackAccessOf(call).song(call.params.id), 'song');
    const held = await (await call.core.session()).catalog.songStartingWith(song.id);
    const chapters = chaptersJsonOf(held);
    return chapters.length > 0 ? { ...song, chapters } : song;
  },

  'POST /api/songs/files': async ({ body, core, scope, access, request }) => ({
    files: await core.songFiles.of(body.songs, {
      withFullPaths: await access.managesComputer(request),
      limit: scope.limit,
    }),
  }),

  'GET /api/songs/:id/audio': async (call) => {
    const { params, query, core, request, reply } = call;
    const { file, original = false, format } = query;
    const transcoding = transcodingOf(query);
    checkFormat(format, original);

    const playback = playbackAccessOf(call);
    const id = await playback.id(params.id);
    if (transcoding) return sendTranscoding(call, id, transcoding);

    const next = query.next && (await playback.findId(query.next));
    const options = { ...streamOf(request), original, file, format, next };
    return play((signal) => core.audio(id, { ...options, signal }), request, reply, original);
  },

  'GET /api/transcoding': async ({ core }) => ({
    formats: [...(await (await core.session()).streaming.transcoder.formats())],
  }),

  // Random bytes can't be compressed on the way. The header lets another computer's page read the timing.
  'GET /api/speed-test': ({ query, reply }) =>
    reply.header('timing-allow-origin', '*').type('application/octet-stream').send(randomBytes(query.bytes)),

  'GET /api/sample': ({ core, request, reply }) => play(() => core.sample(), request, reply),

  'POST /api/play': async (call) => {
    const { body, core, access, playUrls, request } = call;
    const { file, original = false, format } = body;
    const transcoding = transcodingOf(body);
    checkFormat(format, original);

    const playback = playbackAccessOf(call);
    const song = await playback.id(body.song);
    const next = body.next && (await playback.findId(body.next));
    found((await core.songs.getPlayable([song]))[0] ?? null, 'song');
    if (transcoding) await transcoderFor(core, transcoding);
    await (await core.session()).streaming.checkDecodable(song, format);

    const visitor = await access.visitorOf(request);
    return playUrls.create({
      ...(visitor.kind === 'person' && { login: visitor.login, isAllowed: laterCheck(core, visitor.account, song) }),
      isAnonymous: visitor.kind === 'stranger',
      song,
      original,
      file,
      format,
      transcoding,
      next,
    });
  },

  'GET /play/:key': async ({ params, core, outsiders, persons, running, playUrls, request, reply }) => {
    const playable = found(playUrls.use(params.key, addressOf(request)) ?? null, 'playback URL, or it has expired');
    const { login, transcoding, renderer } = playable;
    if (login !== undefined) running.add(reply.raw, await persons.runningOf(login));
    if ((await playable.isAllowed?.()) === false) throw new PeerError('NOT_FOUND', 'there is no such song');
    if (playable.isAnonymous && !core.open) throw new PeerError('FORBIDDEN', 'this house is now private');
    if (playable.isAnonymous) await outsiders.check(request, reply);

    if (renderer) reply.headers({ ...dlnaAudioHeaders(renderer.format), ...RENDERER_CORS });
    // A stream of unknown length then ends with its connection, as an Icecast server's does.
    if (renderer && !readsChunks(request.headers['user-agent'])) reply.raw.useChunkedEncodingByDefault = false;

    if (isStationId(playable.song))
      return sendStation({ core, request, reply }, playable.song, () => playUrls.noteFlow(`/play/${params.key}`));

    // A renderer (network speaker) gets the content type in its own spelling.
    const spelling = renderer && { contentType: renderer.format.contentType };
    if (transcoding)
      return sendTranscoding({ core, playUrls, request, reply }, playable.song, { ...transcoding, ...spelling });

    const options = { ...playable, ...streamOf(request), client: params.key, isOneStream: true };
    const find = async (signal: AbortSignal): Promise<AudioSource | null> => {
      const source = await core.audio(playable.song, { ...options, signal });
      return source && { ...source, ...spelling };
    };
    return play(find, request, reply);
  },
};
