// Internet radio stations, which belong to the whole house. Last write wins, including removals.
//
// `station/<id>` -> [name, stream URL, home page URL or '', 1 if an owner has allowed its local address, …]
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import { PeerError } from '../../../lib/errors.ts';
import { contentId, isId, type SongId } from '../../../lib/ids.ts';
import { STATION_NAME_CHARACTERS_MAX, URL_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { isStationId, STATION_PREFIX } from '../../../lib/playback/station-id.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import { type ActionsOf, defineKind, defineRegister } from '../base/kind.ts';
import { newest, setOrDelete } from '../base/merge.ts';
import { type Move, subjectOf } from '../base/move.ts';

export interface Station {
  readonly id: SongId;
  readonly name: string;
  readonly url: string;
  readonly homePage: string;
  /** Only `saveStation` may turn this on. */
  readonly isLocal: boolean;
  /** Fields that a newer version wrote. An edit keeps them. */
  readonly rest?: readonly unknown[];
}

type Stations = Map<SongId, Station>;

const check = checker('BAD_OPERATION');

/** Two computers that add the same address create one station. */
export const stationIdOf = (url: string): SongId =>
  (STATION_PREFIX + contentId('station', url).slice(STATION_PREFIX.length)) as SongId;

export const stationChange = ({ id, name, url, homePage, isLocal, rest = [] }: Station): Change => ({
  key: `station/${id}`,
  value: encode([name, url, homePage, Number(isLocal), ...rest]),
});

/** The owners of another household decide for themselves about local addresses. */
const moveStation: Move<Stations> = (operation, to, all) => {
  if (!to.isAnotherHousehold) return operation;
  const station = all.get(subjectOf(operation) as SongId);
  return station && { ...operation, ...stationChange({ ...station, isLocal: false }) };
};

function decodeStation(id: SongId, value: Value): Station {
  const fields = decodeTuple(value, 4);
  const [name, url, homePage, isLocal, ...rest] = fields;
  return {
    id,
    name: check.text(name, STATION_NAME_CHARACTERS_MAX),
    url: check.text(url, URL_CHARACTERS_MAX),
    homePage: check.text(homePage, URL_CHARACTERS_MAX),
    isLocal: isLocal === 1,
    rest,
  };
}

export function noSuchStation(): never {
  throw new PeerError('NOT_FOUND', 'there is no such station');
}

export const stations = defineKind({
  registers: {
    station: defineRegister<Stations, { readonly id: SongId }>({
      parts: (key) => {
        const id = key.slice('station/'.length);
        return isId(id) && isStationId(id) ? { id: id as SongId } : undefined;
      },
      move: moveStation,
      put: (all, { id }, winners) => setOrDelete(all, id, newest(winners, (value) => decodeStation(id, value))?.record),
    }),
  },
  empty: (): Stations => new Map(),
  actions: (writer, all) => ({
    get: (id: SongId): Station | undefined => all().get(id),
    at: (url: string): Station | undefined => [...all().values()].find((station) => station.url === url),
    count: (): number => all().size,
    all: (): Station[] => [...all().values()].sort((a, b) => a.name.localeCompare(b.name)),
    save: (...saved: readonly Station[]): Promise<Acknowledgement> =>
      writer.inTurn('stations', () => writer.write(saved.map(stationChange))),
    remove: (id: SongId): Promise<Acknowledgement> =>
      writer.inTurn('stations', () =>
        all().has(id) ? writer.write([{ key: `station/${id}`, value: null }]) : noSuchStation(),
      ),
  }),
});

export type StationActions = ActionsOf<typeof stations>;
