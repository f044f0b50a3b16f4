// The options that a peer is started with.
import type { Address } from '../../discovery/address.ts';
import type { DemoControl } from '../../lib/api/demo.ts';
import type { StartAtLogin } from '../../lib/api/start-at-login.ts';
import type { Background } from '../../lib/async/background.ts';
import type { HttpAddress } from '../../lib/text/http-address.ts';
import type { Log } from '../../lib/log.ts';
import type { Role } from '../../lib/protocol/roles.ts';
import type { Inhibit } from '../../lib/system/stay-awake.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { DiskOf } from '../../storage/disks/disk.ts';
import type { ListDrives } from '../../storage/disks/drives.ts';
import type { LoudnessTuning } from '../loudness/loudness-meter.ts';
import type { Programs } from '../services/programs.ts';
import type { StartRequest } from './startup/start-plan.ts';
import type { InternetOptions } from '../internet/internet.ts';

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
  /** The code page of old tags whose folder doesn't reveal one. Default: that of the last start. */
  readonly tagEncoding?: string | undefined;
  /** The programs that run the roles' services. Only tests set it. */
  readonly programs?: Programs | undefined;
  /** The time before the songs of a machine that went offline are copied elsewhere. Only tests set it. */
  readonly graceMs?: Millis | undefined;
  /** The most songs that count as deleted if they vanish from a share at once. Only tests set it. */
  readonly vanishedSongsMax?: number | undefined;
  /** Time from the last activity until the house rests. Only tests set it. */
  readonly activeForMs?: Millis | undefined;
  /** Whether to look for network speakers, and to start this computer's speaker if it is on. Default: false. */
  readonly runsOutputs?: boolean;
  /** How to keep the computer awake. By default, it may sleep. */
  readonly inhibitSleep?: Inhibit;
  /** Whether the desktop's app menu has an entry that opens this peer. */
  readonly isInAppMenu?: boolean;
  /** Whether this computer has a built-in battery, and so may be started away from home. Default: false. */
  readonly isLaptop?: () => Promise<boolean>;
  readonly startAtLogin?: StartAtLogin | undefined;
  /** Called when the peer has to be stopped and started again, to replace its database. */
  readonly onRestartRequest?: () => void;
  /** Called when somebody runs `stop`. */
  readonly onStopRequest?: (() => void) | undefined;
  /** The demo's controls. It is only set for computers that `spotify-peer demo` starts. */
  readonly demo?: DemoControl | undefined;
  readonly version: string;
  readonly log: Log;
  readonly clock?: Clock;
  /** Only tests set it. */
  readonly background?: Background;
  /** Only tests set it. */
  readonly isOnBattery?: () => Promise<boolean>;
  readonly internet?: InternetOptions;
  /** Only tests set it. */
  readonly diskOf?: DiskOf;
  /** Where backup disks are looked for. Default: the system's mount points. */
  readonly listDrives?: ListDrives;
  /** Only tests set it. */
  readonly loudness?: LoudnessTuning;
}
