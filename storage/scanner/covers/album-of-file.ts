// The album that a music file's tags name, for deciding which of the pictures next to it is its cover.
import { closeSync, constants, fstatSync, openSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { plainName } from '../../../lib/music/names.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { leadArtist } from '../../library/names.ts';
import { type ByteSource, FileSource } from '../byte-source.ts';
import { oggStreamAt } from '../formats/layout-ogg.ts';
import { leadingTags } from '../formats/layout-tags.ts';
import { findLayout } from '../formats/layout.ts';
import { withSource } from '../loaded-source.ts';
import { readId3v2 } from '../tags/id3v2.ts';
import { latin1TextsOf } from '../tags/latin1-texts.ts';
import { parseTags } from '../tags/parse-tags.ts';
import { tagDecoderFor } from '../tags/tag-decoder.ts';
import { wordsOf } from './picture-names.ts';

/** Album and artist are as `wordsOf` returns them. All are empty where there is no tag. */
export interface AlbumOfFile {
  readonly album: string;
  readonly artist: string;
  /** The lead artist's name, normalised by `leadArtist`. */
  readonly lead: string;
  /** The plain names of all its artists, run together. */
  readonly credits: string;
}

async function albumIn(source: ByteSource): Promise<AlbumOfFile | undefined> {
  const layout = findLayout(source);
  if (layout === undefined) return undefined;

  const start = leadingTags(source).end;
  const stream = layout.container === 'ogg' ? oggStreamAt(source, start) : undefined;
  const id3v2 = readId3v2(source);
  const options = { start, id3v2, decode: tagDecoderFor(latin1TextsOf(source, id3v2).texts).decode };
  const { common } = await parseTags({ source, layout, stream }, options);

  const artist = common.albumArtist ?? common.artist ?? '';
  const credits = plainName([artist, common.artist, ...(common.artists ?? []), common.title].join(' '));
  return { album: wordsOf(common.album ?? ''), artist: wordsOf(artist), lead: leadArtist(artist), credits };
}

/** @returns undefined if the file is not a readable song. Its own scan reports why. */
export async function albumOfFile(path: string): Promise<AlbumOfFile | undefined> {
  let descriptor: number | undefined;
  try {
    // A share that hangs may block a worker, but never the main thread.
    if (isMainThread) return await withSource(path, albumIn);
    descriptor = openSync(pathOnDisk(path), constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
    const source = new FileSource(descriptor, fstatSync(descriptor).size);
    return await albumIn(source);
  } catch {
    return undefined;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
