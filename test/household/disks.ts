// Writes the household's songs, and finds out which of them are on a disk by reading it.
import { mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, sep } from 'node:path';
import { soundOf, type Track, wav } from '../lab/music.ts';

/** Two chunks. */
const SOUND_BYTES = 70_000;
export const SONG_BYTES_MAX = SOUND_BYTES + 5_000;
/** Damage leaves the start of the audio alone, so that a damaged file can be recognised. */
const SIGNATURE_BYTES = 32;
/** In whole seconds, which every file system stores exactly. */
const FIRST_WRITTEN_AT = Date.UTC(2020, 0) / 1_000;
/** A file that changed more recently may change again without getting another time. */
const TIME_PRECISION_MS = 50;

export interface Found {
  readonly song: string;
  readonly isIntact: boolean;
  readonly path: string;
}

/** Includes folders. Node's recursive listing is much slower, and fails if a peer removes a subfolder meanwhile. */
export function filesBelow(folder: string): string[] {
  const entries = unlessMissing(() => readdirSync(folder, { withFileTypes: true })) ?? [];
  return entries.flatMap((entry) => {
    const path = folder + sep + entry.name;
    return entry.isDirectory() ? [path, ...filesBelow(path)] : path;
  });
}

/** @returns undefined if a peer has removed the file since its folder was listed */
export const read = (path: string): Buffer | undefined => unlessMissing(() => readFileSync(path));

function unlessMissing<T>(look: () => T): T | undefined {
  try {
    return look();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

interface Written {
  readonly title: string;
  readonly sound: Buffer;
  /** The song's file with every set of tags that it has had. */
  readonly files: readonly Buffer[];
}

export class Disks {
  readonly #songs = new Map<string, Written>();
  /** What each file held when it was last read. Every write changes its stamp, even if it keeps the modification time. */
  readonly #known = new Map<string, { readonly stamp: string; readonly found: Found[] }>();
  readonly #parts: Buffer[] = [];
  #writes = 0;

  /** Writes a song, or gives it other tags. It blocks, so that no scan sees half a file. */
  write(path: string, song: string, tags: Track): void {
    this.put(path, song, wav(tags, song, SOUND_BYTES));
  }

  /**
   * Writes the beginning of a song.
   * @param isHeaderFinal a download's header has the final length, while a ripper keeps updating it
   */
  writePart(path: string, tags: Track, { share, isHeaderFinal }: { share: number; isHeaderFinal: boolean }): void {
    const whole = wav(tags, tags.title, SOUND_BYTES);
    const soundBytes = 2 * Math.floor((share * SOUND_BYTES) / 2);
    const part = whole.subarray(0, soundBytes - SOUND_BYTES);
    if (!isHeaderFinal) {
      part.writeUInt32LE(part.length - 8, 4);
      part.writeUInt32LE(soundBytes, part.length - soundBytes - 4);
    }
    this.#parts.push(part);
    this.#store(path, part);
  }

  /** Whether a file is exactly what `writePart` once wrote. */
  isPart(path: string): boolean {
    return this.#parts.some((part) => read(path)?.equals(part));
  }

  /** Replaces a file's audio and title with those of a new song, keeping its size and time. */
  overwrite({ path, song }: Found, newSong: string): void {
    const tags = readFileSync(path).subarray(0, -SOUND_BYTES).toString('latin1').replace(song, newSong);
    const sound = soundOf(wav({ title: '', artist: '', album: '' }, newSong, SOUND_BYTES));
    this.put(path, newSong, Buffer.concat([Buffer.from(tags, 'latin1'), sound]), statSync(path).mtimeMs / 1_000);
  }

  put(path: string, song: string, file: Buffer, writtenAt?: number): void {
    this.#songs.set(song, {
      title: song,
      sound: soundOf(file),
      files: [...(this.#songs.get(song)?.files ?? []), file],
    });
    this.#store(path, file, writtenAt);
  }

  #store(path: string, file: Buffer, writtenAt = FIRST_WRITTEN_AT + (this.#writes += 1)): void {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, file);
    utimesSync(path, writtenAt, writtenAt);
  }

  /** A copy keeps the tags that its file had at the time, so any of them will do. */
  isFileOf(song: string, bytes: Buffer): boolean {
    return this.#songs.get(song)?.files.some((file) => file.equals(bytes)) ?? false;
  }

  originalsIn(music: string): Found[] {
    return filesBelow(music).flatMap((path) => {
      const stats = path.endsWith('.wav') && statSync(path, { throwIfNoEntry: false });
      if (!stats) return [];
      const stamp = `${stats.ino} ${stats.ctimeMs}`;
      const known = this.#known.get(path);
      if (known?.stamp === stamp) return known.found;
      const isSettled = Date.now() - stats.ctimeMs > TIME_PRECISION_MS;
      const bytes = read(path);
      const song = bytes && this.#identify(bytes);
      const found = song ? [{ song: song.title, path, isIntact: this.isFileOf(song.title, bytes) }] : [];
      if (isSettled) this.#known.set(path, { stamp, found });
      return found;
    });
  }

  /** A copy's audio is in a .chunks file, and it is finished once its tags are in an .edges file next to that. */
  copiesIn(cache: string): Found[] {
    const paths = filesBelow(cache);
    return paths.flatMap((path) => {
      const bytes = path.endsWith('.chunks') ? read(path) : undefined;
      const song = bytes && this.#identify(bytes);
      const isTags = (other: string): boolean =>
        other.startsWith(path.slice(0, -'chunks'.length)) && other.endsWith('.edges');
      if (!song || !paths.some(isTags)) return [];
      return { song: song.title, path, isIntact: bytes.includes(song.sound) };
    });
  }

  /** The position of a song's audio in an original or a copy. */
  soundPosition({ song, path }: Found): number {
    return readFileSync(path).indexOf(this.#songs.get(song)?.sound as Buffer);
  }

  #identify(bytes: Buffer): Written | undefined {
    return [...this.#songs.values()].find(({ sound }) => bytes.includes(sound.subarray(0, SIGNATURE_BYTES)));
  }
}
