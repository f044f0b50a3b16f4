// Needed for release 0.2 and earlier.
// These releases lack `GET /api/computers`, and only know the computers that they have met since they started.
import type { ComputerJson } from '../../../lib/api/machines.ts';
import type { StatusJson } from '../../../lib/api/status.ts';

export function computersFromStatus({ peer, members }: StatusJson): readonly ComputerJson[] {
  const met = [{ ...peer, state: 'alive' }, ...members];
  return met.map(({ id, name, state }) => ({ id, name, online: state === 'alive', forgotten: false, files: 0 }));
}
