// A peer's membership of one network, from joining to leaving. Everything that outlives a change of networks is in
// core.ts.
//
// Each part subscribes to what it needs and registers its own shutdown. The order in which the parts are opened here is
// therefore the order in which they learn of changes, and the reverse of the order in which they stop.
import type { Network } from '../../../lib/crypto/network-key.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import type { Trouble } from '../../../lib/log.ts';
import { Shutdown } from '../../../lib/async/shutdown.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import type { NetworkCache } from '../../../storage/cache/network-cache.ts';
import type { EventLog } from '../../../storage/event-log.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import type { SongLyrics } from '../../lookup/song-lyrics.ts';
import { Successions } from '../../library/successions.ts';
import { LoudnessMeter } from '../../loudness/loudness-meter.ts';
import { shareComputerNames } from '../../members/computer-names.ts';
import { Suggestions } from '../../recommendations/suggestions.ts';
import { FeatureRegister } from '../../replication/feature-register.ts';
import type { OwnRegisters } from '../../replication/own-registers.ts';
import type { MatchStore } from '../../replication/last-match.ts';
import type { Replica } from '../../replication/replica.ts';
import { Merging } from './merging.ts';
import { Streaming } from './streaming.ts';
import { openCopies, type CopyParts } from './copies.ts';
import { type Diagnostics, openDiagnostics } from './diagnostics.ts';
import { type LookupParts, openLookup } from './lookup.ts';
import { openLyrics } from './lyrics.ts';
import { type MemberParts, openMembers } from './members.ts';
import type { SessionOptions } from './options.ts';
import { openOwnRegisters, openSync, type Sync } from './replication.ts';
import { type RoleParts, openRoles } from './roles.ts';
import { openSharing, type Sharing } from './sharing.ts';
import { openStores, type SessionContext } from './stores.ts';
import { openViews, type Views } from './views.ts';

export interface Session extends MemberParts, Views, RoleParts, Sync, Diagnostics, CopyParts, LookupParts {
  readonly network: Network;
  readonly replica: Replica;
  readonly store: Pick<OperationStore, 'kinds' | 'registers'> & MatchStore;
  readonly eventLog: EventLog;
  readonly cache: NetworkCache;
  readonly ownRegisters: OwnRegisters;
  readonly suggestions: Suggestions;
  readonly loudness: LoudnessMeter;
  readonly lyrics: SongLyrics;
  readonly merging: Merging;
  readonly sharing: Sharing;
  readonly streaming: Streaming;
  /** Is set by computers that have turned their monthly check for damage off. */
  readonly verificationOff: FeatureRegister;
  /** Is set during a large scan, so that others know if a computer was switched off before its scan ended. */
  readonly unfinishedScans: FeatureRegister;
  /** For work that stops with this session. */
  readonly tasks: Tasks;
  /** Logs nothing once this session is stopping, when failures are expected. */
  readonly trouble: Trouble;
  /** The logical time up to which the order of the event log is final. */
  readonly settledTime: Lamport;
  /** Whether somebody is listening on this computer. */
  readonly isPlaying: boolean;
  /** Tells the other computers whether this one has turned its monthly check off. */
  announceVerification(): Promise<void>;
  stop(): Promise<void>;
}

/** @param subscribe is called before the session goes online, so that parts that outlive it miss no change */
export async function startSession(options: SessionOptions, subscribe: (session: Session) => void): Promise<Session> {
  const shutdown = new Shutdown();
  let session: Session | undefined;
  try {
    const context = await openStores(options, shutdown, (effect) => {
      if (effect.kind === 'dropped') {
        // Adopting another network has discarded the registers. The session's parts still describe the former network,
        // so they can't be trusted to decide that a copy may be deleted.
        session?.copies.eviction.stop();
        if (!shutdown.hasBegun) options.onAdopted();
        return;
      }
      // The last batches are still being written during the shutdown, but are no longer announced.
      if (!shutdown.hasBegun) session?.traffic.carryOut(effect);
    });
    session = openParts(context);
    subscribe(session);
    await goOnline(session, context);
    return session;
  } catch (error) {
    // The next session needs the port and the cache. Only the first error is reported.
    await shutdown.run().catch(() => undefined);
    throw error;
  }
}

/** This must not be asynchronous: messages arrive as soon as the sockets are open, and every part has to see them. */
function openParts(context: SessionContext): Session {
  const { network, settings, machine, replica, store, cache, emit, shutdown, tasks, trouble } = context;
  // A few parts call back into one that is opened after them.
  const later = (): Session => session;

  const ownRegisters = openOwnRegisters(context, later);
  const memberParts = openMembers(context, later);
  const views = openViews({ ...context, ...memberParts }, later);
  const roleParts = openRoles({ ...context, ...memberParts }, later);
  const base = { ...context, ...memberParts, ...views, ...roleParts, ownRegisters };
  const { catalog, people } = views;
  const isPlaying = (): boolean => context.isPlaying(people);

  const sync = openSync(base, ownRegisters);
  const diagnostics = openDiagnostics(base);
  const lookupParts = openLookup(base);
  shareComputerNames(base);
  new Successions(base).start();

  const suggestions = new Suggestions({ ...base, files: machine.files, isPlaying, onProgress: () => emit('scan') });
  const sharing = openSharing({ ...base, ...lookupParts });
  const unfinishedScans = new FeatureRegister('scan-unfinished', base);
  const copyParts = openCopies({ ...base, sharing });
  const streaming = new Streaming({ ...base, sharing, copies: copyParts.copies });

  const loudness = openLoudnessMeter(base, { sharing, streaming, suggestions });

  catalog.onChange(() => emit('catalog'));

  const verificationOff = new FeatureRegister('verification-off', base);
  const announceVerification = (): Promise<void> => {
    const announcing = settings.copies.verify === false ? verificationOff.announce() : verificationOff.withdraw();
    return announcing.catch(trouble('cannot announce whether files are verified'));
  };

  const session: Session = {
    ...memberParts,
    ...views,
    ...roleParts,
    ...sync,
    ...diagnostics,
    ...copyParts,
    ...lookupParts,
    network,
    replica,
    store,
    eventLog: store.eventLog,
    cache,
    ownRegisters,
    suggestions,
    loudness,
    lyrics: openLyrics(base, sharing, lookupParts.lookup),
    merging: new Merging(base),
    sharing,
    streaming,
    verificationOff,
    unfinishedScans,
    tasks,
    trouble,
    get settledTime() {
      return sync.settled.time;
    },
    get isPlaying() {
      return isPlaying();
    },
    announceVerification,
    stop: () => shutdown.run(),
  };
  return session;
}

function openLoudnessMeter(
  context: SessionContext & MemberParts & Views,
  { sharing, streaming, suggestions }: Pick<Session, 'sharing' | 'streaming' | 'suggestions'>,
): LoudnessMeter {
  const { machine, people, emit } = context;
  return new LoudnessMeter({
    ...context,
    ownFiles: machine.files,
    files: sharing.files,
    sources: sharing.sources,
    hasFfmpeg: async () => (await streaming.transcoder.formats()).size > 0,
    otherWork: () => {
      if (context.isPlaying(people)) return 'music';
      if (machine.isScanBusy()) return 'scan';
      return suggestions.describedSoFar.working ? 'busy' : null;
    },
    onProgress: () => emit('scan'),
    onMeasured: () => emit('catalog'),
    tuning: context.loudnessTuning,
  });
}

async function goOnline(session: Session, { log, trouble }: SessionContext): Promise<void> {
  const { replica, neighbours } = session;

  await session.backupDisks.load();
  // The announced copies have to match the cache before anybody can ask for them.
  await session.ownRegisters.reconcileCopies().catch(trouble("cannot compare the library with this computer's copies"));
  await session.household.load();
  await session.places.load();
  await session.joining.load();

  await neighbours.listen();
  session.roles.start();
  neighbours.start();
  session.selfCheck.start();
  session.sharedTrust.start();

  if (replica.salvaged) {
    const { missing, kept, dropped } = replica.salvaged;
    log('store-salvaged', { commits: missing.commits, kept, dropped });
  }

  replica.feed({ kind: 'started' });
  session.catalog.load();
  session.people.load();
  void session.readLookupSwitch();
  session.unreadable.changed();
  session.trash.load();

  session.storedNames.start();
  session.copies.start();
  session.backupDisks.start();
  session.savedExtras.start();
  session.suggestions.start();
  session.loudness.start();
  void session.announceVerification();
}
