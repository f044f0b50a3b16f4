// Opens one connection to a station. With ffmpeg, every station becomes MP3, which all players accept and which can be
// joined to the next connection after a dropout.
import { pipeline } from 'node:stream/promises';
import { spawn } from '../../../lib/launcher/spawn.ts';
import { PeerError } from '../../../lib/errors.ts';
import { STATION_ADDRESSES_MAX, STATION_PLAYLIST_BYTES_MAX } from '../../../lib/limits.ts';
import { failure, type Internet, type InternetResponse, parseUrl } from '../../internet/internet.ts';
import { transcoded } from '../../streaming/ffmpeg/formats.ts';
import type { Station } from '../../user-data/stations/station.ts';
import { addressesIn, hlsParts, isMediaPlaylist } from './hls.ts';
import { type OnTitle, watchOggComments, withoutIcyBlocks } from './titles.ts';

const FORMATS = [
  { suffix: 'mp3', contentType: 'audio/mpeg', matches: /^(audio\/(x-)?(mpeg|mp3)|application\/octet-stream)?$/ },
  { suffix: 'aac', contentType: 'audio/aac', matches: /^audio\/(x-)?aacp?$/ },
  { suffix: 'ogg', contentType: 'audio/ogg', matches: /^(audio|application)\/(x-)?(ogg|opus|vorbis)$/ },
] as const;
export type StationFormat = (typeof FORMATS)[number];
const [MP3, , OGG] = FORMATS;

export interface StationAudio {
  readonly format: StationFormat;
  readonly audio: AsyncIterable<Buffer>;
}

interface ConnectOptions {
  readonly internet: Internet;
  readonly canConvert: () => Promise<boolean>;
  readonly onTitle: OnTitle;
  /** Closes the connection. */
  readonly signal: AbortSignal;
}

const FFMPEG_ARGUMENTS = [
  ...['-protocol_whitelist', 'pipe', '-format_whitelist', 'mp3,aac,ogg,mpegts,mov', '-analyzeduration', '100000'],
  ...['-i', 'pipe:0', '-map', '0:a:0', '-id3v2_version', '0', '-write_xing', '0', '-flush_packets', '1'],
  ...[...transcoded({ format: 'mp3', kbps: 256 }).options, 'pipe:1'],
];

async function* toMp3(audio: AsyncIterable<Buffer>, signal: AbortSignal): AsyncIterable<Buffer> {
  const child = spawn('ffmpeg', FFMPEG_ARGUMENTS, {
    stdio: ['pipe', 'pipe', 'ignore'],
    windowsHide: true,
    signal,
    killSignal: 'SIGKILL',
  });
  let cause: unknown;
  const remember = (error: unknown): void => void (cause ??= error);
  child.on('error', remember);
  pipeline(audio, child.stdin).catch(remember);
  yield* child.stdout;
  if (cause instanceof PeerError) throw cause;
}

/** Ends at a part without sound, because a station that only has such parts would otherwise never get an error. */
async function* partsToMp3(parts: AsyncIterable<AsyncIterable<Buffer>>, signal: AbortSignal): AsyncIterable<Buffer> {
  for await (const part of parts) {
    let hasSound = false;
    for await (const bytes of toMp3(part, signal)) {
      hasSound = true;
      yield bytes;
    }
    if (!hasSound) return;
  }
}

/** Follows playlists, and tries their addresses in turn.
 *  @throws PeerError INTERNET_FAILED, LOCAL_ADDRESS, NEEDS_FFMPEG; the audio may also throw UNSUPPORTED */
export async function connectTo(
  station: Pick<Station, 'isLocal' | 'url'>,
  options: ConnectOptions,
): Promise<StationAudio> {
  const { internet, canConvert, onTitle, signal } = options;
  const first = parseUrl(station.url);
  const request = { localHost: station.isLocal ? first.host : undefined, headers: { 'Icy-MetaData': '1' }, signal };
  const get = (url: URL): Promise<InternetResponse> => internet.get(url, request);
  const waiting = [{ address: first.href, base: first }];

  /** Returns the response's audio. For a playlist of addresses, it adds them to `waiting` and returns undefined. */
  async function open({ url, headers, body, bytes }: InternetResponse): Promise<StationAudio | undefined> {
    const type = (headers['content-type']?.split(';', 1)[0] ?? '').trim().toLowerCase();
    if (/mpegurl|pls/.test(type) || (/\.(m3u8?|pls)$/i.test(url.pathname) && !/^audio|html/.test(type))) {
      const text = String(await bytes(STATION_PLAYLIST_BYTES_MAX));
      const addresses = addressesIn(text).slice(0, STATION_ADDRESSES_MAX);
      if (!isMediaPlaylist(text)) return void waiting.unshift(...addresses.map((address) => ({ address, base: url })));
      if (await canConvert()) return { format: MP3, audio: partsToMp3(hlsParts({ url, text }, get, signal), signal) };
      throw new PeerError('NEEDS_FFMPEG', 'this station uses HLS; install ffmpeg to play it');
    }
    const format = FORMATS.find(({ matches }) => matches.test(type));
    if (!format) throw failure(url, "sent no MP3, AAC or Ogg audio; use the stream's address, not the web page's");
    const interval = Number.parseInt(String(headers['icy-metaint']), 10);
    const plain = interval > 0 ? withoutIcyBlocks(body, interval, onTitle) : body;
    const audio = format === OGG ? watchOggComments(plain, onTitle) : plain;
    return format !== MP3 && (await canConvert()) ? { format: MP3, audio: toMp3(audio, signal) } : { format, audio };
  }

  let cause: unknown;
  for (let tries = 0, next; tries < STATION_ADDRESSES_MAX && (next = waiting.shift()); tries += 1) {
    try {
      const opened = await open(await get(parseUrl(next.address, next.base)));
      if (opened) return opened;
    } catch (error) {
      cause ??= error;
    }
  }
  throw cause ?? failure(first, 'sent a playlist that leads to no stream');
}
