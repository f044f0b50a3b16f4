// Reads from a recording how far apart the devices of one queue are, and when a press was heard.
import { type HeardPlaces, loudnessOf, WINDOW } from './heard-place.ts';
import { RATE, type Recording } from '../../test/lab/sound-card.ts';

/** Below it is silence. The songs are ten times as loud. */
const SILENT = 0.01;
/** Samples whose loudness is one value: 2 ms. */
const MOMENT = 88;
/** Time in which everything that somebody pressed has been heard. */
const PATIENCE = RATE;
/** Time between two looks at the place of each device. */
const LOOK = RATE / 5;

const ms = (samples: number): number => (samples * 1000) / RATE;

/** Differences between two loudspeakers, in milliseconds, each time that both play. */
export function skews({ speakers }: Recording, places: HeardPlaces): readonly number[] {
  const expected: (number | undefined)[] = [];
  const found: number[] = [];
  for (let at = WINDOW; at < (speakers[0] as Float32Array).length - WINDOW; at += LOOK) {
    const [one, other] = speakers.map((speaker, i) => {
      const place = places.at(speaker, at, expected[i]);
      expected[i] = place === undefined ? undefined : place + LOOK;
      return place;
    });
    if (one !== undefined && other !== undefined) found.push(Math.abs(ms(one - other)));
  }
  return found;
}

/** First sample from which on the loudness is right. */
function firstWhere(speaker: Float32Array, from: number, isRight: (loudness: number) => boolean): number | undefined {
  for (let at = from; at < from + PATIENCE; at += MOMENT)
    if (isRight(loudnessOf(speaker.subarray(at, at + MOMENT)))) return at;
  return undefined;
}

export type Press = 'loud' | 'pause' | 'quiet' | 'resume' | 'seek';

export interface Pressed {
  readonly press: Press;
  /** By `Date.now()`. */
  readonly at: number;
}

/** Milliseconds from a press until a loudspeaker obeys; Infinity if it does not within a second. */
export function delayOf(
  { press, at }: Pressed,
  speakerNumber: number,
  recording: Recording,
  places: HeardPlaces,
): number {
  const speaker = recording.speakers[speakerNumber] as Float32Array;
  const pressed = recording.sampleAt(at);
  const before = loudnessOf(speaker.subarray(pressed - RATE / 10, pressed));
  const isRight = {
    loud: (loudness: number) => loudness > 2 * before,
    pause: (loudness: number) => loudness < SILENT,
    quiet: (loudness: number) => loudness < before / 2,
    resume: (loudness: number) => loudness > SILENT,
  };
  const heard = press === 'seek' ? newPlaceIn(speaker, pressed, places) : firstWhere(speaker, pressed, isRight[press]);
  return heard === undefined ? Infinity : ms(heard - pressed);
}

/** First sample that comes from another place of the song than those before. */
function newPlaceIn(speaker: Float32Array, from: number, places: HeardPlaces): number | undefined {
  const before = places.at(speaker, from - WINDOW) ?? 0;
  for (let at = from; at < from + PATIENCE; at += WINDOW / 2) {
    const place = places.at(speaker, at, before + at - from + WINDOW);
    if (place === undefined || Math.abs(place - before - (at - from + WINDOW)) < WINDOW) continue;
    let first = at;
    while (first > from && places.isPlayed(speaker.subarray(first - MOMENT, first), place + first - MOMENT - at))
      first -= MOMENT;
    return first;
  }
  return undefined;
}

export interface Move {
  /** Time from the press to the first sound of the new device. */
  readonly soundMs: number;
  /** Time without any sound. */
  readonly silentMs: number;
  /** Part of the song that was left out or heard twice. */
  readonly lostMs: number;
}

/** Music that moves from one loudspeaker to the other. */
export function moveOf(at: number, to: number, recording: Recording, places: HeardPlaces): Move | undefined {
  const next = recording.speakers[to] as Float32Array;
  const last = recording.speakers[1 - to] as Float32Array;
  const pressed = recording.sampleAt(at);
  const begin = firstWhere(next, pressed, (loudness) => loudness > SILENT);
  const end = firstWhere(last, pressed, (loudness) => loudness < SILENT);
  if (begin === undefined || end === undefined) return undefined;
  const was = places.at(last, end - WINDOW);
  const is = places.at(next, begin + WINDOW);
  if (was === undefined || is === undefined) return undefined;
  const silent = Math.max(0, begin - end);
  // While both sound, the song goes on. Whatever one of them is ahead is left out.
  const ahead = is - was - (begin + WINDOW - (end - WINDOW));
  return { soundMs: ms(begin - pressed), silentMs: ms(silent), lostMs: Math.abs(ms(ahead + silent)) };
}
