// Reads the stations in an M3U or PLS file, with the readers for playlists of songs.
import { PeerError } from '../../../lib/errors.ts';
import { STATIONS_MAX } from '../../../lib/limits.ts';
import { tidy, unquoted } from '../../../lib/music/playlist-syntax.ts';
import { readText } from '../../../lib/text/decode.ts';
import { Entries, type RawEntry, refuseMoreThan } from '../../user-data/playlists/files/entries.ts';
import { readM3u } from '../../user-data/playlists/files/m3u.ts';
import { readPls } from '../../user-data/playlists/files/pls.ts';

class StationEntries extends Entries {
  readonly stations: { readonly name: string; readonly url: string }[] = [];

  override add({ locations: [location = ''], label = '' }: RawEntry): void {
    const url = unquoted(location.trim());
    const hostAndPath = /^\w+:\/\/(?:[^/]*@)?([^?]+)/.exec(url)?.[1];
    if (url) this.stations.push({ name: tidy(label) || tidy(hostAndPath ?? url), url });
    if (this.stations.length > STATIONS_MAX) refuseMoreThan(STATIONS_MAX, 'entries');
  }
}

/** @throws PeerError BAD_USAGE, TOO_LARGE */
export function stationsIn(bytes: Uint8Array): StationEntries['stations'] {
  const text = readText(bytes);
  const entries = new StationEntries();
  if (/#EXT-X-(TARGETDURATION|STREAM-INF)/.test(text))
    throw new PeerError('BAD_USAGE', 'this file is part of an HLS stream; add the address that it came from instead');
  (/^[ \t]*File ?\d+[ \t]*=/im.test(text) ? readPls : readM3u)(text, entries);
  if (entries.stations.some(({ url }) => /^https?:/i.test(url))) return entries.stations;
  throw new PeerError('BAD_USAGE', 'this file lists no stations; use an M3U or PLS file with http or https addresses');
}
