// A track can exist in several encodings. If this browser cannot decode the best one, another is played instead.
import type { Playable } from './types.ts';

/** No browser decodes these. */
const NEVER_PLAYED = ['ape', 'wavpack', 'musepack', 'wma', 'dsd', 'dsf', 'speex'];
/** Only some browsers decode these. */
const TYPES: Readonly<Partial<Record<string, string>>> = {
  alac: 'audio/mp4; codecs="alac"',
  aiff: 'audio/aiff',
  'ac-3': 'audio/mp4; codecs="ac-3"',
  'ec-3': 'audio/mp4; codecs="ec-3"',
};

export function isUnsupported({ codec }: Pick<Playable, 'codec'>): boolean {
  const type = TYPES[codec];
  return type === undefined ? NEVER_PLAYED.includes(codec) : new Audio().canPlayType(type) === '';
}

/** The ids to request for a song, in order. The first is the song's own unless that cannot work. */
export function idsToTry(song: Playable): readonly [string, ...string[]] {
  const [first, ...rest] = song.versions ?? [];
  if (first === undefined || song.isConverted) return [song.id];
  return isUnsupported(song) ? [first, ...rest] : [song.id, first, ...rest];
}
