// Joins the segments of an HLS station. ffmpeg could fetch them itself, but it would follow them to local addresses.
import { setTimeout as sleep } from 'node:timers/promises';
import { PeerError } from '../../../lib/errors.ts';
import { STATION_PLAYLIST_BYTES_MAX } from '../../../lib/limits.ts';
import { type InternetResponse, parseUrl } from '../../internet/internet.ts';

/** RFC 8216 asks players to start this far from the end of a live playlist. */
const START_SEGMENTS = 3;
/** A playlist that is unchanged after this many reloads has stopped, or has restarted its numbering. */
const RELOADS_MAX = 6;

export const isMediaPlaylist = (text: string): boolean => text.includes('#EXT-X-TARGETDURATION');

const numberIn = (text: string, tag: string): number =>
  Number(new RegExp(`#EXT-X-${tag}: ?(\\d+)`).exec(text)?.[1] ?? 0);

const linesOf = (text: string): string[] => text.split(/[\r\n]+/).map((line) => line.trim());
const uriIn = (line: string): string | undefined => /URI="([^"]+)"/.exec(line)?.[1];
/** Drops the query, because a server may put a new signature there at each reload. */
const withoutQuery = (address = ''): string => address.replace(/\?.*/, '');

/** The addresses in an M3U or PLS playlist. An HLS playlist's audio renditions come first. */
export function addressesIn(text: string): string[] {
  const lines = linesOf(text);
  if (/^\s*\[playlist\]/i.test(text)) return lines.flatMap((line) => /^File\d+\s*=\s*(.+)/i.exec(line)?.[1] ?? []);
  const renditions = lines.filter((line) => line.startsWith('#EXT-X-MEDIA:') && line.includes('TYPE=AUDIO'));
  return [...renditions.flatMap((line) => uriIn(line) ?? []), ...lines.filter((line) => /^[^#]/.test(line))];
}

interface Playlist {
  readonly url: URL;
  readonly text: string;
}

type Get = (url: URL) => Promise<InternetResponse>;

interface Segment {
  readonly address: string;
  readonly sequence: number;
  /** Rises at each discontinuity. */
  readonly timeline: number;
  readonly isDiscontinuous: boolean;
  /** The address of the header that its decoder needs first, in fragmented MP4. */
  readonly header: string | undefined;
  readonly isEncrypted: boolean;
}

function segmentsIn(text: string): Segment[] {
  const segments: Segment[] = [];
  const first = numberIn(text, 'MEDIA-SEQUENCE');
  let timeline = numberIn(text, 'DISCONTINUITY-SEQUENCE');
  let isDiscontinuous = false;
  let isEncrypted = false;
  let header: string | undefined;
  for (const line of linesOf(text)) {
    if (line === '#EXT-X-DISCONTINUITY') [timeline, isDiscontinuous] = [timeline + 1, true];
    else if (line.startsWith('#EXT-X-MAP:')) header = uriIn(line);
    else if (line.startsWith('#EXT-X-KEY:')) isEncrypted = !line.includes('METHOD=NONE');
    else if (/^[^#]/.test(line)) {
      segments.push({
        address: line,
        sequence: first + segments.length,
        timeline,
        isDiscontinuous,
        header,
        isEncrypted,
      });
      isDiscontinuous = false;
    }
  }
  return segments;
}

const unsupported = ({ host }: URL, what: string): PeerError =>
  new PeerError(
    'UNSUPPORTED',
    `${host} sends ${what}, which isn't supported; look for the station's MP3 or AAC stream`,
  );

async function* liveSegments({ url, text }: Playlist, get: Get, signal: AbortSignal): AsyncGenerator<Segment, void> {
  let next: number | undefined;
  for (let reloads = 0; reloads < RELOADS_MAX; reloads += 1) {
    if (text.includes('BYTERANGE')) throw unsupported(url, 'HLS with byte ranges');
    const hasEnded = text.includes('#EXT-X-ENDLIST');
    const segments = segmentsIn(text);
    next ??= segments.at(hasEnded || segments.length < START_SEGMENTS ? 0 : -START_SEGMENTS)?.sequence;
    for (const segment of segments) {
      if (segment.sequence < (next ?? 0)) continue;
      if (segment.isEncrypted) throw unsupported(url, 'encrypted HLS');
      yield segment;
      [next, reloads] = [segment.sequence + 1, 0];
    }
    if (hasEnded) return;
    // The playlist is reloaded after half a segment's target duration, which is given in seconds.
    await sleep(500 * Math.min(Math.max(numberIn(text, 'TARGETDURATION'), 1), 20), undefined, { signal });
    text = String(await (await get(url)).bytes(STATION_PLAYLIST_BYTES_MAX));
  }
}

/** Whether one decoder can go on from one segment to the next. A gap counts as a break, because the missed segments may
 *  have had a discontinuity, and not every server numbers its timelines. */
const continues = (before: Segment, after: Segment): boolean =>
  !after.isDiscontinuous &&
  after.timeline <= before.timeline &&
  after.sequence === before.sequence + 1 &&
  withoutQuery(after.header) === withoutQuery(before.header);

/** Splits the station at each discontinuity, such as an advert. The tracks and the format may change there (RFC 8216,
 *  4.3.2.3), so each part needs a new decoder. It ends if a part isn't read to its end.
 *  @throws PeerError INTERNET_FAILED, LOCAL_ADDRESS, UNSUPPORTED */
export async function* hlsParts(
  playlist: Playlist,
  get: Get,
  signal: AbortSignal,
): AsyncIterable<AsyncIterable<Buffer>> {
  const segments = liveSegments(playlist, get, signal);
  const download = async (address: string): Promise<AsyncIterable<Buffer>> =>
    (await get(parseUrl(address, playlist.url))).body;
  let { value: start } = await segments.next();
  async function* partFrom(segment: Segment): AsyncIterable<Buffer> {
    if (segment.header) yield* await download(segment.header);
    for (;;) {
      yield* await download(segment.address);
      const { value: next } = await segments.next();
      if (!next || !continues(segment, next)) return void (start = next);
      segment = next;
    }
  }
  while (start) {
    const part = partFrom(start);
    start = undefined;
    yield part;
  }
}
