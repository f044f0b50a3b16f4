// Searches the Radio Browser directory. Its servers come and go, so each search looks them up.
import type { FoundStationJson } from '../../lib/api/stations.ts';
import { PeerError } from '../../lib/errors.ts';
import { STATION_DIRECTORY_BYTES_MAX } from '../../lib/limits.ts';
import { tidy } from '../../lib/music/playlist-syntax.ts';
import { shuffle } from '../../lib/music/queue-edits.ts';
import type { Internet } from '../internet/internet.ts';
import { checkDetails } from './manage.ts';

const RESULTS = 40;
const ATTEMPTS = 3;

/** Anyone can add to the directory, so unusable entries are left out. */
function parseEntry(entry: Readonly<Record<string, unknown>>): FoundStationJson[] {
  const text = (key: string): string => (typeof entry[key] === 'string' ? entry[key] : '');
  try {
    const homePage = /^https?:\/\/\w/.test(text('homepage')) ? text('homepage') : '';
    const details = checkDetails({ name: text('name'), url: text('url'), homePage });
    const kbps = Math.max(0, Number(entry['bitrate']) | 0);
    return [{ ...details, country: tidy(text('countrycode')), codec: tidy(text('codec')), kbps }];
  } catch {
    return [];
  }
}

/** @throws PeerError INTERNET_FAILED */
export async function searchDirectory(internet: Internet, words: string): Promise<FoundStationJson[]> {
  const query = `${new URLSearchParams({ name: words.trim() })}&limit=${RESULTS}&hidebroken=true&order=votes&reverse=true`;
  let cause: unknown;
  for (const server of shuffle(await internet.serversOf('_api._tcp', 'radio-browser.info')).slice(0, ATTEMPTS)) {
    try {
      const response = await internet.get(new URL(`/json/stations/search?${query}`, server));
      const entries = JSON.parse(String(await response.bytes(STATION_DIRECTORY_BYTES_MAX))) as Record<
        string,
        unknown
      >[];
      const found = entries.slice(0, RESULTS).flatMap(parseEntry);
      return found.filter(({ url }, index) => found.findIndex((other) => other.url === url) === index);
    } catch (error) {
      cause = error;
    }
  }
  throw new PeerError('INTERNET_FAILED', "the Radio Browser directory isn't available; try again later", { cause });
}
