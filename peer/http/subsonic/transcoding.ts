// Calls that send a song in the format that an app wants. A song that fits already goes out as it is, and so does every
// song on a machine without ffmpeg.
import { Readable } from 'node:stream';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { SongId } from '../../../lib/ids.ts';
import { containerOf, isMatroska } from '../../../storage/scanner/formats/formats.ts';
import type { StreamRequest } from '../../streaming/chosen-encodings.ts';
import { audioIdOf } from '../../streaming/cue/format.ts';
import {
  cut,
  estimatedBytes,
  type FormatName,
  isFormat,
  limitedBySource,
  type Output,
  type SourceFormat,
  type Target,
  targetOf,
  transcoded,
} from '../../streaming/ffmpeg/formats.ts';
import type { Metadata } from '../../streaming/ffmpeg/song-tags.ts';
import { smallCover } from './small-cover.ts';
import type { Original, Requester } from '../../streaming/transcoding/transcoder.ts';
import { goneSignal, sendAudio } from '../audio.ts';
import { inputUrlOf, waitsForFile } from '../transcoded-audio.ts';
import { Refusal } from './response.ts';
import { found } from '../shared.ts';
import { decisionOf, targetOfDecision } from './decision.ts';
import type { Call, Endpoints } from './endpoint.ts';
import { songIdOf } from './ids.ts';
import { sendOriginal, streamOfCall } from './media.ts';
import { playbackAccessOf } from './viewer.ts';

/** The format for an app that only limits the bit rate. All apps can play it. */
const USUAL: FormatName = 'mp3';
const ZEROS = Buffer.alloc(64 * 1024);

/** The format and bit rate that an app asks for. */
interface Wish {
  /** Empty or unknown means any. */
  readonly format: string;
  /** 0 means no limit. */
  readonly kbpsMax: number;
}

/** The encoding of a song that is sent. It is chosen first, because its format decides whether to transcode. */
type Source = SongJson &
  Pick<Original, 'ready'> & { readonly audio: SongId; readonly stored: SourceFormat; readonly metadata: Metadata };

async function sourceOf({ peer, reply }: Call, id: SongId, stream: StreamRequest): Promise<Source> {
  const { streaming, sharing } = await peer.session();
  const encoding = found((await streaming.encoding(id, { ...stream, signal: goneSignal(reply) })) ?? null, 'song');
  const song = found(await peer.songs.get(encoding.id), 'song');
  const { description } = encoding.shown;
  const cover = song.cover ? smallCover(sharing, song.cover) : undefined;
  return {
    ...song,
    audio: audioIdOf(description),
    stored: description,
    metadata: { song, gains: description.details, cover },
    ready: streaming.readinessOf(encoding),
  };
}

const sendAsItIs = (call: Call, { id }: Source): Promise<null> =>
  sendOriginal(call, id as SongId, { download: false, exact: true });

/** @param able formats that can be made here @returns undefined when the original is right */
function targetFor(song: SongJson, { format, kbpsMax }: Wish, able: ReadonlySet<FormatName>): Target | undefined {
  if (format === 'raw') return undefined;
  const wanted = isFormat(format) ? format : USUAL;
  // An app that asks for Opus or MP3 doesn't expect it inside Matroska.
  const isRightFormat = !isFormat(format) || (format === song.codec && !isMatroska(containerOf(song.suffix ?? '')));
  const isSmallEnough = kbpsMax === 0 || Math.round(song.bitrate / 1_000) <= kbpsMax;
  return (isRightFormat && isSmallEnough) || !able.has(wanted) ? undefined : targetOf(wanted, kbpsMax);
}

const fittedTo = ({ stored, metadata }: Source, target: Target): Target => ({
  ...limitedBySource(target, stored),
  metadata,
});

/** The original as ffmpeg reads it: at a temporary address of this machine. */
function originalOf(call: Call, { id, audio, durationMs, ready }: Source): Original {
  return { song: audio, durationMs, ready, url: () => inputUrlOf(call, id as SongId) };
}

const requesterOf = (call: Call): Requester => ({ client: streamOfCall(call).client, signal: goneSignal(call.reply) });

/** Sends a whole song: as a finished file if there is one or the request waits for one, and otherwise as a stream. */
async function sendTranscoded(call: Call, song: Source, target: Target): Promise<null> {
  const { peer, request, reply } = call;
  const requester = requesterOf(call);
  const original = originalOf(call, song);
  const transcoder = (await peer.session()).streaming.transcoder;
  peer.awake.served(song.durationMs);

  const make = async () => transcoder.whole(original, target, requester).catch(() => undefined);
  const file =
    transcoder.file(original.song, target) ?? (waitsForFile(request, song.durationMs) ? await make() : undefined);
  if (file) {
    await sendAudio(request, reply, file, { download: false, gone: requester.signal });
    return null;
  }

  const bytes = estimatedBytes(target, song.durationMs);
  return sendStream(call, song, transcoder.stream(original, target, requester), { output: transcoded(target), bytes });
}

/** Sends a song from a given time on.
 *  @param target undefined leaves the sound as it is, if its format allows that */
async function sendFrom(call: Call, song: Source, fromSeconds: number, target?: Target): Promise<null> {
  const transcoder = (await call.peer.session()).streaming.transcoder;
  const { size } = await transcoder.formats();
  if (size === 0) return sendAsItIs(call, song);

  const output = target
    ? transcoded(target)
    : (cut(song.codec, song.metadata) ?? transcoded(fittedTo(song, targetOf(USUAL, 0))));
  const bytes = target && estimatedBytes(target, Math.max(0, song.durationMs - fromSeconds * 1_000));
  const stream = transcoder.part(originalOf(call, song), { fromSeconds, output }, requesterOf(call));
  return sendStream(call, song, stream, { output, bytes });
}

/** @param fromSeconds 0 is the whole song */
function send(call: Call, source: Source, fromSeconds: number, wanted?: Target): Promise<null> {
  call.peer.wakeReasons.streaming(source.durationMs - fromSeconds * 1_000);
  // Nobody stores a stream that begins in the middle, so a seek doesn't wait for the cover.
  const song = fromSeconds > 0 ? { ...source, metadata: { ...source.metadata, cover: undefined } } : source;
  const target = wanted && fittedTo(song, wanted);
  if (fromSeconds > 0) return sendFrom(call, song, fromSeconds, target);
  return target ? sendTranscoded(call, song, target) : sendAsItIs(call, song);
}

type Stream = AsyncGenerator<Uint8Array, unknown, void>;

/** Sends audio while ffmpeg is still producing it.
 *  @param about.bytes length for an app that asks for an estimate */
async function sendStream(
  call: Call,
  song: Source,
  stream: Stream,
  { output, bytes }: { readonly output: Output; readonly bytes: number | undefined },
): Promise<null> {
  const { parameters, request, reply } = call;
  const length = parameters.flag('estimateContentLength', false) ? bytes : undefined;
  const headers = {
    'accept-ranges': 'none',
    'content-type': output.contentType,
    ...(length !== undefined && { 'content-length': length }),
  };

  if (request.method === 'HEAD') {
    reply.headers(headers).hijack();
    reply.raw.writeHead(200, reply.getHeaders() as Record<string, string>).end();
    return null;
  }

  // The original file is sent if ffmpeg cannot read it or no process is free.
  // `sendAsItIs` also reports the error if no computer has the song.
  const first = await stream.next().catch(() => undefined);
  if (first === undefined) return sendAsItIs(call, song);

  const parts = first.done ? stream : startingWith(first.value, stream);
  reply
    .headers(headers)
    .send(Readable.from(length === undefined ? parts : ofLength(parts, length), { objectMode: false }));
  return null;
}

async function* startingWith(first: Uint8Array, rest: Stream): AsyncGenerator<Uint8Array, void> {
  yield first;
  yield* rest;
}

/** Cuts or pads a stream to exactly `bytes`, because a body that differs from its Content-Length counts as broken. The
 *  padding is zeros, which are silent. */
async function* ofLength(parts: Stream, bytes: number): AsyncGenerator<Uint8Array, void> {
  let left = bytes;
  for await (const part of parts) {
    yield part.subarray(0, left);
    left -= Math.min(left, part.byteLength);
    if (left === 0) return;
  }
  for (; left > 0; left -= Math.min(left, ZEROS.byteLength)) yield ZEROS.subarray(0, left);
}

/** The song that the calls of the extension `transcoding` name. */
async function mediaOf(call: Call, stream: StreamRequest): Promise<Source> {
  const { parameters } = call;
  if (parameters.text('mediaType') !== 'song') throw new Refusal('notFound', 'only songs are supported');
  return sourceOf(call, await playbackAccessOf(call).id(songIdOf(parameters.text('mediaId'))), stream);
}

export const transcoding: Endpoints = {
  stream: async (call) => {
    const { parameters, peer } = call;
    const id = await playbackAccessOf(call).id(songIdOf(parameters.text('id')));
    const format = parameters.maybeText('format')?.toLowerCase() ?? '';
    const kbpsMax = parameters.maybeWhole('maxBitRate') ?? 0;
    const fromSeconds = parameters.maybeWhole('timeOffset') ?? 0;

    if (['', 'raw'].includes(format) && kbpsMax === 0 && fromSeconds === 0)
      return sendOriginal(call, id, { download: false, exact: false });

    const song = await sourceOf(call, id, streamOfCall(call));
    const { transcoder } = (await peer.session()).streaming;
    const able = await transcoder.formats();
    return send(call, song, fromSeconds, targetFor(song, { format, kbpsMax }, able));
  },
  getTranscodeStream: async (call) => {
    const { parameters, peer } = call;
    const target = targetOfDecision(parameters.text('transcodeParams'));
    const { transcoder } = (await peer.session()).streaming;
    const able = await transcoder.formats();
    const isAble = target !== undefined && able.has(target.format);
    const song = await mediaOf(call, streamOfCall(call));
    return send(call, song, parameters.maybeWhole('offset') ?? 0, isAble ? target : undefined);
  },
  getTranscodeDecision: async (call) => {
    const { transcoder } = (await call.peer.session()).streaming;
    const able = await transcoder.formats();
    return { transcodeDecision: decisionOf(await mediaOf(call, {}), call.request.body, able) };
  },
};
