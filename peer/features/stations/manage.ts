// Adds and edits stations. A local address is only ever allowed here, for an owner who has entered it.
import type { Output } from '../../../lib/api/request.ts';
import { messageOf, PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { STATION_NAME_CHARACTERS_MAX, STATIONS_MAX } from '../../../lib/limits.ts';
import { tidy } from '../../../lib/music/playlist-syntax.ts';
import type { Core } from '../../core/core.ts';
import { parseUrl } from '../../internet/internet.ts';
import { noSuchStation, type Station, type StationActions, stationIdOf } from '../../user-data/stations/station.ts';
import { stationsIn } from './station-file.ts';

type Details = Pick<Station, 'homePage' | 'name' | 'url'>;
type Entered = { readonly [Key in keyof Details]?: Station[Key] | undefined };

function addressOf(text: string): string {
  const { href, username, password } = parseUrl(text);
  if (username || password) throw new PeerError('BAD_USAGE', "addresses with a user name or password aren't supported");
  return href;
}

function websiteOf(text: string): string {
  try {
    return text.trim() && addressOf(text);
  } catch (cause) {
    throw new PeerError('BAD_USAGE', `invalid website: ${messageOf(cause)}`, { cause, reason: 'badWebsite' });
  }
}

/** @throws PeerError BAD_USAGE */
export function checkDetails({ name = '', url = '', homePage = '' }: Entered): Details {
  const tidied = tidy(tidy(name).slice(0, STATION_NAME_CHARACTERS_MAX));
  if (!tidied) throw new PeerError('BAD_USAGE', 'enter a name for the station');
  return { name: tidied, url: addressOf(url), homePage: websiteOf(homePage) };
}

/** @param pending the number of new stations that haven't been saved yet */
function newId(stations: StationActions, url: string, pending = 0): SongId {
  if (stations.count() + pending >= STATIONS_MAX)
    throw new PeerError('TOO_LARGE', `there can be at most ${STATIONS_MAX} stations; remove some first`);
  let id = stationIdOf(url);
  // An edited station keeps the id of its first address.
  while (stations.get(id)) id = stationIdOf(id);
  return id;
}

interface Permission {
  readonly mayBeLocal?: boolean;
}

/** Adds a station. If its address is listed, that station keeps its details, but an owner still allows a local one. */
export async function addStation(
  core: Core,
  entered: Entered,
  { mayBeLocal = false }: Permission = {},
): Promise<Output<'POST /api/stations'>> {
  const details = checkDetails(entered);
  const refusal = await core.internet.refusalOf(new URL(details.url));
  const isLocal = refusal !== undefined;

  return core.people(async ({ stations }) => {
    const listed = stations.at(details.url);
    if (listed) {
      const allowed = isLocal && mayBeLocal && !listed.isLocal ? [{ ...listed, isLocal }] : [];
      return { id: listed.id, listedAs: listed.name, acknowledged: await stations.save(...allowed) };
    }

    if (refusal && !mayBeLocal) throw refusal;
    const id = newId(stations, details.url);
    return { id, acknowledged: await stations.save({ ...details, id, isLocal }) };
  });
}

/** Changes the details that were entered. */
export async function editStation(
  core: Core,
  { id, ...entered }: Entered & Pick<Station, 'id'>,
  { mayBeLocal = false }: Permission = {},
): Promise<Output<'POST /api/stations/:id/edit'>> {
  const before = await core.people(({ stations }) => stations.get(id) ?? noSuchStation());
  const { name = before.name, url = before.url, homePage = before.homePage } = entered;
  const details = checkDetails({ name, url, homePage });

  // An owner who only renames a station hasn't approved its address.
  const keepsAddress = before.url === details.url;
  const refusal = keepsAddress ? undefined : await core.internet.refusalOf(new URL(details.url));
  if (refusal && !mayBeLocal) throw refusal;
  const isLocal = keepsAddress ? before.isLocal : refusal !== undefined;

  return core.people(async ({ stations }) => {
    const twin = stations.at(details.url);
    if (twin && !keepsAddress) throw new PeerError('BAD_USAGE', `${twin.name} already has this address`);
    return { id, acknowledged: await stations.save({ ...before, ...details, isLocal }) };
  });
}

/** Adds the stations in an M3U or PLS file. Their host names aren't looked up here; the relay refuses any that turn out
 *  to be local. */
export const importStations = (core: Core, file: Uint8Array): Promise<Output<'POST /api/stations/import'>> =>
  core.people(async ({ stations }) => {
    const added = new Map<string, Station>();
    const refused: { name: string; reason: string }[] = [];
    let existing = 0;
    for (const entry of stationsIn(file)) {
      try {
        const { url, ...details } = checkDetails(entry);
        if (added.has(url) || stations.at(url)) existing += 1;
        else added.set(url, { ...details, url, id: newId(stations, url, added.size), isLocal: false });
      } catch (error) {
        refused.push({ name: entry.name, reason: messageOf(error) });
      }
    }
    return { added: added.size, existing, refused, acknowledged: await stations.save(...added.values()) };
  });
