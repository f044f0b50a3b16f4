// What happens in the house, as the HTTP server needs it; peer/house/ provides it.
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Succession } from '../coordination/assignment.ts';
import type { Activity } from '../playback/activity.ts';
import type { OpenDevices } from '../playback/open-devices.ts';
import type { Players } from '../playback/players.ts';

export interface ApiHouse {
  /** Who listens through this machine. */
  readonly players: Players;
  /** Devices that are connected to this machine. */
  readonly devices: OpenDevices;
  /** Clock that all machines share. */
  readonly time: { now(): Millis };
  /** What each machine does that answers. Asked of them once a second at most. */
  activities(): Promise<ReadonlyMap<PeerId, Activity>>;
  /** What would pass to whom if this machine went off. */
  without(peer: PeerId): Promise<Succession>;
}
