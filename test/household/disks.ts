// Writes the household's songs, and finds out which of them are on a disk by reading it.
import { existsSync, mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { soundOf, type Track, wav } from '../lab/music.ts';

/** Two chunks. */
const SOUND_BYTES = 70_000;
export const SONG_BYTES_MAX = SOUND_BYTES + 5_000;
/** Damage leaves the start of the audio alone, so that a damaged file can be recognised. */
const SIGNATURE_BYTES = 32;
/** In whole seconds, which every file system stores exactly. */
const FIRST_WRITTEN_AT = Date.UTC(2020, 0) / 1_000;

export interface Found {
  readonly song: string;
  readonly isIntact: boolean;
  readonly path: string;
}

export function filesBelow(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));
}

export class Disks {
  /** Each song's audio, and its file with every set of tags that it has had. */
  readonly #songs = new Map<string, { readonly sound: Buffer; readonly files: Buffer[] }>();
  #writes = 0;

  /** Writes a song, or gives it other tags. It blocks, so that no scan sees half a file. */
  write(path: string, song: string, tags: Track, writtenAt = FIRST_WRITTEN_AT + (this.#writes += 1)): void {
    const file = wav(tags, song, SOUND_BYTES);
    this.#songs.set(song, { sound: soundOf(file), files: [...(this.#songs.get(song)?.files ?? []), file] });
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, file);
    utimesSync(path, writtenAt, writtenAt);
  }

  /** A copy keeps the tags that its file had at the time, so any of them will do. */
  isFileOf(song: string, bytes: Buffer): boolean {
    return this.#songs.get(song)?.files.some((file) => file.equals(bytes)) ?? false;
  }

  originalsIn(music: string): Found[] {
    const paths = filesBelow(music).filter((path) => path.endsWith('.wav'));
    return paths.flatMap((path) => this.#identify(path, (song, bytes) => this.isFileOf(song, bytes)));
  }

  /** A copy's audio is in a .chunks file, and it is finished once its tags are in an .edges file next to that. */
  copiesIn(cache: string): Found[] {
    const paths = filesBelow(cache);
    const hasTags = (path: string): boolean =>
      paths.some((other) => other.endsWith('.edges') && basename(other).startsWith(basename(path, 'chunks')));
    const hasSound = (song: string, bytes: Buffer): boolean => bytes.includes(this.#songs.get(song)?.sound as Buffer);
    return paths
      .filter((path) => path.endsWith('.chunks') && hasTags(path))
      .flatMap((path) => this.#identify(path, hasSound));
  }

  /** The position of a song's audio in an original or a copy. */
  soundPosition({ song, path }: Found): number {
    return readFileSync(path).indexOf(this.#songs.get(song)?.sound as Buffer);
  }

  #identify(path: string, isIntact: (song: string, bytes: Buffer) => boolean): Found[] {
    let bytes: Buffer;
    try {
      bytes = readFileSync(path);
    } catch (error) {
      // A peer may have removed the file since the folder was listed.
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
      throw error;
    }
    const [song] = [...this.#songs].find(([, { sound }]) => bytes.includes(sound.subarray(0, SIGNATURE_BYTES))) ?? [];
    return song === undefined ? [] : [{ song, path, isIntact: isIntact(song, bytes) }];
  }
}
