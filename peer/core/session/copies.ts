// Opens the parts that protect songs against loss: spare copies, the trash, and the checks and warnings around them.
import type { PayloadId } from '../../../lib/ids.ts';
import { BackupDisks } from '../../backup-disks/backup-disks.ts';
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
import type { FeatureRegister } from '../../replication/feature-register.ts';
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
  readonly copiesApi: CopiesApi;
  readonly cachedCopies: CachedCopies;
  readonly trash: Trash;
  readonly storedNames: StoredNames;
  readonly unreadable: UnreadableFiles;
  /** Applies a new size limit to the cache. */
  readonly resizeCache: () => Promise<void>;
  /** Records which copies are only spares. Call this before switching to another network. */
  readonly prepareToLeave: () => Promise<void>;
}

type Dependencies = MemberParts &
  Views &
  RoleParts & {
    readonly ownRegisters: OwnRegisters;
    readonly sharing: Sharing;
    readonly unfinishedScans: FeatureRegister;
  };

export function openCopies(context: SessionContext & Dependencies): CopyParts {
  const { machine, cache, replica, catalog, people, members, neighbours, emit, shutdown, trouble } = context;
  const { chunks } = cache;

  const onSpaceChange = (): void => {
    warnings.changed();
    emit('cache');
  };

  const isOnDisk = (payload: PayloadId): boolean => backupDisks.copies.filesOf(payload).length > 0;
  const isUnplugged = (payload: PayloadId): boolean => !isOnDisk(payload) && backupDisks.reports.has(payload);
  const otherStores: OtherStores = {
    roomBytes: () => backupDisks.roomBytes,
    count: () => backupDisks.reports.count(),
    protectedAmong: (holders) => backupDisks.reports.protectedAmong(holders),
    backedUpAmong: (holders) => backupDisks.reports.backedUpAmong(holders),
    json: () => backupDisks.json,
  };

  const trash: Trash = new Trash({
    ...context,
    isUnplugged,
    cache: {
      has: (payload) => chunks.has(payload) || isOnDisk(payload),
      delete: (payload) => copies.eviction.discard(payload),
    },
    outlastsTrash: (payload) => backupDisks.mayHave(payload),
    write: (changes) => replica.writeForUser(changes),
    seen: context.seenDeletions,
    onChange: () => {
      backupDisks.songsChanged([]);
      onSpaceChange();
    },
    onError: trouble('cannot empty the trash'),
  });
  replica.listen({ changed: (changes) => trash.refresh(changes) });
  shutdown.addFirst(catalog.onChange(() => trash.catalogChanged()));
  shutdown.add(() => trash.settled());

  const outdatedCopies = new OutdatedCopies({
    ...context,
    cache: { filesOf: (payload) => cachedCopies.filesOf(payload), listen: (events) => chunks.listen(events) },
    isUnplugged,
  });
  outdatedCopies.start();

  const places: Places = new Places({
    ...context,
    diskOfCopies: (disk) => backupDisks.copies.diskOfCopies(disk),
    sharersUnknownTo: (peer) => backupDisks.sharersUnknownTo(peer),
  });

  const storedNames = new StoredNames(context);
  neighbours.serve(storedNames.handlers());

  const rollCall: RollCall = new RollCall({ ...context, checkDisks: () => backupDisks.copies.check() });
  neighbours.serve(rollCall.handlers());

  const copies: Copies = new Copies({
    ...context,
    rollCall,
    places,
    cache: chunks,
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

  const backupDisks: BackupDisks = new BackupDisks({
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
  backupDisks.on('progress', () => outdatedCopies.resume());

  const cachedCopies: CachedCopies = new CachedCopies({ ...context, cache: chunks, disks: backupDisks.copies, copies });
  neighbours.serve(verifyHandlers({ ...machine, cache: cachedCopies }));

  const unreadable = new UnreadableFiles({
    ...context,
    files: machine.files,
    originals: machine.originals,
    suspicion: machine.suspicion,
    folders: machine.unreadableFolders,
    stubs: machine.stubs,
  });

  const departureCheck = new DepartureCheck({
    ...context,
    verify: (file, signal) => verifyRemoteFile(file, neighbours.paths, signal),
    nameOf: members.nameOf,
  });
  shutdown.addFirst(() => departureCheck.cancel());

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
