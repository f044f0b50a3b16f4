// Joins the segments of an HLS station. ffmpeg could fetch them itself, but it would follow them to local addresses.
import { setTimeout as sleep } from 'node:timers/promises';
import { STATION_PLAYLIST_BYTES_MAX } from '../../lib/limits.ts';
import { failure, type InternetResponse, parseUrl } from '../internet/internet.ts';

/** RFC 8216 asks players to start this far from the end of a live playlist. */
const START_SEGMENTS = 3;
/** A playlist that is unchanged after this many reloads has stopped, or has restarted its numbering. */
const RELOADS_MAX = 6;

export const isMediaPlaylist = (text: string): boolean => text.includes('#EXT-X-TARGETDURATION');

const numberIn = (text: string, tag: string): number =>
  Number(new RegExp(`#EXT-X-${tag}: ?(\\d+)`).exec(text)?.[1] ?? 0);

/** The addresses in an M3U or PLS playlist. An HLS playlist's audio renditions come first. */
export function addressesIn(text: string): string[] {
  const lines = text.split(/[\r\n]+/).map((line) => line.trim());
  if (/^\s*\[playlist\]/i.test(text)) return lines.flatMap((line) => /^File\d+\s*=\s*(.+)/i.exec(line)?.[1] ?? []);
  const renditions = lines.filter((line) => line.startsWith('#EXT-X-MEDIA:') && line.includes('TYPE=AUDIO'));
  return [
    ...renditions.flatMap((line) => /URI="([^"]+)"/.exec(line)?.[1] ?? []),
    ...lines.filter((line) => /^[^#]/.test(line)),
  ];
}

export async function* hlsSegments(
  { url, text }: { readonly url: URL; readonly text: string },
  get: (url: URL) => Promise<InternetResponse>,
  signal: AbortSignal,
): AsyncIterable<Buffer> {
  if (/METHOD=(SAMPLE-)?AES|BYTERANGE/.test(text)) throw failure(url, "uses a kind of HLS that isn't supported");
  const header = /^#EXT-X-MAP:URI="([^"\n]+)"/m.exec(text)?.[1];
  if (header) yield* (await get(parseUrl(header, url))).body;
  let next: number | undefined;
  for (let reloads = 0; reloads < RELOADS_MAX; reloads += 1) {
    const [first, segments] = [numberIn(text, 'MEDIA-SEQUENCE'), addressesIn(text)];
    const hasEnded = text.includes('#EXT-X-ENDLIST');
    next ??= hasEnded ? first : first + segments.length - START_SEGMENTS;
    for (const segment of segments.slice(Math.max(0, next - first))) {
      yield* (await get(parseUrl(segment, url))).body;
      [next, reloads] = [first + segments.length, 0];
    }
    if (hasEnded) return;
    await sleep(500 * Math.min(Math.max(numberIn(text, 'TARGETDURATION'), 1), 20), undefined, { signal });
    text = String(await (await get(url)).bytes(STATION_PLAYLIST_BYTES_MAX));
  }
}
