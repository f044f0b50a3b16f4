// Information about a music file that comes from the rest of its folder: the code page of legacy tags, sidecar covers
// and lyrics, and the naming pattern. It is computed once per folder, since a folder's files are scanned consecutively.
import { isUtf8 } from 'node:buffer';
import { closeSync, openSync, statSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import { lyricsId, artistPictureId } from '../../../lib/music/sidecars.ts';
import { CODE_PAGE_FILES_MAX } from '../../../lib/limits.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import type { Decoder } from '../../../lib/text/decode.ts';
import { type ByteSource, FileSource } from '../byte-source.ts';
import { ArtistPictures } from '../covers/artist-pictures.ts';
import { PictureFiles } from '../covers/choice.ts';
import { FolderCovers } from '../covers/folder-covers.ts';
import { lyricsFor, namesIn } from './beside-music.ts';
import { lyricsAmong, lyricsPath } from './companion-names.ts';
import { isAudioExtension } from '../formats/formats.ts';
import { type FolderNames, folderNamesOf } from './guess-tags.ts';
import { type Id3v2, readId3v2 } from './id3v2.ts';
import { type Latin1Texts, latin1TextsOf, withoutCutUtf8 } from './latin1-texts.ts';
import { type DecodeHints, tagDecoderFor } from './tag-decoder.ts';

/** A file that is being scanned, and the ID3v2 tag at its start. */
export interface TaggedFile {
  readonly source: ByteSource;
  readonly id3v2: Id3v2 | undefined;
}

export class FolderFacts {
  readonly covers: FolderCovers;
  readonly artistPictures: ArtistPictures;
  readonly #folder: string;
  readonly #names: readonly string[];
  /** Lyrics files, keyed by the name of their song. */
  readonly #lyrics: ReadonlyMap<string, string>;
  #songs: readonly Latin1Texts[] | undefined;
  #songNames: FolderNames | undefined;
  /** By album. */
  readonly #decoders = new Map<string, Decoder>();

  constructor(folder: string, names: readonly string[], artistFiles = new PictureFiles(artistPictureId)) {
    this.#folder = folder;
    this.#names = names;
    this.covers = new FolderCovers(folder, names);
    this.artistPictures = new ArtistPictures(names, artistFiles);
    this.#lyrics = lyricsAmong(names);
  }

  /** Computed only for untagged files, because a large folder takes several milliseconds. */
  get songNames(): FolderNames {
    return (this.#songNames ??= folderNamesOf(this.#audioFiles));
  }

  get #audioFiles(): string[] {
    return this.#names.filter((name) => !name.startsWith('.') && isAudioExtension(extname(name).slice(1)));
  }

  lyricsPathOf(song: string): string | undefined {
    return lyricsPath(song, this.#lyrics);
  }

  /** The id of a file's sidecar lyrics; empty when there are none. */
  async lyricsFor(path: string): Promise<string> {
    const bytes = await lyricsFor(path, this.#lyrics);
    return bytes === undefined || bytes.byteLength === 0 ? '' : lyricsId(bytes);
  }

  /** @returns a decoder for those of the file's tags that don't declare their encoding */
  decoderFor({ source, id3v2 }: TaggedFile, hints: DecodeHints): Decoder {
    let song: Latin1Texts | undefined;
    let album: Decoder | undefined;
    return {
      decode: (bytes) => {
        const text = withoutCutUtf8(bytes);
        song ??= latin1TextsOf(source, id3v2);
        // If no name needs a code page, a © in a comment must not decide that of the other songs.
        if (song.texts.every((name) => isUtf8(name))) return tagDecoderFor([text, ...song.texts], hints).decode(text);
        return (album ??= this.#albumDecoder(song, hints)).decode(text);
      },
      isUnsure: () => album?.isUnsure() ?? false,
    };
  }

  /** An album is tagged by one program on one computer, so its songs together give more evidence than one title. */
  #albumDecoder(song: Latin1Texts, hints: DecodeHints): Decoder {
    if (song.album === '') return tagDecoderFor(song.texts, hints);

    // What was stored earlier differs from song to song, so such a decoder isn't shared.
    const shared = hints.earlier === undefined ? this.#decoders : undefined;
    const known = shared?.get(song.album);
    if (known !== undefined) return known;

    this.#songs ??= this.#latin1Texts();
    const inAlbum = this.#songs.filter(({ album }) => album === song.album).flatMap(({ texts }) => texts);
    const decoder = tagDecoderFor([...inAlbum, ...song.texts], hints);
    shared?.set(song.album, decoder);
    return decoder;
  }

  #latin1Texts(): Latin1Texts[] {
    return this.#audioFiles
      .slice(0, CODE_PAGE_FILES_MAX)
      .flatMap((name) => readLatin1Texts(join(this.#folder, name)) ?? []);
  }
}

function readLatin1Texts(path: string): Latin1Texts | undefined {
  let descriptor: number | undefined;
  try {
    const onDisk = pathOnDisk(path);
    const stats = statSync(onDisk);
    if (!stats.isFile()) return undefined;
    descriptor = openSync(onDisk, 'r');
    const source = new FileSource(descriptor, stats.size);
    return latin1TextsOf(source, readId3v2(source));
  } catch {
    return undefined;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

const changedAt = (path: string): number => statSync(pathOnDisk(path), { throwIfNoEntry: false })?.ctimeMs ?? 0;

/** Caches the facts of the most recent folder, until a file is added to it or removed. */
export class FolderFactsCache {
  readonly #artistFiles = new PictureFiles(artistPictureId);
  #last: { readonly folder: string; readonly stamp: number; readonly facts: FolderFacts } | undefined;

  async of(path: string): Promise<FolderFacts> {
    const folder = dirname(path);
    if (this.#last?.folder === folder && this.#last.stamp === changedAt(folder)) return this.#last.facts;
    const facts = new FolderFacts(folder, await namesIn(folder), this.#artistFiles);
    this.#last = { folder, stamp: changedAt(folder), facts };
    return facts;
  }
}
