// The options that a peer is started with, and those that it passes on to each session.
import type { Address } from '../../discovery/address.ts';
import type { InterfaceWatcher } from '../../discovery/interfaces.ts';
import type { Unicast } from '../../discovery/unicast.ts';
import type { ApiEventKind, UserDataChange } from '../../lib/api/events.ts';
import type { Background } from '../../lib/background.ts';
import type { HttpAddress } from '../../lib/http-address.ts';
import type { Identity } from '../../lib/crypto/identity.ts';
import type { Network } from '../../lib/crypto/network-key.ts';
import type { NetworkId, PeerId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import type { Log } from '../../lib/log.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { Role } from '../../lib/protocol/roles.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Database } from '../../storage/database.ts';
import type { CodePage } from '../../storage/scanner/tags/page-reader.ts';
import type { Programs } from '../services/programs.ts';
import type { Known } from '../transport/known-peers.ts';
import type { OwnNames } from '../transport/own-names.ts';
import type { Handler } from '../transport/stream/connection.ts';
import type { TrustedLans } from '../transport/trusted-lans.ts';
import type { People } from '../user-data/user-data.ts';
import type { MachineMusic } from './music.ts';
import type { StartRequest } from './startup/start-plan.ts';

export interface PeerOptions extends StartRequest {
  readonly data: string;
  /** Name of the network to be in. Default: the network of last time. */
  readonly network?: string | undefined;
  /** Code or passphrase of a closed network, or the contents of a file that holds it. */
  readonly networkKey?: string | Uint8Array | undefined;
  readonly port?: number | undefined;
  readonly http?: HttpAddress | undefined;
  readonly group: Address;
  readonly interfaces: readonly string[];
  readonly join: readonly Address[];
  readonly advertise: readonly Address[];
  /** Roles that this machine may hold. Default: all. */
  readonly roles?: readonly Role[] | undefined;
  /** Code page of old tags, where their folder does not show it. Default: that of last time. */
  readonly tagEncoding?: CodePage | 'auto' | undefined;
  /** Services of the roles. Only tests bring their own. */
  readonly programs?: Programs | undefined;
  /** Time before the songs of a machine that went are copied elsewhere. Only tests set it. */
  readonly graceMs?: Millis | undefined;
  /** Called when somebody runs `stop`. */
  readonly onStopRequest?: (() => void) | undefined;
  readonly version: string;
  readonly log: Log;
  readonly clock?: Clock;
  /** Only tests set it. */
  readonly background?: Background;
  /** Only tests set it. */
  readonly isOnBattery?: () => Promise<boolean>;
}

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
