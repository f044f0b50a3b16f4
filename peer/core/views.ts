// Views of the replicated table, for one network: its songs, what people made, and lists of both. They follow every
// change of the table.
import { PeerError } from '../../lib/errors.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { Clock } from '../../lib/time.ts';
import { Catalog } from '../../storage/library/catalog.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { Duties } from '../coordination/duties.ts';
import { SongList } from '../library/song-list.ts';
import { parseCorrectionKey } from '../user-data/correction.ts';
import type { KindName } from '../user-data/kinds.ts';
import { openPeople, type People } from '../user-data/user-data.ts';
import { SmartLists } from '../user-data/playlists/smart-lists.ts';
import { Summaries } from '../user-data/summaries.ts';
import type { Replica } from '../replication/replica.ts';

export interface TableViewsOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly store: OperationStore;
  readonly replica: Replica;
  /** Is the network an open one? */
  readonly open: boolean;
  readonly duties: () => Pick<Duties, 'call' | 'holder'>;
  /** Is this machine itself, or another of this network, here? */
  readonly lives: (peer: PeerId) => boolean;
  /** Called after a change of what people made. */
  readonly onPeopleChange: () => void;
  /** Called after a change of what devices play. */
  readonly onPlaying: () => void;
  readonly trouble: (what: string) => (error: unknown) => void;
}

/** Changes of these kinds come with each press of a player, and matter to nothing else. */
const isOfDevices = (kind: KindName): boolean => kind === 'queues' || kind === 'devices' || kind === 'party';

export class TableViews {
  readonly catalog: Catalog;
  readonly people: People;
  readonly smartLists: SmartLists;
  readonly songList: SongList;
  readonly #options: TableViewsOptions;

  constructor(options: TableViewsOptions) {
    const { self, clock, store, replica, open, lives, onPeopleChange, onPlaying, trouble } = options;
    this.#options = options;
    const wall = () => clock.wall();
    this.catalog = new Catalog({
      store,
      self,
      corrections: { of: (song) => this.people.corrections.of(song) },
      onError: trouble('cannot read the catalog'),
    });
    this.people = openPeople({
      store,
      summaries: new Summaries({ store, vectors: () => replica.origins }),
      knowsSong: async (song) => (await this.catalog.song(song)) !== undefined,
      formerAlbums: (album) => this.catalog.formerAlbums(album),
      write: (changes) => replica.writeForUser(changes),
      lamport: () => replica.clock.time,
      wall,
      open,
      takeName: (name, account) => this.#takeName(name, account),
      onError: trouble('cannot read what people made'),
      onChange: (kinds) => {
        if ([...kinds].some(isOfDevices)) onPlaying();
        if ([...kinds].every(isOfDevices)) return;
        this.smartLists.changed();
        this.songList.userDataChanged();
        onPeopleChange();
      },
    });
    this.smartLists = new SmartLists({ people: this.people, catalog: this.catalog, wall });
    this.songList = new SongList({ catalog: this.catalog, people: this.people, lives });
    this.catalog.onChange(() => {
      this.smartLists.changed();
      this.songList.catalogChanged();
    });
  }

  load(): void {
    this.catalog.load();
    this.#loadPeople();
  }

  /** Takes in registers that have changed. */
  refresh(changed: readonly Operation[]): void {
    this.catalog.refresh(changed);
    this.people.refresh(changed);
    const corrected = changed.flatMap(({ key }) => parseCorrectionKey(key)?.song ?? []);
    if (corrected.length > 0) this.#showCorrections(() => corrected);
  }

  /** Begins anew after the whole table was dropped. */
  dropped(): void {
    this.catalog.dropped();
    this.#loadPeople();
  }

  #loadPeople(): void {
    this.people.load();
    this.#showCorrections(() => this.people.corrections.all().keys());
  }

  /** Gives a name to an account. Two machines may be asked for one name in the same moment, so the holder of `users`
   *  decides. Without an answer the account gets the name all the same. @returns the account that has the name */
  async #takeName(name: string, account: string): Promise<string> {
    if (this.#options.open) throw new PeerError('BAD_USAGE', 'an open network has no accounts; close it first');
    const duties = this.#options.duties();
    if (duties.holder('users') === undefined) return account;
    const answer = await duties.call('users', 'take-name', [name, account]).catch(() => account);
    return typeof answer === 'string' ? answer : account;
  }

  /** Shows songs anew after people corrected their tags. */
  #showCorrections(songs: () => Iterable<SongId>): void {
    void this.people.settled().then(() => this.catalog.lookAgain(songs()));
  }
}
