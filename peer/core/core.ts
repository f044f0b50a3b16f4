// Answers of a peer over HTTP: status, songs, playlists and all else that `ApiPeer` lists. Its start and end are in
// peer/peer.ts.
import { appPasswordsOf } from '../../lib/crypto/app-password.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { FORGET_VALUE, forgetKey } from '../../lib/protocol/forget.ts';
import type { PeerId, PlaylistId, SongId } from '../../lib/ids.ts';
import { pathShown } from '../../lib/path-bytes.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Belongings } from './networks/migration.ts';
import { rolesShown } from '../coordination/shown.ts';
import { CopiesApi } from '../copies/copies-api.ts';
import type { CurrentNetwork } from './networks/current.ts';
import { EventLogApi } from './event-log.ts';
import { House } from '../playback/house.ts';
import { Party } from '../playback/party.ts';
import { Remote } from '../playback/remote.ts';
import type { ApiMachines } from '../http/api-machines.ts';
import type {
  ApiEvent,
  ApiEventKind,
  ApiPeer,
  AudioSource,
  FileProblem,
  RoleJson,
  SearchJson,
  SongJson,
  StatusJson,
} from '../http/api-peer.ts';
import type { ApiPictures } from '../http/api-pictures.ts';
import type { ApiSongList } from '../http/api-song-list.ts';
import type { ApiSuggestions } from '../http/api-suggestions.ts';
import { Logins } from '../user-data/accounts/logins.ts';
import type { Machine } from './machine.ts';
import type { AudioOptions } from '../streaming/audio.ts';
import { LibraryApi } from '../library/browse.ts';
import { PlaylistFiles } from '../library/playlist-files.ts';
import { toSongJson } from '../library/song-json.ts';
import { NetworkApi } from './networks/commands.ts';
import type { OwnMusic } from './local-music.ts';
import type { People } from '../user-data/user-data.ts';
import type { Profile } from '../user-data/profile.ts';
import type { Preview } from '../user-data/playlists/smart-lists.ts';
import type { Rules } from '../user-data/playlists/smart/rules.ts';
import type { Session } from './session.ts';
import type { ExchangeStats } from '../sharing/exchange-stats.ts';
import { statusOf } from './status.ts';
import type { Transcoder } from '../streaming/transcoding/transcoder.ts';

export interface PeerApiOptions {
  readonly name: string;
  /** Music folders. */
  readonly folders: readonly string[];
  readonly clock: Clock;
  readonly machine: Pick<Machine, 'settings' | 'known' | 'former'>;
  readonly music: OwnMusic;
  readonly belongings: Belongings;
  readonly current: CurrentNetwork;
}

export class PeerApi implements ApiPeer {
  readonly name: string;
  readonly house: House;
  readonly remote: Remote;
  readonly party: Party;
  readonly eventLog: EventLogApi;
  readonly logins: Logins;
  readonly network: NetworkApi;
  readonly library: LibraryApi;
  readonly copies: CopiesApi;
  readonly playlistFiles: PlaylistFiles;
  readonly #options: PeerApiOptions;
  readonly #startedAt: Millis;
  readonly #listeners = new Set<(event: ApiEvent) => void>();

  constructor(options: PeerApiOptions) {
    this.#options = options;
    const { name, folders, clock, machine, music, belongings, current } = options;
    const session = this.#session;
    const nameOf = this.#nameOf;
    this.name = name;
    this.#startedAt = clock.now();
    this.house = new House({
      self: () => this.id,
      session,
      sent: music.sent,
      clock,
      onDevices: (gone) => {
        this.tell('playing');
        if (gone) this.remote.lost(gone).catch(() => undefined); // the peer stops, or its disk is full
      },
    });
    this.remote = new Remote({
      people: (work) => this.people(work),
      library: async () => (await session()).catalog.library(),
      now: () => this.house.time.now(),
      activities: () => this.house.activities(),
      onPartySong: () => {
        this.party.goOn().catch(() => undefined); // the peer stops, or knows no more music
      },
    });
    this.party = new Party({
      people: (work) => this.people(work),
      library: async () => (await session()).catalog.library(),
      remote: this.remote,
      suggestions: { radio: (query) => this.suggestions.radio(query) },
    });
    this.eventLog = new EventLogApi({ session, nameOf });
    this.logins = new Logins({ network: () => current.key, wall: () => clock.wall() });
    this.network = new NetworkApi({ ...machine, current, belongings, nameOf });
    this.library = new LibraryApi(session);
    this.copies = new CopiesApi({
      session,
      knows: async (peer) => this.#knows(await session(), peer),
      scanning: music.scanning,
      nameOf,
      onChange: () => this.tell('network'),
    });
    this.playlistFiles = new PlaylistFiles({
      folders,
      files: music.files,
      catalog: async () => (await session()).catalog,
    });
  }

  /** Waits for a session that still starts. */
  readonly #session = (): Promise<Session> => this.#options.current.session();

  /** Name of a machine; empty where it is not known. */
  readonly #nameOf = (peer: PeerId): string =>
    peer === this.id ? this.name : (this.#options.machine.known.nameOf(peer) ?? '');

  /** Was this machine ever here? */
  #knows(session: Session, peer: PeerId): boolean {
    if (peer === this.id || session.replica.origins.has(peer)) return true;
    return session.members().some((member) => member.peer === peer);
  }

  // --- this machine

  get id(): PeerId {
    return this.#options.machine.settings.identity.peer;
  }

  get token(): string {
    return this.#options.machine.settings.token;
  }

  get stats(): ExchangeStats {
    return this.#options.music.stats;
  }

  async files(): Promise<readonly FileProblem[]> {
    return this.#options.music.problems.map(({ path, reason }) => ({ path: pathShown(path), reason }));
  }

  sample(): AudioSource | null {
    return this.#options.music.sample.source;
  }

  onEvent(listener: (event: ApiEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  protected tell(kind: ApiEventKind): void {
    for (const listener of this.#listeners) listener({ kind });
  }

  // --- its network

  get open(): boolean {
    return this.#options.current.key.open;
  }

  async appPasswords(): Promise<readonly string[]> {
    if (!this.open && (await this.people(({ accounts }) => accounts.all().length > 0))) return [];
    return appPasswordsOf(this.#options.current.key, (await this.#session()).replica.networks);
  }

  async status({ copies } = { copies: true }): Promise<StatusJson> {
    const { clock, current, music } = this.#options;
    const session = await this.#session();
    const [appPassword = null] = await this.appPasswords();
    return statusOf(session, {
      self: { id: this.id, name: this.name },
      uptimeMs: clock.now() - this.#startedAt,
      key: current.key,
      appPassword,
      copies: await this.copies.counted({ counting: copies }),
      music,
      nameOf: this.#nameOf,
    });
  }

  async roles(): Promise<readonly RoleJson[]> {
    const { duties, neighbours } = await this.#session();
    return rolesShown(duties, { gatewayName: neighbours.names.gatewayNameHeard, nameOf: this.#nameOf });
  }

  readonly machines: ApiMachines = {
    others: async () => (await this.#session()).webMachines(),
    servePagesAt: async (address) => (await this.#session()).neighbours.webPages.has(address),
  };

  async forget(peer: PeerId): Promise<void> {
    const session = await this.#session();
    if (peer === this.id) throw new PeerError('BAD_USAGE', 'a peer does not forget itself');
    if (!this.#knows(session, peer)) throw new PeerError('NOT_FOUND', 'no machine of that id was ever here');
    await session.replica.write([{ key: forgetKey(peer), value: FORGET_VALUE }]);
  }

  // --- songs

  async search(words: string, page: { readonly limit: number; readonly offset: number }): Promise<SearchJson> {
    const { catalog, lives } = await this.#session();
    const { total, songs } = await catalog.search(words, page);
    const library = await catalog.library();
    return { total, songs: songs.map((song) => toSongJson(song, { library, lives })) };
  }

  async songs(ids: readonly SongId[]): Promise<readonly (SongJson | null)[]> {
    const { catalog, lives } = await this.#session();
    const [songs, library] = await Promise.all([catalog.songs(ids), catalog.library()]);
    return songs.map((song) => (song ? toSongJson(song, { library, lives }) : null));
  }

  async song(id: SongId): Promise<SongJson | null> {
    const { catalog, lives } = await this.#session();
    const song = await catalog.songStartingWith(id);
    return song ? toSongJson(song, { library: await catalog.library(), lives }) : null;
  }

  async audio(id: SongId, options: AudioOptions): Promise<AudioSource | null> {
    const askedAt = this.#options.clock.now();
    const { music } = await this.#session();
    return music.audio(id, { ...options, askedAt });
  }

  readonly transcoder = async (): Promise<Transcoder> => (await this.#session()).music.transcoder;

  readonly pictures: ApiPictures = {
    cover: async (id, signal) => (await this.#session()).music.pictures.cover(id, signal),
    lyrics: async (song, signal) => (await this.#session()).music.pictures.lyrics(song, signal),
  };

  readonly songList: ApiSongList = {
    page: async (query, page) => (await this.#session()).songList.page(query, page),
    letters: async (query) => (await this.#session()).songList.letters(query),
  };

  readonly suggestions: ApiSuggestions = {
    similar: async (song, query) => (await this.#session()).suggestions.similar(song, query),
    path: async (from, to, query) => (await this.#session()).suggestions.path(from, to, query),
    radio: async (query) => (await this.#session()).suggestions.radio(query),
    mixes: async (profile) => (await this.#session()).suggestions.mixes(profile),
    mix: async (profile, id) => (await this.#session()).suggestions.mix(profile, id),
    charts: async (query) => (await this.#session()).suggestions.charts(query),
  };

  // --- what people made

  /** A session that ends refuses new writes. The work is then done in the next session. */
  async people<T>(work: (people: People) => T | Promise<T>): Promise<T> {
    const session = await this.#session();
    try {
      return await workIn(session, work);
    } catch (error) {
      const next = codeOf(error) === 'CLOSED' ? await this.#session() : session;
      if (next === session) throw error;
      return workIn(next, work);
    }
  }

  async smartSongs(playlist: PlaylistId): Promise<readonly SongId[]> {
    return (await this.#session()).smartLists.songs(playlist);
  }

  async smartPreview(profile: Profile, rules: Rules): Promise<Preview> {
    return (await this.#session()).smartLists.preview(profile, rules);
  }
}

async function workIn<T>({ people }: Session, work: (people: People) => T | Promise<T>): Promise<T> {
  await people.settled();
  return work(people);
}
