// Opens the parts that protect songs against loss: spare copies, the trash, and the checks and warnings around them.
import type { PayloadId } from '../../../lib/ids.ts';
import { BackupDisks } from '../../backup-disks/backup-disks.ts';
import { SavedExtras } from '../../backup-disks/saved-extras.ts';
import { contentsOf } from '../../copies/fetching/collections.ts';
import { CopiesApi } from '../../copies/copies-api.ts';
import { Copies } from '../../copies/copies.ts';
import { CopyWarnings } from '../../copies/copy-warnings.ts';
import { RollCall } from '../../copies/holders/roll-call.ts';
import { Favourites } from '../../copies/planning/favourites.ts';
import { StoredNames } from '../../copies/names/stored-names.ts';
import type { OtherStores } from '../../copies/protection/other-stores.ts';
import { OutdatedCopies } from '../../copies/trash/outdated-copies.ts';
import { Places } from '../../copies/protection/places.ts';
import { isOnlyComputer } from '../../copies/protection/report.ts';
import { Trash } from '../../copies/trash/trash.ts';
import { UnreadableFiles } from '../../copies/holders/unreadable-files.ts';
import type { OwnRegisters } from '../../replication/own-registers.ts';
import { withAudience } from '../../transport/requests/declared.ts';
import { CachedCopies } from '../../verification/cached-copies.ts';
import { DepartureCheck } from '../../verification/departure-check.ts';
import { verifyRemoteFile } from '../../verification/remote-file.ts';
import { verifyHandlers } from '../../verification/verify-request.ts';
import type { MemberParts } from './members.ts';
import type { RoleParts } from './roles.ts';
import type { Sharing } from './sharing.ts';
import type { SessionContext } from './stores.ts';
import type { Views } from './views.ts';

export interface CopyParts {
  readonly copies: Copies;
  readonly places: Places;
  readonly rollCall: RollCall;
  readonly backupDisks: BackupDisks;
  readonly savedExtras: SavedExtras;
  readonly copiesApi: CopiesApi;
  readonly cachedCopies: CachedCopies;
  readonly trash: Trash;
  readonly storedNames: StoredNames;
  readonly unreadable: UnreadableFiles;
  /** Applies a new size limit to the cache. */
  readonly resizeCache: () => Promise<void>;
  /** Records which computers confirm that they can read their originals, so that the copies of those can be removed
   *  later (networks/left-behind.ts). Call this before switching to another network. */
  readonly prepareToLeave: () => Promise<void>;
}

type Context = SessionContext &
  MemberParts &
  Views &
  RoleParts & {
    readonly ownRegisters: OwnRegisters;
    readonly sharing: Sharing;
  };

/** The parts depend on each other in a cycle, so each reaches those that are opened after it through callbacks. */
export function openCopies(context: Context): CopyParts {
  const { machine, cache, neighbours, emit } = context;
  const { chunks } = cache;

  const onSpaceChange = (): void => {
    warnings.changed();
    emit('cache');
  };

  const disks = (): BackupDisks => backupDisks;
  const otherStores = asOtherStores(disks);

  const trash = openTrash(context, { disks, copies: () => copies, onSpaceChange });

  const outdatedCopies = new OutdatedCopies({
    ...context,
    cache: { filesOf: (payload) => cachedCopies.filesOf(payload), listen: (events) => chunks.listen(events) },
    isUnplugged: (payload) => isUnplugged(backupDisks, payload),
  });
  outdatedCopies.start();

  const places: Places = new Places({
    ...context,
    diskOfCopies: (disk) => backupDisks.copies.diskOfCopies(disk),
    sharersUnknownTo: (peer) => backupDisks.sharersUnknownTo(peer),
  });

  const storedNames = new StoredNames({ ...context, withheld: context.sharing.withheld });
  neighbours.serve(storedNames.handlers());

  const rollCall: RollCall = new RollCall({ ...context, checkDisks: () => backupDisks.copies.check() });
  neighbours.serve(rollCall.handlers());

  const copies: Copies = openSpareCopies(context, {
    rollCall,
    places,
    otherStores,
    trash,
    onSpaceChange,
    hasUnannouncedLosses: () => !unreadable.hasAnnounced(machine.lostPaths()),
  });

  const backupDisks: BackupDisks = openBackupDisks(context, { copies, places, storedNames, trash });
  backupDisks.on('progress', () => outdatedCopies.resume());
  const savedExtras = new SavedExtras({ ...context, disks: backupDisks, onChange: () => emit('scan') });

  const cachedCopies: CachedCopies = new CachedCopies({ ...context, cache: chunks, disks: backupDisks.copies, copies });
  neighbours.serve(verifyHandlers({ ...machine, cache: cachedCopies, copies }));

  const unreadable: UnreadableFiles = openUnreadableFiles(context);
  const departureCheck = openDepartureCheck(context, copies);

  const copiesApi = new CopiesApi({
    ...context,
    copies,
    places,
    rollCall,
    otherStores,
    departureCheck,
    scanning: machine.scanning,
    onChange: () => emit('network'),
  });
  const warnings = new CopyWarnings({ ...context, trash, copies: copiesApi, onChange: () => emit('cache') });

  return {
    copies,
    places,
    rollCall,
    backupDisks,
    savedExtras,
    copiesApi,
    cachedCopies,
    trash,
    storedNames,
    unreadable,
    async resizeCache() {
      await cache.resize(machine.caches);
      copies.resized();
    },
    async prepareToLeave() {
      if (chunks.songs > 0) cache.confirmedOwners = await copies.confirmOriginals();
    },
  };
}

const isOnDisk = (disks: BackupDisks, payload: PayloadId): boolean => disks.copies.filesOf(payload).length > 0;

/** Whether a backup disk is reported to have the audio, but no connected disk does. */
const isUnplugged = (disks: BackupDisks, payload: PayloadId): boolean =>
  !isOnDisk(disks, payload) && disks.reports.has(payload);

function asOtherStores(disks: () => BackupDisks): OtherStores {
  return {
    roomBytes: () => disks().roomBytes,
    count: () => disks().reports.count(),
    protectedAmong: (holders) => disks().reports.protectedAmong(holders),
    backedUpAmong: (holders) => disks().reports.backedUpAmong(holders),
    json: () => disks().json,
  };
}

function openTrash(
  context: Context,
  {
    disks,
    copies,
    onSpaceChange,
  }: { readonly disks: () => BackupDisks; readonly copies: () => Copies; readonly onSpaceChange: () => void },
): Trash {
  const { cache, replica, catalog, shutdown, trouble } = context;
  const trash = new Trash({
    ...context,
    isOpenHouse: context.network.open,
    isUnplugged: (payload) => isUnplugged(disks(), payload),
    cache: {
      has: (payload) => cache.chunks.has(payload) || isOnDisk(disks(), payload),
      delete: (payload) => copies().eviction.discard(payload),
    },
    outlastsTrash: (payload) => disks().mayHave(payload),
    write: (changes) => replica.writeForUser(changes),
    seen: context.seenDeletions,
    onChange: () => {
      disks().songsChanged([]);
      onSpaceChange();
    },
    onError: trouble('cannot empty the trash'),
  });
  replica.listen({ changed: (changes) => trash.refresh(changes) });
  shutdown.addFirst(catalog.onChange(() => trash.catalogChanged()));
  shutdown.add(() => trash.settled());
  return trash;
}

function openSpareCopies(
  context: Context,
  parts: Pick<CopyParts, 'rollCall' | 'places' | 'trash'> & {
    readonly otherStores: OtherStores;
    readonly onSpaceChange: () => void;
    readonly hasUnannouncedLosses: () => boolean;
  },
): Copies {
  const { cache, catalog, people, neighbours, emit } = context;
  const { rollCall, places, otherStores, trash, onSpaceChange, hasUnannouncedLosses } = parts;
  const copies = new Copies({
    ...context,
    hasUnannouncedLosses,
    rollCall,
    places,
    cache: cache.chunks,
    pinStore: cache.pins,
    otherStores,
    trash,
    favourites: new Favourites(context),
    contentsOf: async (collection) => {
      await people.settled();
      return contentsOf(collection, { ...context, library: await catalog.library() });
    },
    onRoomChange: onSpaceChange,
  });
  people.playlists.onLateSongsChange(() => copies.favouritesChanged());
  places.on('change', () => {
    copies.disksChanged();
    emit('cache');
  });
  neighbours.serve(withAudience('connected', copies.handlers()));
  return copies;
}

function openBackupDisks(
  context: Context,
  { copies, places, storedNames, trash }: Pick<CopyParts, 'copies' | 'places' | 'storedNames' | 'trash'>,
): BackupDisks {
  const { emit } = context;
  const backupDisks = new BackupDisks({
    ...context,
    storedSongs: context.sharing.storedSongs,
    copies,
    places,
    storedNames,
    trash,
    isOnlyComputer: () => isOnlyComputer({ ...context, places }),
    onReport: () => emit('cache'),
  });
  backupDisks.on('room', () => copies.resized());
  return backupDisks;
}

function openUnreadableFiles(context: Context): UnreadableFiles {
  const { machine } = context;
  return new UnreadableFiles({
    ...context,
    files: machine.files,
    originals: machine.originals,
    suspicion: machine.suspicion,
    folders: machine.unreadableFolders,
    absent: () => [machine.stubs(), machine.lostPaths()],
    lostPlaces: machine.lostPlaces,
  });
}

function openDepartureCheck(context: Context, copies: Copies): DepartureCheck {
  const { members, neighbours, shutdown } = context;
  const departureCheck = new DepartureCheck({
    ...context,
    verify: (file, signal) => verifyRemoteFile({ ...file, isHandOver: true }, neighbours.paths, signal),
    staying: () => copies.staying,
    nameOf: members.nameOf,
  });
  shutdown.addFirst(() => departureCheck.cancel());
  return departureCheck;
}
