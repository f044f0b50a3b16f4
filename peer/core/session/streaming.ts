// Streams the songs of one network: chooses an encoding, reads it from the computers that have it, and prefetches the
// next song in the queue.
import { DISK_IS_AWAY, messageOf, NO_MACHINE_HAS_IT, PeerError } from '../../../lib/errors.ts';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import type { Trouble } from '../../../lib/log.ts';
import type { Shutdown } from '../../../lib/async/shutdown.ts';
import type { StayAwake } from '../../../lib/system/stay-awake.ts';
import type { Clock } from '../../../lib/time.ts';
import type { NetworkCache } from '../../../storage/cache/network-cache.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import { playableFiles } from '../../../storage/library/earlier-files.ts';
import { machinesOf, type Song } from '../../../storage/library/song-view.ts';
import type { Copies } from '../../copies/copies.ts';
import type { ExchangeStats } from '../../sharing/exchange-stats.ts';
import type { FileReader } from '../../sharing/file-reader.ts';
import type { PayloadReader } from '../../sharing/payload-reader.ts';
import { NEARBY, NOT_OVERDUE, type Reach } from '../../sharing/reach.ts';
import type { Sources } from '../../sharing/sources.ts';
import type { People } from '../../user-data/user-data.ts';
import type { AudioSource } from '../../streaming/audio-source.ts';
import { audioOf, type AudioRequest, fetchSong, probeSong } from '../../streaming/audio.ts';
import { ChosenEncodings, type StreamRequest } from '../../streaming/chosen-encodings.ts';
import { ChosenFiles } from '../../streaming/chosen-files.ts';
import { CueTracks, needsFfmpeg } from '../../streaming/cue/cue-tracks.ts';
import type { Ffmpeg } from '../../streaming/ffmpeg/ffmpeg.ts';
import type { PlaybackGuard } from '../../streaming/playback-guard.ts';
import { Prefetch } from '../../streaming/prefetch.ts';
import { type RendererFormat, rendererFormatOf, type RendererRequest } from '../../streaming/renderer-format.ts';
import { Transcoder } from '../../streaming/transcoding/transcoder.ts';

export interface StreamingOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly awake: StayAwake;
  readonly ffmpeg: Ffmpeg;
  readonly machine: { readonly guard: PlaybackGuard; readonly stats: ExchangeStats };
  readonly cache: NetworkCache;
  readonly catalog: Catalog;
  readonly people: People;
  readonly sharing: { readonly sources: Sources; readonly payloads: PayloadReader; readonly files: FileReader };
  readonly copies: Pick<Copies, 'keeping'>;
  readonly shutdown: Shutdown;
  readonly trouble: Trouble;
}

export class Streaming {
  readonly transcoder: Transcoder;
  readonly #options: StreamingOptions;
  readonly #chosen: ChosenFiles;
  readonly #encodings: ChosenEncodings;
  readonly #cueTracks: CueTracks;
  readonly #prefetch: Prefetch;

  constructor(options: StreamingOptions) {
    this.#options = options;
    const { clock, cache, catalog, people, sharing, shutdown, trouble } = options;
    const { sources, payloads, files } = sharing;
    const { chunks } = cache;

    this.transcoder = new Transcoder(cache.transcoded, options.ffmpeg);
    this.#chosen = new ChosenFiles({ sources, files });
    this.#cueTracks = new CueTracks(files);

    const isWithin = (song: Song, reach: Reach): boolean =>
      song.files.some(({ description }) => chunks.complete(description.payload)) ||
      [...machinesOf(song)].some((peer) => sources.reaches(peer, reach));
    this.#encodings = new ChosenEncodings({
      encodingsOf: async (song) => {
        const ids = catalog.recordings.encodingsOf(song.id);
        if (ids.every((id) => id === song.id)) return [song];
        return (await catalog.songs(ids)).filter((encoding) => encoding !== undefined);
      },
      isDistant: (song) => !isWithin(song, NEARBY),
      isOverdue: (song) => !isWithin(song, NOT_OVERDUE),
      isPlayable: async (song) => this.#chosen.canPlay(song) && this.#cueTracks.canDecode(song.shown.description),
      probe: (song, signal) => probeSong(song, signal, this.#prepare(song)),
    });

    this.#prefetch = new Prefetch({
      nextOf: async (song) => {
        await people.settled();
        return people.queues.nextAfter(song);
      },
      fetch: (song, signal) => this.#fetch(song, signal),
      clock,
      onError: trouble('cannot prefetch the next song'),
    });

    // Downloads are aborted here, before the copies stop, so that those don't wait for a slow computer.
    shutdown.add(() => payloads.close());
    shutdown.add(() => this.#prefetch.stop());
    shutdown.add(() => this.#cueTracks.close());
    shutdown.add(() => this.transcoder.close());
  }

  /** @returns a function that waits until this encoding can be read, or throws SONG_UNAVAILABLE */
  readinessOf(encoding: Song): (signal: AbortSignal) => Promise<void> {
    return (signal) => probeSong(encoding, signal, this.#prepare(encoding), { isDamageAllowed: true });
  }

  /** Opens a song's audio: from the file that the request names, or else from the song's own encoding if the request is
   *  `exact`, or else from the encoding that suits the request.
   *  @returns null when there is no such song @throws PeerError NOT_FOUND when it has no such file */
  async audio(id: SongId, request: AudioRequest): Promise<AudioSource | null> {
    const song = await this.#options.catalog.songStartingWith(id);
    if (!song) return null;

    const { file, original, exact = original } = request;
    if (file !== undefined) {
      // The web app also passes an ETag here, which for MP3s and cue tracks names the audio rather than one file.
      const named = await this.#encodings.named(song, file);
      const isEtag = named !== undefined && !playableFiles(named).some(({ description }) => description.file === file);
      const asked = { ...request, requested: song.id, file: isEtag && !original ? undefined : file };
      return audioOf(named ?? song, asked, this.#prepare(named ?? song));
    }
    if (exact) return audioOf(song, request, this.#prepare(song));

    const encoding = await this.#encodings.choose(song, request);
    const source = await audioOf(encoding, { ...request, requested: song.id }, this.#prepare(encoding));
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

  /** The format in which a network speaker receives an encoding. @throws PeerError NEEDS_FFMPEG, UNSUPPORTED */
  rendererFormat({ shown: { description } }: Song, request: RendererRequest): Promise<RendererFormat> {
    return rendererFormatOf(description, request, async (kind) =>
      kind === 'wav' ? this.#cueTracks.canDecodeBasic(description) : (await this.transcoder.formats()).has(kind),
    );
  }

  /** The reason to give for a song that no computer delivers. */
  async whyUnavailable(id: SongId): Promise<string> {
    const { catalog, sharing } = this.#options;
    const { unreadable = [] } = (await catalog.song(id)) ?? {};
    const missingFolders = catalog.current?.holders.unreadable.folders;
    const isDiskAway = unreadable.some((peer) => missingFolders?.has(peer) && sharing.sources.reaches(peer));
    return isDiskAway ? DISK_IS_AWAY : NO_MACHINE_HAS_IT;
  }

  /** Downloads a song into the cache. */
  async #fetch(id: SongId, signal: AbortSignal): Promise<void> {
    const song = await this.#options.catalog.song(id);
    if (!song) return;
    const [encoding = song] = await this.#encodings.playable(song);
    const { description } = encoding.shown;
    if (description.excerpt && encoding.owners.includes(this.#options.self)) return;
    if (await this.#cueTracks.canDecode(description)) await fetchSong(encoding, signal, this.#prepare(encoding));
  }

  /** Prepares to read a song, and returns the readers for it. */
  #prepare(song: Song) {
    const {
      self,
      clock,
      awake,
      machine: { guard, stats },
      sharing: { files, sources },
    } = this.#options;
    // A cached payload doesn't always identify its song.
    this.#options.copies.keeping.note(song);

    const readers = { files, chosen: this.#chosen, cueTracks: this.#cueTracks, sources };
    const isOnlyHere = [...machinesOf(song)].every((peer) => peer === self);

    const touch = (): void => {
      guard.touch();
      awake.served(song.shown.description.durationMs);
    };
    const explain = async (cause: unknown): Promise<never> => {
      if (messageOf(cause) !== NO_MACHINE_HAS_IT) throw cause;
      throw new PeerError('SONG_UNAVAILABLE', await this.whyUnavailable(song.id), { cause });
    };

    return {
      ...readers,
      explain,
      prefetch: this.#prefetch,
      guard: { touch },
      stats,
      isOnlyHere,
      now: () => clock.now(),
    };
  }
}
