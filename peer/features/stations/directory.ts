// Searches the Radio Browser directory. Its servers come and go, so each search looks them up.
import type { FoundStationJson } from '../../../lib/api/stations.ts';
import { PeerError } from '../../../lib/errors.ts';
import { STATION_DIRECTORY_BYTES_MAX } from '../../../lib/limits.ts';
import { tidy } from '../../../lib/music/playlist-syntax.ts';
import { shuffle } from '../../../lib/music/queue-edits.ts';
import type { Internet } from '../../internet/internet.ts';
import { checkDetails } from './manage.ts';

const RESULTS = 40;
const ATTEMPTS = 3;
/** Addresses of the list of servers. HTTP is the fallback, because the certificate hasn't always covered this name. */
const SERVER_LISTS = ['https', 'http'].map((scheme) => new URL(`${scheme}://all.api.radio-browser.info/json/servers`));
/** Protocols and kinds of playlists that the relay doesn't read. */
const UNPLAYABLE = /^(?!https?:)|[.=](asx|wax|wvx|wmx|wpl|xspf|ram|smil?|qtl)($|[?&#])/i;

type Client = Pick<Internet, 'get' | 'serversOf'>;
type Entry = Readonly<Record<string, unknown>>;

/** Anyone can add to the directory, so unusable entries are left out. */
function parseEntry(entry: Entry): FoundStationJson[] {
  const text = (key: string): string => (typeof entry[key] === 'string' ? entry[key] : '');
  try {
    const homePage = /^https?:\/\/\w/.test(text('homepage')) ? text('homepage') : '';
    // The resolved address is the second choice, because it may be one mirror or hold a token that expires.
    const url = text(UNPLAYABLE.test(text('url').trim()) ? 'url_resolved' : 'url');
    if (UNPLAYABLE.test(url.trim())) return [];
    const details = checkDetails({ name: text('name'), url, homePage });
    const kbps = Math.max(0, Number(entry['bitrate']) | 0);
    return [{ ...details, country: tidy(text('countrycode')), codec: tidy(text('codec')), kbps }];
  } catch {
    return [];
  }
}

async function entriesAt(internet: Client, url: URL): Promise<Entry[]> {
  const response = await internet.get(url);
  return JSON.parse(String(await response.bytes(STATION_DIRECTORY_BYTES_MAX))) as Entry[];
}

/** Falls back on the list of servers, because SRV lookups fail with some routers, and with some versions of Node on
 *  Windows. */
async function findServers(internet: Client): Promise<readonly string[]> {
  let servers = await internet.serversOf('_api._tcp', 'radio-browser.info').catch(() => []);
  for (const list of SERVER_LISTS) {
    if (servers.length > 0) break;
    const names = await entriesAt(internet, list)
      .then((entries) => entries.map(({ name }) => String(name)))
      .catch(() => []);
    // The list has an entry for each IP address, and anyone on the way can alter it if it comes over HTTP.
    const own = new Set(names.filter((name) => /^[\w-]+\.api\.radio-browser\.info$/.test(name)));
    servers = [...own].map((name) => `https://${name}`);
  }
  return servers;
}

/** @throws PeerError INTERNET_FAILED */
export async function searchDirectory(internet: Client, words: string): Promise<FoundStationJson[]> {
  const query = `${new URLSearchParams({ name: words.trim() })}&limit=${RESULTS}&hidebroken=true&order=votes&reverse=true`;
  let cause: unknown;
  for (const server of shuffle(await findServers(internet)).slice(0, ATTEMPTS)) {
    try {
      const entries = await entriesAt(internet, new URL(`/json/stations/search?${query}`, server));
      const found = entries.slice(0, RESULTS).flatMap(parseEntry);
      return found.filter(({ url }, index) => found.findIndex((other) => other.url === url) === index);
    } catch (error) {
      cause = error;
    }
  }
  throw new PeerError('INTERNET_FAILED', "the Radio Browser directory isn't available; try again later", { cause });
}
