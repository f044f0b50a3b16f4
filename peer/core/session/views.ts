// Views of the replicated table, for one network: its songs, what people made, and lists of both. They follow every
// change of the table.
import { join } from 'node:path';
import type { UserDataChange } from '../../../lib/api/events.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { Clock } from '../../../lib/time.ts';
import { Catalog } from '../../../storage/library/catalog.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import type { SeenDeletions } from '../../../storage/seen-deletions.ts';
import type { Duties } from '../../coordination/duties.ts';
import { SongList } from '../../library/song-list.ts';
import { type KindName, USER_DATA_KINDS } from '../../../lib/user-data-kinds.ts';
import { openPeople, type People } from '../../user-data/user-data.ts';
import { DeletionWatcher } from '../../user-data/playlists/deletion-watcher.ts';
import { playlistKey } from '../../user-data/playlists/playlist-records.ts';
import { SmartLists } from '../../user-data/smart-lists.ts';
import { Regrouping } from '../../user-data/regrouping.ts';
import { Summaries } from '../../user-data/summaries.ts';
import type { Replica } from '../../replication/replica.ts';
import { FeatureRegister } from '../../replication/feature-register.ts';

export interface TableViewsOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly dataFolder: string;
  readonly store: OperationStore;
  readonly replica: Replica;
  readonly seenDeletions: SeenDeletions;
  /** Is the network an open one? */
  readonly open: boolean;
  readonly duties: () => Pick<Duties, 'call' | 'holder'>;
  /** Is this machine itself, or another of this network, here? */
  readonly lives: (peer: PeerId) => boolean;
  readonly living: () => Iterable<PeerId>;
  /** Called as a rebuild of the catalog progresses. */
  readonly onIndexing: () => void;
  /** Called after user data changes. Without `changes`, anything may have changed. */
  readonly onPeopleChange: (changes?: readonly UserDataChange[]) => void;
  /** Called after a change of what devices play. */
  readonly onPlaying: () => void;
  readonly trouble: (what: string) => (error: unknown) => void;
}

/** Changes of these kinds come with each press of a player, and matter to nothing else. */
const isOfDevices = (kind: KindName): boolean => USER_DATA_KINDS[kind].event === 'playing';

export class TableViews {
  readonly catalog: Catalog;
  readonly people: People;
  readonly smartLists: SmartLists;
  readonly songList: SongList;
  readonly privacySupport: FeatureRegister;
  readonly playlistDeletions: DeletionWatcher;
  readonly #options: TableViewsOptions;

  constructor(options: TableViewsOptions) {
    const { self, clock, store, replica, open, lives, onPeopleChange, onPlaying, trouble } = options;
    this.#options = options;
    const wall = () => clock.wall();
    this.catalog = new Catalog({
      store,
      self,
      corrections: { of: (scope) => this.people.corrections.of(scope), settled: () => this.people.settled() },
      snapshot: {
        path: join(options.dataFolder, 'catalog.snapshot'),
        vectors: () => replica.origins,
        isDatabaseRepaired: Boolean(replica.salvaged),
      },
      onProgress: options.onIndexing,
      onError: trouble('cannot read or save the catalog'),
    });
    this.privacySupport = new FeatureRegister('privacy', { store, replica, catalog: this.catalog });
    const queueSupport = new FeatureRegister('queues', { store, replica, catalog: this.catalog });
    this.playlistDeletions = new DeletionWatcher({
      store,
      seen: options.seenDeletions,
      origins: replica.origins.keys(),
      networkTime: () => replica.announcedTime,
      onError: trouble('cannot record a deleted playlist'),
    });
    this.people = openPeople({
      self,
      hasOlderPeers: async () => (await queueSupport.lacking(options.living())).length > 0,
      store,
      summaries: new Summaries({ store, vectors: () => replica.origins }),
      knowsSong: (song) => this.catalog.recordings.playable(song) !== undefined,
      formerAlbums: (album) => this.catalog.formerAlbums(album),
      recordings: () => this.catalog.recordings,
      catalogSettled: () => this.catalog.settled(),
      write: (changes) => replica.writeForUser(changes),
      lamport: () => replica.clock.time,
      wall,
      deletionTimes: {
        of: (playlist, recordedAtMs) => options.seenDeletions.timeOf(playlistKey(playlist), recordedAtMs),
        settled: () => this.playlistDeletions.settled(),
      },
      open,
      takeName: (name, account) => this.#takeName(name, account),
      onError: trouble('cannot read user data'),
      onChange: (kinds, changes) => {
        if (kinds.has('accounts') && this.people.accounts.all().length > 0)
          this.privacySupport.announce().catch(trouble('cannot announce support for privacy settings'));
        if (kinds.has('queues') && !this.people.queues.isEmpty)
          queueSupport.announce().catch(trouble('cannot announce support for long queues'));
        if ([...kinds].some(isOfDevices) || kinds.has('privacy')) onPlaying();
        if ([...kinds].every(isOfDevices)) return;
        // Bookmarks change every minute, and no list depends on them.
        if ([...kinds].every((kind) => kind === 'bookmarks' || isOfDevices(kind))) return onPeopleChange(changes);
        this.smartLists.changed();
        this.songList.userDataChanged();
        if (kinds.has('stars') || kinds.has('hidden')) regrouping.userDataChanged();
        onPeopleChange(changes);
      },
    });
    const regrouping = new Regrouping(this.people, () => onPeopleChange([{ kind: 'stars' }, { kind: 'hidden' }]));
    this.smartLists = new SmartLists({ people: this.people, catalog: this.catalog, wall });
    this.songList = new SongList({ catalog: this.catalog, people: this.people, lives });
    this.catalog.onChange(() => {
      this.smartLists.changed();
      regrouping.catalogChanged();
    });
  }

  load(): void {
    this.catalog.load();
    this.people.load();
  }

  /** Takes in registers that have changed. */
  refresh(changed: readonly Operation[]): void {
    this.catalog.refresh(changed);
    this.people.refresh(changed);
  }

  /** Begins anew after the whole table was dropped. */
  dropped(): void {
    this.catalog.dropped();
    this.playlistDeletions.dropped();
    this.people.load();
  }

  /** Gives a name to an account. Two machines may be asked for one name in the same moment, so the holder of `users`
   *  decides. Without an answer the account gets the name all the same. @returns the account that has the name */
  async #takeName(name: string, account: string): Promise<string> {
    if (this.#options.open)
      throw new PeerError('BAD_USAGE', 'an open network has no accounts; make the network private first');
    const duties = this.#options.duties();
    if (duties.holder('users') === undefined) return account;
    const answer = await duties.call('users', 'take-name', [name, account]).catch(() => account);
    return typeof answer === 'string' ? answer : account;
  }
}
