// The timeline of scheduled audio: decoded slices of a few seconds, back to back, also across songs. It is shifted to
// stay in sync with other devices. A piece is the part of a slice that is scheduled (see track.ts).
import { Fader } from './crossfade.ts';
import { EXACT_SECONDS, gainOfSlice, heardTime, JUMP_SECONDS, type Wanted } from './in-step.ts';
import type { Speaker } from './speaker.ts';
import { endAt, FADE_SECONDS, type Piece, playedOf, type Sound, type Track } from './track.ts';

/** Time between the call that starts a sound and its first sample. On a busy computer, the audio thread can learn of
 *  the call a few buffers late, and the first slice would then be cut short. */
const START_SECONDS = 0.04;
/** Rescheduled audio replaces the old audio this far in the future. There is no hurry, and a busy page that missed the
 *  moment would cause a click. */
const CHANGE_SECONDS = 0.08;
/** The time after which rescheduled audio is heard, so that its offset can be measured again. */
const CHANGED_MS = 200;
/** With less time left than this, the next song follows without a crossfade. */
const CROSSFADE_SECONDS_MIN = 0.2;

interface Crossfade {
  readonly startSeconds: number;
  readonly overlapSeconds: number;
}

/** Fades in a song that begins in the middle, so that nothing clicks. */
function fadeInMidSong(
  { gain }: GainNode,
  { level, startSeconds }: { readonly level: number; readonly startSeconds: number },
): void {
  // Rounding can start the fade one sample after the sound, and that sample would be played at full volume.
  gain.value = 0;
  gain.setValueAtTime(0, startSeconds).linearRampToValueAtTime(level, startSeconds + FADE_SECONDS);
}

export class Tape {
  readonly #wanted: Wanted;
  readonly #onChange: () => void;
  /** The piece that was scheduled last, of whatever song. */
  #last: Piece | undefined;
  #lastFader: Fader | undefined;
  /** Seconds that the next pieces have to gain, because the sound is late. */
  #late = 0;
  /** During a jump, the time on the speaker's clock at which the old audio ends, in samples. Otherwise 0. */
  #notBefore = 0;
  #changedAt = -CHANGED_MS;

  /** @param onChange is called when a piece was added, or is over */
  constructor(wanted: Wanted, onChange: () => void) {
    this.#wanted = wanted;
    this.#onChange = onChange;
  }

  /** Seconds until everything scheduled is over. */
  get ahead(): number {
    const last = this.#last;
    if (last === undefined) return 0;
    const { sampleRate, currentTime } = last.sound.speaker.context;
    return last.end / sampleRate - currentTime;
  }

  /** Makes this track the end of the tape, after the later ones were dropped. Without a track, the tape is empty. */
  endWith(track?: Track): void {
    this.#last = track?.pieces.at(-1);
    this.#lastFader = track?.fader;
    track?.fader?.cancelFadeOut();
    if (track === undefined) this.#late = 0;
  }

  /** Adds a slice behind the last piece.
   *  @param isCurrent whether the song is the one that is heard, and keeps step with other devices
   *  @param skip samples of the slice that were played already */
  add(track: Track, sound: Sound, isCurrent: boolean, skip = 0): void {
    const { speaker, buffer, at } = sound;
    const { context } = speaker;
    const { sampleRate: rate } = context;
    track.ready = (at + buffer.length) / rate;

    // Another encoding of the song can have another sample rate, and so another speaker.
    if (track.gain?.context !== context) track.gain = undefined;
    const isFirst = track.gain === undefined;
    const { crossfadeSeconds = 0 } = isCurrent || track.fader ? {} : track.song;
    if (track.fader?.input.context !== context) track.fader = new Fader(speaker);
    const { fader } = track;
    const level = 10 ** (track.song.gainDb / 20);

    // The slice is scheduled again, with twice the margin, until it starts on time.
    for (let margin = START_SECONDS; ; margin *= 2) {
      const soonest = Math.ceil((context.currentTime + margin) * rate);
      const following = this.#beginOf(sound, { skip, soonest, isCurrent });
      // A song that has loaded late gets a shorter fade.
      const possible = Math.min(Math.round(crossfadeSeconds * rate), following.start - soonest);
      const overlap = possible < CROSSFADE_SECONDS_MIN * rate ? 0 : possible;
      const begin = { ...following, start: following.start - overlap };
      const samples = buffer.length - begin.skip;
      // The other devices are past this slice.
      if (samples <= 0) return;

      const gain = (track.gain ??= context.createGain());
      const gained = gainOfSlice(samples / rate, this.#late);
      const length = samples - Math.round(gained * rate);

      const source = context.createBufferSource();
      source.buffer = buffer;
      source.playbackRate.value = samples / length;
      source.connect(gain).connect(fader.input);
      source.start(begin.start / rate, begin.skip / rate);
      // A slice would overlap the next if it started late, which `currentTime` may not show, or ran at another speed.
      source.stop(endAt(begin.start + length, rate));
      if (context.currentTime * rate >= begin.start) {
        // The page was held up for so long that the sound began late, and would be cut short.
        source.disconnect();
        continue;
      }

      this.#late -= gained;
      if (overlap > 0) this.#crossfade(fader, { startSeconds: begin.start / rate, overlapSeconds: overlap / rate });
      if (isFirst && at + begin.skip > 0) fadeInMidSong(gain, { level, startSeconds: begin.start / rate });
      else if (isFirst) gain.gain.value = level;

      const piece: Piece = { sound, source, ...begin, end: begin.start + length, speed: samples / length };
      return this.#append(track, piece);
    }
  }

  /** Fades the last song out while the next one fades in. */
  #crossfade(next: Fader, { startSeconds, overlapSeconds }: Crossfade): void {
    if (!this.#last) return;
    this.#lastFader?.fadeOut(this.#last.end / this.#last.sound.buffer.sampleRate, overlapSeconds);
    next.fadeIn(startSeconds, overlapSeconds, this.#onChange);
  }

  /** Records a scheduled piece as the end of the tape, and as a part of its track until it has played. */
  #append(track: Track, piece: Piece): void {
    piece.source.onended = () => {
      track.pieces.splice(track.pieces.indexOf(piece), 1);
      this.#onChange();
    };
    track.pieces.push(piece);
    this.#last = piece;
    this.#lastFader = track.fader;
    this.#onChange();
  }

  /** Brings the sound to where it should be: by a speed that nobody notices, or by a jump.
   *  @param tracks songs on the tape; the first one is heard
   *  @returns seconds by which the sound is late; undefined for a page that plays for itself */
  keepStep(tracks: readonly [Track, ...Track[]]): number | undefined {
    const [track] = tracks;
    const wanted = this.#wanted();
    if (wanted === undefined) return undefined;

    const late = wanted - track.place;
    // The last change is not heard yet.
    if (performance.now() < this.#changedAt + CHANGED_MS) return late;

    const isJump = Math.abs(late) > JUMP_SECONDS;
    const isOnTheWay = track.pieces.some(({ speed }) => speed !== 1);
    if (isJump || (Math.abs(late) > EXACT_SECONDS && !isOnTheWay)) this.#again(tracks, late, isJump);
    return late;
  }

  /** Reschedules the audio that hasn't played yet, because it has to be heard earlier or later. */
  #again(tracks: readonly [Track, ...Track[]], late: number, isJump: boolean): void {
    this.#changedAt = performance.now();
    this.#last = undefined;

    const left: (() => void)[] = [];
    for (const track of tracks) {
      for (const piece of track.pieces.slice()) {
        const { sound, source, start } = piece;
        const { currentTime, sampleRate: rate } = sound.speaker.context;
        const soon = Math.ceil((currentTime + CHANGE_SECONDS) * rate);
        if (start < soon) this.#last = piece;
        if (piece.end <= soon) continue;

        const played = Math.round(playedOf(piece, Math.max(start, soon)));
        if (start < soon) {
          source.stop(endAt(soon, rate));
          piece.end = soon;
        } else {
          source.onended = null;
          source.disconnect();
          track.pieces.splice(track.pieces.indexOf(piece), 1);
        }
        left.push(() => this.add(track, sound, track === tracks[0], played));
      }
    }

    if (isJump) {
      const [heard] = tracks;
      const end = this.#last ? this.#last.end / this.#last.sound.buffer.sampleRate : 0;
      heard.gain?.gain.setTargetAtTime(0, Math.max(0, end - FADE_SECONDS), FADE_SECONDS / 4);
      heard.gain = undefined;
      this.#notBefore = this.#last?.end ?? 0;
      this.#last = undefined;
    }

    this.#late = isJump ? 0 : late;
    for (const add of left) add();
    this.#notBefore = 0;
    this.#onChange();
  }

  /** Returns the time on the speaker's clock at which a slice starts, and the samples that it skips. In a group, the
   *  first slice begins at the position that the other devices have reached by then. */
  #beginOf(
    { speaker, at }: Sound,
    { skip, soonest, isCurrent }: { readonly skip: number; readonly soonest: number; readonly isCurrent: boolean },
  ): Pick<Piece, 'skip' | 'start'> {
    const start = Math.max(this.#endFor(speaker), soonest, this.#notBefore);
    const wanted = this.#wanted();
    if (this.#last !== undefined || wanted === undefined || !isCurrent) return { start, skip };

    const { sampleRate: rate } = speaker.context;
    const there = Math.round((wanted - heardTime(speaker.context)) * rate) + start - at;
    return there < 0 ? { start: start - there, skip: 0 } : { start, skip: there };
  }

  /** Time of this speaker at which everything scheduled is over, in samples. */
  #endFor(speaker: Speaker): number {
    const last = this.#last;
    if (last === undefined) return 0;
    if (last.sound.speaker === speaker) return last.end;
    return Math.round((speaker.context.currentTime + this.ahead) * speaker.context.sampleRate);
  }
}
