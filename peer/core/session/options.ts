// The options that a peer passes to each session.
import type { Address } from '../../../discovery/address.ts';
import type { InterfaceWatcher } from '../../../discovery/interfaces.ts';
import type { Unicast } from '../../../discovery/unicast.ts';
import type { ApiEventKind, UserDataChange } from '../../../lib/api/events.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import type { Network } from '../../../lib/crypto/network-key.ts';
import type { NetworkId, PeerId } from '../../../lib/ids.ts';
import type { Log } from '../../../lib/log.ts';
import type { Role } from '../../../lib/protocol/roles.ts';
import type { StayAwake } from '../../../lib/system/stay-awake.ts';
import type { Clock, Millis } from '../../../lib/time.ts';
import type { NetworkCacheOptions } from '../../../storage/cache/network-cache.ts';
import type { Database } from '../../../storage/database.ts';
import type { DiskOf } from '../../../storage/disks/disk.ts';
import type { ListDrives } from '../../../storage/disks/drives.ts';
import type { FileStore } from '../../../storage/file-store.ts';
import type { LocalFiles } from '../../../storage/local-files.ts';
import type { OwnExtras } from '../../backup-disks/own-extras.ts';
import type { FoldersInBackups } from '../../backup-disks/folders-in-backups.ts';
import type { CopiesMachine } from '../../copies/options.ts';
import type { Layout } from '../../copies/protection/rule.ts';
import type { Internet } from '../../internet/internet.ts';
import type { LoudnessTuning } from '../../loudness/loudness-meter.ts';
import type { Programs } from '../../services/programs.ts';
import type { ExchangeStats } from '../../sharing/exchange-stats.ts';
import type { SentBytes } from '../../sharing/sent-bytes.ts';
import type { Ffmpeg } from '../../streaming/ffmpeg/ffmpeg.ts';
import type { PlaybackGuard } from '../../streaming/playback-guard.ts';
import type { Known } from '../../transport/known-peers.ts';
import type { OwnNames } from '../../transport/own-names.ts';
import type { TrustedLans } from '../../transport/trusted-lans.ts';
import type { People } from '../../user-data/user-data.ts';
import type { Originals } from '../../verification/originals.ts';
import type { Suspicion } from '../../verification/suspicion.ts';
import type { Settings } from '../settings/settings.ts';

/** The music folders and playback state of this computer, which outlive a change of networks. */
export interface MachineMusic extends CopiesMachine {
  readonly files: FileStore;
  readonly local: LocalFiles;
  readonly originals: Originals;
  readonly foldersInBackups: FoldersInBackups;
  readonly extras: OwnExtras;
  /** Remembers that a damaged file was found, until this computer's other files have been checked. */
  readonly suspicion: Suspicion;
  readonly caches: NetworkCacheOptions;
  /** Knows whether music is being streamed, so that background work can give way. */
  readonly guard: PlaybackGuard;
  readonly stats: ExchangeStats;
  readonly sent: SentBytes;
  /** Whether a scan is at work. Unlike `scanning`, it is false while one waits for a full disk, so other work can go on. */
  readonly isScanBusy: () => boolean;
  /** Call this when a file couldn't be stored or announced. The scan then stays unfinished until a retry succeeds. */
  readonly scanFailed: () => void;
  readonly layout: () => Promise<Layout>;
  readonly diskOf: DiskOf;
  readonly listDrives: ListDrives;
  /** The paths of the music folders that were missing at the last check; undefined before the first one. */
  readonly unreadableFolders: () => readonly string[] | undefined;
  /** The real paths of the music folders. */
  readonly roots: () => Promise<readonly string[]>;
  /** The paths of the files that iCloud has replaced with stubs. */
  readonly stubs: () => ReadonlySet<string>;
  readonly lostPlaces: () => readonly { readonly path: string; readonly songs: number }[];
}

export interface SessionOptions {
  readonly awake: StayAwake;
  readonly ffmpeg: Ffmpeg;
  readonly internet: Internet;
  readonly settings: Settings;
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
  readonly machine: MachineMusic;
  /** Whether somebody is listening on this computer. */
  readonly isPlaying: (people: People) => boolean;
  readonly known: Known;
  readonly lans: TrustedLans;
  readonly ownNames: OwnNames;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly log: Log;
  readonly allowedRoles: readonly Role[];
  readonly programs?: Programs | undefined;
  readonly loudnessTuning?: LoudnessTuning | undefined;
  /** Only tests set it. */
  readonly activeForMs?: Millis | undefined;
  /** Whether all these computers were in that network under another key. */
  readonly wereIn: (network: NetworkId, machines: Iterable<PeerId>) => Promise<boolean>;
  /** Called when another computer has the same identity, so that this one needs a new one. */
  readonly onClone: () => void;
  /** Called when adopting another network id has discarded the registers, so that the session has to restart. */
  readonly onAdopted: () => void;
  readonly emit: (what: ApiEventKind, changes?: readonly UserDataChange[]) => void;
}
