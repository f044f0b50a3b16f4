// Music out of numbers: short tunes for `demo`, for the sample that a house without music hears, and for tests. Each is
// a WAV file (RIFF, mono, 16 bits) with its tags, computed when it is read and kept nowhere. Additive synthesis: a
// progression of four chords, an arpeggio over it, and a melody that walks a scale.
import { integerBetween, type Random, seededRandom } from '../random.ts';

export interface Tune {
  /** The same seed and mood are the same music. */
  readonly seed: number;
  readonly mood: Mood;
  readonly seconds: number;
  readonly title: string;
  readonly artist: string;
  readonly album: string;
  readonly track: number;
  readonly albumArtist?: string;
  readonly year?: number;
  readonly genre?: string;
}

/** Tags that the songs of an album have in common. */
export interface Mood {
  readonly mode: keyof typeof MODES;
  /** Quarter notes a minute. Each song is a little slower or faster. */
  readonly tempo: number;
  /** Lowest key of its songs, as a MIDI note. */
  readonly key: number;
  /** Strengths of the overtones, the fundamental first. */
  readonly overtones: readonly number[];
  /** How long notes ring: 1 is a soft mallet, less is plucked. */
  readonly ring: number;
}

export interface Wav {
  readonly bytes: number;
  /** Exactly the bytes [start, end) in parts of at most 32 KiB, computed as they are taken. */
  read(start: number, end: number): Generator<Uint8Array, void, void>;
}

const SAMPLE_RATE = 22_050;
const SAMPLE_BYTES = 2;
/** Always computed as a whole and from its own beginning, so that a sample is the same in whatever range it is read. */
const BLOCK_SAMPLES = 16_384;
const FADE_SECONDS = 1.5;
const ATTACK_SECONDS = 0.012;

interface Mode {
  /** Each of four chords, in semitones above the key. */
  readonly progressions: readonly (readonly (readonly number[])[])[];
  /** Notes of the melody. */
  readonly scale: readonly number[];
}

const MODES = {
  major: {
    progressions: [
      [[0, 4, 7], [9, 12, 16], [5, 9, 12], [7, 11, 14]],
      [[9, 12, 16], [5, 9, 12], [0, 4, 7], [7, 11, 14]],
      [[0, 4, 7], [7, 11, 14], [9, 12, 16], [5, 9, 12]],
      [[2, 5, 9], [7, 11, 14], [0, 4, 7], [9, 12, 16]],
    ],
    scale: [0, 2, 4, 7, 9, 12, 14, 16, 19, 21],
  },
  minor: {
    progressions: [
      [[0, 3, 7], [8, 12, 15], [3, 7, 10], [10, 14, 17]],
      [[0, 3, 7], [5, 8, 12], [8, 12, 15], [7, 10, 14]],
      [[8, 12, 15], [10, 14, 17], [0, 3, 7], [0, 3, 7]],
    ],
    scale: [0, 3, 5, 7, 10, 12, 15, 17, 19, 22],
  },
  /** Chords without their root, as a pianist plays them beside a bass. */
  jazz: {
    progressions: [
      [[9, 12, 16], [11, 14, 17], [7, 11, 14], [12, 16, 19]],
      [[5, 9, 12], [11, 14, 17], [4, 7, 11], [9, 12, 16]],
    ],
    scale: [0, 2, 4, 7, 9, 11, 12, 14, 16, 19],
  },
  /** With the wide step of the maqam Hijaz. */
  hijaz: {
    progressions: [
      [[0, 4, 7], [5, 8, 12], [1, 5, 8], [0, 4, 7]],
      [[0, 4, 7], [1, 5, 8], [10, 13, 17], [0, 4, 7]],
    ],
    scale: [0, 1, 4, 5, 7, 8, 10, 12, 13, 16],
  },
} as const satisfies Record<string, Mode>;

interface Note {
  /** First sample. */
  readonly start: number;
  readonly hertz: number;
  readonly strength: number;
  /** Seconds in which it falls to 1/e. */
  readonly decay: number;
}

/** Strength below which nobody hears a note among others. */
const SILENT = 0.0005;

const hertzOf = (midi: number): number => 440 * 2 ** ((midi - 69) / 12);

function compose({ seed, seconds, mood }: Tune): readonly Note[] {
  const random: Random = seededRandom(seed);
  const pick = <T>(list: readonly T[]): T => list[integerBetween(random, 0, list.length - 1)] as T;
  const { progressions, scale }: Mode = MODES[mood.mode];
  const key = mood.key + integerBetween(random, 0, 5);
  const eighth = 30 / (mood.tempo * (0.94 + random() * 0.12));
  const progression = pick(progressions);
  const pattern = pick([[0, 1, 2, 1], [0, 2, 1, 2], [2, 1, 0, 1], [0, 1, 2, 0]]);
  const notes: Note[] = [];
  let step = integerBetween(random, 2, 6);
  for (let beat = 0; beat * eighth < seconds - FADE_SECONDS; beat++) {
    const start = Math.round(beat * eighth * SAMPLE_RATE);
    const chord = progression[Math.floor(beat / 8) % progression.length] as readonly number[];
    const add = (midi: number, strength: number, decay: number): void => {
      notes.push({ start, hertz: hertzOf(midi), strength, decay: decay * mood.ring });
    };
    if (beat % 8 === 0) add(key - 12 + (chord[0] as number), 0.3, 1.1);
    add(key + 12 + (chord[pattern[beat % 4] as number] as number), 0.12, 0.45);
    // The melody comes in with the second chord and leaves gaps to breathe.
    if (beat >= 8 && random() < (beat % 2 === 0 ? 0.62 : 0.22)) {
      step = Math.min(scale.length - 1, Math.max(0, step + integerBetween(random, -2, 2)));
      add(key + 24 + (scale[step] as number), 0.2, 0.7);
    }
  }
  return notes;
}

/**
 * The samples of a note. Each overtone is a sine that fades, the sooner the higher it is. A sample of it follows from
 * the two before, which takes two multiplications instead of a sine.
 */
function soundOf({ hertz, strength, decay }: Note, overtones: readonly number[]): Float32Array {
  const sound = new Float32Array(decay * Math.log(strength / SILENT) * SAMPLE_RATE);
  for (const [i, share] of overtones.entries()) {
    const fall = Math.exp(-(1 + i / 2) / (decay * SAMPLE_RATE));
    const turn = (2 * Math.PI * hertz * (i + 1)) / SAMPLE_RATE;
    const byNow = 2 * fall * Math.cos(turn);
    const byBefore = fall * fall;
    let before = (-strength * share * Math.sin(turn)) / fall;
    let now = 0;
    for (let sample = 0; sample < sound.length; sample++) {
      sound[sample] = (sound[sample] as number) + now;
      const next = byNow * now - byBefore * before;
      before = now;
      now = next;
    }
  }
  const attack = Math.min(sound.length, ATTACK_SECONDS * SAMPLE_RATE);
  for (let sample = 0; sample < attack; sample++) sound[sample] = ((sound[sample] as number) * sample) / attack;
  return sound;
}

interface PlacedSound {
  readonly start: number;
  readonly sound: Float32Array;
}

/** Every note with its sound. Notes that are alike share one. */
function soundsOf(tune: Tune): readonly PlacedSound[] {
  const known = new Map<string, Float32Array>();
  return compose(tune).map((note) => {
    const alike = `${note.hertz} ${note.strength} ${note.decay}`;
    const sound = known.get(alike) ?? soundOf(note, tune.mood.overtones);
    known.set(alike, sound);
    return { start: note.start, sound };
  });
}

function render(sounds: readonly PlacedSound[], blockStart: number, samples: number): Buffer {
  const mix = new Float32Array(Math.min(BLOCK_SAMPLES, samples - blockStart));
  for (const { start, sound } of sounds) {
    const end = Math.min(blockStart + mix.length, start + sound.length);
    for (let sample = Math.max(blockStart, start); sample < end; sample++) {
      const index = sample - blockStart;
      mix[index] = (mix[index] as number) + (sound[sample - start] as number);
    }
  }
  const bytes = Buffer.allocUnsafe(mix.length * SAMPLE_BYTES);
  const fade = FADE_SECONDS * SAMPLE_RATE;
  for (let index = 0; index < mix.length; index++) {
    const soft = Math.tanh((mix[index] as number) * Math.min(1, (samples - blockStart - index) / fade));
    bytes.writeInt16LE(Math.round(soft * 32_000), index * SAMPLE_BYTES);
  }
  return bytes;
}

const chunk = (id: string, body: Buffer): Buffer => {
  const head = Buffer.alloc(8);
  head.write(id, 0, 'latin1');
  head.writeUInt32LE(body.length, 4);
  return Buffer.concat([head, body, Buffer.alloc(body.length % 2)]);
};

/** Numbers of ID3v2 have seven bits in each byte. */
const sevenBits = (value: number): Buffer => Buffer.from([21, 14, 7, 0].map((shift) => (value >> shift) & 127));

/** An ID3v2.4 tag. RIFF's own tags know no other letters than those of western Europe. */
function id3({ title, artist, album, albumArtist, track, year, genre }: Tune): Buffer {
  const texts = { TIT2: title, TPE1: artist, TALB: album, TPE2: albumArtist, TRCK: track, TDRC: year, TCON: genre };
  const frames = Object.entries(texts).map(([id, text]) => {
    if (text === undefined) return Buffer.alloc(0);
    const body = Buffer.from(`\x03${text}`);
    return Buffer.concat([Buffer.from(id), sevenBits(body.length), Buffer.alloc(2), body]);
  });
  const body = Buffer.concat(frames);
  return Buffer.concat([Buffer.from('ID3\x04\0\0'), sevenBits(body.length), body]);
}

function header(tune: Tune, dataBytes: number): Buffer {
  const format = Buffer.alloc(16);
  format.writeUInt16LE(1, 0); // PCM
  format.writeUInt16LE(1, 2); // mono
  format.writeUInt32LE(SAMPLE_RATE, 4);
  format.writeUInt32LE(SAMPLE_RATE * SAMPLE_BYTES, 8);
  format.writeUInt16LE(SAMPLE_BYTES, 12);
  format.writeUInt16LE(SAMPLE_BYTES * 8, 14);
  // Tags stand before the sound, where a reader of the file's first bytes finds them.
  const front = Buffer.concat([Buffer.from('WAVE'), chunk('fmt ', format), chunk('id3 ', id3(tune))]);
  const sizes = Buffer.alloc(16);
  sizes.write('RIFF', 0);
  sizes.writeUInt32LE(front.length + 8 + dataBytes, 4);
  sizes.write('data', 8);
  sizes.writeUInt32LE(dataBytes, 12);
  return Buffer.concat([sizes.subarray(0, 8), front, sizes.subarray(8)]);
}

export function wavOf(tune: Tune): Wav {
  const samples = Math.round(tune.seconds * SAMPLE_RATE);
  const front = header(tune, samples * SAMPLE_BYTES);
  const bytes = front.length + samples * SAMPLE_BYTES;
  const blockBytes = BLOCK_SAMPLES * SAMPLE_BYTES;
  function* read(start: number, end: number): Generator<Uint8Array, void, void> {
    let at = start;
    if (at < Math.min(end, front.length)) {
      const part = front.subarray(at, Math.min(end, front.length));
      yield part;
      at += part.length;
    }
    if (at >= end) return;
    const sounds = soundsOf(tune);
    while (at < Math.min(end, bytes)) {
      const block = Math.floor((at - front.length) / blockBytes);
      const blockAt = front.length + block * blockBytes;
      const part = render(sounds, block * BLOCK_SAMPLES, samples).subarray(at - blockAt, end - blockAt);
      yield part;
      at += part.length;
    }
  }
  return { bytes, read };
}

export const SAMPLE_TUNE: Tune = {
  seed: 7,
  mood: { mode: 'major', tempo: 100, key: 48, overtones: [1, 0.32, 0.1, 0.04], ring: 1 },
  seconds: 20,
  title: 'Hello, House',
  artist: 'spotify-peer (generated)',
  album: 'Sample',
  track: 1,
};
