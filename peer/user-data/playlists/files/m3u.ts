// Reads M3U, which has a path on each line. Lines with # are comments, and some of them describe the next path:
//
//     #PLAYLIST:Road trip
//     #EXTINF:213,Nora Feld - Lantern Street
//     #EXTALB:Blue Hour
//     Nora Feld/Blue Hour/01 Lantern Street.mp3
//
// There is no standard. Radio programs put attributes between the length and the comma.
import { isId, type SongId } from '../../../../lib/ids.ts';
import { PATH_CHARACTERS_MAX } from '../../../../lib/limits.ts';
import { tidy } from '../../../../lib/music/playlist-syntax.ts';
import { creditIn } from '../../../../lib/music/credit.ts';
import { isAudioExtension } from '../../../../storage/scanner/formats/formats.ts';
import { Entries, type Listing, startIn } from './entries.ts';
import { pathIn } from './location.ts';

/** The description of the next path, gathered from the comments before it. */
interface Description {
  readonly text?: string;
  readonly durationMs?: number;
  readonly startMs?: number;
  readonly songId?: SongId;
  readonly artist?: string;
  readonly album?: string;
}

const DIRECTIVE = /^#(EXTINF|EXTALB|EXTART|EXTVLCOPT|PLAYLIST|SPOTIFY-PEER-SONG)\s*:(.*)$/i;
/** The value of #EXTINF: a length, attributes, a comma and a text. The attributes may hold commas in quotes. */
const DESCRIPTION = /^\s*(-?[\d.]*)((?:\s+[^\s",=]+=(?:"[^"]*"|[^\s",]*))*)\s*,(.*)$/;

function described(value: string): Description {
  // The pattern takes quadratic time on leading spaces, and only the start of a huge line would be kept.
  const start = value.trimStart().slice(0, PATH_CHARACTERS_MAX);
  const [, seconds, , text = start] = DESCRIPTION.exec(start) ?? [];
  return { text: tidy(text), durationMs: Math.round(Number(seconds) * 1_000) || 0 };
}

/** Whether a line is a path. One that begins with # may be a path, like "#1 Hits/01.flac", or an entry that was
 *  commented out. As a path, it must name an audio file, and begin with one of the `neighbours`, the names in the
 *  playlist's folder. If those are unknown, it must begin with a number that doesn't look like a track's, as in
 *  "#9 Tram.flac" but not "#02 Bat.flac". */
function isPath(line: string, neighbours: ReadonlySet<string> | undefined): boolean {
  if (!line.startsWith('#')) return line !== '';
  if (!isAudioExtension(line.slice(line.lastIndexOf('.') + 1))) return false;
  const [first = ''] = line.split(/[\\/]/, 1);
  if (neighbours) return neighbours.has(caseless(first));
  return (first === line ? /^#[1-9] / : /^#[1-9]\d?(?:'?s)?(?: |$)/).test(first);
}

const caseless = (name: string): string => name.normalize().toLowerCase();

/** @param neighbours the names in the file's folder, if known */
export function readM3u(text: string, entries = new Entries(), neighbours?: readonly string[]): Listing {
  const beside = neighbours && new Set(neighbours.map(caseless));
  let name = '';
  let said: Description = {};
  const add = (location?: string): void => {
    const path = pathIn(location ?? '') ?? '';
    const credit = creditIn(said.text ?? '', { path, ...(said.artist !== undefined && { artist: said.artist }) });
    entries.add({
      locations: location === undefined ? [] : [location],
      label: said.text,
      ...credit,
      album: said.album ?? '',
      durationMs: said.durationMs ?? 0,
      ...(said.startMs !== undefined && { startMs: said.startMs }),
      ...(said.songId && { songId: said.songId }),
    });
    said = {};
  };
  for (const [line] of text.matchAll(/[^\r\n]+/g)) {
    const [, directive = '', value = ''] = DIRECTIVE.exec(line.trimStart()) ?? [];
    switch (directive.toUpperCase()) {
      case 'EXTINF':
        // The description before this one had no path: its writer knew the song, but had no file of it.
        if (said.text !== undefined) add();
        said = { ...said, ...described(value) };
        break;
      case 'EXTALB':
        said = { ...said, album: value };
        break;
      case 'EXTART':
        said = { ...said, artist: tidy(value) };
        break;
      case 'EXTVLCOPT':
        said = { ...said, ...startIn(value) };
        break;
      case 'SPOTIFY-PEER-SONG':
        if (isId(value.trim())) said = { ...said, songId: value.trim() as SongId };
        break;
      case 'PLAYLIST':
        name = value;
        break;
      default:
        if (isPath(line.trim(), beside)) add(line);
    }
  }
  if (said.text !== undefined) add();
  return { name, entries };
}
