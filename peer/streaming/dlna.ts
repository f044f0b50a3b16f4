// The response headers and stream features that DLNA devices expect. Some TVs play nothing without them.
import type { RendererFormat } from './renderer-format.ts';

const STREAMING = 1 << 24;
const INTERACTIVE = 1 << 23;
const BACKGROUND = 1 << 22;
/** The device may pause by no longer reading from the connection. */
const STALLING = 1 << 21;
const DLNA_1_5 = 1 << 20;

/** 32 hexadecimal digits, of which only the first eight have a meaning. */
const flagsOf = (mode: number): string =>
  (mode | BACKGROUND | STALLING | DLNA_1_5).toString(16).padStart(8, '0').padEnd(32, '0');

export function dlnaFeatures({ kind, suffix }: RendererFormat): string {
  return [
    ...(suffix === 'mp3' ? ['DLNA.ORG_PN=MP3'] : []),
    // 01 promises byte ranges, which a station and an MP3 that is still being encoded don't have.
    `DLNA.ORG_OP=${kind === 'mp3' || kind === 'live' ? '00' : '01'}`,
    `DLNA.ORG_CI=${kind === 'file' ? 0 : 1}`,
    `DLNA.ORG_FLAGS=${flagsOf(STREAMING)}`,
  ].join(';');
}

export const dlnaAudioHeaders = (format: RendererFormat): Record<string, string> => ({
  'contentFeatures.dlna.org': dlnaFeatures(format),
  'transferMode.dlna.org': 'Streaming',
});

/** Sonos and Cast devices read chunked HTTP. Some TVs and receivers ask in HTTP/1.1, but can't. */
export const readsChunks = (userAgent = ''): boolean => /\b(Sonos|CrKey)\//.test(userAgent);

export const DLNA_IMAGE_HEADERS = {
  'contentFeatures.dlna.org': `DLNA.ORG_OP=00;DLNA.ORG_FLAGS=${flagsOf(INTERACTIVE)}`,
  'transferMode.dlna.org': 'Interactive',
} as const;
