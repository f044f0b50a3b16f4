// The options that a peer passes to each session.
import type { Address } from '../../../discovery/address.ts';
import type { InterfaceWatcher } from '../../../discovery/interfaces.ts';
import type { Unicast } from '../../../discovery/unicast.ts';
import type { ApiEventKind, UserDataChange } from '../../../lib/api/events.ts';
import type { Identity } from '../../../lib/crypto/identity.ts';
import type { Network } from '../../../lib/crypto/network-key.ts';
import type { NetworkId, PeerId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import type { Log } from '../../../lib/log.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { Role } from '../../../lib/protocol/roles.ts';
import type { Clock } from '../../../lib/time.ts';
import type { Database } from '../../../storage/database.ts';
import type { Programs } from '../../services/programs.ts';
import type { Known } from '../../transport/known-peers.ts';
import type { OwnNames } from '../../transport/own-names.ts';
import type { Handler } from '../../transport/stream/connection.ts';
import type { TrustedLans } from '../../transport/trusted-lans.ts';
import type { People } from '../../user-data/user-data.ts';
import type { MachineMusic } from './music.ts';

export interface SessionOptions {
  readonly identity: Identity;
  readonly name: string;
  readonly programVersion: string;
  readonly network: Network;
  /** Port of `unicast`. Streams use the same number. */
  readonly port: number;
  readonly httpPort: number;
  /** Web address that works on this machine. */
  readonly httpUrl: string;
  readonly group: Address;
  readonly join: readonly Address[];
  readonly advertise: readonly Address[];
  readonly interfaces: InterfaceWatcher;
  readonly unicast: Unicast;
  readonly database: Database;
  readonly music: MachineMusic;
  /** Whether somebody listens on this machine. */
  readonly isPlaying: (people: People) => boolean;
  /** Whether the monthly check for damaged files is on. */
  readonly verifies: () => boolean;
  readonly known: Known;
  readonly lans: TrustedLans;
  readonly ownNames: OwnNames;
  /** Whether this private network used to be the open network of the same name. */
  readonly wasOpen: () => boolean;
  /** The name of a machine, or an empty string if it is unknown. */
  readonly nameOf: (peer: PeerId) => string;
  readonly clock: Clock;
  readonly log: Log;
  /** Roles that this machine may hold. */
  readonly roles: readonly Role[];
  readonly programs?: Programs | undefined;
  /** Answers to requests of other machines, besides those of the session's own parts. */
  readonly handlers: ReadonlyMap<string, Handler>;
  /** Were all these machines in that network under another key? */
  readonly wereIn: (network: NetworkId, machines: Iterable<PeerId>) => Promise<boolean>;
  /** Another machine runs with the same identity, and this one has to take a new one. */
  readonly onClone: () => void;
  readonly onChange: (what: ApiEventKind, changes?: readonly UserDataChange[]) => void;
  /** Receives registers that have changed. Events up to `settledTime` are settled. */
  readonly onApplied: (operations: readonly Operation[], settledTime: () => Lamport) => void;
  /** Called when the whole table and its event log were dropped, because another network has begun. */
  readonly onDropped: () => void;
}
