// Plays songs as slices through Web Audio. Enough audio is scheduled ahead that a computer can fail without a gap.
// Each song is a Track. #fill downloads, cuts and decodes it onto the Tape, and #update reports what is being heard.
import { ApiError } from '../../api/client.ts';
import type { Bitrates } from './bitrates.ts';
import { OtherFile, SongBytes } from './bytes.ts';
import { needsConversion } from './conversion.ts';
import type { Conversion, Emit, Playable, PlayOptions, State, Backend } from './types.ts';
import type { Wanted } from './in-step.ts';
import { cutSong, decode } from './sound.ts';
import { Speaker } from './speaker.ts';
import { Tape } from './tape.ts';
import { type Sound, Track } from './track.ts';
import { canPlayOpus, shifted, startOf } from './transcoded.ts';
import { idsToTry } from './versions.ts';

const AHEAD_SECONDS = 20;
/** A hidden page schedules further ahead, because browsers may wake it only once a minute. */
const AHEAD_HIDDEN_SECONDS = 75;
/** A file that ends this much too early was cut off. Lengths of some formats are estimates. */
const MISSING_SECONDS = 3;
const MISSING_SHARE = 0.03;
/** An audio context that isn't running after this long has been blocked by the browser. */
const BLOCKED_MS = 1_000;
/** Slices are short while little is scheduled, so that the next one arrives in time even on a slow network. */
const SLICE_SECONDS_MIN = 1;
const SLICE_SECONDS_MAX = 4;
const USUAL_RATE = 44_100;
/** Changes of file in a row without any new audio, after which the song is given up. */
const RESTARTS_MAX = 5;

function conversionOf(kbps: number | undefined, isConverted: boolean): Conversion | undefined {
  if (kbps) return { codec: 'opus', kbps };
  return isConverted ? { codec: 'wav' } : undefined;
}

/** A download for a track that ended with an error. */
interface FailedDownload {
  readonly error: unknown;
  readonly bytes: SongBytes;
  readonly isTranscoded: boolean;
  /** The second up to which the track was scheduled when the download began. */
  readonly readyBefore: number;
  readonly restarts: number;
}

export class WebAudioBackend implements Backend {
  readonly #emit: Emit;
  /** Hands a song over to the other backend at this position. */
  readonly #handOver: (song: Playable, atSeconds: number) => void;
  readonly #syncTarget: Wanted;
  readonly #bitrates: Bitrates;
  readonly #speakers = new Map<number, Speaker>();
  readonly #tape: Tape;
  #track: Track | undefined;
  /** The track of `#next`, once it has begun to load. */
  #following: Track | undefined;
  /** Earlier songs that are still audible because of a crossfade. */
  #fading: Track[] = [];
  #next: Playable | undefined;
  #shouldPlay = false;
  #state: State = 'idle';
  #volume = 1;
  #wake: () => void = () => undefined;
  #blockedTimer: ReturnType<typeof setTimeout> | undefined;
  #woken = new Promise<void>((resolve) => (this.#wake = resolve));

  constructor(emit: Emit, handOver: (song: Playable, atSeconds: number) => void, wanted: Wanted, bitrates: Bitrates) {
    this.#bitrates = bitrates;
    this.#emit = emit;
    this.#handOver = handOver;
    this.#syncTarget = wanted;
    this.#tape = new Tape(wanted, () => {
      this.#wakeFillers();
      this.#update();
    });
    document.addEventListener('visibilitychange', () => this.#wakeFillers());
  }

  play(song: Playable, { atSeconds = 0, next, paused = false }: PlayOptions = {}): void {
    // A seek within the same song reuses what is known about its file.
    const before = this.#track?.song;
    const known = before?.id === song.id && before.isConverted === song.isConverted ? this.#track : undefined;

    this.#clear({ keepsFade: this.#shouldPlay && !paused });
    this.#next = next;
    this.#shouldPlay = !paused;

    // The speaker must start during the tap or click, because a browser may refuse to start it later.
    this.#speaker(song.codec === 'opus' || this.#bitrates.of(song) ? 48_000 : USUAL_RATE).turn(
      this.#shouldPlay,
      this.#volume,
    );

    this.#track = this.#startTrack(song, { from: atSeconds, known });
    this.#update();
    this.#checkBlocked();
  }

  pause(): void {
    this.#shouldPlay = false;
    this.#update();
  }

  resume(): void {
    if (this.#track === undefined) return;
    const wanted = this.#syncTarget();
    if (wanted !== undefined) this.seek(wanted);
    this.#shouldPlay = true;
    this.#update();
    this.#checkBlocked();
  }

  seek(seconds: number): void {
    const track = this.#track;
    if (track) this.play(track.song, { atSeconds: seconds, next: this.#next, paused: !this.#shouldPlay });
  }

  next(song: Playable | undefined): void {
    this.#next = song;
    const before = this.#following?.song;
    if (before?.id === song?.id && before?.crossfadeSeconds === song?.crossfadeSeconds)
      return song && this.#following?.setGain(song.gainDb);

    this.#following?.drop();
    this.#following = undefined;
    this.#tape.endWith(this.#track);
    this.#prepareNext();
  }

  stop(): void {
    this.#clear();
    this.#shouldPlay = false;
    this.#update();
  }

  get volume(): number {
    return this.#volume;
  }

  set volume(volume: number) {
    this.#volume = volume;
    this.#update();
  }

  get position(): number {
    const place = this.#track?.place ?? 0;
    // After a seek, the position waits for the audio. A song that follows another is a little before its start.
    return this.#track?.from ? Math.max(this.#track.from, place) : place;
  }

  get buffered(): number {
    return this.#track?.ready ?? 0;
  }

  get duration(): number {
    return (this.#track?.song.durationMs ?? 0) / 1000;
  }

  get conversion(): Conversion | undefined {
    return (this.#track?.pieces[0]?.sound ?? this.#track)?.conversion;
  }

  /** Ends the download if a lower bitrate is called for. Scheduled audio plays on, and #refill adds the new stream. */
  lower(): void {
    const track = this.#following ?? this.#track;
    const kbps = track && this.#bitrates.of(track.song);
    if (kbps && kbps < (track.conversion?.kbps ?? Infinity)) track.bytes?.close();
  }

  keepStep(): number | undefined {
    if (this.#state !== 'playing' || this.#track === undefined) return undefined;
    return this.#tape.keepStep(this.#following ? [this.#track, this.#following] : [this.#track]);
  }

  /** Pauses if the browser starts no sound, because nothing on the page was pressed yet. */
  #checkBlocked(): void {
    clearTimeout(this.#blockedTimer);
    if (!this.#shouldPlay || navigator.userActivation?.hasBeenActive !== false) return;
    this.#blockedTimer = setTimeout(() => {
      const isRunning = [...this.#speakers.values()].some(({ context }) => context.state === 'running');
      if (this.#track && this.#shouldPlay && !isRunning) this.pause();
    }, BLOCKED_MS);
  }

  #speaker(rate: number): Speaker {
    const speaker = this.#speakers.get(rate) ?? new Speaker(rate);
    this.#speakers.set(rate, speaker);
    return speaker;
  }

  #startTrack(song: Playable, { from, known }: { readonly from: number; readonly known?: Track | undefined }): Track {
    const track = new Track(song, from);
    void this.#fill(track, known).catch((error: unknown) => {
      track.error = error;
      track.isOver = true;
      if (!track.isDropped) this.#update();
    });
    return track;
  }

  /** Schedules a song to its end, always as far ahead as is needed. */
  async #fill(track: Track, known?: Track, restarts = 0): Promise<void> {
    const { song, ready } = track;
    const seconds = song.durationMs / 1000;
    const kbps = canPlayOpus() ? this.#bitrates.of(song) : undefined;
    const isConverted = needsConversion(song);
    const conversion = conversionOf(kbps, isConverted);
    track.conversion = conversion;

    const start = startOf(ready);
    const bytes = (track.bytes = kbps
      ? new SongBytes(song.id, { stream: { kbps, fromMs: start * 1000 }, of: song })
      : new SongBytes(idsToTry(song)[0], { same: known?.cut && known.bytes, isConverted, of: song }));
    track.cut = undefined;

    try {
      // A transcoded stream can't seek, so its cut isn't kept for a later seek.
      const cut = kbps
        ? shifted(await cutSong(bytes, seconds), start)
        : (track.cut = known?.cut ?? (await cutSong(bytes, seconds)));
      const rate = cut.samplesPerSecond;
      const from = Math.round(track.ready * rate);
      const length = (): number => Math.min(SLICE_SECONDS_MAX, Math.max(SLICE_SECONDS_MIN, this.#tape.ahead / 2));

      for await (const slice of cut.slices(bytes, track.ready, length)) {
        if (track.isDropped) return;

        const speaker = this.#speaker(rate);
        const skip = Math.max(0, from - slice.at);
        const buffer = await decode(speaker.context, slice, skip);
        if (this.#syncTarget() !== undefined && track.gain === undefined) await speaker.settled();
        if (track.isDropped) return;

        if (buffer) this.#addSound(track, { speaker, buffer, at: slice.at + skip, conversion });

        while (this.#tape.ahead > (document.hidden ? AHEAD_HIDDEN_SECONDS : AHEAD_SECONDS)) {
          await this.#woken;
          if (track.isDropped) return;
        }
      }

      if (track.ready < seconds - Math.max(MISSING_SECONDS, seconds * MISSING_SHARE))
        throw new ApiError(0, 'CUT_OFF', 'The file ends before the song does.');
      track.isOver = true;
      this.#prepareNext();
      this.#update();
    } catch (error) {
      await this.#refill(track, { error, bytes, isTranscoded: Boolean(kbps), readyBefore: ready, restarts });
    } finally {
      bytes.close();
    }
  }

  /** Puts decoded audio on the tape. The first audio of the current song ends a crossfade that was left playing. */
  #addSound(track: Track, sound: Sound): void {
    const isCurrent = track === this.#track;
    const isStart = isCurrent && track.fader === undefined;
    this.#tape.add(track, sound, isCurrent);
    if (isStart) for (const earlier of this.#fading) earlier.drop(track.pieces[0]);
  }

  /** Continues a track with a new download, from the second at which the last one ended. Throws if it can't. */
  #refill(track: Track, { error, bytes, isTranscoded, readyBefore, restarts }: FailedDownload): Promise<void> {
    if (track.isDropped) throw error;
    // lower() has ended the download.
    if (bytes.isClosed) return this.#fill(track);

    const hasProgressed = track.ready > readyBefore;
    if (isTranscoded) {
      const isResumable = hasProgressed || (error instanceof OtherFile && restarts < RESTARTS_MAX);
      // The original may still play. If it doesn't, its error is the one to report.
      if (!isResumable) this.#bitrates.failed(track.song, error);
      bytes.close();
      return this.#fill(track, undefined, isResumable && track.ready === readyBefore ? restarts + 1 : 0);
    }

    if (!(error instanceof OtherFile)) throw error;
    if (restarts >= RESTARTS_MAX) throw new ApiError(0, 'SONG_UNAVAILABLE', error.message);
    // A computer has answered with another file of the same song.
    return this.#fill(track, undefined, hasProgressed ? 0 : restarts + 1);
  }

  /** Starts loading the next song once the current one is completely scheduled. */
  #prepareNext(): void {
    const track = this.#track;
    if (track?.isOver && track.error === undefined && this.#next && !this.#following)
      this.#following = this.#startTrack(this.#next, { from: 0 });
  }

  /** @param keepsFade lets a crossfade play on until the new audio is ready, so that a skip or a seek leaves no gap */
  #clear({ keepsFade = false } = {}): void {
    const audible = this.#fading.concat(this.#track ?? []);
    const playsOn = keepsFade && this.#fading.length > 0;
    this.#fading = playsOn ? audible : [];
    for (const track of audible) {
      if (playsOn) track.abandon();
      else track.drop();
    }

    this.#following?.drop();
    this.#track = this.#following = this.#next = undefined;
    this.#tape.endWith();
    this.#wakeFillers();
  }

  /** Wakes each #fill that is waiting, to check whether more audio is needed. */
  #wakeFillers(): void {
    this.#wake();
    this.#woken = new Promise((resolve) => (this.#wake = resolve));
  }

  /** Runs the speakers that are in use, and emits any change of state or song. */
  #update(): void {
    this.#fading = this.#fading.filter(({ pieces }) => pieces.length > 0);
    const tracks = [...this.#fading, this.#track, this.#following];
    const used = tracks.flatMap((one) => one?.pieces ?? []).map(({ sound }) => sound.speaker);
    for (const speaker of this.#speakers.values())
      speaker.turn(this.#shouldPlay && (used.length === 0 || used.includes(speaker)), this.#volume);

    const track = this.#track;
    if (track === undefined) {
      this.#state = 'idle';
      return;
    }

    if (this.#following?.fader?.hasBegun) {
      this.#fading.push(track);
      return this.#advance();
    }

    if (track.pieces.length > 0) return this.#setState(this.#shouldPlay ? 'playing' : 'paused');
    if (!track.isOver) {
      const hasStarted = this.#state === 'playing' || this.#state === 'waiting';
      const stateWithoutAudio = hasStarted ? 'waiting' : 'loading';
      return this.#setState(this.#shouldPlay ? stateWithoutAudio : 'paused');
    }
    if (track.error !== undefined) return this.#fail(track);
    this.#advance();
  }

  #advance(): void {
    this.#track = this.#following;
    this.#following = this.#next = undefined;
    if (this.#track === undefined) return this.#emit({ kind: 'ended' });
    this.#emit({ kind: 'song', song: this.#track.song, overlapSeconds: this.#track.fader?.overlapSeconds });
    this.#prepareNext();
    this.#update();
  }

  /** Reports an error of the API. Any other means that slicing or decoding failed, which the element may manage. */
  #fail({ song, error, ready }: Track): void {
    this.#clear();
    this.#state = 'idle';
    if (error instanceof ApiError) this.#emit({ kind: 'trouble', song, code: error.code, message: error.message });
    else this.#handOver(song, ready);
  }

  #setState(state: State): void {
    if (state === this.#state) return;
    this.#state = state;
    this.#emit({ kind: 'state', state });
  }
}
