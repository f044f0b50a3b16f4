// A song as something that can be played: its bytes by range, whether they lie on this disk, in the cache or elsewhere.
import type { SongId } from '../../lib/ids.ts';
import { type FileDescription, sizeOf } from '../../lib/music/song.ts';
import type { Millis } from '../../lib/time.ts';
import type { Song } from '../../storage/library/song-view.ts';
import { contentTypeOf } from '../../storage/scanner/formats/formats.ts';
import type { ExchangeStats } from '../sharing/exchange-stats.ts';
import { type FileReader, playbackRange } from '../sharing/file-reader.ts';
import type { Sources } from '../sharing/sources.ts';
import type { AudioSource } from './audio-source.ts';
import type { StreamRequest } from './chosen-encodings.ts';
import type { ChosenFiles, Wish } from './chosen-files.ts';
import type { CueTracks } from './cue/cue-tracks.ts';
import { PlayMeter } from './play-meter.ts';
import type { PlaybackGuard } from './playback-guard.ts';
import type { Prefetch } from './prefetch.ts';

export interface AudioOptions extends Wish, StreamRequest {
  /** Only the id's own encoding will do, even if it is offline. By default, the same as `original`. */
  readonly exact?: boolean | undefined;
  /** Decodes the song, for a player that cannot. */
  readonly format?: 'wav' | undefined;
  /** Decodes the song from this time on, to a WAV that every network speaker plays. */
  readonly basicWav?: { readonly fromMs: Millis } | undefined;
  /** The id that was requested, if another encoding is played instead. Queues know the song by this id. */
  readonly requested?: SongId;
  /** What its player says comes next. */
  readonly next?: SongId | undefined;
}

/** What a player asks for, and since when it waits: that the song has to be found first is a part of that. */
export interface AudioRequest extends AudioOptions {
  readonly askedAt: Millis;
}

export interface AudioMeans {
  readonly files: Pick<FileReader, 'open' | 'bringEdges'>;
  readonly chosen: Pick<ChosenFiles, 'begin' | 'gave'>;
  readonly cueTracks: Pick<CueTracks, 'open' | 'openWhole' | 'openBasic'>;
  readonly sources: Pick<Sources, 'want'>;
  readonly prefetch: Pick<Prefetch, 'began'>;
  readonly guard: Pick<PlaybackGuard, 'touch'>;
  readonly stats: ExchangeStats;
  readonly now: () => Millis;
  /** Whether no other computer has the song. If its file is damaged, a glitch is then better than silence. */
  readonly isOnlyHere?: boolean;
  /** Rethrows a reader's error with the reason that the catalog knows. */
  readonly explain?: (error: unknown) => Promise<never>;
}

interface FetchMeans extends Pick<AudioMeans, 'explain'> {
  readonly files: Pick<FileReader, 'fetch' | 'open'>;
  readonly chosen: Pick<ChosenFiles, 'of'>;
  readonly cueTracks: Pick<CueTracks, 'open'>;
  readonly sources: Pick<Sources, 'want'>;
}

/** Only this much of a cue track is prefetched, because that means decoding it. The rest is cached once it plays. */
const CUE_PREFETCH_MS: Millis = 30_000;

/** Brings a song to this machine, before a player asks for it. @throws PeerError SONG_UNAVAILABLE */
export async function fetchSong(song: Song, signal: AbortSignal, means: FetchMeans): Promise<void> {
  const { files, chosen, cueTracks, sources } = means;
  const release = sources.want(song);
  try {
    const file = chosen.of(song, { original: false });
    const track = await cueTracks.open(song.shown.description, file, signal);
    if (!track) return await files.fetch(file, signal);
    const end = Math.min(sizeOf(track.file), Math.ceil(bytesPerMsOf(track.file) * CUE_PREFETCH_MS));
    for await (const _ of track.open({ start: 0, end, signal })) signal.throwIfAborted();
  } finally {
    release();
  }
}

/** Reads the first byte of a song's audio, to find out whether any computer delivers it.
 *  @throws PeerError SONG_UNAVAILABLE, CANCELLED */
export async function probeSong(song: Song, signal: AbortSignal, means: FetchMeans, { isDamageAllowed = false } = {}): Promise<void> {
  const { files, chosen, sources } = means;
  const release = sources.want(song);
  try {
    const file = chosen.of(song, { original: false });
    const start = file.prefixBytes;
    for await (const _ of files.open({ file, start, end: start + 1, aheadBytes: 0, isDamageAllowed, signal })) return;
  } catch (error) {
    await means.explain?.(error);
    throw error;
  } finally {
    release();
  }
}

/** @throws PeerError NOT_FOUND when the song has no such file, and as `CueTracks.open` */
export async function audioOf(song: Song, request: AudioRequest, means: AudioMeans): Promise<AudioSource> {
  const { next, format, basicWav, askedAt, requested = song.id, ...wish } = request;
  const { files, chosen, cueTracks, sources, prefetch, guard, stats, now } = means;
  const { original } = wish;
  const letGo = sources.want(song);
  const stored = await chosen.begin(song, wish).finally(letGo).catch(means.explain);
  const { description } = song.shown;
  const opening = basicWav
    ? cueTracks.openBasic(description, stored, { ...basicWav, signal: wish.signal })
    : format === 'wav' && !description.excerpt
      ? cueTracks.openWhole(stored, wish.signal)
      : cueTracks.open(description, stored, wish.signal);
  const track = await opening.finally(sources.want(song)).catch(means.explain);
  const file = track?.file ?? stored;
  const foundAfterMs = now() - askedAt;
  const whole = { start: 0, end: sizeOf(file) };
  const range = original ? whole : playbackRange(file);
  const bytes = range.end - range.start;
  return {
    bytes,
    contentType: contentTypeOf(file.suffix),
    etag: bytes === whole.end ? file.file : file.payload,
    fileName: fileNameOf(file),
    async *read(start, end, signal, options) {
      const release = sources.want(song);
      chosen.gave(song, stored, { original, end });
      const wanted = { start: range.start + start, end: range.start + end };
      // who takes the original keeps it, and has no bitrate
      const bytesPerMs = original ? undefined : bytesPerMsOf(file);
      const meter = bytesPerMs === undefined ? undefined : new PlayMeter({ bytes: soundIn(file, wanted), bytesPerMs }, { askedAt: now() - foundAfterMs, counts: stats });
      const playsMs = bytesPerMs ? soundIn(file, wanted) / bytesPerMs : 0;
      // players look at a file's beginning and end before they play it
      const listens = bytesPerMs !== undefined && bytesPerMs > 0 && playsMs >= Math.min(LOOK_MS_MAX, file.durationMs || LOOK_MS_MAX);
      const leftBytes = soundIn(file, { ...wanted, end: range.end });
      const reading = listens ? prefetch.began(requested, leftBytes / bytesPerMs, next) : undefined;
      const isDamageAllowed = !original && means.isOnlyHere === true;
      let at = wanted.start;
      try {
        const asked = { file, ...wanted, isDamageAllowed, signal };
        // A cue track keeps parts of its file while it decodes them.
        for await (const part of track ? track.open(asked) : files.open({ ...asked, ...options })) {
          guard.touch();
          // once the sound has begun: the one machine that has them may leave before the player asks
          if (at === wanted.start && !original) void files.bringEdges(stored).finally(sources.want(song));
          meter?.given(soundIn(file, { start: at, end: at + part.byteLength }), now());
          at += part.byteLength;
          yield part;
          meter?.waits(now());
        }
      } catch (error) {
        if (meter && !signal.aborted) stats.failed();
        await means.explain?.(error);
        throw error;
      } finally {
        if (signal.aborted) reading?.left();
        else reading?.over();
        meter?.ended(now());
        release();
      }
    },
  };
}

/** Less than this is nothing that somebody listens to. */
const LOOK_MS_MAX: Millis = 5_000;

/** How many bytes of a part of a file are its payload. */
const soundIn = ({ prefixBytes, payloadBytes }: FileDescription, { start, end }: { readonly start: number; readonly end: number }): number =>
  Math.max(0, Math.min(end, prefixBytes + payloadBytes) - Math.max(start, prefixBytes));

/** On average; 0 when unknown. */
const bytesPerMsOf = ({ payloadBytes, durationMs, bitrate }: FileDescription): number => (durationMs > 0 ? payloadBytes / durationMs : bitrate / 8_000);

/** `Artist - Title.mp3`, without what file systems refuse. */
function fileNameOf({ tags: { artist, title }, suffix }: FileDescription): string {
  const name = [artist, title].filter(Boolean).join(' - ');
  return `${name.replace(/[\u0000-\u001f"*/:<>?\\|]+/g, '_').slice(0, 120)}.${suffix}`;
}
