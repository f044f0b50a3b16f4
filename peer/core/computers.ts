// Lists the computers that a person may want to refer to: those that this one has met, and those that it only knows by
// their songs.
import type { ComputerJson } from '../../lib/api/machines.ts';
import type { PeerId } from '../../lib/ids.ts';
import { dependsOn } from '../playback/outage.ts';
import { dueTimes } from '../user-data/alarms/schedule.ts';
import type { Session } from './session/session.ts';

/** The computers that were forgotten, and haven't come back. */
export const forgottenComputers = ({ catalog, members }: Session): PeerId[] =>
  catalog.forgotten.filter((peer) => !members.isOnline(peer));

export async function computersOf(session: Session, nameOf: (peer: PeerId) => string): Promise<ComputerJson[]> {
  const { catalog, household, neighbours, replica } = session;
  const library = await catalog.library();
  const files = library.holders.fileCounts();
  const members = session.members.all();
  const ids = new Set([
    replica.self,
    ...members.map(({ peer }) => peer),
    ...household.joining.map(({ peer }) => peer as PeerId),
    ...files.keys(),
    ...library.holderCounts.flatMap(([{ copiers }]) => copiers),
    ...[...replica.origins.keys()].filter((peer) => nameOf(peer) !== ''),
  ]);

  const { alarms } = session.people;
  const forgotten = forgottenComputers(session);
  const alarmsOn = alarms
    .all()
    .filter((alarm) => dueTimes(alarm, alarms.now()).next !== undefined && !dependsOn(alarm, forgotten));

  return Array.from(ids, (id) => ({
    id,
    name: nameOf(id) || (members.find(({ peer }) => peer === id)?.name ?? ''),
    online: id === replica.self || members.some(({ peer, state }) => peer === id && state === 'alive'),
    forgotten: catalog.isForgotten(id),
    replacedBy: (catalog.isForgotten(id) && catalog.currentComputer(id)) || null,
    forgetKeepsOut: neighbours.perimeter.admitsOnlyAsKnown(id, members.find(({ peer }) => peer === id)?.address?.host),
    files: files.get(id) ?? 0,
    alarms: alarmsOn.filter((alarm) => dependsOn(alarm, [id, ...forgotten])).length,
  }));
}
