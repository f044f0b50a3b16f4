// Songs that consist of plain tones, and an ear that tells from the sound card which part of which song is playing.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { RATE, type SoundCard } from '../../lab/sound-card.ts';
import { until } from '../../lab/until.ts';

export const ALBUM = 'Salt and Rope';
export const TITLES = ['Kettle', 'Driftwood', 'Low Tide'] as const;
export const FLAC_TITLE = 'Lighthouse';
export const BOOK_TITLE = 'Logbook';

/** In Hz. A song's tone rises by STEP_HZ at each of PART_STARTS, so that its progress can be heard. */
const TONES = { Kettle: 300, Driftwood: 600, 'Low Tide': 900, Lighthouse: 1_200, Logbook: 1_500 };
const STEP_HZ = 100;
const PART_STARTS = { start: 0, 'first half': 8, 'second half': 60 };
const SECONDS = 120;

type Title = keyof typeof TONES;
type Part = keyof typeof PART_STARTS;

const WINDOW_SECONDS = 0.2;
/** Two channels of 16 bits. */
const FRAME_BYTES = 4;
const FULL_SCALE = 32_768;
const QUIET = 500;

async function encode(file: string, title: Title, album: string, track: number, more = {}): Promise<void> {
  const hz = `${TONES[title]}+${STEP_HZ}*(gte(t,${PART_STARTS['first half']})+gte(t,${PART_STARTS['second half']}))`;
  // The tone is computed at a low rate, which is quicker.
  const source = ['-f', 'lavfi', '-i', `aevalsrc='0.5*sin(2*PI*t*(${hz}))':s=4000:d=${SECONDS}`];
  const tags = Object.entries({ title, album, track, artist: 'The Harbour Band', ...more });
  const metadata = tags.flatMap((tag) => ['-metadata', tag.join('=')]);
  await promisify(execFile)('ffmpeg', [...source, ...metadata, '-ar', String(RATE), file]);
}

export async function writeAlbum(folder: string): Promise<void> {
  for (const [i, title] of TITLES.entries()) await encode(join(folder, `${title}.mp3`), title, ALBUM, i + 1);
}

export const writeFlac = (folder: string): Promise<void> =>
  encode(join(folder, `${FLAC_TITLE}.flac`), FLAC_TITLE, FLAC_TITLE, 1);

/** A book with a chapter for each part of its tone. */
export function writeBook(folder: string): Promise<void> {
  const chapters = Object.entries(PART_STARTS).flatMap(([name, seconds], i) => [
    [`CHAPTER00${i}`, new Date(seconds * 1_000).toISOString().slice(11, -1)],
    [`CHAPTER00${i}NAME`, name],
  ]);
  const tags = { genre: 'Audiobook', ...Object.fromEntries(chapters) };
  return encode(join(folder, `${BOOK_TITLE}.flac`), BOOK_TITLE, BOOK_TITLE, 1, tags);
}

export class Ear {
  #latest = Buffer.alloc(0);
  readonly #recorder: ReturnType<SoundCard['monitor']>;

  constructor(card: SoundCard) {
    this.#recorder = card.monitor();
    this.#recorder.stdout.on('data', (bytes: Buffer) => {
      const all = Buffer.concat([this.#latest, bytes]);
      const surplusFrames = Math.floor(all.length / FRAME_BYTES) - WINDOW_SECONDS * RATE;
      this.#latest = all.subarray(Math.max(0, surplusFrames) * FRAME_BYTES);
    });
  }

  /** @param part by default, any part of the song */
  async hears(title: Title, part?: Part): Promise<void> {
    const parts = Object.keys(PART_STARTS);
    const isRight = (hz: number): boolean => {
      const heard = parts[Math.round((hz - TONES[title]) / STEP_HZ)];
      return heard !== undefined && heard === (part ?? heard);
    };
    await until(`the ${part ?? 'sound'} of ${title} is heard`, () => this.#frequency(), isRight);
  }

  async hearsNothing(): Promise<void> {
    await this.hearsPeak((peak) => peak === 0);
  }

  async hearsMusic(): Promise<void> {
    await until('a song is heard', () => this.#frequency(), Boolean);
  }

  /** @param isRight gets the highest sample, as a share of full scale. The songs peak at 0.5. */
  async hearsPeak(isRight: (peak: number) => boolean): Promise<void> {
    await until('the level is right', () => Math.max(...this.#samples()) / FULL_SCALE, isRight);
  }

  close(): void {
    this.#recorder.kill('SIGKILL');
  }

  /** The left channel. */
  #samples(): number[] {
    const length = Math.floor(this.#latest.length / FRAME_BYTES);
    return Array.from({ length }, (_, frame) => this.#latest.readInt16LE(frame * FRAME_BYTES));
  }

  /** Goes by the median wave, because the sound stutters on a busy computer. Silence is 0. */
  #frequency(): number {
    const lengths: number[] = [];
    let start: number | undefined;
    let isLow = false;
    for (const [at, sample] of this.#samples().entries()) {
      if (sample > QUIET && isLow) {
        if (start !== undefined) lengths.push(at - start);
        start = at;
      }
      if (Math.abs(sample) > QUIET) isLow = sample < 0;
    }
    return RATE / (lengths.sort((a, b) => a - b)[lengths.length >> 1] ?? Infinity);
  }
}
