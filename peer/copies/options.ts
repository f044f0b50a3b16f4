// The settings and services that `Copies` and `CopyRequests` depend on.
import type { Background } from '../../lib/async/background.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Log, Trouble } from '../../lib/log.ts';
import type { FencingToken, Role } from '../../lib/protocol/roles.ts';
import type { Shutdown } from '../../lib/async/shutdown.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { PinStore } from '../../storage/pin-store.ts';
import type { Members } from '../members/members.ts';
import type { Replica } from '../replication/replica.ts';
import type { CompanionReader } from '../sharing/companion-reader.ts';
import type { EdgeReader } from '../sharing/edge-reader.ts';
import type { PayloadReader } from '../sharing/payload-reader.ts';
import type { OwnRegisters } from '../replication/own-registers.ts';
import type { Sources } from '../sharing/sources.ts';
import type { People } from '../user-data/user-data.ts';
import type { DepartureOptions } from './departure.ts';
import type { RollCall } from './holders/roll-call.ts';
import type { Favourites } from './planning/favourites.ts';
import type { Places } from './protection/places.ts';
import type { OfflineOptions } from './offline.ts';
import type { OtherStores } from './protection/other-stores.ts';
import type { Trash } from './trash/trash.ts';

/** The music folders and storage settings of this computer. */
export interface CopiesMachine extends Pick<OfflineOptions, 'fullCopy' | 'offsiteRate'> {
  readonly background: Background;
  /** Reports when music starts or stops being read for somebody. */
  readonly guard: { onChange(listener: (playing: boolean) => void): () => void };
  /** Whether files are still to be read, or could not be recorded yet. */
  readonly scanning: () => boolean;
  /** Resolves when the first pass over the music folders has ended, and what it could record is in the library. */
  readonly firstScan: Promise<void>;
  /** Whether a folder was missing at the last check. Undefined before the first check. */
  readonly folderMissing: () => boolean | undefined;
  /** Checks whether a folder is missing now. Undefined if that isn't known yet. */
  readonly lookForFolders: () => Promise<boolean | undefined>;
  /** The paths of the songs that are missing, although nothing shows that they were deleted. */
  readonly lostPaths: () => ReadonlySet<string>;
  /** How long to wait for an offline computer to return. Tests shorten it. */
  readonly graceMs?: Millis | undefined;
}

/** The part of `Duties` that is needed here. Its folder is above this one. */
export interface CopiesRoles {
  on(event: 'role', listener: (change: { readonly role: Role; readonly token?: FencingToken }) => void): unknown;
  keeps(role: 'music'): boolean;
  holds(role: 'music'): boolean;
  lease(role: 'music'): Promise<boolean>;
  holder(role: 'music'): { readonly peer: PeerId } | undefined;
  call(role: 'music', method: string, params: unknown): Promise<unknown>;
  /** @throws PeerError ROLE_UNAVAILABLE for a token that is smaller than one that was seen */
  admit(role: 'music', token: FencingToken): void;
}

export interface CopiesOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly log: Log;
  readonly machine: CopiesMachine;
  /** Whether songs are lost here that this computer's log doesn't mark as unreadable yet. */
  readonly hasUnannouncedLosses: () => boolean;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly replica: DepartureOptions['replica'] & Pick<Replica, 'listen' | 'writeForUser'>;
  readonly catalog: Catalog;
  readonly people: Pick<People, 'settled'>;
  readonly members: Members;
  readonly rollCall: Pick<RollCall, 'ask'>;
  readonly places: Pick<Places, 'present' | 'recent'>;
  readonly roles: CopiesRoles;
  readonly ownRegisters: OwnRegisters;
  readonly cache: ChunkCache;
  readonly pinStore: PinStore;
  readonly otherStores: Pick<OtherStores, 'roomBytes'>;
  readonly sharing: {
    readonly sources: Sources;
    readonly payloads: PayloadReader;
    readonly edges: EdgeReader;
    readonly companions: Pick<CompanionReader, 'bring' | 'lacks'>;
  };
  readonly favourites: Pick<Favourites, 'choicesChanged' | 'load' | 'isLikedOrListed' | 'weights'>;
  readonly trash: Pick<Trash, 'ageOf' | 'hasWipedTags' | 'settled' | 'songs' | 'worthOf'>;
  readonly contentsOf: OfflineOptions['contentsOf'];
  readonly onRoomChange: () => void;
  readonly shutdown: Shutdown;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
}
