// A song on its way to the speaker, and the pieces of sound that are scheduled for it.
import type { SongBytes } from './bytes.ts';
import type { Fader } from './crossfade.ts';
import type { Cut } from './cutters/cutter.ts';
import type { Conversion, Playable } from './types.ts';
import { heardTime } from './in-step.ts';
import type { Speaker } from './speaker.ts';

/** A decoded slice. */
export interface Sound {
  readonly speaker: Speaker;
  readonly buffer: AudioBuffer;
  /** Sample of the song at which it begins. */
  readonly at: number;
  readonly conversion: Conversion | undefined;
}

/** A part of a slice on its way to the speaker, in samples. */
export interface Piece {
  readonly sound: Sound;
  readonly source: AudioBufferSourceNode;
  /** Samples of the slice before this part. */
  readonly skip: number;
  /** Time of the speaker at which it begins and ends. */
  readonly start: number;
  end: number;
  /** The playback rate. It differs from 1 while the piece is getting back in sync with other devices. */
  readonly speed: number;
}

/** Fade that keeps a beginning or an end in mid-song from clicking. */
export const FADE_SECONDS = 0.005;

/** The time in which a dropped song falls silent. */
const DROP_SECONDS = 3 * FADE_SECONDS;

/** A song that begins sooner than this may be heard before a new gain reaches the speaker. */
const GAIN_CHANGE_SECONDS = 0.1;

/** The position in a piece's slice at a time of the speaker, in samples. It is extrapolated outside the piece. */
export const playedOf = ({ skip, start, speed }: Piece, time: number): number => skip + (time - start) * speed;

/** The second at which a piece has to stop for the next one to begin with this sample. It is slightly early, because
 *  browsers round it up, and stopping a trace too late plays the sample twice, which clicks. */
export const endAt = (sample: number, rate: number): number => (sample - 0.25) / rate;

/** Time of a speaker that is heard now, in samples. */
const heardOf = ({ sound: { speaker } }: Piece): number => heardTime(speaker.context) * speaker.context.sampleRate;

/** The second at which a piece starts, on the clock of any speaker. */
function startOn({ context }: Speaker, { start, sound }: Piece): number {
  const own = sound.speaker.context;
  return start / own.sampleRate + (own === context ? 0 : context.currentTime - own.currentTime);
}

/** A song that is heard, or will be next. */
export class Track {
  song: Playable;
  readonly pieces: Piece[] = [];
  /** Second at which it was begun. */
  readonly from: number;
  /** Second up to which the song is scheduled. */
  ready: number;
  /** The song's reader and its parsed layout, which are kept for the next seek. */
  bytes: SongBytes | undefined;
  cut: Cut | undefined;
  /** The format that is being downloaded, unless it is the song's own. */
  conversion: Conversion | undefined;
  gain: GainNode | undefined;
  fader: Fader | undefined;
  isDropped = false;
  /** Whether the whole song is scheduled, or loading it has failed. */
  isOver = false;
  error: unknown;

  constructor(song: Playable, from: number) {
    this.song = song;
    this.from = this.ready = from;
  }
  /** Second of the song that is heard, or that would have been if the sound had begun earlier. */
  get place(): number {
    const piece = this.pieces.find((each) => heardOf(each) < each.end) ?? this.pieces.at(-1);
    if (piece === undefined) return this.ready;
    return (piece.sound.at + playedOf(piece, heardOf(piece))) / piece.sound.buffer.sampleRate;
  }

  /** Changes the gain of a song that is waiting for its turn. A song that has begun keeps its gain. */
  setGain(gainDb: number): void {
    if (gainDb === this.song.gainDb) return;
    const [first] = this.pieces;
    if (first) {
      const { currentTime, sampleRate } = first.sound.speaker.context;
      if (first.start / sampleRate < currentTime + GAIN_CHANGE_SECONDS) return;
    }
    this.song = { ...this.song, gainDb };
    if (this.gain) this.gain.gain.cancelScheduledValues(0).value = 10 ** (gainDb / 20);
  }

  /** Stops loading the song. What is scheduled plays on. */
  abandon(): void {
    this.isDropped = true;
    this.bytes?.close();
  }

  /** Ends the song without a click: now, or just as another piece starts. */
  drop(next?: Piece): void {
    this.abandon();
    for (const { source, sound, end } of this.pieces.splice(0)) {
      const { currentTime, sampleRate, state } = sound.speaker.context;
      const at = Math.max(currentTime, next ? startOn(sound.speaker, next) - DROP_SECONDS : 0);
      source.onended = null;
      this.gain?.gain.setTargetAtTime(0, at, FADE_SECONDS / 2);
      source.stop(Math.min(at + DROP_SECONDS, endAt(end, sampleRate)));
      if (state !== 'running') source.disconnect();
    }
  }
}
