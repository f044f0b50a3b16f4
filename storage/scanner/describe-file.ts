// Turns what was read of a music file into the description that is replicated to the other computers.
import type { Stats } from 'node:fs';
import { basename, dirname } from 'node:path';
import { contentId } from '../../lib/ids.ts';
import { DURATION_MS_MAX } from '../../lib/limits.ts';
import { fileIdOf } from '../../lib/music/content.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { withBookDetails } from '../library/spoken/book-details.ts';
import type { ByteSource } from './byte-source.ts';
import { chaptersOf, withChaptersThatFit } from './chapters/chapters.ts';
import type { SongCovers } from './covers/folder-covers.ts';
import { declaredAacChannels, dolbyChannels } from './formats/layout-mp4.ts';
import type { FileHashes } from './hash-file.ts';
import { codecAndSuffixOf, type ParsedAudio } from './parsed-audio.ts';
import { bookTagsOf } from './tags/book-tags.ts';
import { detailsOf } from './tags/details.ts';
import { nameNumbersOf } from './tags/name-numbers.ts';
import { DISC, PART } from './tags/path-words.ts';
import { silenceOf } from './tags/silence.ts';
import { lyricsInTags } from './tags/tag-lyrics.ts';
import { tagsOf, TagTexts } from './tags/tags.ts';

const BITRATE_MAX = 100_000_000;

export interface FileFacts {
  readonly path: string;
  /** The path below its music folder. */
  readonly name: string;
  /** The name of the music folder itself. */
  readonly rootName?: string | undefined;
  readonly stats: Stats;
  readonly hashes: Omit<FileHashes, 'manifest'>;
  readonly covers: SongCovers;
  /** The id of the lyrics file beside the song; empty if there is none. */
  readonly lyricsFile: string;
}

/** Rounds a number. A missing or implausible one becomes 0, which means unknown. */
const sane = (value: number | undefined, max: number): number =>
  value !== undefined && value > 0 && value <= max ? Math.round(value) : 0;

/** When a file came to this disk. Some file systems do not know, and say 0 or the time of the last change. */
const cameMs = ({ birthtimeMs, mtimeMs }: Stats): number => Math.round(birthtimeMs > 0 ? birthtimeMs : mtimeMs);

/** Equal for the discs of an album, each in a folder of its own. */
function albumFolderId(path: string, disc: number): string {
  const folder = dirname(path);
  // A folder such as "Part 2" only counts as a disc if the song's disc number agrees. Otherwise it is an album of its
  // own, or has several discs.
  const part = PART.exec(basename(folder))?.[1];
  const isDisc = part === undefined ? DISC.test(basename(folder)) : Number(part) === disc;
  return contentId('folder', isDisc ? dirname(folder) : folder);
}

/** Corrects the parser's number of channels in an MP4 file. */
function mp4Channels(source: ByteSource, codec: string, parsed: number): number {
  if (/^[ae]c-3$/.test(codec)) return dolbyChannels(source) ?? 0;
  // HE-AAC v2 codes stereo as one channel with side information. Taken for mono, it would be transcoded to mono.
  if (codec === 'aac' && parsed === 1 && declaredAacChannels(source) === 2) return 2;
  return parsed;
}

export function describeFile(audio: ParsedAudio, facts: FileFacts): FileDescription {
  const { file, id3v2, parsed, folder, decode } = audio;
  const { path, name, rootName, stats, hashes, covers, lyricsFile } = facts;

  const { prefixHash, suffixHash, payload, song } = hashes;
  const { start, end } = file.layout.payload;
  // Releases up to 0.10 stored a length of 0 for many damaged files whose length can now be read.
  const measuredMs = parsed.isPartial ? hashes.durationMs || undefined : hashes.durationMs;
  const durationMs = sane(measuredMs ?? (parsed.format.duration ?? 0) * 1000, DURATION_MS_MAX);
  const { codec, suffix } = codecAndSuffixOf(audio);

  const texts = new TagTexts(parsed, decode);
  const { tags, guessed, spoken } = tagsOf(parsed, texts, { name, rootName, folder });
  const nameNumbers = nameNumbersOf(basename(path), tags);
  const tagDetails = detailsOf(parsed, {
    texts,
    silence: silenceOf(file, parsed),
    shown: tags,
    beside: { cover: covers.shown, lyricsFile },
    hasLyrics: lyricsInTags(parsed, id3v2) !== undefined,
  });

  const description: FileDescription = {
    song,
    file: fileIdOf({ prefixHash, payload, suffixHash }),
    payload,
    tags,
    durationMs,
    codec,
    suffix,
    bitrate: sane(durationMs > 0 ? ((end - start) * 8000) / durationMs : parsed.format.bitrate, BITRATE_MAX),
    prefixBytes: start,
    payloadBytes: end - start,
    suffixBytes: stats.size - end,
    prefixHash,
    suffixHash,
    details: {
      guessed,
      ...tagDetails,
      ...(file.layout.container === 'mp4' && { channels: mp4Channels(file.source, codec, tagDetails.channels) }),
      ...(covers.shown?.place === 'tags' && covers.file && { unusedCover: covers.file.id }),
      addedMs: cameMs(stats),
      folder: albumFolderId(spoken?.isInSubfolder ? dirname(path) : path, tags.disc),
      ...(spoken?.isOwn && { hasOwnFolder: true }),
      formerAlbums: [],
      formerArtists: [],
      chapters: chaptersOf(file, parsed, texts.native, durationMs),
      changedMs: Math.round(stats.mtimeMs),
      ...(nameNumbers.length > 0 && { nameNumbers }),
    },
  };
  const details = withBookDetails(tags, description.details, () => bookTagsOf(texts.native));
  return withChaptersThatFit({ ...description, details });
}
