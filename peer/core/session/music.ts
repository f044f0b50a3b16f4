// A peer's music in one network, whole: what it shares and says of it, gives to others, fetches from them, plays, and keeps copies of.
// Puts these together, and tells them what happens around them.
import type { StatusJson } from '../../../lib/api/status.ts';
import type { Background } from '../../../lib/background.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { FileId, PayloadId, PeerId, SongId } from '../../../lib/ids.ts';
import type { Log } from '../../../lib/log.ts';
import type { Clock, Millis } from '../../../lib/time.ts';
import type { NetworkCache, NetworkCacheOptions } from '../../../storage/cache/network-cache.ts';
import { CompanionFiles } from '../../../storage/companion-files.ts';
import type { FileStore } from '../../../storage/file-store.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import { machinesOf, type Song } from '../../../storage/library/song-view.ts';
import type { LocalFiles } from '../../../storage/local-files.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import type { SeenDeletions } from '../../../storage/seen-deletions.ts';
import type { Duties } from '../../coordination/duties.ts';
import { Copies } from '../../copies/copies.ts';
import { Pictures } from '../../library/artwork.ts';
import type { OtherNetworks } from '../../replication/other-networks.ts';
import { OwnRegisters } from '../../replication/own-registers.ts';
import type { Replica } from '../../replication/replica.ts';
import { CompanionReader } from '../../sharing/companion-reader.ts';
import { EdgeReader } from '../../sharing/edge-reader.ts';
import type { ExchangeStats } from '../../sharing/exchange-stats.ts';
import { FileReader } from '../../sharing/file-reader.ts';
import { PayloadReader } from '../../sharing/payload-reader.ts';
import { NEARBY } from '../../sharing/reach.ts';
import { COMPANION_METHOD } from '../../sharing/requests.ts';
import type { SentBytes } from '../../sharing/sent-bytes.ts';
import { chunkHandlers } from '../../sharing/server.ts';
import { Sources } from '../../sharing/sources.ts';
import { TagReader } from '../../sharing/tag-reader.ts';
import type { AudioSource } from '../../streaming/audio-source.ts';
import { audioOf, type AudioRequest, fetchSong, probeSong } from '../../streaming/audio.ts';
import { ChosenEncodings, type StreamRequest } from '../../streaming/chosen-encodings.ts';
import { ChosenFiles } from '../../streaming/chosen-files.ts';
import { CueTracks, needsFfmpeg } from '../../streaming/cue/cue-tracks.ts';
import type { PlaybackGuard } from '../../streaming/playback-guard.ts';
import { Prefetch } from '../../streaming/prefetch.ts';
import { type RendererFormat, rendererFormatOf, type RendererRequest } from '../../streaming/renderer-format.ts';
import { playbackShown } from '../../streaming/status.ts';
import { Transcoder } from '../../streaming/transcoding/transcoder.ts';
import type { DistantLinks } from '../../transport/distant-links.ts';
import type { Paths } from '../../transport/paths.ts';
import type { Handler } from '../../transport/stream/connection.ts';
import { CachedCopies } from '../../verification/cached-copies.ts';
import type { Originals } from '../../verification/originals.ts';
import { VERIFY_METHOD, verifyHandler } from '../../verification/verify-request.ts';
import type { People } from '../../user-data/user-data.ts';
import { contentsOf } from '../../copies/collections.ts';
import { changesFavourites, Favourites } from '../../copies/favourites.ts';
import { OutdatedCopies } from '../../copies/outdated-copies.ts';
import { Trash } from '../../copies/trash.ts';
import { UnreadableFiles } from '../../copies/unreadable-files.ts';
import type { Readers } from '../../recovery/restore-plan.ts';
import type { SmartLists } from '../../user-data/smart-lists.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { FullCopy } from '../../copies/offline.ts';

/** Of files whose tags are read for a picture. Players need what they read for longer, so it is kept apart. */
const PICTURE_EDGES_BYTES = 1024 * 1024;

/** What of it belongs to the machine, whatever network it is in. */
export interface MachineMusic {
  readonly files: FileStore;
  readonly local: LocalFiles;
  readonly originals: Originals;
  readonly caches: NetworkCacheOptions;
  readonly fullCopy: () => FullCopy;
  /** In bytes per second; undefined unless this computer keeps the off-site backup. */
  readonly offsiteRate: () => number | undefined;
  readonly guard: PlaybackGuard;
  readonly background: Background;
  readonly stats: ExchangeStats;
  /** What goes to others now. */
  readonly sent: SentBytes;
  /** Are its music folders still being read? */
  readonly scanning: () => boolean;
  /** Was one of them missing at the last look? Undefined as long as nobody has looked. */
  readonly folderMissing: () => boolean | undefined;
  /** The paths of those that were. */
  readonly unreadableFolders: () => readonly string[] | undefined;
  /** Is one of them missing now? Undefined where that is to be found out first. */
  readonly lookForFolders: () => Promise<boolean | undefined>;
  /** Of a machine that went, before its songs are copied elsewhere; tests are quicker. */
  readonly graceMs?: Millis | undefined;
}

export interface MusicOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly log: Log;
  readonly machine: MachineMusic;
  /** Of this network; closed with this. */
  readonly cache: NetworkCache;
  readonly replica: Replica;
  readonly store: OperationStore;
  readonly seenDeletions: SeenDeletions;
  readonly catalog: Catalog;
  readonly people: People;
  readonly smartLists: SmartLists;
  readonly paths: Pick<Paths, 'chunkLink' | 'sync'>;
  readonly duties: Pick<Duties, 'call' | 'holds' | 'holder' | 'admit'>;
  /** Others of this network that are here. */
  readonly network: Pick<OtherNetworks, 'living' | 'lives'>;
  readonly isDistant: (peer: PeerId) => boolean;
  readonly distantLinks: Pick<DistantLinks, 'isFast' | 'obstacleTo'>;
  readonly keepsLastCopies: (peer: PeerId) => boolean;
  /** Called when the trash has changed, or the cache of any machine was resized. */
  readonly onCacheChange: () => void;
  readonly trouble: (what: string) => (error: unknown) => void;
}

export class Music {
  readonly ownRegisters: OwnRegisters;
  readonly unreadable: UnreadableFiles;
  readonly copies: Copies;
  readonly trash: Trash;
  readonly outdatedCopies: OutdatedCopies;
  readonly cachedCopies: CachedCopies;
  readonly pictures: Pictures;
  readonly transcoder: Transcoder;
  readonly #companions: CompanionReader;
  readonly #options: MusicOptions;
  readonly #sources: Sources;
  readonly #payloads: PayloadReader;
  readonly #files: FileReader;
  readonly #chosen: ChosenFiles;
  readonly #encodings: ChosenEncodings;
  readonly #cueTracks: CueTracks;
  readonly #prefetch: Prefetch;
  readonly #favourites: Favourites;
  readonly #endings: (() => void)[] = [];

  constructor(options: MusicOptions) {
    this.#options = options;
    const { self, clock, log, machine, cache, replica, store, catalog, people, paths, duties, network, trouble } = options;
    const { local, stats } = machine;
    const { chunks, pins } = cache;
    this.ownRegisters = new OwnRegisters({
      replica,
      store,
      files: machine.files,
      clock,
      copies: () => chunks.completed().map((payload) => [payload, chunks.filesOf(payload)] as const),
      onCopyGone: (payload) => this.copies.copyGone(payload),
      hasCopyElsewhere: async (song) => (await catalog.encoding(song))?.copiers.some((peer) => peer !== self) === true,
      onError: trouble('cannot write the catalog'),
    });
    this.unreadable = new UnreadableFiles({
      clock,
      replica,
      store,
      files: machine.files,
      originals: machine.originals,
      folders: machine.unreadableFolders,
      onError: trouble("cannot tell the other computers which files can't be read"),
    });
    this.transcoder = new Transcoder(cache.transcoded);
    this.#sources = new Sources({ self, linkTo: (peer) => paths.chunkLink(peer), songOf: (id) => catalog.song(id) });
    const lied = (facts: { readonly peer: PeerId; readonly payload?: PayloadId; readonly file?: FileId }): void => {
      stats.wrong();
      log('liar', facts);
    };
    const from = { local, cache: chunks, providers: this.#sources, clock };
    this.#payloads = new PayloadReader({ ...from, onLiar: (peer, payload) => lied({ peer, payload }), stats });
    const edges = new EdgeReader({ ...from, onLiar: (peer, file) => lied({ peer, file }) });
    this.#files = new FileReader({ payloads: this.#payloads, edges });
    this.#chosen = new ChosenFiles({ sources: this.#sources, files: this.#files });
    this.#cueTracks = new CueTracks(this.#files);
    this.#encodings = new ChosenEncodings({
      encodingsOf: async (song) => {
        const ids = catalog.recordings.encodingsOf(song.id);
        if (ids.every((id) => id === song.id)) return [song];
        return (await catalog.songs(ids)).filter((encoding) => encoding !== undefined);
      },
      isDistant: (song) =>
        !song.files.some(({ description }) => chunks.complete(description.payload)) &&
        ![...machinesOf(song)].some((peer) => this.#sources.reaches(peer, NEARBY)),
      isPlayable: async (song) => this.#chosen.canPlay(song) && this.#cueTracks.canDecode(song.shown.description),
      probe: (song, signal) => probeSong(song, signal, this.#meansFor(song)),
    });
    this.#companions = new CompanionReader({
      files: new CompanionFiles(machine.files),
      store: cache.companions,
      providers: this.#sources,
      onLiar: (peer, file) => lied({ peer, file }),
      onSent: (bytes) => stats.gaveOthers(bytes),
    });
    this.pictures = new Pictures({
      self,
      catalog,
      sources: this.#sources,
      companions: this.#companions,
      tags: new TagReader({ edges: new EdgeReader({ ...from, onLiar: (peer, file) => lied({ peer, file }), keptBytes: PICTURE_EDGES_BYTES }), payloads: this.#payloads }),
      chosen: (id) => people.corrections.cover(id),
    });
    this.trash = new Trash({
      clock,
      store,
      catalog,
      cache: { has: (payload) => chunks.has(payload), delete: (payload) => this.copies.retention.discard(payload) },
      write: (changes) => replica.writeForUser(changes),
      seen: options.seenDeletions,
      onChange: options.onCacheChange,
      onError: trouble('cannot empty the trash'),
    });
    this.outdatedCopies = new OutdatedCopies({
      clock,
      catalog,
      cache: chunks,
      replica,
      isOnline: (peer) => peer === self || network.lives(peer),
      onError: trouble('cannot record the tags of a copy'),
    });
    this.#favourites = new Favourites({ clock, catalog, people });
    this.copies = new Copies({
      self,
      clock,
      log,
      store,
      catalog,
      ownRegisters: this.ownRegisters,
      cache: chunks,
      pinStore: pins,
      sources: this.#sources,
      payloads: this.#payloads,
      edges,
      companions: this.#companions,
      living: () => network.living(),
      isHere: (peer) => network.lives(peer),
      favourites: () => this.#favourites.weights,
      isLikedOrListed: (audio) => this.#favourites.isLikedOrListed(audio),
      keepsLastCopies: options.keepsLastCopies,
      trash: this.trash,
      loaded: async () => {
        await Promise.all([people.settled(), this.trash.settled()]);
        this.#favourites.invalidate();
      },
      contentsOf: async (collection) => {
        await people.settled();
        return contentsOf(collection, { ...options, library: await catalog.library() });
      },
      fullCopy: machine.fullCopy,
      offsiteRate: machine.offsiteRate,
      isDistant: options.isDistant,
      distantLinks: options.distantLinks,
      onRoomChange: options.onCacheChange,
      ask: (peer, method, params) => paths.sync(peer, (link) => link.request(method, params)),
      writeForUser: (changes) => replica.writeForUser(changes),
      callService: (method, params) => duties.call('music', method, params),
      holdsRole: () => duties.holds('music'),
      logHash: (peer) => replica.hashes.get(peer),
      isInSync: (peer) => replica.isInSync(peer),
      localOnly: () => replica.localOnly,
      scanning: machine.scanning,
      folderMissing: machine.folderMissing,
      lookForFolders: machine.lookForFolders,
      admit: (token, peer) => {
        // Another subnet of this home has its own elections, so its tokens can't be compared with those here.
        if (options.distantLinks.isFast(peer)) return;
        // a claim on a damaged disk may be above all others: whoever is not known to hold the role has no say, and its token does not count
        if (duties.holder('music')?.peer !== peer) throw new PeerError('ROLE_UNAVAILABLE', 'that computer does not currently hold the music role');
        duties.admit('music', token);
      },
      graceMs: machine.graceMs,
      background: machine.background,
      trouble,
    });
    this.cachedCopies = new CachedCopies({ self, clock, cache: chunks, catalog, copies: this.copies });
    this.#prefetch = new Prefetch({
      nextOf: async (song) => {
        await people.settled();
        return people.queues.nextAfter(song);
      },
      fetch: (song, signal) => this.#fetch(song, signal),
      clock,
      onError: trouble('cannot prefetch the next song'),
    });
  }

  /** What others may ask of this machine. */
  handlers(): ReadonlyMap<string, Handler> {
    const { machine: { files, originals, local, guard, stats, sent }, cache, clock } = this.#options;
    const handlers = new Map(this.copies.handlers());
    handlers.set(VERIFY_METHOD, verifyHandler({ files, cache: cache.chunks, originals }));
    const chunks = chunkHandlers({
      local,
      cache: cache.chunks,
      onListened: () => guard.touch(),
      onSent: (bytes, music) => {
        stats.gaveOthers(bytes);
        if (music) sent.add(bytes, music, clock.now());
      },
    });
    for (const [method, handler] of [...chunks, [COMPANION_METHOD, this.#companions.handle] as const]) {
      handlers.set(method, async (params, asker) => ({ kind: 'bytes', ...(await handler(params, asker)) }));
    }
    return handlers;
  }

  // --- its life

  /** Before anybody can ask this machine for anything: what it says of its copies is made equal to what it has, and stays so. */
  async open(): Promise<void> {
    const { cache: { chunks }, trouble } = this.#options;
    const announceCopy = (payload: PayloadId): void => {
      if (chunks.complete(payload)) this.ownRegisters.cached(payload, chunks.filesOf(payload));
    };
    chunks.listen({ completed: announceCopy, edges: announceCopy, lost: (payload) => this.ownRegisters.evicted(payload) });
    chunks.listen({ edges: (payload) => this.outdatedCopies.tagsChanged(payload) });
    await this.ownRegisters.reconcileCopies().catch(trouble('cannot compare the catalog with the cache'));
  }

  /** The catalog is being read, and others can be asked. */
  start(): void {
    const { machine: { guard, originals }, catalog, trouble } = this.#options;
    this.#endings.push(
      catalog.onChange(() => void this.#sources.refresh().catch(trouble('cannot look up which computers have the song being played'))),
      catalog.onChange(() => this.trash.catalogChanged()),
      guard.onChange((playing) => this.copies.playing(playing)),
      originals.onChange(() => this.unreadable.changed()),
    );
    this.unreadable.changed();
    this.trash.load();
    this.copies.start();
  }

  /** Fetches nothing any more for later. Who plays has to be gone already, or fails with the streams. */
  async stop(): Promise<void> {
    for (const end of this.#endings) end();
    await this.transcoder.close();
    await this.#cueTracks.close();
    this.#prefetch.stop();
    this.#payloads.close();
    await this.unreadable.stop();
    await this.copies.stop();
    await this.outdatedCopies.stop();
    await this.trash.settled();
  }

  /** Call this before switching to another network. It records which of the copies are only spares. */
  async prepareToLeave(): Promise<void> {
    const { cache } = this.#options;
    if (cache.chunks.songs > 0) cache.confirmedOwners = await this.copies.confirmOriginals();
  }

  /** After everything that writes has ended. */
  close(): Promise<void> {
    return this.#options.cache.close();
  }

  // --- what happens around it

  /** Registers have changed. Call this after the catalog and the user data were told. */
  refresh(changed: readonly Operation[]): void {
    this.copies.refresh(changed);
    this.unreadable.refresh(changed);
    const areFavouritesChanged = changesFavourites(changed);
    void this.#options.people.settled().then(() => {
      if (areFavouritesChanged) this.#favourites.invalidate();
      this.copies.userDataChanged({ areFavouritesChanged });
    });
  }

  /** Everything that is replicated is another network's. */
  dropped(): void {
    this.copies.dropped();
    this.unreadable.announceAgain();
    this.trash.dropped();
    this.outdatedCopies.dropped();
    this.#favourites.invalidate();
  }

  /** The machine has a new limit for its cache. */
  async resizeCache(): Promise<void> {
    const { cache, machine } = this.#options;
    await cache.resize(machine.caches);
    this.copies.resized();
  }

  /** Connections came or went. */
  linksChanged(): void {
    this.#sources.changed();
    this.copies.linksChanged();
  }

  came(peer: PeerId): void {
    this.linksChanged();
    this.copies.came(peer);
  }

  went(peer: PeerId): void {
    this.linksChanged();
    this.copies.went(peer);
    this.outdatedCopies.went(peer);
  }

  // --- what is asked of it here

  /** For reading files that the library may no longer list. */
  get readers(): Readers {
    return { sources: this.#sources, files: this.#files, companions: this.#companions };
  }

  get cacheUse(): { readonly usedBytes: number; readonly trashBytes: number } {
    const { chunks } = this.#options.cache;
    const deleted = chunks.completed().filter((payload) => this.trash.worthOf(payload) === 'trash');
    return { usedBytes: chunks.bytes, trashBytes: deleted.reduce((sum, payload) => sum + chunks.bytesOf(payload), 0) };
  }

  /** The number of deleted songs whose last copy is here, and is no longer protected from eviction. */
  get trashAtRisk(): number {
    const { chunks } = this.#options.cache;
    if (this.trash.songs.length === 0) return 0;
    return chunks.completed().filter((payload) => this.copies.retention.isAtRisk(payload)).length;
  }

  /** @returns null when there is no such song @throws PeerError NOT_FOUND when it has no such file */
  async audio(id: SongId, request: AudioRequest): Promise<AudioSource | null> {
    const song = await this.#options.catalog.songStartingWith(id);
    if (!song) return null;
    const { file, original, exact = original } = request;
    if (file !== undefined) {
      // The web app also passes an ETag here, which for MP3s and cue tracks names the audio rather than one file.
      const named = await this.#encodings.named(song, file);
      const isEtag = named !== undefined && !named.files.some(({ description }) => description.file === file);
      const asked = { ...request, requested: song.id, file: isEtag && !original ? undefined : file };
      return audioOf(named ?? song, asked, this.#meansFor(named ?? song));
    }
    if (exact) return audioOf(song, request, this.#meansFor(song));
    const encoding = await this.#encodings.choose(song, request);
    const source = await audioOf(encoding, { ...request, requested: song.id }, this.#meansFor(encoding));
    return this.#encodings.watch(source, { song, encoding });
  }

  /** The encoding that `audio` would play for this request. @returns undefined when there is no such song */
  async encoding(id: SongId, request: StreamRequest): Promise<Song | undefined> {
    const song = await this.#options.catalog.songStartingWith(id);
    return song && this.#encodings.choose(song, request);
  }

  /** External players hide the reason for a failure, so this is checked before one is started.
   *  @throws PeerError NEEDS_FFMPEG */
  async checkDecodable(id: SongId, format?: 'wav'): Promise<void> {
    const song = await this.#options.catalog.song(id);
    if (!song || (await this.#cueTracks.canDecode(song.shown.description, format))) return;
    if (format || (await this.#encodings.playable(song)).length === 0) throw needsFfmpeg(song.shown.description);
  }

  /** The form in which a network speaker gets an encoding. @throws PeerError NEEDS_FFMPEG, UNSUPPORTED */
  rendererFormat({ shown: { description } }: Song, request: RendererRequest): Promise<RendererFormat> {
    return rendererFormatOf(description, request, async (kind) =>
      kind === 'wav' ? this.#cueTracks.canDecodeBasic(description) : (await this.transcoder.formats()).has(kind),
    );
  }

  /** Brings it to this machine. */
  async #fetch(id: SongId, signal: AbortSignal): Promise<void> {
    const song = await this.#options.catalog.song(id);
    if (!song) return;
    const [encoding = song] = await this.#encodings.playable(song);
    const { description } = encoding.shown;
    if (description.excerpt && encoding.owners.includes(this.#options.self)) return;
    if (await this.#cueTracks.canDecode(description)) await fetchSong(encoding, signal, this.#meansFor(encoding));
  }

  /** Prepares to read a song, and returns what that takes. */
  #meansFor(song: Song) {
    const { self, clock, machine: { guard, stats } } = this.#options;
    // its payload may not tell which song it is, once it is cached
    this.copies.keeping.note(song);
    const readers = { files: this.#files, chosen: this.#chosen, cueTracks: this.#cueTracks, sources: this.#sources };
    const isOnlyHere = [...machinesOf(song)].every((peer) => peer === self);
    return { ...readers, prefetch: this.#prefetch, guard, stats, isOnlyHere, now: () => clock.now() };
  }

  /** Its part of `status`. @param nameOf a peer; empty where it is not known */
  shown(nameOf: (peer: PeerId) => string): Pick<StatusJson, 'cache' | 'playback'> {
    const { cache: { chunks }, machine: { stats } } = this.#options;
    return {
      cache: { bytes: chunks.bytes, bytesMax: chunks.bytesMax, songs: chunks.songs },
      playback: playbackShown(stats, this.#payloads.rates(), nameOf),
    };
  }
}
