// Writes a cue sheet from the tracks that the catalog has for an album image. This stands in for an original
// sheet that was not stored or names another file, and lacks its comments and pre-gaps.
import type { Loudness } from '../../lib/music/file-details.ts';
import { CUE_FRAMES_PER_SECOND, type FileDescription } from '../../lib/music/song.ts';

const twoDigits = (number: number): string => String(Math.floor(number)).padStart(2, '0');

/** Cue sheets have no escapes. A reader takes everything up to the last quote of the line. */
const line = (command: string, value: string | number | undefined): string[] =>
  value ? [`${command} ${typeof value === 'number' ? value : `"${value.replace(/\p{Cc}/gu, ' ')}"`}`] : [];

const gain = (scope: 'ALBUM' | 'TRACK', loudness: Loudness | null): string[] =>
  loudness
    ? [
        `REM REPLAYGAIN_${scope}_GAIN ${loudness.gainDb.toFixed(2)} dB`,
        ...line(`REM REPLAYGAIN_${scope}_PEAK`, loudness.peak),
      ]
    : [];

function timeOf(frames: number): string {
  const seconds = frames / CUE_FRAMES_PER_SECOND;
  return [seconds / 60, seconds % 60, frames % CUE_FRAMES_PER_SECOND].map(twoDigits).join(':');
}

function trackLines({ tags, details, excerpt }: FileDescription): string[] {
  const fields = [
    ...line('TITLE', details.guessed.includes('title') ? '' : tags.title),
    ...line('PERFORMER', tags.artist),
    ...line('SONGWRITER', details.composers[0]),
    ...details.isrcs.slice(0, 1).map((isrc) => `ISRC ${isrc.replace(/\W/g, '')}`),
    ...gain('TRACK', details.trackLoudness),
    `INDEX 01 ${timeOf(excerpt?.startFrames ?? 0)}`,
  ];
  return [`  TRACK ${twoDigits(tags.track)} AUDIO`, ...fields.map((field) => `    ${field}`)];
}

/** @param tracks in order */
export function cueSheetOf(fileName: string, tracks: readonly [FileDescription, ...FileDescription[]]): Buffer {
  const [{ tags, details, suffix }] = tracks;
  const lines = [
    ...line('REM GENRE', tags.genre.join('; ')),
    ...line('REM DATE', tags.year),
    ...line('REM DISCNUMBER', tags.disc),
    ...line('REM TOTALDISCS', details.discs),
    ...gain('ALBUM', details.albumLoudness),
    ...line('PERFORMER', tags.albumArtist),
    ...line('TITLE', tags.album),
    `FILE "${fileName}" ${suffix === 'mp3' ? 'MP3' : 'WAVE'}`,
    ...tracks.flatMap(trackLines),
  ];
  // Players on Windows need the byte order mark to read a sheet as UTF-8.
  return Buffer.from(`\ufeff${lines.join('\r\n')}\r\n`);
}
