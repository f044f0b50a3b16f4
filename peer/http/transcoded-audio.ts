// Sends a song at a lower bitrate, from a given time on, while ffmpeg makes it.
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import type { FastifyReply } from 'fastify';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Core } from '../core/core.ts';
import {
  type FormatName,
  limitedBySource,
  type Target,
  targetOf,
  transcoded,
  type Transcoding,
} from '../streaming/ffmpeg/formats.ts';
import type { Transcoder } from '../streaming/transcoding/transcoder.ts';
import { goneSignal, sendAudio, streamOf } from './audio.ts';
import { urlOf } from './listen.ts';
import type { RouteCall } from './route.ts';
import { found } from './shared.ts';
import { TRANSCODED_WHOLE_MS_MAX } from '../../lib/limits.ts';
import { audioIdOf } from '../streaming/cue/format.ts';

type Call = Pick<RouteCall<unknown>, 'core' | 'playUrls' | 'request' | 'reply'>;

/** A temporary address of this machine, at which ffmpeg reads one encoding of a song. */
export function inputUrlOf({ playUrls, request }: Pick<Call, 'playUrls' | 'request'>, song: SongId): string {
  const { address, port } = request.server.server.address() as AddressInfo;
  return urlOf({ host: address, port }) + playUrls.create({ song, original: false, exact: true }).url;
}

/** Whether a request should wait until the whole song is transcoded. A player that asks for a range other than the
 *  whole song wants to seek, which needs a finished file. */
export const waitsForFile = ({ method, headers }: Call['request'], durationMs: Millis): boolean =>
  method === 'GET' && !/^(bytes=0-)?$/.test(headers.range ?? '') && durationMs <= TRANSCODED_WHOLE_MS_MAX;

interface Parameters {
  readonly transcode?: FormatName | undefined;
  readonly kbps?: number | undefined;
  readonly fromMs?: Millis | undefined;
  readonly original?: boolean | undefined;
  readonly format?: string | undefined;
  readonly file?: string | undefined;
}

/** @returns undefined if the request doesn't ask for transcoding @throws PeerError BAD_USAGE */
export function transcodingOf({
  transcode,
  kbps,
  fromMs,
  original,
  format,
  file,
}: Parameters): Transcoding | undefined {
  if (transcode === undefined) {
    if (kbps === undefined && fromMs === undefined) return undefined;
    throw new PeerError('BAD_USAGE', 'kbps and fromMs only apply together with transcode');
  }

  if (original || format || file)
    throw new PeerError('BAD_USAGE', 'transcode cannot be combined with original, format or file');
  return { ...targetOf(transcode, kbps ?? 0), fromMs: fromMs ?? 0 };
}

/** @throws PeerError NEEDS_FFMPEG */
export async function transcoderFor(core: Core, { format }: Target): Promise<Transcoder> {
  const { transcoder } = (await core.session()).streaming;
  if ((await transcoder.formats()).has(format)) return transcoder;
  throw new PeerError('NEEDS_FFMPEG', `this computer cannot encode ${format}; install ffmpeg`);
}

/** @throws PeerError NOT_FOUND, BAD_USAGE, BUSY, NEEDS_FFMPEG, UNREADABLE */
export async function sendTranscoding(
  call: Call,
  id: SongId,
  wanted: Transcoding & { readonly contentType?: string },
): Promise<FastifyReply> {
  const { core, request, reply } = call;
  const signal = goneSignal(reply);
  const transcoder = await transcoderFor(core, wanted);

  const { streaming } = await core.session();
  const encoding = found((await streaming.encoding(id, { signal })) ?? null, 'song');
  const song = found(await core.songs.get(encoding.id), 'song');
  const { durationMs } = song;
  const { description } = encoding.shown;

  // Our players and speakers fetch the cover separately, and it would delay the start on a slow connection.
  const transcoding = { ...limitedBySource(wanted, description), metadata: { song, gains: description.details } };
  if (durationMs > 0 && transcoding.fromMs > durationMs)
    throw new PeerError('BAD_USAGE', `fromMs is past the end of the song, which lasts ${durationMs} ms`);

  const output = transcoded(transcoding);
  const { contentType = output.contentType } = transcoding;
  const headers = { 'accept-ranges': 'none', 'cache-control': 'no-store', 'content-type': contentType };
  if (request.method === 'HEAD') return reply.headers(headers).send(Readable.from([]));

  core.awake.served(durationMs);
  const input = { url: (): string => inputUrlOf(call, encoding.id), ready: streaming.readinessOf(encoding) };
  // The web app marks its downloads with this header, because older releases would reject a new parameter.
  const isDownload = request.headers.accept === 'application/octet-stream';
  const requester = { client: streamOf(request).client, isDownload, signal };

  if (transcoding.fromMs === 0 && waitsForFile(request, durationMs)) {
    const original = { ...input, song: audioIdOf(description), durationMs };
    const file =
      transcoder.file(original.song, transcoding) ?? (await transcoder.whole(original, transcoding, requester));
    if (file) return sendAudio(request, reply, file, { download: false, gone: signal });
  }

  const parts = transcoder.part(input, { fromSeconds: transcoding.fromMs / 1_000, output }, requester);
  // Wait for the first bytes, so that a song that ffmpeg cannot read gets an error instead of an empty stream.
  const first = await parts.next();
  const stream = Readable.from(parts, { objectMode: false });
  if (!first.done) stream.unshift(first.value);
  return reply.headers(headers).send(stream);
}
